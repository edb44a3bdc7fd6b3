/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** {@code -Dgolden.update} writes the file. {@link MetadataTest} pins the properties. */
@DisplayName("The starter's API")
class ApiTest {
  private static final Path FILE =
      Path.of("../module-info-docs/api/io.github.election4j.spring.txt");

  @Test
  @DisplayName(
      "The public types, their members and the annotation's defaults match the recorded text")
  void current() throws Exception {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.list(Path.of("target/classes/io/github/election4j/spring"))) {
      for (String name : files.map(file -> file.getFileName().toString()).sorted().toList()) {
        text.append(describe(name.replace(".class", "")));
      }
    }
    if (Boolean.getBoolean("golden.update")) {
      Files.writeString(FILE, text);
    }

    assertEquals(
        text.toString(), Files.readString(FILE), "stale; run this test with -Dgolden.update");
  }

  private static String describe(String name) throws ClassNotFoundException {
    Class<?> type =
        Class.forName("io.github.election4j.spring." + name, false, ApiTest.class.getClassLoader());
    if (!Modifier.isPublic(type.getModifiers())) {
      return "";
    }
    Stream<String> methods =
        Stream.of(type.getMethods())
            .filter(method -> method.getDeclaringClass() == type)
            .map(method ->
                method.toGenericString()
                    + (method.getDefaultValue() == null
                        ? ""
                        : " default '" + method.getDefaultValue() + "'"));
    return Stream.of(
            Stream.of(type.getFields()).map(Field::toGenericString),
            Stream.of(type.getConstructors()).map(Constructor::toGenericString),
            methods)
        .flatMap(Stream::sorted)
        .map(member -> "  " + member.replace(type.getName() + ".", "") + "\n")
        .collect(Collectors.joining("", type.toGenericString() + " {\n", "}\n"));
  }
}
