/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.ConfigurationException;
import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionRecovery;
import io.github.election4j.Member;
import io.github.election4j.Recovered;
import io.github.election4j.cli.console.Arguments;
import io.github.election4j.cli.console.ClusterOptions;
import io.github.election4j.cli.console.Json;
import io.github.election4j.cli.console.Options;
import io.github.election4j.cli.console.Subcommand;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.console.UsageException;
import io.github.election4j.internal.settings.Abridged;
import io.github.election4j.spi.PropertyValues;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

public final class RecoverSubcommand extends Subcommand {

  private static final String CONSENT = "yes-i-understand-this-can-split-the-cluster";

  private static final Map<String, String> OPTIONS =
      Map.of("members", "--members", "longestLease", "--lease", "era", "--era");

  public RecoverSubcommand() {
    super(
        "recover",
        "Set new members after a permanent loss of the majority (offline)",
        "--state DIR --members ID=HOST:PORT,... --"
            + CONSENT
            + " [--group NAME | --all-groups] [--lease 2s] [--era N] [--json]",
        () ->
            Options.COMMON
                .add(
                    """
                    state DIR | the state directory of a member that is not running
                    members ID=HOST:PORT,... * | the new members, including the member that owns --state
                    group NAME * | a group that has lost its majority, if the state directory has \
                    several
                    transport NAME | a custom transport, if its addresses are not HOST:PORT
                    all-groups | recover all groups of the state directory
                    lease TIME | the longest --lease or --stretch-up-to of any lost member; \
                    default and minimum: 2s
                    era N | the era of terms to start, if the stored term or lease is corrupt; \
                    both are then ignored; default: the next era\
                    """)
                .add(CONSENT + " | confirm that a majority of the old members is permanently gone")
                .add("json | print one JSON object for each group"));
  }

  @Override
  public int run(Arguments arguments, Terminal terminal) throws UsageException {
    Path state = arguments.required("state", PropertyValues::directory);
    if (!arguments.has("members")) {
      throw new UsageException("--members is missing; expected --members ID=HOST:PORT,...");
    }
    List<Member> members =
        ClusterOptions.readAll("--members", arguments.values("members"), arguments);
    // Zero is a safe default, because the library raises any shorter lease to its default maximum
    // lease (2 s).
    Duration lease = arguments.get("lease", PropertyValues::duration, Duration.ZERO);
    if (arguments.has("group") && arguments.has("all-groups")) {
      throw new UsageException("--group and --all-groups cannot be used together");
    }
    if (!arguments.has(CONSENT)) {
      throw new UsageException(
          "--%s is missing, so nothing was changed. Recover only if the majority is permanently lost: if it comes back, there can be two leaders"
              .formatted(CONSENT));
    }
    try {
      for (Recovered group : recovered(arguments, state, members, lease)) {
        terminal.print(arguments.has("json") ? json(group, members) : sentence(group, members));
      }
      return EXIT_DONE;
    } catch (ConfigurationException refused) {
      List<String> faults = new ArrayList<>();
      for (Fault fault : refused.faults()) {
        faults.add(fault.toText(setting -> OPTIONS.getOrDefault(setting, setting)));
      }
      throw new UsageException(faults);
    } catch (ElectionException failed) {
      terminal.printMessage("election recover: " + Abridged.error(UsageException.describe(failed)));
      return EXIT_NOT_DONE;
    }
  }

  private static List<Recovered> recovered(
      Arguments arguments, Path state, List<Member> members, Duration lease) throws UsageException {
    Optional<Integer> era =
        arguments.optional("era", PropertyValues.wholeNumber(1, ElectionRecovery.LAST_ERA));
    if (arguments.has("group") || arguments.has("all-groups")) {
      Set<String> groups = Set.copyOf(arguments.values("group"));
      OptionalInt first = era.map(OptionalInt::of).orElseGet(OptionalInt::empty);
      return ElectionRecovery.replaceMembersOfGroups(state, groups, members, lease, first);
    }
    return List.of(
        era.isPresent()
            ? ElectionRecovery.replaceMembersInEra(state, members, lease, era.get())
            : ElectionRecovery.replaceMembers(state, members, lease));
  }

  private static String sentence(Recovered recovered, List<Member> members) {
    return "Recovered member '%s' of group '%s': term %d, configuration %s, members %s. Start this member, then let the other members join. A witness that must now lead has to start without --priority 0"
        .formatted(
            recovered.memberId(),
            recovered.group(),
            recovered.term(),
            recovered.configurationId(),
            String.join(", ", members.stream().map(Member::id).toList()));
  }

  private static String json(Recovered recovered, List<Member> members) {
    List<Json> all = new ArrayList<>();
    for (Member member : members) {
      all.add(new Json().put("id", member.id()).put("address", member.address()));
    }
    return new Json()
        .put("member", recovered.memberId(), "group", recovered.group(), "term", recovered.term())
        .put("configuration", recovered.configurationId(), "members", all)
        .toString();
  }
}
