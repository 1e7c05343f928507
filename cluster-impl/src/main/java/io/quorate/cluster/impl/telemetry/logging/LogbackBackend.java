/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.telemetry.logging;

import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** Logback, by reflection: it is the application's, and may be absent. */
final class LogbackBackend implements LogBackend {
  private final ILoggerFactory factory;

  LogbackBackend(ILoggerFactory factory) {
    this.factory = factory;
  }

  @Override
  public boolean isConfigured(String logger) throws ReflectiveOperationException {
    for (String name = logger; !name.isEmpty(); name = parent(name)) {
      Logger here = factory.getLogger(name);
      if (here.getClass().getMethod("getLevel").invoke(here) != null) {
        return true;
      }
    }
    return false;
  }

  private static String parent(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('.')));
  }

  @Override
  public void set(String logger, Level level) throws ReflectiveOperationException {
    Logger here = factory.getLogger(logger);
    Class<?> levels = here.getClass().getMethod("getLevel").getReturnType();
    here.getClass()
        .getMethod("setLevel", levels)
        .invoke(here, levels.getMethod("toLevel", String.class).invoke(null, level.name()));
  }
}
