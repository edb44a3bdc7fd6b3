/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a member that an {@link ElectionPlan} does not contain. Immutable. Later releases
 * may add options, each with a default that leaves a member's behaviour unchanged.
 *
 * @since 0.1
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not know that a type may be @hidden.
public final class StartOptions {

  /** The default options: the member is eligible, never yields, and has fixed timeouts. */
  public static final StartOptions DEFAULTS =
      new StartOptions(
          Duration.ZERO, Duration.ZERO, true, Optional.empty(), false, 1, Optional.empty(), false);

  private final Duration yieldAfter;
  private final Duration stretchUpTo;
  private final boolean eligible;
  private final Optional<ReplicaList> replicas;
  private final boolean firstTermFromClock;
  private final int minimumFounders;
  private final Optional<String> replicaZone;
  private final boolean choosesAddress;

  private StartOptions(
      Duration yieldAfter,
      Duration stretchUpTo,
      boolean eligible,
      Optional<ReplicaList> replicas,
      boolean firstTermFromClock,
      int minimumFounders,
      Optional<String> replicaZone,
      boolean choosesAddress) {
    this.choosesAddress = choosesAddress;
    this.replicaZone = replicaZone;
    this.minimumFounders = minimumFounders;
    this.replicas = replicas;
    this.firstTermFromClock = firstTermFromClock;
    this.eligible = eligible;
    this.yieldAfter = requireNonNull(yieldAfter, "yieldAfter");
    this.stretchUpTo = requireNonNull(stretchUpTo, "stretchUpTo");
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#yieldAfter}.
   *
   * @return for how long a voter of higher priority must reply without a gap; 0 for never
   */
  public Duration yieldAfter() {
    return yieldAfter;
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#stretchUpTo(Duration)}.
   *
   * @return the ceiling of the shortest election timeout. The times are fixed unless it is above
   *     the timeout of the plan
   */
  public Duration stretchUpTo() {
    return stretchUpTo;
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#eligible}.
   *
   * @return whether the member may lead from its start
   */
  public boolean eligible() {
    return eligible;
  }

  /**
   * Returns a copy of these options with another {@link #eligible()}.
   *
   * @param atStart whether the member may lead from its start
   * @return changed options
   */
  public StartOptions withEligible(boolean atStart) {
    return new StartOptions(
        yieldAfter,
        stretchUpTo,
        atStart,
        replicas,
        firstTermFromClock,
        minimumFounders,
        replicaZone,
        choosesAddress);
  }

  /**
   * Returns a copy of these options with another {@link #yieldAfter()}.
   *
   * @param steady not null
   * @return changed options
   */
  public StartOptions withYieldAfter(Duration steady) {
    return new StartOptions(
        steady,
        stretchUpTo,
        eligible,
        replicas,
        firstTermFromClock,
        minimumFounders,
        replicaZone,
        choosesAddress);
  }

  /**
   * Returns a copy of these options with another {@link #stretchUpTo()}.
   *
   * @param ceiling not null
   * @return changed options
   */
  public StartOptions withStretchUpTo(Duration ceiling) {
    return new StartOptions(
        yieldAfter,
        ceiling,
        eligible,
        replicas,
        firstTermFromClock,
        minimumFounders,
        replicaZone,
        choosesAddress);
  }

  /**
   * Returns the list of {@link io.github.election4j.ElectionBuilder#replicas(String)}. The plan of
   * a replica has no founders, and volatile storage.
   *
   * @return empty unless the member is a replica
   */
  public Optional<ReplicaList> replicas() {
    return replicas;
  }

  /**
   * Returns a copy of these options for a replica.
   *
   * @param list not null
   * @return changed options
   */
  public StartOptions withReplicas(ReplicaList list) {
    return new StartOptions(
        yieldAfter,
        stretchUpTo,
        eligible,
        Optional.of(list),
        firstTermFromClock,
        minimumFounders,
        replicaZone,
        choosesAddress);
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#firstTermFromClock}.
   *
   * @return whether a new cluster begins at a term from the wall clock, as that of replicas always
   *     does
   */
  public boolean firstTermFromClock() {
    return firstTermFromClock;
  }

  /**
   * Returns a copy of these options with another {@link #firstTermFromClock()}.
   *
   * @param enabled whether a new cluster begins at a term from the wall clock
   * @return changed options
   */
  public StartOptions withFirstTermFromClock(boolean enabled) {
    return new StartOptions(
        yieldAfter,
        stretchUpTo,
        eligible,
        replicas,
        enabled,
        minimumFounders,
        replicaZone,
        choosesAddress);
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#minimumFounders}.
   *
   * @return the fewest replicas that may bootstrap a cluster; 1 by default
   */
  public int minimumFounders() {
    return minimumFounders;
  }

  /**
   * Returns a copy of these options with another {@link #minimumFounders()}.
   *
   * @param count checked by the caller
   * @return changed options
   */
  public StartOptions withMinimumFounders(int count) {
    return new StartOptions(
        yieldAfter,
        stretchUpTo,
        eligible,
        replicas,
        firstTermFromClock,
        count,
        replicaZone,
        choosesAddress);
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#replicaZone}.
   *
   * @return the failure domain of this replica; empty by default
   */
  public Optional<String> replicaZone() {
    return replicaZone;
  }

  /**
   * Returns a copy of these options with another {@link #replicaZone()}.
   *
   * @param zone checked by the caller; not null
   * @return changed options
   */
  public StartOptions withReplicaZone(String zone) {
    return new StartOptions(
        yieldAfter,
        stretchUpTo,
        eligible,
        replicas,
        firstTermFromClock,
        minimumFounders,
        Optional.of(zone),
        choosesAddress);
  }

  /**
   * Returns whether a replica without a cluster may move to another address of its machine that its
   * list names.
   *
   * @return false by default, and if {@link io.github.election4j.ElectionBuilder#replicaAddress} is
   *     set
   */
  public boolean choosesAddress() {
    return choosesAddress;
  }

  /**
   * Returns a copy of these options with another {@link #choosesAddress()}.
   *
   * @param enabled whether the address of the plan is only a first choice
   * @return changed options
   */
  public StartOptions withChoosesAddress(boolean enabled) {
    return new StartOptions(
        yieldAfter,
        stretchUpTo,
        eligible,
        replicas,
        firstTermFromClock,
        minimumFounders,
        replicaZone,
        enabled);
  }

  @Override
  public String toString() {
    return "StartOptions[yieldAfter=%s, stretchUpTo=%s, eligible=%s]"
        .formatted(yieldAfter, stretchUpTo, eligible);
  }
}
