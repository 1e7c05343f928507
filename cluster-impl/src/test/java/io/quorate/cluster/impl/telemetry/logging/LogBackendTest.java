/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.telemetry.logging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.ILoggerFactory;
import org.slf4j.event.Level;

/** Back ends that the tests' own class path must not have, as SLF4J would choose among them. */
class LogBackendTest {
  private URLClassLoader loader;

  @BeforeEach
  void open() throws Exception {
    try (Stream<Path> jars =
        Files.list(Path.of(System.getProperty("quorate.build.dir"), "log-backends"))) {
      List<Path> all = jars.toList();
      URL[] urls = new URL[all.size()];
      for (int i = 0; i < urls.length; i++) {
        urls[i] = all.get(i).toUri().toURL();
      }
      loader = new URLClassLoader(urls, LogBackendTest.class.getClassLoader());
    }
  }

  @AfterEach
  void close() throws Exception {
    loader.close();
  }

  private static void assertSets(LogBackend backend) throws Exception {
    assertFalse(backend.isConfigured("org.apache.ratis"));
    backend.set("org.apache", Level.ERROR);
    assertTrue(backend.isConfigured("org.apache.ratis"));
    assertFalse(backend.isConfigured("org.jgroups"));
  }

  @Test
  void logback() throws Exception {
    ILoggerFactory context =
        (ILoggerFactory)
            loader.loadClass("ch.qos.logback.classic.LoggerContext").getConstructor().newInstance();
    LogBackend backend = LogBackend.of(context).orElseThrow();
    assertSets(backend);
    assertFalse(context.getLogger("org.apache.ratis").isWarnEnabled());
    backend.set("org.apache.ratis", Level.TRACE);
    assertTrue(context.getLogger("org.apache.ratis.server").isTraceEnabled());
  }

  @Test
  void log4j() throws Exception {
    LogBackend backend = new Log4jBackend(loader);
    assertSets(backend);
    backend.set("org.apache.ratis", Level.TRACE);
    Object context =
        loader
            .loadClass("org.apache.logging.log4j.LogManager")
            .getMethod("getContext", ClassLoader.class, boolean.class)
            .invoke(null, LogBackendTest.class.getClassLoader(), false);
    Object logger =
        context
            .getClass()
            .getMethod("getLogger", String.class)
            .invoke(context, "org.apache.ratis.server");
    assertEquals(
        "TRACE",
        loader
            .loadClass("org.apache.logging.log4j.Logger")
            .getMethod("getLevel")
            .invoke(logger)
            .toString());
  }
}
