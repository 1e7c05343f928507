/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Constants find their definitions by name, which the compiler cannot check. */
class ConfigKeysTest {
  @Test
  void everyKey_hasOneConstant() throws Exception {
    List<String> names = new ArrayList<>();
    for (Field field : ConfigKeys.class.getFields()) {
      names.add(((ConfigKey<?>) field.get(null)).name());
    }
    assertEquals(
        ConfigKeys.all().stream().map(ConfigKey::name).sorted().toList(),
        names.stream().sorted().distinct().toList());
    assertEquals(ConfigKeys.all().size(), names.size());
  }

  @Test
  void everyConstant_hasTheTypeThatItsParserReturns() throws Exception {
    for (Field field : ConfigKeys.class.getFields()) {
      ConfigKey<?> key = (ConfigKey<?>) field.get(null);
      Type declared = ((ParameterizedType) field.getGenericType()).getActualTypeArguments()[0];
      assertType(declared, sample(key), key.name());
    }
  }

  private static Object sample(ConfigKey<?> key) {
    return Stream.of(key.defaultText(), "a", "a=b", "127.0.0.1:1")
        .filter(text -> !text.isEmpty())
        .map(text -> ClusterConfig.read(key, text))
        .filter(read -> read.problem().isEmpty())
        .findFirst()
        .orElseThrow(() -> new AssertionError("no sample value suits " + key))
        .value();
  }

  private static void assertType(Type type, Object value, String key) {
    if (!(type instanceof ParameterizedType generic)) {
      assertInstanceOf((Class<?>) type, value, key);
      return;
    }
    assertType(generic.getRawType(), value, key);
    Type[] arguments = generic.getActualTypeArguments();
    if (value instanceof Map<?, ?> map) {
      assertType(arguments[0], map.keySet().iterator().next(), key);
      assertType(arguments[1], map.values().iterator().next(), key);
    } else if (value instanceof List<?> list) {
      assertType(arguments[0], list.get(0), key);
    } else {
      assertType(arguments[0], ((Optional<?>) value).orElseThrow(), key);
    }
  }
}
