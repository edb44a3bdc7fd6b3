/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.cli.console.Arguments;
import io.github.election4j.cli.console.ClusterOptions;
import io.github.election4j.cli.console.GroupNames;
import io.github.election4j.cli.console.Options;
import io.github.election4j.cli.console.Subcommand;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.console.UsageException;
import io.github.election4j.internal.settings.Abridged;
import io.github.election4j.spi.PropertyValues;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;

public final class RetireSubcommand extends Subcommand {

  public RetireSubcommand() {
    super(
        "retire",
        "Remove unused groups from a state directory (offline)",
        "--state DIR ([--all-except] (--group NAME ... | --groups FILE) | --list)",
        () ->
            Options.COMMON.add(
                """
                state DIR | the state directory of a member that is not running
                group NAME * | a group to retire
                groups FILE | a file of groups to retire, one per line
                all-except | keep the given groups, and retire all others
                list | only print the stored groups, one per line\
                """));
  }

  @Override
  public int run(Arguments arguments, Terminal terminal) throws UsageException {
    Path state = arguments.required("state", PropertyValues::directory);
    boolean named = arguments.has("group") || arguments.has("groups");
    if (arguments.has("list") && (named || arguments.has("all-except"))) {
      throw new UsageException("--list cannot be used with --group, --groups or --all-except");
    }
    if (!arguments.has("list") && !named) {
      throw new UsageException("no group is given; expected --group NAME, --groups FILE or --list");
    }
    try {
      if (arguments.has("list")) {
        return list(state, terminal);
      }
      List<String> given = ClusterOptions.groups(arguments);
      return arguments.has("all-except")
          ? retireOthers(state, given, terminal)
          : retire(state, given, terminal);
    } catch (ElectionException failed) {
      terminal.printMessage("election retire: " + Abridged.error(UsageException.describe(failed)));
      return EXIT_NOT_DONE;
    }
  }

  private static int list(Path state, Terminal terminal) {
    List<String> onRecord = Election.groupsOnRecord(state);
    onRecord.forEach(terminal::print);
    if (onRecord.isEmpty()) {
      terminal.printMessage("election retire: no group is stored in '%s'".formatted(state));
    }
    return EXIT_DONE;
  }

  private static int retireOthers(Path state, List<String> kept, Terminal terminal) {
    List<String> onRecord = Election.groupsOnRecord(state);
    // Check the names first, because a mistyped name would retire the group that the operator meant
    // to keep.
    List<String> unknown = without(kept, onRecord);
    if (!unknown.isEmpty()) {
      terminal.printMessage(
          "election retire: nothing was retired: --all-except names %s, not found in '%s'; correct the name, or the group that it means would be retired (--list prints the stored groups)"
              .formatted(GroupNames.some(unknown), state));
      return EXIT_NOT_DONE;
    }
    return retire(state, without(onRecord, kept), terminal);
  }

  private static int retire(Path state, List<String> groups, Terminal terminal) {
    List<String> retired = Election.retire(state, groups);
    List<String> unknown = without(groups, retired);
    if (!unknown.isEmpty()) {
      terminal.printMessage(
          "election retire: not found in '%s': %s".formatted(state, GroupNames.some(unknown)));
    }
    terminal.print(
        retired.isEmpty()
            ? "No group was retired"
            : "Retired %s. Do the same on every other member. If a name is used again without --first-term-from-clock, its terms start again at 1, and a resource that remembers the highest fencing token refuses the new leader"
                .formatted(GroupNames.some(retired)));
    return EXIT_DONE;
  }

  private static List<String> without(List<String> groups, Collection<String> others) {
    Set<String> removed = Set.copyOf(others);
    return groups.stream().filter(group -> !removed.contains(group)).toList();
  }
}
