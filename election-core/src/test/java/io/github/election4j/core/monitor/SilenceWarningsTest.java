/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.driver.context.Eligibility;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.machine.SlowRestart;
import io.github.election4j.core.platform.ManualPlatform;
import io.github.election4j.core.replicas.explain.Caution;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply.HeartbeatReply;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.io.IOException;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Warnings about unresponsive peers and leaders")
class SilenceWarningsTest {

  private static final long LONG_NANOS = Duration.ofSeconds(4).toNanos();
  private static final int SLOW = (int) SlowRestart.DURATION.toSeconds();
  private static final Optional<Leader> LED_BY_B =
      Optional.of(new Leader("b", "127.0.0.1:7402", 1));
  private static final Member SELF = Member.of("a", "127.0.0.1:7401");
  private static final Configuration MEMBERS =
      Configurations.bootstrap(List.of(SELF, Member.of("b", "127.0.0.1:7402")))
          .mapMembers(member -> member.withIdentity(77))
          .withId(new ConfigurationId(1, 1));

  private final ManualPlatform clock = new ManualPlatform();
  private final PeerStatsTable peers = new PeerStatsTable();
  private final LeaderSilence leader = new LeaderSilence(50, () -> LONG_NANOS, clock.nanoTime());
  private final List<String> warnings = new ArrayList<>();
  private final List<String> infos = new ArrayList<>();
  private final HealthCheck health =
      new HealthCheck(
          () -> SELF,
          77,
          new AdvisedCommands("default"),
          TestSettings.machine(TestSettings.LOCAL),
          clock,
          peers,
          leader);
  private final SilenceWarnings silence =
      new SilenceWarnings(
          () -> SELF,
          () -> LONG_NANOS,
          peers,
          leader,
          health,
          (topic, message) -> warnings.add(message),
          (topic, message) -> infos.add(message));

  private Role role = Role.FOLLOWER;

  @BeforeEach
  void addPeer() {
    peers.retain(List.of("b"));
  }

  private void tick(Optional<Leader> known) {
    clock.pause(Duration.ofSeconds(1));
    NodeView.Cluster cluster = new NodeView.Cluster(MEMBERS, Optional.empty());
    silence.check(new NodeView(role, 1, known, Lease.NONE, cluster), clock.nanoTime());
  }

  private void refuseFor(int seconds) {
    IOException failure = new ConnectException("Connection refused");
    for (int second = 0; second < seconds; second++) {
      peers.find("b").orElseThrow().onCallFailed(failure, clock.nanoTime(), LONG_NANOS);
      tick(Optional.empty());
    }
  }

  private void reply() {
    ReplyHeader header = new ReplyHeader(new Sender("b", 1, 77), 1, 1, Verdict.GRANTED, Hints.NONE);
    long now = clock.nanoTime();
    peers.find("b").orElseThrow().onReply(new HeartbeatReply(header, MEMBERS.id()), now, now);
    tick(Optional.empty());
  }

  private void lead() {
    role = Role.LEADER;
    leader.onRole(role, clock.nanoTime());
  }

  @Test
  @DisplayName(
      "A member that waits for a peer to start logs one INFO line at first, and logs warnings only"
          + " after a long wait")
  void warns() {
    refuseFor(SLOW - 1);
    assertEquals(List.of("Waiting for 1 of 2 members to start: b."), infos);
    assertEquals(List.of(), warnings);
    refuseFor(2 * SLOW);
    assertEquals(
        List.of(
            "No reply from b (127.0.0.1:7402) for 120 s: connection refused.",
            "No leader for 121 s: 1 of 2 voters reachable, 2 needed. b (127.0.0.1:7402): connection"
                + " refused."),
        warnings);
  }

  @Test
  @DisplayName(
      "Repeated short restarts of a peer do not cause a warning, because each outage is timed"
          + " separately")
  void peerReturns() {
    lead();
    for (int restart = 0; restart < 2; restart++) {
      refuseFor(SLOW - 1);
      reply();
    }
    assertEquals(List.of(), warnings);
    assertEquals(
        List.of(
            "Waiting for member b (127.0.0.1:7402): connection refused.",
            "Member b (127.0.0.1:7402) is reachable now.",
            "Waiting for member b (127.0.0.1:7402): connection refused.",
            "Member b (127.0.0.1:7402) is reachable again."),
        infos);
    for (int outage = 1; outage <= 2; outage++) {
      refuseFor(SLOW + 5);
      reply();
      assertEquals(outage, warnings.size());
    }
  }

