/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The texts for {@link Reconfiguration#describeWait}. Each completes the sentence "The next step
 * waits for".
 */
final class ChangeWaits {

  static final String HAND_OVER = "the leader's hand-over to end";
  static final String DISK = "the leader's disk to store the configuration";
  static final String PROMISES = "the leader to be active, and for earlier leases to expire";
  static final String SOLE_VOTER = "one lease to pass, because the leader was the only voter";

  private static final int MAX_NAMED = 5;

  private ChangeWaits() {}

  static String confirmation(List<ConfigurationMember> unconfirmed) {
    return "a quorum to confirm the current configuration; not confirmed by " + names(unconfirmed);
  }

  static String newVoters(List<ConfigurationMember> newcomers) {
    return "a reply from "
        + names(newcomers)
        + ", because a member becomes a voter only after it has replied";
  }

  static String move(ConfigurationMember mover, List<ConfigurationMember> silent) {
    return replyOfOthers(mover, silent) + " while '" + mover.id() + "' moves";
  }

  static String removal(ConfigurationMember leaver, List<ConfigurationMember> silent) {
    return replyOfOthers(leaver, silent) + " when '" + leaver.id() + "' loses its vote";
  }

  private static String replyOfOthers(
      ConfigurationMember changed, List<ConfigurationMember> silent) {
    List<ConfigurationMember> others = silent.stream().filter(one -> !one.equals(changed)).toList();
    return "a reply from " + names(others) + ", so that the other voters are a quorum";
  }

  static String successor(List<ConfigurationMember> silent, List<ConfigurationMember> ineligible) {
    String text = "a successor, because the leader cannot lead in the requested configuration";
    if (!silent.isEmpty()) {
      text += "; no reply from " + names(silent);
    }
    if (!ineligible.isEmpty()) {
      text +=
          "; not eligible: "
              + names(ineligible)
              + ". If such a member was started with priority 0, restart it with a higher priority";
    }
    return text;
  }

  /** Includes the addresses, because a member is often silent after a move to a wrong address. */
  private static String names(List<ConfigurationMember> members) {
    return members.stream()
        .limit(MAX_NAMED)
        .map(member -> "'" + member.id() + "' at " + member.address())
        .collect(Collectors.joining(", ", "", members.size() > MAX_NAMED ? " and others" : ""));
  }
}
