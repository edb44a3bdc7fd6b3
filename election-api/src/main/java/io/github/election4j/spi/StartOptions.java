/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import static java.util.Objects.requireNonNull;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Additional member settings that are not part of an {@link ElectionPlan}. Immutable. Later
 * releases may add options, each with a default that leaves a member's behaviour unchanged.
 *
 * @since 0.1
 * @hidden
 */
@SuppressWarnings("InvalidBlockTag") // Error Prone does not accept @hidden on a type.
public final class StartOptions {

  /**
   * The default options: the member is eligible, its timeouts are fixed, and {@link #yieldAfter()}
   * is 0.
   */
  public static final StartOptions DEFAULTS = new StartOptions(new Values());

  /**
   * The option values. An instance is modified only by {@link #with}, before the instance is
   * published through a final field.
   */
  private static final class Values implements Cloneable {
    Duration yieldAfter = Duration.ZERO;
    Duration stretchUpTo = Duration.ZERO;
    Duration jobGrace = Duration.ZERO;
    boolean eligible = true;
    Optional<ReplicaList> replicas = Optional.empty();
    boolean firstTermFromClock;
    int minimumFounders = 1;
    Optional<String> replicaZone = Optional.empty();
    boolean choosesAddress;
    UnaryOperator<String> wording = UnaryOperator.identity();

    Values copy() {
      try {
        return (Values) clone();
      } catch (CloneNotSupportedException impossible) {
        throw new AssertionError(impossible);
      }
    }
  }

  private final Values values;

  private StartOptions(Values values) {
    this.values = values;
  }

  private StartOptions with(Consumer<Values> change) {
    Values copy = values.copy();
    change.accept(copy);
    return new StartOptions(copy);
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#yieldAfter}.
   *
   * @return how long a voter of higher priority must respond without interruption before the leader
   *     hands over to that voter; 0 if these hand-overs are disabled
   */
  public Duration yieldAfter() {
    return values.yieldAfter;
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#stretchUpTo(Duration)}.
   *
   * @return the highest value to which the minimum election timeout may grow. The timeouts are
   *     fixed unless this value is above the plan's minimum election timeout
   */
  public Duration stretchUpTo() {
    return values.stretchUpTo;
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#eligible}.
   *
   * @return whether the member may lead as soon as it has started
   */
  public boolean eligible() {
    return values.eligible;
  }

  /**
   * Returns a copy of these options with a different value of {@link #eligible()}.
   *
   * @param atStart whether the member may lead as soon as it has started
   * @return the modified copy
   */
  public StartOptions withEligible(boolean atStart) {
    return with(copy -> copy.eligible = atStart);
  }

  /**
   * Returns a copy of these options with a different value of {@link #yieldAfter()}.
   *
   * @param steady how long a voter of higher priority must respond without interruption; not null
   * @return the modified copy
   */
  public StartOptions withYieldAfter(Duration steady) {
    return with(copy -> copy.yieldAfter = requireNonNull(steady, "yieldAfter"));
  }

  /**
   * Returns a copy of these options with a different value of {@link #stretchUpTo()}.
   *
   * @param ceiling the highest value to which the minimum election timeout may grow; not null
   * @return the modified copy
   */
  public StartOptions withStretchUpTo(Duration ceiling) {
    return with(copy -> copy.stretchUpTo = requireNonNull(ceiling, "stretchUpTo"));
  }

  /**
   * Returns the replica list. A replica's {@link ElectionPlan} has no initial members, and uses an
   * in-memory vote store.
   *
   * @return empty unless the member is a replica
   */
  public Optional<ReplicaList> replicas() {
    return values.replicas;
  }

  /**
   * Returns a copy of these options with the given replica list, which makes the member a replica.
   *
   * @param list the replica list; not null
   * @return the modified copy
   */
  public StartOptions withReplicas(ReplicaList list) {
    return with(copy -> copy.replicas = Optional.of(list));
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#firstTermFromClock}.
   *
   * @return whether a new cluster derives its first term from the wall clock. Replicas do so
   *     regardless of this value
   */
  public boolean firstTermFromClock() {
    return values.firstTermFromClock;
  }

  /**
   * Returns a copy of these options with a different value of {@link #firstTermFromClock()}.
   *
   * @param enabled whether a new cluster derives its first term from the wall clock
   * @return the modified copy
   */
  public StartOptions withFirstTermFromClock(boolean enabled) {
    return with(copy -> copy.firstTermFromClock = enabled);
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#minimumFounders}.
   *
   * @return the minimum number of replicas needed to bootstrap a cluster; 1 by default
   */
  public int minimumFounders() {
    return values.minimumFounders;
  }

  /**
   * Returns a copy of these options with a different value of {@link #minimumFounders()}.
   *
   * @param count the minimum number of replicas, checked by the caller
   * @return the modified copy
   */
  public StartOptions withMinimumFounders(int count) {
    return with(copy -> copy.minimumFounders = count);
  }

  /**
   * Returns the value of {@link io.github.election4j.ElectionBuilder#replicaZone}.
   *
   * @return the failure domain of this replica; empty by default
   */
  public Optional<String> replicaZone() {
    return values.replicaZone;
  }

  /**
   * Returns a copy of these options with a different value of {@link #replicaZone()}.
   *
   * @param zone the failure domain, checked by the caller; not null
   * @return the modified copy
   */
  public StartOptions withReplicaZone(String zone) {
    return with(copy -> copy.replicaZone = Optional.of(zone));
  }

  /**
   * Returns whether a replica that does not belong to a cluster may switch to another local address
   * from the replica list. With a fixed list, a running replica keeps its address regardless of
   * this value.
   *
   * @return false in {@link #DEFAULTS}. The builder passes true for a replica without a {@link
   *     io.github.election4j.ElectionBuilder#replicaAddress}
   */
  public boolean choosesAddress() {
    return values.choosesAddress;
  }

  /**
   * Returns a copy of these options with a different value of {@link #choosesAddress()}.
   *
   * @param enabled whether the replica may switch from the address in the {@link ElectionPlan} to
   *     another address
   * @return the modified copy
   */
  public StartOptions withChoosesAddress(boolean enabled) {
    return with(copy -> copy.choosesAddress = enabled);
  }

  /**
   * Returns how long a hand-over waits for {@linkplain io.github.election4j.Election#schedule
   * scheduled jobs}.
   *
   * @return the grace period for scheduled jobs, which applies only if it is longer than the plan's
   *     task grace period
   */
  public Duration jobGrace() {
    return values.jobGrace;
  }

  /**
   * Returns a copy of these options with a different value of {@link #jobGrace()}.
   *
   * @param grace the grace period for scheduled jobs; not null
   * @return the modified copy
   */
  public StartOptions withJobGrace(Duration grace) {
    return with(copy -> copy.jobGrace = requireNonNull(grace, "grace"));
  }

  /**
   * Returns the function that rewrites log messages and health messages.
   *
   * @return the function; by default it changes nothing
   */
  public UnaryOperator<String> wording() {
    return values.wording;
  }

  /**
   * Returns a copy with a different value of {@link #wording()}.
   *
   * @param rewrite the function
   * @return the copy
   */
  public StartOptions withWording(UnaryOperator<String> rewrite) {
    return with(copy -> copy.wording = requireNonNull(rewrite, "rewrite"));
  }

  @Override
  public String toString() {
    return "StartOptions[yieldAfter=%s, stretchUpTo=%s, eligible=%s]"
        .formatted(yieldAfter(), stretchUpTo(), eligible());
  }
}
