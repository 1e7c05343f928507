/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.security;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Detects changes of files by their digests, as size and time may stay the same. Used by one
 * thread.
 */
final class FileChangeDetector {
  private final List<Path> files;
  private List<String> last;

  FileChangeDetector(List<Path> files) {
    this.files = List.copyOf(files);
    this.last = digests();
  }

  /** Whether any file has changed since the last call. */
  boolean changed() {
    List<String> now = digests();
    boolean changed = !now.equals(last);
    last = now;
    return changed;
  }

  private List<String> digests() {
    return files.stream().map(FileChangeDetector::digest).toList();
  }

  /** A pipe can be read only once, by whoever uses what is in it. */
  private static String digest(Path file) {
    try {
      return Files.isRegularFile(file) ? Tokens.sha256(Files.readAllBytes(file)) : "";
    } catch (IOException e) {
      return "";
    }
  }
}
