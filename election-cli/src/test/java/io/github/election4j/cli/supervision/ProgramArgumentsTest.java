/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The transfer of a program's arguments to the supervisor process")
class ProgramArgumentsTest {

  @Test
  @DisplayName(
      "Program arguments of any length reach the supervisor process unchanged, and the next"
          + " message is still readable")
  void roundTrip() throws Exception {
    List<String> words =
        List.of("job", "", "lib/*", "{\"k\":\"v w\"}", "é\n😀", "x".repeat(100_000));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    ProgramArguments.write(words, bytes);
    SupervisorMessage.of(SupervisorMessage.Kind.END).write(bytes);
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes.toByteArray()));
    assertEquals(words, ProgramArguments.read(in));
    assertEquals(SupervisorMessage.of(SupervisorMessage.Kind.END), SupervisorMessage.read(in));
  }
}
