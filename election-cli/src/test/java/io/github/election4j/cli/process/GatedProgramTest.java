/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The start of a supervised program by GatedProgram")
class GatedProgramTest {

  private static final List<String> ARGUMENTS =
      List.of("*", "", "two words", "{\"k\":\"v w\"}", "\"quoted\"", "a b\\", "a\\\"b", "$HOME");

  /** A program that prints the first byte of standard input and the program arguments. */
  static final class Echo {

    private Echo() {}

    public static void main(String[] words) throws IOException {
      System.out.println("input " + System.in.read());
      List.of(words).forEach(System.out::println);
    }
  }

  @TempDir private Path folder;

  @Test
  @DisplayName(
      "A supervised program receives its arguments unchanged, and its standard input is empty")
  void arguments() throws Exception {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(List.of("-cp", "target/test-classes", Echo.class.getName()));
    words.addAll(ARGUMENTS);
    List<String> output = run(words, HostSystem.CURRENT);
    assertEquals("input -1", output.getFirst());
    assertEquals(ARGUMENTS, output.subList(1, output.size()));
  }

  @ParameterizedTest
  @EnumSource(names = {"OTHER_UNIX", "WINDOWS"})
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs cat")
  @DisplayName(
      "A supervised program's standard input is empty even on a system without /proc or"
          + " without a shell")
  void emptyInput(HostSystem host) throws Exception {
    assertEquals(List.of(), run(List.of("cat"), host));
  }

  private List<String> run(List<String> words, HostSystem host) throws Exception {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    GatedProgram program = GatedProgram.start(builder, host);
    try {
      program.go(() -> {});
      assertTrue(program.process().waitFor(60, TimeUnit.SECONDS), "it still runs");
      assertEquals(0, program.process().exitValue());
      return Files.readAllLines(output);
    } finally {
      program.process().destroyForcibly();
      ControlGroup.named(program.controlGroup()).ifPresent(ControlGroup::delete);
    }
  }
}
