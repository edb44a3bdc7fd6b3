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
 * What a driver reports to the part above it that chooses the members of replicas. No method
 * blocks. The defaults serve members with disks.
 */
public interface Steering {

  Steering NONE = new Steering() {};

  /** Runs in the driver's executor after each step. */
  default void afterStep(Input input) {}

  /**
   * Runs in the driver's executor. Returns whether it has answered a request in the machine's
   * place.
   */
  default boolean intercept(
      PeerRequest request, RequestHandler.Answer answer, Supplier<NodeStatus> status) {
    return false;
  }

  /**
   * The close has begun. Completes when the cluster no longer needs this member. For any thread.
   */
  default CompletableFuture<?> leave() {
    return CompletableFuture.completedFuture(null);
  }

  /** Runs in the driver's executor. Returns the time from which a founder takes its first term. */
  default long firstTermMillis(long wallMillis) {
    return wallMillis;
  }
}
