/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.MessageLogger;
import io.github.election4j.cli.console.Subcommand;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.demonstration.DemoSubcommand;
import io.github.election4j.cli.drawing.DrawSubcommand;
import io.github.election4j.cli.member.RunSubcommand;
import io.github.election4j.cli.operator.AdminSubcommand;
import io.github.election4j.cli.operator.HealthSubcommand;
import io.github.election4j.cli.operator.MembersSubcommand;
import io.github.election4j.cli.operator.RecoverSubcommand;
import io.github.election4j.cli.operator.RetireSubcommand;
import io.github.election4j.cli.operator.StatusSubcommand;
import io.github.election4j.internal.log.Loggers;
import java.util.List;

public final class Main {

  private Main() {}

  static List<Subcommand> subcommands() {
    return List.of(
        new DemoSubcommand(Main.class),
        new RunSubcommand(),
        new DrawSubcommand(),
        new StatusSubcommand(),
        new HealthSubcommand(),
        AdminSubcommand.resign(),
        AdminSubcommand.transfer(),
        AdminSubcommand.reset(),
        new MembersSubcommand(),
        new RecoverSubcommand(),
        new RetireSubcommand(),
        new CompletionSubcommand());
  }

  /**
   * Returns the subcommands that the first command-line argument, {@code word}, can select. For the
   * most frequently used subcommands, the list contains only that subcommand. This avoids loading
   * the other subcommands' classes, which matters because health probes start this command often.
   */
  private static List<Subcommand> subcommands(String word) {
    return switch (word) {
      case "--version" -> List.of();
      case "health" -> List.of(new HealthSubcommand());
      case "run" -> List.of(new RunSubcommand());
      case "status" -> List.of(new StatusSubcommand());
      default -> subcommands();
    };
  }

  public static void main(String[] words) throws InterruptedException {
    Terminal terminal = Terminal.ofProcess();
    // Make System.err non-blocking, because loggers and the JDK write to it from threads that must
    // not block on a full pipe.
    System.setErr(terminal.messageStream());
    Loggers.replaceWith(MessageLogger::new);
    List<Subcommand> subcommands = subcommands(words.length == 0 ? "" : words[0]);
    System.exit(new CommandLine(subcommands, terminal, System.getenv()).run(List.of(words)));
  }
}
