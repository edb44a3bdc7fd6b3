/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Activation;
import io.github.election4j.core.driver.VirtualCluster;
import io.github.election4j.core.driver.VirtualCluster.Message;
import io.github.election4j.core.driver.VirtualMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Counts operations instead of timing them, so any increase in cost fails a test at once. */
@DisplayName("The number of messages and writes in a cluster of three persistent voters")
class CostTest {

  private static final Map<String, Long> TIMEOUTS = Map.of("a", 160L, "b", 220L, "c", 290L);

  private final Map<String, Integer> counts = new TreeMap<>();
  private final VirtualCluster cluster =
      new VirtualCluster(
          MachineDriver.setup(
              MachineDriver.settings(Activation.WHEN_EXCLUSIVE, 1),
              id -> new FixedTimeout(() -> TIMEOUTS.get(id))),
          new Counting());

  /** Counts requests, replies, writes and timers. */
  private final class Counting implements VirtualCluster.Observer {

    @Override
    public void onEffect(VirtualMember member, Effect effect, long nowNanos) {
      if (effect instanceof Effect.Persist) {
        count("writes of " + member.id());
      } else if (effect instanceof Effect.ArmTimer) {
        count("timers of " + member.id());
      }
    }

    @Override
    public void onSent(Message message, long nowNanos) {
      count(message.isRequest() ? message.call().request().getClass().getSimpleName() : "answers");
    }

    @Override
    public void onLost(Message message, long nowNanos) {
      count("lost");
    }

    private void count(String kind) {
      counts.merge(kind, 1, Integer::sum);
    }
  }

  private void bootstrap() {
    cluster.bootstrap(MachineDriver.membersOf("a", "b", "c"));
    cluster.pass(Duration.ofSeconds(1));
  }

  /** Runs an action, and returns the counts whose names start with one of the given kinds. */
  private Map<String, Integer> during(Runnable what, String... kinds) {
    counts.clear();
    what.run();
    Map<String, Integer> found = new TreeMap<>(counts);
    found.keySet().removeIf(kind -> List.of(kinds).stream().noneMatch(kind::startsWith));
    return found;
  }

  @Test
  @DisplayName(
      "A failover among three voters needs one round of pre-votes, one round of votes, and two"
          + " disk writes per surviving voter")
  void afterAKill() {
    bootstrap();
    assertEquals(
        Map.of("PreVoteRequest", 2, "VoteRequest", 2, "writes of b", 2, "writes of c", 2),
        during(
            () -> {
              cluster.crash("a");
              cluster.pass(Duration.ofMillis(300));
            },
            "PreVote",
            "Vote",
            "Timeout",
            "writes"));
  }

  @Test
  @DisplayName(
      "A hand-over needs one TimeoutNow, one round of votes, one round of heartbeats and two"
          + " disk writes per voter, but no pre-vote")
  void handOver() {
    bootstrap();
    assertEquals(
        Map.of(
            "TimeoutNow",
            1,
            "VoteRequest",
            2,
            "Heartbeat",
            2,
            "answers",
            5,
            "writes of a",
            2,
            "writes of b",
            2,
            "writes of c",
            2),
        during(
            () -> {
              cluster.member("a").submit(new Input.ResignRequested(Optional.of("b")));
              cluster.pass(Duration.ofMillis(40));
            },
            "PreVote",
            "Vote",
            "Timeout",
            "Heartbeat",
            "answers",
            "writes",
            "lost"));
  }

  @Test
  @DisplayName(
      "An idle cluster of three voters sends twenty rounds of heartbeats per second, and"
          + " writes nothing to disk")
  void atRest() {
    bootstrap();
    assertEquals(
        Map.of(
            "Heartbeat", 40, "answers", 40, "timers of a", 20, "timers of b", 5, "timers of c", 4),
        during(
            () -> cluster.pass(Duration.ofSeconds(1)),
            "PreVote",
            "Heartbeat",
            "answers",
            "writes",
            "timers"));
  }
}
