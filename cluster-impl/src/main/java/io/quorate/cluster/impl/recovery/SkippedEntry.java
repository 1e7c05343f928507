/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.recovery;

import io.quorate.cluster.impl.format.CorruptFrameException;
import io.quorate.cluster.impl.format.LogFrameReader;
import io.quorate.cluster.impl.format.LogFrameWriter;
import io.quorate.cluster.impl.format.UnknownFormatException;
import io.quorate.cluster.impl.state.SystemCommand;
import java.util.Collections;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;

/**
 * Rewrites a log entry that no node can apply. Its commands are also removed from later entries,
 * because their senders may have retried them with the next leader.
 */
final class SkippedEntry {
  /** A command of a session, whichever entry it is in. */
  record Command(long session, long sequence) {}

  private SkippedEntry() {}

  /** The commands of an entry, but for those of no session, which nobody sends again. */
  static Set<Command> commands(byte[] frame) {
    Set<Command> commands = new HashSet<>();
    try {
      LogFrameReader reader = new LogFrameReader(frame);
      while (reader.nextRun()) {
        for (int i = 0; reader.session() != 0 && i < reader.count(); i++) {
          commands.add(new Command(reader.session(), reader.firstSequence() + i));
        }
      }
    } catch (CorruptFrameException | UnknownFormatException e) {
      // It cannot be applied because it cannot be read.
      commands.clear();
    }
    return commands;
  }

  /**
   * What is to stand in place of an entry that has some of these commands; itself if it has none.
   */
  static Optional<byte[]> without(Set<Command> skipped, long index, byte[] frame) {
    if (Collections.disjoint(commands(frame), skipped)) {
      return Optional.empty();
    }
    LogFrameReader reader = new LogFrameReader(frame);
    LogFrameWriter writer = new LogFrameWriter();
    writer.begin(reader.logTime());
    while (reader.nextRun()) {
      while (reader.nextCommand()) {
        if (!skipped.contains(new Command(reader.session(), reader.sequence()))) {
          writer.command(
              reader.session(),
              reader.sequence(),
              reader.acknowledgedBelow(),
              reader.key(),
              reader.caller(),
              reader.trace(),
              reader.payload());
        }
      }
    }
    return Optional.of(writer.count() == 0 ? record(index, frame) : writer.finish());
  }

  /** A frame of the same time that holds nothing but the decision. */
  static byte[] record(long index, byte[] poisonous) {
    CRC32C checksum = new CRC32C();
    checksum.update(poisonous);
    SystemCommand command = new SystemCommand.EntrySkipped(index, (int) checksum.getValue());
    LogFrameWriter writer = new LogFrameWriter();
    writer.begin(logTime(poisonous));
    writer.command(0, index, 0, command.key(), null, null, command.encode());
    return writer.finish();
  }

  /** Whether an entry is such a record already, made by a recovery that is now repeated. */
  static boolean isRecord(byte[] frame) {
    try {
      LogFrameReader reader = new LogFrameReader(frame);
      return reader.nextRun()
          && reader.nextCommand()
          && reader.key().equals(new SystemCommand.EntrySkipped(0, 0).key());
    } catch (CorruptFrameException | UnknownFormatException e) {
      return false;
    }
  }

  /** An entry may be unreadable; log time then stays as it was. */
  private static long logTime(byte[] frame) {
    try {
      return new LogFrameReader(frame).logTime();
    } catch (CorruptFrameException | UnknownFormatException e) {
      return 0;
    }
  }
}
