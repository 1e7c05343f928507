/*
 * Copyright 2026 The Quorate Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.quorate.cluster.cdi.definition;

import io.leangen.geantyref.GenericTypeReflector;
import io.quorate.cluster.ClusterContract;
import io.quorate.cluster.OnLeader;
import io.quorate.cluster.OnRead;
import io.quorate.cluster.OnWrite;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds which operation a method is, on the method itself or on what it implements. */
public final class OperationAnnotations {
  private static final List<Class<? extends Annotation>> TYPES =
      List.of(OnWrite.class, OnRead.class, OnLeader.class);

  private OperationAnnotations() {}

  /** What the method itself says. */
  public static Optional<Annotation> on(Method method) {
    return TYPES.stream()
        .<Annotation>flatMap(type -> Stream.ofNullable(method.getAnnotation(type)))
        .findFirst();
  }

  /** What a handler's method says, or one that it implements or overrides. */
  public static Optional<Annotation> of(Method method, Class<?> handler) {
    return declarations(method, handler).flatMap(each -> on(each).stream()).findFirst();
  }

  /** A method, and those of its signature in the interfaces and superclasses of a type. */
  public static Stream<Method> declarations(Method method, Class<?> type) {
    Stream<Method> all =
        Stream.concat(
            interfaces(type).stream().flatMap(each -> Arrays.stream(each.getDeclaredMethods())),
            methods(type).stream());
    return Stream.concat(Stream.of(method), all.filter(each -> sameSignature(each, method, type)));
  }

  /** Whether a type is an interface with operations. */
  public static boolean isContract(Class<?> type) {
    return type.isInterface()
        && (type.isAnnotationPresent(ClusterContract.class)
            || Stream.concat(Stream.of(type), interfaces(type).stream())
                .flatMap(each -> Arrays.stream(each.getDeclaredMethods()))
                .anyMatch(method -> on(method).isPresent()));
  }

  /** The interfaces of a class that are contracts. */
  public static List<Class<?>> contracts(Class<?> type) {
    return interfaces(type).stream().filter(OperationAnnotations::isContract).toList();
  }

  /** Every interface of a class. */
  public static Set<Class<?>> interfaces(Class<?> type) {
    Set<Class<?>> found = new LinkedHashSet<>();
    for (Class<?> each = type; each != null; each = each.getSuperclass()) {
      collect(each, found);
    }
    return found;
  }

  private static void collect(Class<?> type, Set<Class<?>> found) {
    for (Class<?> each : type.getInterfaces()) {
      if (found.add(each)) {
        collect(each, found);
      }
    }
  }

  /** The methods of a class and its super-classes, those of {@code Object} left out. */
  public static List<Method> methods(Class<?> type) {
    return Stream.<Class<?>>iterate(
            type, each -> each != null && each != Object.class, Class::getSuperclass)
        .flatMap(each -> Arrays.stream(each.getDeclaredMethods()))
        .filter(method -> !method.isSynthetic())
        .toList();
  }

  /** Whether two methods have one name and parameters, as members of a type. */
  public static boolean sameSignature(Method one, Method other, Class<?> type) {
    return one.getName().equals(other.getName())
        && (Arrays.equals(one.getParameterTypes(), other.getParameterTypes())
            || parameters(one, type).equals(parameters(other, type)));
  }

  private static List<?> parameters(Method method, Class<?> type) {
    return Arrays.stream(GenericTypeReflector.getParameterTypes(method, type))
        .map(GenericTypeReflector::erase)
        .toList();
  }
}
