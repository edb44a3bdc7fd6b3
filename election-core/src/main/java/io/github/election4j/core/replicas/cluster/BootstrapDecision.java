/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.cluster;

import io.github.election4j.core.replicas.facts.Silence;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;

/**
 * The result of {@link ReplicaBootstrap#decide}. Only {@link Permitted} allows a proposal. Each
 * other case is the first condition that is not met.
 */
public sealed interface BootstrapDecision {

  /** This replica may propose these founders. */
  record Permitted(List<ConfigurationMember> founders) implements BootstrapDecision {}

  /** The latest answer does not include this replica. */
  record NotListed() implements BootstrapDecision {}

  record TooManyAddresses() implements BootstrapDecision {}

  /** The transport cannot carry the list of the founders, for the reason {@code fault}. */
  record TooLarge(String fault) implements BootstrapDecision {}

  /** The latest answer has fewer than {@code minimumFounders} addresses. */
  record TooFewAddresses(int size) implements BootstrapDecision {}

  /** Some of {@code total} addresses do not answer. */
  record Silent(List<Silence> addresses, int total) implements BootstrapDecision {}

  /** The list has just dropped an address, and its leader, if it had one, may have a lease. */
  record JustOmitted(String address) implements BootstrapDecision {}

  /** The process that answers at an address is not the one that the list has there. */
  record OtherProcess(String address) implements BootstrapDecision {}

  /** The process at an address has a leader. */
  record HasLeader(String address) implements BootstrapDecision {}

  /** The process at an address is closing, or has a cluster without a leader. */
  record HasCluster(String address) implements BootstrapDecision {}

  /** The process at an address is not empty long after its wait, because its list omits its pod. */
  record LacksOwnPod(String address) implements BootstrapDecision {}

  /** Some process has not been without a cluster for the bootstrap wait, or has not replied yet. */
  record NotEmpty() implements BootstrapDecision {}

  /** A leader that ended before this replica's first answer may still have a lease. */
  record LeaseMayLast() implements BootstrapDecision {}

  record NobodyEligible() implements BootstrapDecision {}

  /** Another replica has the first id, and proposes. */
  record NotProposer() implements BootstrapDecision {}

  /** All that is missing is a lookup that begins after all processes were seen to be empty. */
  record NeedsLookup() implements BootstrapDecision {}
}
