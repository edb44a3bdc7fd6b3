/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Schedule;
import io.github.election4j.transport.inmemory.ManualElection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The warning about a stuck run in a ManualElection")
class ManualClockWarningTest {

  @Test
  @DisplayName(
      "If the manual clock jumps before a stuck run's virtual thread has begun, the warning does"
          + " not advise platform-threads")
  void clockJumpsFirst() throws Exception {
    Process process =
        OtherJvm.start(StuckJob.class, List.of("-Djdk.virtualThreadScheduler.parallelism=1"));
    try {
      String log = String.join("\n", process.inputReader().lines().toList());

      assertEquals(0, process.waitFor(), log);
      assertTrue(log.contains("Job 'sync' seems to be stuck"), log);
      assertFalse(log.contains("platform-threads"), log);
    } finally {
      process.destroyForcibly();
    }
  }

  /** Occupies the only carrier thread, so that the clock always jumps before the run begins. */
  static final class StuckJob {

    private StuckJob() {}

    public static void main(String[] arguments) throws Exception {
      CountDownLatch occupied = new CountDownLatch(1);
      Thread.startVirtualThread(() -> {
        occupied.countDown();
        while (true) {
          Thread.onSpinWait();
        }
      });
      occupied.await();
      ManualElection election = new ManualElection("a", Instant.EPOCH);
      election.schedule(
          "sync", Schedule.every(Duration.ofMinutes(1)), run -> new CountDownLatch(1).await());
      election.grant();
      election.advance(Duration.ofMinutes(1)).advance(Duration.ofHours(1));
    }
  }
}
