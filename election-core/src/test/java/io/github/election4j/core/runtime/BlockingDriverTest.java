/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Role;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.Deadline;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.testkit.Await;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Waiting for a node's state with awaitView()")
class BlockingDriverTest {

  private final HandDrivenGroup member = new HandDrivenGroup(new TestStore());
  private final BlockingDriver blocking = member.parts().blocking();

  @AfterEach
  void close() {
    member.close();
  }

  private static Deadline after(Duration timeout) {
    return Deadline.after(SystemPlatform.INSTANCE, timeout);
  }

  @Test
  @DisplayName(
      "awaitView() does not delay the election, and does not miss a state that is published while"
          + " its predicate is being evaluated")
  void slowWaiter() throws Exception {
    CountDownLatch testing = new CountDownLatch(1);
    AtomicBoolean released = new AtomicBoolean();
    FutureTask<Optional<NodeView>> seen =
        new FutureTask<>(() ->
            blocking.awaitView(
                view -> {
                  testing.countDown();
                  // Spins, because parking would use up the wake-up that is under test.
                  while (!released.get()) {
                    Thread.onSpinWait();
                  }
                  return view.role() == Role.PRE_CANDIDATE;
                },
                after(Duration.ofDays(1))));
    Thread.ofPlatform().start(seen);
    testing.await();

    member.pass(HandDrivenGroup.LONGER_THAN_THE_LEASE.plusNanos(2));
    released.set(true);

    assertTrue(seen.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS).isPresent());
  }

  @Test
  @DisplayName(
      "awaitView() returns an empty result at its deadline, and throws InterruptedException if its"
          + " thread is interrupted")
  void notForEver() throws Exception {
    assertEquals(Optional.empty(), blocking.awaitView(view -> false, after(Duration.ofMillis(1))));
    Thread.currentThread().interrupt();
    assertThrows(
        InterruptedException.class, () -> blocking.awaitView(view -> false, after(Await.TIMEOUT)));
  }
}
