/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Member;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Builds the operator's messages about founders with different member lists. */
public final class BootstrapMessages {

  /**
   * The advice for the operator if the cluster is already bootstrapped: new members must join it.
   */
  private static final String ALREADY_BOOTSTRAPPED =
      "The cluster is already bootstrapped. Start a new member as a joining member with an empty"
          + " state directory, and run on the leader's machine: election members add ID=HOST:PORT."
          + " If a member has moved, run: election members move ID=HOST:PORT";

  private BootstrapMessages() {}

  /**
   * Returns the warning for a node that ignores the member list of {@code peer} and continues
   * without that peer.
   */
  static String describe(Configuration ours, Configuration theirs, String peer) {
    return "This member and '%s' were given different members for configuration %s, so they do not vote for each other: %s. %s"
        .formatted(peer, ours.id(), describeDifferences(ours, theirs), remedy(ours, theirs));
  }

  /**
   * Returns the warning for a founder that abstains from elections until the member lists agree.
   */
  static String warning(String differences, String peer, Configuration theirs) {
    return "This member and '%s' were given different members: %s. %s"
        .formatted(
            peer,
            differences,
            BootstrapState.isComplete(theirs)
                ? ALREADY_BOOTSTRAPPED
                : "This member does not take part in the first election until all initial members"
                    + " have the same member list. Restart the members whose list is wrong, then"
                    + " restart this member if it is still waiting.");
  }

  /** Returns the warning for a founder that has found an existing cluster and waits to be added. */
  static String waitsToJoin(Member self, String peer, String evidence, boolean hasOtherDisk) {
    String advice =
        "If no leader contacts it, run on the leader's machine: 'election members add %2$s', or 'election members replace %1$s %2$s' if it has lost its disk, or 'election members move %2$s' if its address has changed"
            .formatted(self.id(), self.id() + "=" + self.address());
    return "This member does not bootstrap a cluster, because '%s' already has one, which %s. It waits to be added. %s."
        .formatted(
            peer, evidence, hasOtherDisk ? otherDiskAdvice(self.id(), self.address()) : advice);
  }

  /** Returns the remedy for a voter that runs with another state directory than its own. */
  public static String otherDiskAdvice(String id, String address) {
    return "Attach the original disk (never a backup), or run 'election members replace %1$s %1$s=%2$s' on the leader's machine if a majority of the disks is left"
        .formatted(id, address);
  }

  /**
   * Returns the warning for a founder that waits for a reply from a discovered member outside its
   * list of founders.
   */
  static String waitsForAnswer(Member peer) {
    return "This member does not bootstrap a cluster until the discovered member '%s' at %s confirms that it has no cluster and no other list of initial members. Start that member, or make it reachable. Remove it from the service discovery only if it has never belonged to a cluster."
        .formatted(peer.id(), peer.address());
  }

  static String describeDifferences(Configuration ours, Configuration theirs) {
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
                    here.map(BootstrapMessages::describeMember).orElse("absent"),
                    there.map(BootstrapMessages::describeMember).orElse("absent")));
      }
    }
    if (differences.isEmpty()) {
      differences.add("the current members are the same, but the initial members differed");
    }
    return String.join("; ", differences);
  }

  private static String remedy(Configuration ours, Configuration theirs) {
    return BootstrapState.isComplete(ours) || BootstrapState.isComplete(theirs)
        ? ALREADY_BOOTSTRAPPED
        : "Give all initial members the same list.";
  }

  /**
   * Whether two member lists have the same entry for a member. Priorities are ignored, because
   * founders need not know each other's priorities. An empty address in {@code there} is also
   * ignored, because a bootstrapped cluster withholds its addresses.
   */
  private static boolean isSame(
      Optional<ConfigurationMember> here, Optional<ConfigurationMember> there) {
    if (here.isEmpty() || there.isEmpty()) {
      return here.isEmpty() && there.isEmpty();
    }
    String address = there.get().address();
    return here.get().voter() == there.get().voter()
        && (address.isEmpty() || here.get().isAt(address));
  }

  private static String describeMember(ConfigurationMember member) {
    String kind = member.kind().word();
    return member.address().isEmpty() ? kind : "%s at %s".formatted(kind, member.address());
  }
}
