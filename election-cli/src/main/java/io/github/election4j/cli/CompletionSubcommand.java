/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import io.github.election4j.cli.console.Arguments;
import io.github.election4j.cli.console.Options;
import io.github.election4j.cli.console.Options.Option;
import io.github.election4j.cli.console.Subcommand;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.console.UsageException;
import java.util.List;

final class CompletionSubcommand extends Subcommand {

  CompletionSubcommand() {
    super(
        "completion",
        "Print a completion script for bash, zsh or fish",
        "bash|zsh|fish",
        () -> Options.COMMON.words());
  }

  @Override
  public int run(Arguments arguments, Terminal terminal) throws UsageException {
    List<Subcommand> all = Main.subcommands();
    String script =
        switch (String.join(" ", arguments.words())) {
          case "bash" -> bash(all);
          case "zsh" -> zsh(all);
          case "fish" -> fish(all);
          case "" -> throw new UsageException("the shell is missing; expected bash, zsh or fish");
          default ->
              throw new UsageException(
                  "shell is '%s'; expected bash, zsh or fish"
                      .formatted(String.join(" ", arguments.words())));
        };
    terminal.print(script.stripTrailing());
    return EXIT_DONE;
  }

  private static boolean takesFiles(Subcommand subcommand) {
    return subcommand.synopsis.startsWith("[FILE");
  }

  private static String bash(List<Subcommand> subcommands) {
    StringBuilder values = new StringBuilder();
    StringBuilder options = new StringBuilder();
    for (Subcommand subcommand : subcommands) {
      String name = subcommand.name();
      for (Option option : subcommand.options().all()) {
        if (option.takesValue()) {
          String paths = option.isPath() ? "compopt -o default; " : "";
          values.append("    '%s --%s') %sreturn ;;\n".formatted(name, option.name(), paths));
        }
      }
      List<String> names =
          subcommand.options().all().stream().map(option -> "--" + option.name()).toList();
      String files = takesFiles(subcommand) ? " compopt -o default;" : "";
      options.append("    %s) words='%s';%s ;;\n".formatted(name, String.join(" ", names), files));
    }
    return resource(CompletionSubcommand.class, "election.bash")
        .replace(
            "SUBCOMMANDS", String.join(" ", subcommands.stream().map(Subcommand::name).toList()))
        .replace("VALUES", values)
        .replace("OPTIONS", options);
  }

  private static String zsh(List<Subcommand> subcommands) {
    StringBuilder names = new StringBuilder();
    StringBuilder options = new StringBuilder();
    for (Subcommand subcommand : subcommands) {
      String name = subcommand.name() + ":" + subcommand.summary;
      names.append("    '%s'\n".formatted(name.replace("'", "'\\''")));
      options.append("    %s)\n      _arguments".formatted(subcommand.name()));
      for (Option option : subcommand.options().all()) {
        String help = option.help().replace("[", "(").replace("]", ")").replace(":", "\\:");
        String kind = option.isPath() ? "_files" : " ";
        String value = ":" + option.placeholder().replace(":", "\\:") + ":" + kind;
        String specification =
            (option.repeatable() ? "*--" : "--") + option.name() + "[" + help + "]";
        specification += option.takesValue() ? value : "";
        options.append(" \\\n        '%s'".formatted(specification.replace("'", "'\\''")));
      }
      if (subcommand.options().takesProgram()) {
        options.append(" \\\n        '*::program:_normal'");
      } else if (takesFiles(subcommand)) {
        options.append(" \\\n        '*:file:_files'");
      }
      options.append(" ;;\n");
    }
    return resource(CompletionSubcommand.class, "election.zsh")
        .replace("SUBCOMMANDS", names)
        .replace("OPTIONS", options);
  }

  /** Returns the completion script for fish 3 or newer. */
  private static String fish(List<Subcommand> subcommands) {
    StringBuilder text = new StringBuilder();
    text.append("# Completes the command election: election completion fish | source\n");
    text.append("complete -c election -f\n");
    for (Subcommand subcommand : subcommands) {
      text.append(
          "complete -c election -n __fish_use_subcommand -a %s -d %s\n"
              .formatted(subcommand.name(), fishQuoted(subcommand.summary)));
      String begin =
          "complete -c election -n '__fish_seen_subcommand_from %s'".formatted(subcommand.name());
      for (Option option : subcommand.options().all()) {
        String value = !option.takesValue() ? "" : option.isPath() ? " -r -F" : " -x";
        text.append(
            "%s -l %s%s -d %s\n".formatted(begin, option.name(), value, fishQuoted(option.help())));
      }
      text.append(takesFiles(subcommand) ? begin + " -F\n" : "");
    }
    return text.toString();
  }

  private static String fishQuoted(String text) {
    return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
  }
}
