/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.Schedule;
import io.github.election4j.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The traffic of jobs with a fixed delay")
@Tag("thorough")
class PollerTrafficTest {

  private static final int POLLERS = 1_000;
  private static final int RUNS = 3 * POLLERS;

  /**
   * Records that are sent once a second need about 60 envelopes, and more on a busy machine. If the
   * start of each run were sent at once, they would need over 1,500.
   */
  private static final int MAX_ENVELOPES = 300;

  @TempDir private Path folder;

  private final List<Election> members = new ArrayList<>();

  @AfterEach
  void closeAll() {
    Election.closeAll(members);
  }

  @Test
  @DisplayName("Without a fault, the runs of 1,000 pollers share their envelopes")
  void pollers() throws Exception {
    ClusterKind kind = ClusterKind.SOCKET;
    kind.create(folder);
    RecordedEnvelopes envelopes = new RecordedEnvelopes(kind.transport(folder));
    // The lease outlasts a stall, because a new leader would read and send all records again.
    Duration lease = Duration.ofSeconds(6);
    for (int index = 0; index < 3; index++) {
      members.add(kind.member(folder, index).transport(envelopes).lease(lease).start());
    }
    AtomicInteger runs = new AtomicInteger();
    for (int poller = 0; poller < POLLERS; poller++) {
      Schedule schedule =
          Schedule.fixedDelay(Duration.ofSeconds(1)).withInitialDelay(Duration.ofMillis(poller));
      for (Election member : members) {
        member.schedule("poller-" + poller, schedule, run -> runs.incrementAndGet());
      }
    }
    Await.until("each poller has run", () -> runs.get() >= POLLERS);

    int sentBefore = envelopes.sent();
    runs.set(0);
    Await.until("the pollers run again", () -> runs.get() >= RUNS);

    int sent = envelopes.sent() - sentBefore;
    assertTrue(sent > 0 && sent <= MAX_ENVELOPES, sent + " envelopes for " + RUNS + " runs");
    assertEquals(0, envelopes.questions());
  }
}
