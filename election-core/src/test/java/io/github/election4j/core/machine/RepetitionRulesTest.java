/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.core.machine.MachineDriver.MILLISECOND;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a transport may repeat between two steps: design, section 4 rule 16. */
class RepetitionRulesTest {

  private final MachineDriver follower = MachineDriver.following(2, "a", "b", "c");
  private final RepetitionRules rules = follower.machine().repetition();

  @Test
  @DisplayName(
      "A leader counts confirmations of an automatically resent heartbeat only after accepting the"
          + " reply to the original heartbeat")
  void confirmations() {
    MachineDriver leader = MachineDriver.confirmed("a", "b", "c").pass(MachineDriver.HEARTBEAT);
    Heartbeat heartbeat = leader.lastCall("b", Heartbeat.class);
    assertFalse(leader.machine().repetition().countsConfirmations("b", heartbeat));

    leader.acknowledge("b");

    assertTrue(leader.machine().repetition().countsConfirmations("b", heartbeat));
  }

  @Test
  @DisplayName(
      "A follower lets the transport resend a reply automatically only if the reply is a successful"
          + " response to the latest heartbeat")
  void repeatedReply() {
    Input current = heartbeat(10, 2);
    follower.step(current);
    Effect.Respond promise = follower.only(Effect.Respond.class);
    assertTrue(rules.mayRepeatReply(current, promise));
    assertFalse(rules.mayRepeatReply(heartbeat(11, 2), promise));
    assertFalse(rules.mayRepeatReply(new Input.RecordDurable(), promise));

    Input stale = heartbeat(12, 1);
    follower.step(stale);
    assertFalse(rules.mayRepeatReply(stale, follower.only(Effect.Respond.class)));
  }

  @Test
  @DisplayName(
      "A follower stops the transport's automatic heartbeat replies before processing an input that"
          + " could change the reply")
  void endOfRepeatedReply() {
    assertFalse(rules.endsRepeatedReply(new Input.PromiseWanted(300 * MILLISECOND)));
    assertFalse(rules.endsRepeatedReply(preVote("c")));
    assertTrue(rules.endsRepeatedReply(preVote("b")));
    assertTrue(rules.endsRepeatedReply(heartbeat(10, 2)));
    assertTrue(rules.endsRepeatedReply(new Input.TimerFired()));
  }

  private Input heartbeat(long number, long term) {
    long promiseNanos = MachineDriver.PROMISE * MILLISECOND;
    return received(
        number,
        new Heartbeat(
            follower.header("b", term),
            promiseNanos,
            follower.configurationId(),
            Optional.empty()));
  }

  private Input preVote(String from) {
    return received(10, new PreVoteRequest(follower.header(from, 2), 3, follower.configuration()));
  }

  private static Input received(long number, PeerRequest request) {
    return new Input.RequestReceived(number, request, Input.Caller.UNKNOWN);
  }
}
