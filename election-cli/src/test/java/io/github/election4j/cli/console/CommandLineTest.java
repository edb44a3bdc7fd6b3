/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.testkit.Commands;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The dispatch of subcommands by CommandLine")
class CommandLineTest {

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final ByteArrayOutputStream messages = new ByteArrayOutputStream();
  private final CommandLine commandLine =
      new CommandLine(List.of(new EchoSubcommand()), new Terminal(output, messages), Map.of());

  /** A subcommand that prints "echo", or throws a usage error if {@code --loud} is given. */
  private static final class EchoSubcommand extends Subcommand {

    EchoSubcommand() {
      super("echo", "prints its options", "[--loud]", () -> Options.COMMON.add("loud | louder"));
    }

    @Override
    public int run(Arguments arguments, Terminal terminal) throws UsageException {
      if (arguments.has("loud")) {
        throw new UsageException("too loud:\n  be\n  quiet\n");
      }
      terminal.print("echo");
      return EXIT_NOT_DONE;
    }
  }

  @Test
  @DisplayName(
      "CommandLine.run() runs the given subcommand and returns the subcommand's exit status")
  void runs() {
    assertEquals(1, Commands.run(commandLine, List.of("echo")));
    assertEquals("echo\n", output());
    assertEquals("", messages());
  }

  @Test
  @DisplayName(
      "CommandLine.run() prints a subcommand's usage error on one line and returns exit status 2")
  void refuses() {
    assertEquals(2, Commands.run(commandLine, List.of("echo", "--loud")));
    assertEquals("", output());
    assertEquals("election echo: too loud: be; quiet (see election echo --help)\n", messages());
  }

  @Test
  @DisplayName("A refusal repeats only the start and the end of a very long word")
  void longWord() {
    assertEquals(2, Commands.run(commandLine, List.of("q".repeat(100_000))));
    assertTrue(messages().length() < 700, this::messages);
    assertTrue(messages().endsWith("qq'; expected echo (see election --help)\n"), this::messages);
  }

  private String output() {
    return output.toString(StandardCharsets.UTF_8);
  }

  private String messages() {
    return messages.toString(StandardCharsets.UTF_8);
  }
}
