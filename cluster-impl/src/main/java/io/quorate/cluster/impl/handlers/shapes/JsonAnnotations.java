/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.impl.handlers.shapes;

import jakarta.json.bind.annotation.JsonbAnnotation;
import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.annotation.JsonbNillable;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbPropertyOrder;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.util.Set;
import java.util.stream.Stream;

/** Looks for annotations of JSON Binding that make more of a value than its declared type says. */
public final class JsonAnnotations {
  /** These leave it to the declared type how a value is read. */
  private static final Set<Class<?>> HARMLESS =
      Set.of(
          JsonbProperty.class, JsonbTransient.class, JsonbCreator.class, JsonbPropertyOrder.class);

  /** A shape has the one, and the other makes no difference to a reader. */
  private static final Set<Class<?>> SHAPED = Set.of(JsonbTypeInfo.class, JsonbNillable.class);

  private JsonAnnotations() {}

  /** Whether the declared type says how the value is read: no adapter or format does. */
  public static boolean isPlain(AnnotatedElement element) {
    return others(element).findAny().isEmpty();
  }

  /** Whether a shape says what is in the JSON. */
  static boolean isShaped(AnnotatedElement element) {
    return others(element).allMatch(SHAPED::contains);
  }

  private static Stream<Class<? extends Annotation>> others(AnnotatedElement element) {
    return Stream.<Annotation>of(element.getAnnotations())
        .<Class<? extends Annotation>>map(Annotation::annotationType)
        .filter(each -> isOfBinding(each) && !HARMLESS.contains(each));
  }

  /** JSON Binding marks its annotations, as applications do that combine some in one. */
  private static boolean isOfBinding(Class<? extends Annotation> type) {
    return type.isAnnotationPresent(JsonbAnnotation.class);
  }
}
