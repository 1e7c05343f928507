/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.examples.orders;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;

/** Lists of records as JSON, for snapshots. */
final class Snapshots {
  private static final Jsonb JSON = JsonbBuilder.create();

  private Snapshots() {}

  static void save(List<?> items, OutputStream out) throws IOException {
    out.write(JSON.toJson(items).getBytes(UTF_8));
  }

  static <T> List<T> load(InputStream in, Class<T[]> type) throws IOException {
    return List.of(JSON.fromJson(new String(in.readAllBytes(), UTF_8), type));
  }
}
