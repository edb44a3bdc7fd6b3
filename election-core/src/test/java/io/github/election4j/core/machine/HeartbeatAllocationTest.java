/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Allocation;
import io.github.election4j.wire.PeerReply.HeartbeatReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Verdict;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** An idle cluster only sends heartbeats, so their garbage determines a member's heap growth. */
@DisplayName("The memory that the state machine allocates for heartbeats")
class HeartbeatAllocationTest {

  private static final int BEATS = 40;

  // The measured values plus at most 10%; lower them when you reduce the allocation. All four meet
  // the goal of 500 bytes after the optimising compiler has run, but the test does not wait for it.
  private static final long ROUND = 740;
  private static final long RENEWAL = 810;
  private static final long ANSWER = 570;
  private static final long HEARTBEAT = 500;

  @Test
  @DisplayName(
      "A leader stays within its memory allocation budget when it sends heartbeats to two"
          + " peers and processes the replies")
  void leader() {
    MachineDriver a = MachineDriver.confirmed("a", "b", "c");
    long nowNanos = a.nowNanos();
    long leastOfRound = Long.MAX_VALUE;
    long[] leastOfAnswers = {Long.MAX_VALUE, Long.MAX_VALUE};
    for (int beat = 0; beat < BEATS; beat++) {
      nowNanos += MachineDriver.HEARTBEAT * MachineDriver.MILLISECOND;
      Input timer = new Input.TimerFired();
      long before = Allocation.soFar();
      List<Effect> effects = a.machine().step(timer, nowNanos);
      leastOfRound = Math.min(leastOfRound, Allocation.soFar() - before);
      List<Input> answers = answers(a, effects);
      assertEquals(2, answers.size());
      for (int i = 0; i < leastOfAnswers.length; i++) {
        before = Allocation.soFar();
        a.machine().step(answers.get(i), nowNanos);
        leastOfAnswers[i] = Math.min(leastOfAnswers[i], Allocation.soFar() - before);
      }
    }
    assertTrue(leastOfRound <= ROUND, "bytes of a round: " + leastOfRound);
    assertTrue(
        leastOfAnswers[0] <= RENEWAL,
        "bytes of the answer that renews the lease: " + leastOfAnswers[0]);
    assertTrue(leastOfAnswers[1] <= ANSWER, "bytes of another answer: " + leastOfAnswers[1]);
  }

  private static List<Input> answers(MachineDriver a, List<Effect> effects) {
    List<Input> answers = new ArrayList<>();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Call call && call.request() instanceof Heartbeat heartbeat) {
        answers.add(
            new Input.ReplyReceived(
                call.peer(),
                heartbeat,
                new HeartbeatReply(
                    a.answerHeader(call.peer(), heartbeat, Verdict.GRANTED), a.configurationId())));
      }
    }
    return answers;
  }

  @Test
  @DisplayName(
      "A follower stays within its memory allocation budget when it processes a heartbeat and"
          + " replies")
  void follower() {
    MachineDriver a = MachineDriver.following(1, "a", "b", "c");
    long nowNanos = a.nowNanos();
    long least = Long.MAX_VALUE;
    for (int beat = 0; beat < BEATS; beat++) {
      nowNanos += MachineDriver.HEARTBEAT * MachineDriver.MILLISECOND;
      Input heartbeat =
          new Input.RequestReceived(
              beat,
              new Heartbeat(
                  a.header("b", 1),
                  MachineDriver.PROMISE * MachineDriver.MILLISECOND,
                  a.configurationId(),
                  Optional.empty()),
              new Input.Caller("where it is", true));
      long before = Allocation.soFar();
      List<Effect> effects = a.machine().step(heartbeat, nowNanos);
      least = Math.min(least, Allocation.soFar() - before);
      assertTrue(effects.stream().anyMatch(Effect.Respond.class::isInstance), effects::toString);
    }
    assertTrue(least <= HEARTBEAT, "bytes: " + least);
  }
}
