/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.explain;

import io.github.election4j.core.replicas.facts.Silence;
import java.util.List;

/** A danger that a replica has found. {@code Wording} makes a {@link Caution} of it. */
public sealed interface Risk {

  /** The list of this leader has omitted a member for the staleness. */
  record UnlistedMember(String address) implements Risk {}

  /** The leader at this address says that its list has omitted this replica. */
  record UnlistedByLeader(String address) implements Risk {}

  /** A process of ours belongs to another cluster that has a leader. */
  record SecondCluster(String address) implements Risk {}

  /** The cluster would not survive the crash of a voter. */
  record NoSpareVoter(int running, int runningVoters, int voters, int listSize) implements Risk {}

  /** The loss of one zone or node, or else of one range of addresses, would cost the majority. */
  record OneFailureDomain(List<String> voters, boolean isZone) implements Risk {}

  /** Listed addresses do not answer, and would block a bootstrap. */
  record SilentAddresses(List<Silence> addresses, int listSize) implements Risk {}

  /** The wall clock at an address is ahead by so much, or behind. */
  record ClockDiffers(String address, long offsetMillis) implements Risk {}
}
