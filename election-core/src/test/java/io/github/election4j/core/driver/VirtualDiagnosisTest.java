/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionStatus;
import io.github.election4j.Member;
import io.github.election4j.PeerStatus;
import io.github.election4j.core.monitor.Monitor;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The diagnoses that depend on a wait. {@code DiagnosisTest} has the same cases in real time. */
@DisplayName("A member's diagnostics, tested with simulated time")
class VirtualDiagnosisTest {

  private final VirtualCluster cluster =
      VirtualCluster.of(
          Stream.of("a", "b", "c").map(id -> Member.of(id, id)).toList(),
          TestPlan.local().minimumFounders(2));

  @Test
  @DisplayName(
      "A member does not log a warning while waiting for its peers to start, and does not report a"
          + " problem once a quorum is running")
  void silentPeers() {
    List<String> warnings = new ArrayList<>();
    List.of("a", "b", "c").forEach(cluster::crash);
    VirtualMember first = cluster.member("a");
    first.restart();
    first.monitor.sendWarningsTo((topic, message) -> warnings.add(topic));
    cluster.pass(Duration.ofSeconds(2));
    assertEquals(1, first.status().missingVoters());

    cluster.member("b").restart();
    cluster.pass(Duration.ofSeconds(2));

    ElectionStatus leading = cluster.active().getFirst().status();
    assertEquals(0, leading.missingVoters());
    assertEquals(Optional.empty(), leading.diagnosis());
    assertEquals(List.of(), warnings);
  }

  @Test
  @DisplayName(
      "A member that the leader cannot reach reports the missing heartbeats in its health status")
  void unreachedMember() {
    cluster.startAll();
    cluster.pass(Duration.ofSeconds(2));
    String leader = cluster.active().getFirst().id();
    String unreached = leader.equals("b") ? "c" : "b";

    cluster.cut(leader, unreached);
    cluster.pass(Duration.ofSeconds(10));

    String detail = cluster.member(unreached).monitor.health().detail();
    assertTrue(detail.contains("Heartbeats do not reach member '%s'".formatted(unreached)), detail);
  }

  private VirtualMember electAndPickFollower() {
    cluster.startAll();
    pass(2);
    return cluster.members().stream()
        .filter(member -> !member.isActive())
        .findFirst()
        .orElseThrow();
  }

  private void pass(long seconds) {
    cluster.pass(Duration.ofSeconds(seconds));
  }

  private void restart(VirtualMember member) {
    cluster.crash(member.id());
    member.restart();
    pass(2);
  }

  private List<String> warnings() {
    return cluster.members().stream().flatMap(member -> member.warnings.stream()).toList();
  }

  private void assertOneWarning(String text) {
    assertEquals(1, warnings().size(), () -> warnings().toString());
    assertTrue(warnings().getFirst().contains(text), warnings().getFirst());
  }

  @Test
  @DisplayName(
      "The leader warns of a member that was restored from a backup, and does not count it")
  void restored() {
    VirtualMember follower = electAndPickFollower();
    Monitor leader = cluster.active().getFirst().monitor;
    Optional<VoteRecord> backup = follower.disk();
    restart(follower);
    restart(follower);
    assertFalse(leader.hasUncountedVoter());
    Optional<VoteRecord> original = follower.disk();

    follower.restore(backup);
    restart(follower);
    pass(10);

    assertOneWarning("election members replace %1$s %1$s=%1$s".formatted(follower.id()));
    assertTrue(leader.hasUncountedVoter());
    assertFalse(leader.status(term -> 0).peers().stream().allMatch(PeerStatus::isOfUse));

    follower.restore(original);
    restart(follower);
    assertFalse(leader.hasUncountedVoter());
    assertTrue(leader.status(term -> 0).peers().stream().allMatch(PeerStatus::isOfUse));
  }

  @Test
  @DisplayName(
      "Late, duplicated messages of an older process cause no warning, but a process that keeps"
          + " sending does")
  void olderProcess() {
    VirtualMember follower = electAndPickFollower();
    Sender older = new Sender(follower.id(), 0, follower.identity());
    LongConsumer refuse =
        round ->
            cluster
                .active()
                .getFirst()
                .monitor
                .onRequestAnswered(
                    new PeerRequest.Heartbeat(
                        new RequestHeader(older, 1, round),
                        1,
                        ConfigurationId.FIRST,
                        Optional.empty()),
                    "elsewhere",
                    Verdict.STALE_INCARNATION,
                    cluster.nowNanos());
    LongStream.range(1, 10).forEach(refuse);
    for (int second = 0; second < 10; second++) {
      pass(1);
      refuse.accept(9);
    }
    assertEquals(List.of(), warnings());

    for (int round = 10; round < 20; round++) {
      pass(1);
      refuse.accept(round);
    }

    assertOneWarning("from elsewhere are refused");
  }

  @Test
  @DisplayName("An idle follower notices that its disk cannot be written, and that it was repaired")
  void unwritableDisk() {
    VirtualMember follower = electAndPickFollower();
    follower.fillDisk();
    pass(10);

    assertOneWarning("cannot save a vote");
    assertTrue(follower.monitor.health().detail().contains("the disk is full"));

    follower.repairDisk();
    pass(10);
    assertFalse(follower.monitor.hasDiskFault());
  }

  @Test
  @DisplayName("A leader whose followers have died warns after 15 s, and names both")
  void followersDead() {
    electAndPickFollower();
    List<String> dead =
        cluster.members().stream()
            .filter(member -> !member.isActive())
            .map(VirtualMember::id)
            .toList();
    dead.forEach(cluster::crash);
    pass(14);
    assertEquals(List.of(), warnings());

    pass(4);

    dead.forEach(id -> assertOneWarning("%1$s (%1$s): the message was lost".formatted(id)));
  }

  @Test
  @DisplayName("A first start, a rolling restart and a stop of all members cause no warning")
  void normalLife() {
    electAndPickFollower();
    for (VirtualMember member : cluster.members()) {
      member.close();
      pass(30);
      restart(member);
    }
    for (VirtualMember member : cluster.members()) {
      member.close();
      pass(5);
    }

    assertEquals(List.of(), warnings());
  }

  @Test
  @DisplayName(
      "A leader that loses its lease in its own pause warns of the whole pause, and names the"
          + " setting")
  void ownPause() {
    electAndPickFollower();
    VirtualMember leader = cluster.active().getFirst();
    leader.pause();
    pass(3);
    leader.resume();
    pass(1);

    assertOneWarning("lease=8s");
    assertTrue(
        leader.warnings.getFirst().matches("This leader paused for about (29|30)\\d\\d ms.*"),
        leader.warnings::toString);
  }

  @Test
  @DisplayName("By default, the warning of two initial members names the third")
  void missingFounder() {
    List<Member> founders = Stream.of("a", "b", "c").map(id -> Member.of(id, id)).toList();
    VirtualCluster strict = VirtualCluster.of(founders, TestPlan.local());
    founders.forEach(member -> strict.crash(member.id()));
    strict.member("a").restart();
    strict.member("b").restart();
    strict.pass(Duration.ofMinutes(5));

    assertEquals(List.of(), strict.active());
    List<String> warnings = strict.member("a").warnings;
    assertTrue(
        warnings.stream().anyMatch(line -> line.matches("No leader for .* 3 needed. c .*")),
        warnings::toString);
  }
}
