/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The quoting of program arguments on Windows")
class WindowsArgumentsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      textBlock =
          """
          plain = plain
          C:\\dir\\ = C:\\dir\\
          '' = ""
          two words = "two words"
          lib/* = "lib/*"
          a&b = "a&b"
          {"k":"v w"} = "{\\"k\\":\\"v w\\"}"
          C:\\a b\\ = "C:\\a b\\\\"
          a\\"b = "a\\\\\\"b"
          """)
  @DisplayName(
      "On Windows, program arguments are quoted according to the rules of the C runtime, but the"
          + " program's path is not quoted")
  void quoted(String argument, String expected) {
    assertEquals(
        List.of("C:\\a b\\job", expected),
        WindowsArguments.quoteAll(List.of("C:\\a b\\job", argument)));
  }
}
