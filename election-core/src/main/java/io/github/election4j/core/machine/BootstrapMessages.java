/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Member;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;

/** Builds the operator's messages about founders with different member lists. */
public final class BootstrapMessages {

  private BootstrapMessages() {}

  /**
   * Returns the advice for the operator if the cluster is already bootstrapped: new members must
   * join it.
   */
  private static String alreadyBootstrapped(AdvisedCommands commands) {
    Member any = Member.of("ID", "HOST:PORT");
    return "The cluster is already bootstrapped. If a member has moved, run '%s'. Start a new member as a joining member with an empty state directory. %s"
        .formatted(commands.move(any), commands.adviceToAdd(any));
  }

  /**
   * Returns the warning for a node that ignores the member list of {@code peer} and continues
   * without that peer.
   */
  static String describe(
      AdvisedCommands commands, Configuration ours, Configuration theirs, String peer) {
    String remedy =
        BootstrapState.isComplete(ours) || BootstrapState.isComplete(theirs)
            ? alreadyBootstrapped(commands)
            : "Give all initial members the same list.";
    return "This member and '%s' were given different members for configuration %s, so they do not vote for each other: %s. %s"
        .formatted(peer, ours.id(), describeDifferences(ours, theirs), remedy);
  }

  /**
   * Returns the warning for a founder that abstains from elections until the member lists agree.
   */
  static String warning(
      AdvisedCommands commands, String differences, String peer, Configuration theirs) {
    return "This member and '%s' were given different members: %s. %s"
        .formatted(
            peer,
            differences,
            BootstrapState.isComplete(theirs)
                ? alreadyBootstrapped(commands)
                : "This member does not take part in the first election until all initial members"
                    + " have the same member list. Restart the members whose list is wrong, then"
                    + " restart this member if it is still waiting.");
  }

  /** Returns the warning for a founder that has found an existing cluster and waits to be added. */
  static String waitsToJoin(
      AdvisedCommands commands, Member self, String peer, String evidence, boolean hasOtherDisk) {
    // The stored role may be newer than the options. Without --priority, members replace keeps the
    // stored priority, and without --observer it refuses to replace an observer. So the advice
    // takes the role from the options only for a witness.
    Member old = Member.of(self.id(), self.address()).withPriority(Math.min(self.priority(), 1));
    String advice =
        "If no leader contacts it, run on the leader's machine '%s' if it has lost its disk, or '%s' if its address has changed. Otherwise it is a new member. %s"
            .formatted(commands.replace(old), commands.move(self), commands.adviceToAdd(self));
    return "This member does not bootstrap a cluster, because '%s' already has one, which %s. It waits to be added. %s"
        .formatted(peer, evidence, hasOtherDisk ? otherDiskAdvice(commands, old) : advice);
  }

  /** Returns the remedy for a voter that runs with another state directory than its own. */
  public static String otherDiskAdvice(AdvisedCommands commands, Member member) {
    return "Attach the original disk (never a backup), or, if a majority of the disks is left, run on the leader's machine: %s"
        .formatted(commands.replace(member));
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
