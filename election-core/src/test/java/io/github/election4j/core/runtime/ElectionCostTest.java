/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.testkit.Await;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Request;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Counts, where a benchmark has times: each hand-over to another thread waits for a processor. */
@DisplayName("The threads that send requests during a leader election")
@Isolated("Elections of one process take turns: the thread of another one could begin this one's")
class ElectionCostTest {

  /** The timer, since evidence is acted on in turns; who brings answers; and the disk. */
  private static final Set<String> NEEDED =
      Set.of("election-timer", PlayedPeers.THREAD, "election-a-store");

  private record Sending(Request request, String thread) {}

  private final List<Sending> sent = new CopyOnWriteArrayList<>();

  private final class Watched extends PlayedPeers {

    @Override
    void onSent(Sent call) {
      sent.add(new Sending(call.request(), Thread.currentThread().getName()));
      super.onSent(call);
    }
  }

  @Test
  @DisplayName(
      "During an election, only the timer thread, the store thread and the thread that delivers a"
          + " reply send requests")
  void threadsOfAnElection() throws Exception {
    Watched network = new Watched();
    try (Election election = network.member().rehearse(false).start()) {
      assertTrue(network.lead());
      sent.clear();

      network.die();

      // Not whether it leads now: on a busy machine its lease may be over before anybody looks.
      Await.until("it was elected", this::hasSentHeartbeats, () -> election.status() + ", " + sent);
      Set<String> others = new TreeSet<>(sent.stream().map(Sending::thread).toList());
      others.removeAll(NEEDED);
      assertEquals(Set.of(), others, sent::toString);
    }
  }

  private boolean hasSentHeartbeats() {
    return sent.stream().anyMatch(each -> each.request() instanceof Heartbeat);
  }
}
