/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A new leader's wait for the work of its predecessor")
class FailoverWaitTest {

  private static final Configuration FOUNDERS =
      Configurations.bootstrap(List.of(Member.of("a", "a:1"), Member.of("b", "b:1")));
  private static final Configuration LED = FOUNDERS.withId(new ConfigurationId(1, 2));

  private FailoverWait wait = new FailoverWait(/* isReplica= */ false);

  @BeforeEach
  void setLength() {
    wait.setNanos(50);
  }

  @Test
  @DisplayName("After a failover, the wait counts from the activation")
  void failover() {
    publish(Role.CANDIDATE, 2, LED);
    gain(2, 100);
    wait.onEffect(new Effect.EndTasks(2), 110);
    assertEquals(30, wait.leftNanos(120));
    assertEquals(0, wait.leftNanos(151));
  }

  @Test
  @DisplayName("The first leader of persistent members does not wait, even after split votes")
  void firstLeader() {
    publish(Role.CANDIDATE, 3, FOUNDERS);
    publish(Role.LEADER, 3, LED);
    gain(3, 100);
    assertEquals(0, wait.leftNanos(100));
  }

  @Test
  @DisplayName(
      "A member that has voted for the first leader waits, though it never heard of the win")
  void votedForFirstLeader() {
    ReplyHeader header = new ReplyHeader(new Sender("a", 1, 1), 1, 1, Verdict.GRANTED, Hints.NONE);
    wait.onEffect(new Effect.Respond(1, new PeerReply.VoteReply(header, 0)), 0);
    publish(Role.CANDIDATE, 2, FOUNDERS);
    gain(2, 100);

    assertEquals(50, wait.leftNanos(100));
  }

  @Test
  @DisplayName("A replica waits as the first leader of a cluster, though it has known no leader")
  void firstReplica() {
    useReplica();
    publish(Role.CANDIDATE, 9, FOUNDERS);
    gain(9, 100);
    assertEquals(50, wait.leftNanos(100));
  }

  @Test
  @DisplayName("A replica does not wait after a hand-over, or when it succeeds itself")
  void laterReplica() {
    useReplica();
    campaignOnRequest(2);
    gain(2, 100);
    assertEquals(0, wait.leftNanos(100));
    gain(3, 200);
    assertEquals(0, wait.leftNanos(200));
  }

  @Test
  @DisplayName("A hand-over spares the wait only in the term that it has begun")
  void handOver() {
    publish(Role.FOLLOWER, 1, LED);
    campaignOnRequest(2);
    gain(2, 100);
    assertEquals(0, wait.leftNanos(100));
    campaignOnRequest(4);
    gain(5, 200);
    assertEquals(50, wait.leftNanos(200));
  }

  @Test
  @DisplayName("A leader that is elected again continues its wait, unless it has missed a term")
  void electedAgain() {
    publish(Role.FOLLOWER, 1, LED);
    gain(2, 100);
    gain(3, 130);
    assertEquals(20, wait.leftNanos(130));
    gain(5, 200);
    assertEquals(50, wait.leftNanos(200));
  }

  @Test
  @DisplayName("A leader that hands over without having been active also waits")
  void neverActive() {
    publish(Role.FOLLOWER, 1, LED);
    wait.onEffect(new Effect.EndTasks(2), 100);
    assertEquals(50, wait.leftNanos(100));
  }

  private void useReplica() {
    wait = new FailoverWait(/* isReplica= */ true);
    setLength();
  }

  private void publish(Role role, long term, Configuration members) {
    NodeView.Cluster cluster = new NodeView.Cluster(members, Optional.empty());
    wait.onEffect(
        new Effect.Publish(new NodeView(role, term, Optional.empty(), Lease.NONE, cluster)), 0);
  }

  private void campaignOnRequest(long term) {
    ElectionEvent event = new ElectionEvent.RoleChanged(term, Role.FOLLOWER, Role.CANDIDATE, "");
    wait.onEffect(new Effect.Announce(event, Cause.HAND_OVER), 0);
  }

  private void gain(long term, long nowNanos) {
    wait.onEffect(new Effect.Announce(new ElectionEvent.LeadershipGained(term)), nowNanos);
  }
}
