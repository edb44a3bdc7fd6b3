/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.replicas.facts.Listing;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The machines under an {@link Orchestrator}: those of the simulation of messages, or of bytes.
 * They check that no two leases of one application overlap. Each runs one process at a time, at one
 * address.
 */
public interface ReplicaHosts {

  /** One process with one replica. */
  interface Replica {

    NodeView view();

    boolean isActive();

    /** Whether the manifest's readiness probe passes although it has no leader. */
    boolean isStalled();

    /** Why it has no leader, in its own words. */
    String describe();

    void setEligible(boolean eligible);

    void pauseFor(long nanos);

    /** Closes the replica. The caller then kills the process. */
    void close(Runnable onClosed);

    /** A host without power tells no peer. */
    void kill(boolean powerLoss);
  }

  /**
   * What a process is started with.
   *
   * @param wallOffsetNanos how far its wall clock is ahead
   */
  record Launch(
      int host,
      int application,
      ReplicaSettings settings,
      long wallOffsetNanos,
      Supplier<CompletableFuture<Listing>> lookup,
      Consumer<ElectionEvent> events) {}

  Member memberAt(int host);

  Replica start(Launch launch);

  /** Lets nothing pass between two hosts. */
  void cut(int one, int other, long nanos);

  /** Adds a line to the trace of the run. */
  void trace(String subject, Object event);
}
