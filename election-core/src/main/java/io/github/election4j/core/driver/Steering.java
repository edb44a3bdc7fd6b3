/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.PeerRequest;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * The hooks through which a {@link GroupDriver} calls the component that manages a cluster of
 * replicas. No method may block. The default implementations suit ordinary members, which have a
 * state directory and are not replicas.
 */
public interface Steering {

  Steering NONE = new Steering() {};

  /** Called in the driver's executor after the state machine has processed {@code input}. */
  default void afterStep(Input input) {}

  /**
   * Lets the implementation answer a request instead of the state machine, and returns whether it
   * has done so. Called in the driver's executor.
   */
  default boolean intercept(
      PeerRequest request, RequestHandler.Answer answer, Supplier<NodeStatus> status) {
    return false;
  }

  /**
   * Called, on any thread, when the member begins to close. The result completes when the cluster
   * no longer needs this member.
   */
  default CompletableFuture<?> leave() {
    return CompletableFuture.completedFuture(null);
  }

  /**
   * Returns the wall-clock time from which an initial member derives the cluster's first term,
   * given the member's own wall clock. Called in the driver's executor.
   */
  default long firstTermMillis(long wallMillis) {
    return wallMillis;
  }
}
