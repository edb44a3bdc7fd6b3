/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Says how the lists of members of two founders differ. */
final class BootstrapMessages {

  /** A running cluster is not founded again: new members join. */
  private static final String RUNS_ALREADY =
      "the cluster runs already, with the members on its record: start a new member to join"
          + " instead, with an empty state directory, and add it where the leader runs: election"
          + " members add ID=HOST:PORT; if a member has moved: election members move ID=HOST:PORT";

  private BootstrapMessages() {}

  /** For a founded cluster: it goes on without the member that has another list. */
  static String describe(Configuration ours, Configuration theirs, String peer) {
    return "this member and '%s' were given different members for configuration %s, so they do not elect each other: %s; %s"
        .formatted(peer, ours.id(), between(ours, theirs), remedy(ours, theirs));
  }

  /** For a founder that abstains until this is settled. */
  static String warning(
      String differences, String peer, BootstrapState.Ground ground, Configuration theirs) {
    String which =
        switch (ground) {
          case MEMBER -> "this member and '%s' were given different members".formatted(peer);
          case STRANGER ->
              "'%s', which was given other members than this one, names this one".formatted(peer);
          case PASSED_ON ->
              "'%s', which was given the same members as this one, has met founders with others"
                  .formatted(peer);
        };
    return "%s: %s; %s"
        .formatted(
            which,
            differences,
            BootstrapState.isFounded(theirs)
                ? RUNS_ALREADY
                : "all founders must be given the same, and this member takes no part in the first"
                    + " election until they are: start those again whose list is wrong, or this"
                    + " member");
  }

  static String between(Configuration ours, Configuration theirs) {
    TreeSet<String> ids = new TreeSet<>();
    ours.members().forEach(member -> ids.add(member.id()));
    theirs.members().forEach(member -> ids.add(member.id()));
    List<String> differences = new ArrayList<>();
    for (String id : ids) {
      Optional<ConfigurationMember> here = ours.member(id);
      Optional<ConfigurationMember> there = theirs.member(id);
      if (!isSame(here, there)) {
        differences.add(
            "member '%s': %s here, %s there"
                .formatted(
                    id,
                    here.map(BootstrapMessages::words).orElse("absent"),
                    there.map(BootstrapMessages::words).orElse("absent")));
      }
    }
    if (differences.isEmpty()) {
      differences.add("the members are the same by now, but the first ones were others");
    }
    return String.join("; ", differences);
  }

  private static String remedy(Configuration ours, Configuration theirs) {
    return BootstrapState.isFounded(ours) || BootstrapState.isFounded(theirs)
        ? RUNS_ALREADY
        : "give all founders the same members";
  }

  /** Founders need not know each other's priorities. A founded cluster does not tell addresses. */
  private static boolean isSame(
      Optional<ConfigurationMember> here, Optional<ConfigurationMember> there) {
    if (here.isEmpty() || there.isEmpty()) {
      return here.isEmpty() && there.isEmpty();
    }
    String address = there.get().address();
    return here.get().voter() == there.get().voter()
        && (address.isEmpty() || address.equals(here.get().address()));
  }

  private static String words(ConfigurationMember member) {
    String word = member.kind().word();
    return member.address().isEmpty() ? word : "%s at %s".formatted(word, member.address());
  }
}
