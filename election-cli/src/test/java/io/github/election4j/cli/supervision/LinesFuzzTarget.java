/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import io.github.election4j.cli.console.Json;
import io.github.election4j.cli.event.EventLine;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;

/**
 * Checks the parsers for the lines that the command reads from its other processes. A parser must
 * accept a line or throw {@link IllegalArgumentException}, and an accepted event must be unchanged
 * after being written and parsed again. {@link LinesFuzzTest} supplies random lines. The
 * coverage-guided fuzzer in the {@code fuzzing} profile supplies more lines, and finds {@code
 * fuzzerTestOneInput} by name.
 */
public final class LinesFuzzTarget {

  private LinesFuzzTarget() {}

  /** Checks the parsers with one input. */
  public static void fuzzerTestOneInput(byte[] input) {
    String line = new String(input, StandardCharsets.UTF_8);
    check(line, Json::readFlat, Object::toString, false);
    check(line, EventLine::fromJson, event -> event.toJson().lines().toList().getFirst(), true);
  }

  private static <T> void check(
      String line, Function<String, T> read, Function<T, String> write, boolean again) {
    T value;
    try {
      value = read.apply(line);
    } catch (IllegalArgumentException refused) {
      return;
    }
    String written = write.apply(value);
    if (again && !value.equals(read.apply(written))) {
      throw new AssertionError("%s is written as %s".formatted(value, written));
    }
  }
}