  private void leadWhilePeerCallsFromElsewhere() {
    lead();
    refuseFor(SLOW - 1);
    peers
        .find("b")
        .orElseThrow()
        .onRequest(new Sender("b", 1, 77), "elsewhere", Verdict.GRANTED, clock.nanoTime());
    refuseFor(2);
  }

  @Test
  @DisplayName("A replica does not advise members move, which replicas refuse")
  void replicaHasMoved() {
    health.setReplica(new QuietReplica());
    leadWhilePeerCallsFromElsewhere();
    assertTrue(warnings.getFirst().startsWith("No reply from b"), warnings::toString);
    assertFalse(warnings.getFirst().contains("members move"), warnings::toString);
  }

  @Test
  @DisplayName(
      "If a peer does not reply but still sends requests, the warning advises changing the peer's"
          + " address")
  void peerHasMoved() {
    leadWhilePeerCallsFromElsewhere();
    assertTrue(
        warnings.getFirst().matches(".*still arrive, from elsewhere.*members move b=HOST:PORT.*"),
        warnings::toString);
  }

  @Test
  @DisplayName(
      "A follower warns once if heartbeats have been missing for a long time, and logs at INFO"
          + " level when the heartbeats resume")
  void leaderReturns() {
    for (int second = 0; second < SLOW + 5; second++) {
      assertEquals(second > SLOW ? 1 : 0, warnings.size());
      tick(LED_BY_B);
    }
    leader.onHeard(1, clock.nanoTime());
    tick(LED_BY_B);
    tick(LED_BY_B);
    assertEquals(1, warnings.size());
    assertEquals(
        List.of(
            "Waiting for heartbeats of leader 'b'.",
            "Heartbeats from leader 'b' are now arriving."),
        infos);
  }

  private void replyFor(int seconds) {
    for (int second = 0; second < seconds; second++) {
      reply();
    }
  }

  @Test
  @DisplayName(
      "While the application is not ready, a member postpones its warning about a missing leader to"
          + " allow for a slow restart")
  void applicationStarts() {
    health.setIneligible(Set.of(Eligibility.Reason.APPLICATION));
    replyFor(SLOW - 1);
    assertEquals(List.of("Waiting until a member is ready to lead."), infos);
    assertEquals(List.of(), warnings);
    replyFor(2);
    assertEquals(1, warnings.size());
  }

  @Test
  @DisplayName(
      "A former leader does not report a voter as reachable if the voter has not responded since"
          + " the lease ended")
  void frozenVoter() {
    lead();
    reply();
    clock.pause(Duration.ofSeconds(1));
    role = Role.FOLLOWER;
    leader.onRole(role, clock.nanoTime());
    NodeView view =
        new NodeView(
            role, 1, Optional.empty(), Lease.NONE, new NodeView.Cluster(MEMBERS, Optional.empty()));

    assertEquals(
        "No leader: 1 of 2 voters reachable, 2 needed. b (127.0.0.1:7402): not heard for 2 s.",
        health.describe(view));
    refuseFor(5);
    assertEquals(Optional.of("Waiting for 1 of 2 members to reply: b."), health.waitingFor(view));
  }

  @Test
  @DisplayName(
      "A leader that sends heartbeats without being active, as in a long hand-over, causes no"
          + " warning")
  void longHandOver() {
    for (int second = 0; second < 60; second++) {
      leader.onHeard(1, clock.nanoTime());
      tick(LED_BY_B);
    }
    lead();
    for (int second = 0; second < 60; second++) {
      tick(Optional.of(new Leader("a", SELF.address(), 2)));
    }

    assertEquals(List.of(), warnings);
  }

  @Test
  @DisplayName(
      "A member that a scale-down has removed does not warn of the missing leader after 15 s")
  void removed() {
    leader.onHeard(1, clock.nanoTime());
    NodeView.Cluster rest =
        new NodeView.Cluster(
            Configurations.bootstrap(List.of(Member.of("b", "b"))), Optional.empty());
    for (int second = 0; second < 60; second++) {
      clock.pause(Duration.ofSeconds(1));
      silence.check(
          new NodeView(Role.OBSERVER, 1, Optional.empty(), Lease.NONE, rest), clock.nanoTime());
    }

    assertEquals(List.of(), warnings);
  }

  private static final class QuietReplica implements ReplicaCondition {
    @Override
    public String progress() {
      return "";
    }

    @Override
    public long bootstrapWaitNanos() {
      return 0;
    }

    @Override
    public List<Caution> cautions() {
      return List.of();
    }

    @Override
    public boolean isStalled() {
      return false;
    }

    @Override
    public void setAdviceIfAlone(String advice) {}
  }
}
