/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.telemetry.logging;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Logger;
import org.slf4j.event.Level;

/** java.util.logging. */
final class JulBackend implements LogBackend {
  // The log manager forgets loggers that nobody holds, and their levels.
  private static final Map<String, Logger> HELD = new ConcurrentHashMap<>();

  @Override
  public boolean isConfigured(String logger) {
    Logger here = Logger.getLogger(logger);
    while (here != null && here.getParent() != null) {
      if (here.getLevel() != null) {
        return true;
      }
      here = here.getParent();
    }
    return false;
  }

  @Override
  public void set(String logger, Level level) {
    HELD.computeIfAbsent(logger, Logger::getLogger).setLevel(of(level));
  }

  private static java.util.logging.Level of(Level level) {
    return switch (level) {
      case ERROR -> java.util.logging.Level.SEVERE;
      case WARN -> java.util.logging.Level.WARNING;
      case INFO -> java.util.logging.Level.INFO;
      case DEBUG -> java.util.logging.Level.FINE;
      case TRACE -> java.util.logging.Level.FINEST;
    };
  }
}
