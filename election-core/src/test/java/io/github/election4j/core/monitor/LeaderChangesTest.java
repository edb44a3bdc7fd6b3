/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Leader;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.spi.Evidence;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The log line for a new leader")
class LeaderChangesTest {

  private final LeaderSilence silence = new LeaderSilence(nanos(50), () -> nanos(3_000), 0);
  private final LeaderChanges changes = new LeaderChanges(() -> "a", silence);

  private static long nanos(long millis) {
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private String elect(String id, long term, long millis) {
    ElectionEvent event =
        new ElectionEvent.LeaderElected(term, Optional.of(new Leader(id, id, term)));
    return changes.onEvent(event, Cause.NONE, nanos(millis)).orElseThrow().text();
  }

  private void forget(long millis) {
    ElectionEvent event = new ElectionEvent.LeaderElected(1, Optional.empty());
    assertEquals(Optional.empty(), changes.onEvent(event, Cause.NONE, nanos(millis)));
  }

  private void answerVote(String candidate, long term, Optional<Release> release) {
    RequestHeader header = new RequestHeader(new Sender(candidate, 1, 77), term, 1);
    changes.onVoteAnswered(new PeerRequest.VoteRequest(header, Configuration.NONE, 1, release));
  }

  private void followB() {
    assertEquals("'b' is the leader of term 1.", elect("b", 1, 0));
    silence.onHeard(1, nanos(1_000));
  }

  @Test
  @DisplayName(
      "The log line for a new leader includes the time without a leader and the time since the"
          + " previous leader's last heartbeat")
  void silence() {
    followB();
    changes.onEvidence("c", Evidence.CONNECT_REFUSED, nanos(1_010));
    forget(1_200);
    answerVote("c", 2, Optional.empty());
    assertEquals(
        "'c' is the leader of term 2, after 1.3 s without a known leader. Failover from 'b': its"
            + " heartbeats stopped (last heartbeat 1.5 s ago). By default, work resumes once the"
            + " old lease has ended.",
        elect("c", 2, 2_500));
  }

  @Test
  @DisplayName(
      "The log line for a new leader mentions that the previous leader's address refused"
          + " connections")
  void evidence() {
    followB();
    changes.onEvidence("b", Evidence.CONNECT_REFUSED, nanos(1_010));
    forget(1_020);
    assertEquals(
        "'a' is the leader of term 2, after 12 ms without a known leader. Failover from 'b': its"
            + " address refused connections (last heartbeat 32 ms ago). By default, work resumes"
            + " once the old lease has ended.",
        elect("a", 2, 1_032));
  }

  @Test
  @DisplayName(
      "The log line for a new leader does not mention a closed connection if the previous leader"
          + " sent a heartbeat afterwards")
  void refuted() {
    followB();
    changes.onEvidence("b", Evidence.CONNECTION_ENDED, nanos(900));
    answerVote("c", 2, Optional.empty());
    assertEquals(
        "'c' is the leader of term 2, after 0 ms without a known leader. Failover from 'b': another"
            + " election began (last heartbeat 20 ms ago). By default, work resumes once the old"
            + " lease has ended.",
        elect("c", 2, 1_020));
  }

  @Test
  @DisplayName("The previous leader's log line about a new leader states why leadership was lost")
  void ownLoss() {
    elect("a", 1, 0);
    changes.onEvent(new ElectionEvent.LeadershipLost(1, "its lease expired"), Cause.LEASE_ENDED, 0);
    forget(100);
    assertEquals(
        "'b' is the leader of term 2, after 5 s without a known leader. Failover from 'a': its"
            + " lease expired. By default, work resumes once the old lease has ended.",
        elect("b", 2, 5_114));
  }

  @Test
  @DisplayName(
      "After a hand-over, the previous leader, the successor and another voter all log a hand-over"
          + " rather than a failover")
  void handOver() {
    String line =
        "'%s' is the leader of term %d, after 0 ms without a known leader. Hand-over from '%s'.";
    followB();
    answerVote("c", 2, Optional.of(new Release("b", 1)));
    assertEquals(line.formatted("c", 2, "b"), elect("c", 2, 1_010));
    changes.onEvent(
        new ElectionEvent.RoleChanged(2, Role.FOLLOWER, Role.CANDIDATE, ""), Cause.HAND_OVER, 0);
    assertEquals(line.formatted("a", 3, "c"), elect("a", 3, 1_020));
    changes.onEvent(new ElectionEvent.LeadershipLost(3, "it hands over"), Cause.RESIGNED, 0);
    assertEquals(line.formatted("b", 4, "a"), elect("b", 4, 1_030));
    answerVote("c", 5, Optional.empty());
    assertEquals(
        "'c' is the leader of term 5, after 0 ms without a known leader. Failover from 'b': none of"
            + " its heartbeats arrived. By default, work resumes once the old lease has ended.",
        elect("c", 5, 1_040));
  }

  @Test
  @DisplayName(
      "A member that was not asked for its vote logs no failover, even if the previous leader has"
          + " closed its connection")
  void notAsked() {
    followB();
    changes.onEvidence("b", Evidence.CONNECTION_ENDED, nanos(1_010));
    assertEquals(
        "'c' is the leader of term 2, after 0 ms without a known leader. The previous leader was"
            + " 'b': its connection was lost (last heartbeat 20 ms ago).",
        elect("c", 2, 1_020));
  }

  @Test
  @DisplayName(
      "A request for a vote in another term than the new leader's is no sign of a failover")
  void otherElection() {
    followB();
    answerVote("d", 2, Optional.empty());
    String line = elect("c", 3, 1_020);
    assertTrue(line.contains("The previous leader was 'b'"), line);
  }

  @Test
  @DisplayName("A vote that is answered after its hand-over does not hide the next failover")
  void lateAnswer() {
    followB();
    elect("c", 2, 1_010);
    answerVote("c", 2, Optional.of(new Release("b", 1)));
    answerVote("d", 3, Optional.empty());
    String line = elect("d", 3, 2_500);
    assertTrue(line.contains("Failover from 'c'"), line);
  }

  @Test
  @DisplayName(
      "A member does not log a failover if it loses contact with the leader and then regains"
          + " contact in the same term")
  void sameLeader() {
    followB();
    forget(1_200);
    assertEquals(
        "'b' is the leader of term 1, after 300 ms without a known leader. The leader has not"
            + " changed.",
        elect("b", 1, 1_500));
  }

  @Test
  @DisplayName(
      "The log line for a new leader does not report a failover if the previous leader is"
          + " re-elected")
  void reelected() {
    followB();
    forget(1_200);
    assertEquals(
        "'b' is the leader of term 2, after 300 ms without a known leader. Re-elected after its"
            + " previous term ended: its heartbeats stopped (last heartbeat 500 ms ago).",
        elect("b", 2, 1_500));
  }
}
