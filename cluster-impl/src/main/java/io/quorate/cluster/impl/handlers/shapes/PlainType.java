/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.handlers.shapes;

import jakarta.json.stream.JsonParser;
import jakarta.json.stream.JsonParser.Event;
import java.math.BigDecimal;
import java.util.function.Function;

/** Tells which JSON values the plain types of Java hold without a change. */
final class PlainType {
  /** JSON-P reads no longer number into a whole one, and converting it would take long. */
  private static final int MAX_DIGITS = 1_100;

  /** Converting a decimal number takes time that grows with the square of its length. */
  private static final int MAX_BIG_DIGITS = 10_000;

  private PlainType() {}

  /** Whether a type, by its simple name, holds the value that a parser is at. */
  static boolean holds(String type, Event event, JsonParser parser) {
    if (event == Event.VALUE_NULL) {
      return true;
    }
    return switch (type) {
      case "byte", "Byte" -> isWhole(event, parser, BigDecimal::byteValueExact, Byte::valueOf);
      case "short", "Short" -> isWhole(event, parser, BigDecimal::shortValueExact, Short::valueOf);
      case "int", "Integer" -> isWhole(event, parser, BigDecimal::intValueExact, Integer::valueOf);
      case "long", "Long" -> isWhole(event, parser, BigDecimal::longValueExact, Long::valueOf);
      case "float", "Float" ->
          event == Event.VALUE_NUMBER
              ? Float.isFinite(Float.parseFloat(parser.getString()))
              : isText(event, parser, Float::valueOf);
      case "double", "Double" ->
          event == Event.VALUE_NUMBER
              ? Double.isFinite(Double.parseDouble(parser.getString()))
              : isText(event, parser, Double::valueOf);
      case "boolean", "Boolean" ->
          event == Event.VALUE_TRUE
              || event == Event.VALUE_FALSE
              || (event == Event.VALUE_STRING && isBoolean(parser.getString()));
      case "char", "Character" -> event == Event.VALUE_STRING && parser.getString().length() == 1;
      case "BigDecimal", "BigInteger", "Number" ->
          (event == Event.VALUE_NUMBER || event == Event.VALUE_STRING) && isShort(parser);
      case TypeShape.ANYTHING -> event != Event.VALUE_NUMBER || isShort(parser);
      case TypeShape.CUSTOM -> true;
      // The others are written as texts, which JSON Binding reads whole or refuses.
      default -> event != Event.START_ARRAY;
    };
  }

  /** Whether a type, by its simple name, holds what stands in the name of a map's property. */
  static boolean holdsKey(String type, String key) {
    return switch (type) {
      case "Boolean" -> isBoolean(key);
      case "Character" -> key.length() == 1;
      default -> true; // JSON Binding reads numbers and the rest whole or refuses them.
    };
  }

  private static boolean isShort(JsonParser parser) {
    return parser.getString().length() <= MAX_BIG_DIGITS;
  }

  private static boolean isBoolean(String text) {
    return text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
  }

  /** Whether it is a number as a text: JavaScript cannot write every {@code long} otherwise. */
  private static boolean isText(Event event, JsonParser parser, Function<String, Number> read) {
    try {
      return event == Event.VALUE_STRING && read.apply(parser.getString()) != null;
    } catch (NumberFormatException e) {
      return false;
    }
  }

  private static boolean isWhole(
      Event event,
      JsonParser parser,
      Function<BigDecimal, Number> convert,
      Function<String, Number> read) {
    if (event == Event.VALUE_STRING) {
      return isText(event, parser, read);
    }
    if (event != Event.VALUE_NUMBER || parser.getString().length() > MAX_DIGITS) {
      return false;
    }
    try {
      return convert.apply(new BigDecimal(parser.getString())) != null;
    } catch (ArithmeticException | NumberFormatException e) {
      return false;
    }
  }
}
