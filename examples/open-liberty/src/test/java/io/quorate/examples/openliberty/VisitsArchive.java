/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.openliberty;

import io.quorate.examples.openliberty.visits.Visits;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A web archive of {@link Visits} with the libraries of the ledger's archive. */
final class VisitsArchive {
  private static final Path BUILD = Path.of(System.getProperty("quorate.build.dir"));
  static final Path RESOURCES = BUILD.resolve("test-classes/redeployment");

  private VisitsArchive() {}

  static Path write(Path directory, Map<String, String> configuration) throws IOException {
    Path file = directory.resolve("visits.war");
    String classes = Visits.class.getPackageName().replace('.', '/');
    try (ZipOutputStream war = new ZipOutputStream(Files.newOutputStream(file))) {
      war.setLevel(Deflater.NO_COMPRESSION);
      add(war, "WEB-INF", RESOURCES.resolve("WEB-INF"));
      add(war, "WEB-INF/lib", BUILD.resolve("ledger/WEB-INF/lib"));
      add(war, "WEB-INF/classes/" + classes, BUILD.resolve("test-classes/" + classes));
      war.putNextEntry(new ZipEntry("WEB-INF/classes/META-INF/microprofile-config.properties"));
      Properties properties = new Properties();
      properties.putAll(configuration);
      properties.store(war, null);
    }
    return file;
  }

  private static void add(ZipOutputStream war, String to, Path from) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(from)) {
      for (Path file : files) {
        if (!file.getFileName().toString().startsWith("cluster-helidon-sample")) {
          war.putNextEntry(new ZipEntry(to + "/" + file.getFileName()));
          Files.copy(file, war);
        }
      }
    }
  }
}
