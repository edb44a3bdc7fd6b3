/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.listeners;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.github.election4j.transport.inmemory.ManualElection;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.springframework.context.SmartLifecycle;

@DisplayName("The manual's message listener example")
class OrderListenerTest {

  @Test
  @DisplayName(
      "The example message listener keeps running if the member is elected just as the listener"
          + " rejects a message as a follower")
  void electedDuringARefusal() {
    try (ManualElection election = new ManualElection("a")) {
      SmartLifecycle container = new ElectingContainer(election);
      OrderListener listener =
          new OrderListener(null, election, (order, term) -> fail("booked by a follower")) {
            @Override
            SmartLifecycle container() {
              return container;
            }
          };

      assertThrows(IllegalStateException.class, () -> listener.receive("refused"));

      assertTrue(container.isRunning());
    }
  }

  /** A running container whose member becomes the leader just before it stops. */
  private static final class ElectingContainer implements SmartLifecycle {

    private final ManualElection election;
    private boolean running = true;

    ElectingContainer(ManualElection election) {
      this.election = election;
    }

    @Override
    public void start() {
      running = true;
    }

    @Override
    public void stop() {
      election.grant();
      running = false;
    }

    @Override
    public boolean isRunning() {
      return running;
    }
  }
}
