/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.driver.Eligibility;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.ManualPlatform;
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

@DisplayName("A long silence")
class SilenceWarningsTest {

  private static final long LONG_NANOS = Duration.ofSeconds(4).toNanos();
  private static final Member SELF = Member.of("a", "127.0.0.1:7401");
  private static final Configuration MEMBERS =
      Configurations.bootstrap(List.of(SELF, Member.of("b", "127.0.0.1:7402")))
          .mapMembers(member -> member.withIdentity(77))
          .withId(new ConfigurationId(1, 1));

  private final ManualPlatform clock = new ManualPlatform();
  private final PeerTable peers = new PeerTable();
  private final LeaderSilence leader = new LeaderSilence(50, () -> LONG_NANOS, clock.nanoTime());
  private final List<String> warnings = new ArrayList<>();
  private final List<String> recoveries = new ArrayList<>();
  private final HealthCheck health = new HealthCheck(() -> SELF, 77, 1, clock, peers, leader);
  private final SilenceWarnings silence =
      new SilenceWarnings(
          () -> SELF,
          () -> LONG_NANOS,
          peers,
          leader,
          health,
          (topic, message) -> warnings.add(message),
          (topic, message) -> recoveries.add(message));

  @BeforeEach
  void addPeer() {
    peers.retain(List.of("b"));
  }

  private void tick(Optional<Leader> known) {
    clock.pause(Duration.ofSeconds(1));
    NodeView.Cluster cluster = new NodeView.Cluster(MEMBERS, Optional.empty());
    silence.check(new NodeView(Role.FOLLOWER, 1, known, Lease.NONE, cluster), clock.nanoTime());
  }

  private void refuseForFiveSeconds() {
    IOException failure = new ConnectException("Connection refused");
    for (int second = 0; second < 5; second++) {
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

  @Test
  @DisplayName("is reported with each fact once")
  void warns() {
    refuseForFiveSeconds();
    assertEquals(
        List.of(
            "No reply from b (127.0.0.1:7402) for 4 s: connection refused.",
            "No leader for 5 s: 1 of 2 voters reachable, 2 needed. b (127.0.0.1:7402): connection"
                + " refused."),
        warnings);
  }

  @Test
  @DisplayName("of a peer ends without a warning, and with 'again' only if it had replied before")
  void peerReturns() {
    refuseForFiveSeconds();
    reply();
    assertEquals(2, warnings.size());
    refuseForFiveSeconds();
    reply();
    assertEquals(3, warnings.size());
    assertEquals(
        List.of(
            "Member b (127.0.0.1:7402) is reachable now.",
            "Member b (127.0.0.1:7402) is reachable again."),
        recoveries);
  }

  @Test
  @DisplayName("of a known leader ends without a warning")
  void leaderReturns() {
    Optional<Leader> known = Optional.of(new Leader("b", "127.0.0.1:7402", 1));
    for (int second = 0; second < 5; second++) {
      tick(known);
    }
    leader.onHeard(1, clock.nanoTime());
    tick(known);
    tick(known);
    assertEquals(1, warnings.size());
    assertEquals(List.of("Heartbeats of leader 'b' arrive now."), recoveries);
  }

  private void replyFor(int seconds) {
    for (int second = 0; second < seconds; second++) {
      reply();
    }
  }

  @Test
  @DisplayName("is expected for two minutes while the application has not made its member eligible")
  void applicationStarts() {
    health.setIneligible(Set.of(Eligibility.Reason.APPLICATION));
    replyFor(119);
    assertEquals(List.of(), warnings);
    replyFor(2);
    assertEquals(1, warnings.size());
  }

  @Test
  @DisplayName("is reported by a starting member that lacks a quorum")
  void startsWithoutQuorum() {
    health.setIneligible(Set.of(Eligibility.Reason.APPLICATION));
    refuseForFiveSeconds();
    assertEquals(2, warnings.size());
  }

  @Test
  @DisplayName("is reported by an ineligible member that has had a leader")
  void ineligibleLater() {
    leader.onHeard(1, clock.nanoTime());
    health.setIneligible(Set.of(Eligibility.Reason.APPLICATION));
    replyFor(5);
    assertEquals(1, warnings.size());
  }
}
