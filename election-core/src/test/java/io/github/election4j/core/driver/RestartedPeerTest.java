/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.internal.report.MemberReport;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.VoteRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A cluster in which a member restarts")
class RestartedPeerTest implements VirtualCluster.Observer {

  private static final Duration SETTLED = Duration.ofSeconds(5);

  /** Secrets that choose the smallest and the largest step of the incarnation. */
  private static final long SMALL_STEP = 0;

  private static final long LARGE_STEP = -1;

  private final VirtualCluster cluster =
      new VirtualCluster(
          new VirtualCluster.Setup(
              TestSettings.LOCAL,
              TestSettings.machine(TestSettings.LOCAL),
              false,
              id -> new SplittableRandom(id.hashCode()),
              Duration.ofMillis(1)),
          this);

  private final List<String> warnings = new ArrayList<>();
  private int preVotes;
  private VirtualMember leader;

  @Override
  public void onEffect(VirtualMember member, Effect effect, long nowNanos) {
    if (effect instanceof Effect.Announce announce
        && announce.event() instanceof ElectionEvent.Warning warning
        && member == leader) {
      warnings.add(warning.message());
    }
    if (effect instanceof Effect.Call call
        && call.request() instanceof PeerRequest.PreVoteRequest) {
      preVotes++;
    }
  }

  private static List<Member> members(String... ids) {
    return Stream.of(ids).map(id -> Member.of(id, id)).toList();
  }

  @BeforeEach
  void startLeader() {
    cluster.meet(members("a"));
    cluster.pass(SETTLED);
    leader = cluster.member("a");
    members("b", "c").forEach(cluster::join);
  }

  private void changeTo(String... ids) {
    leader.submit(new Input.MembersProposed(members(ids)));
    cluster.pass(SETTLED);
    assertEquals(ids.length, leader.view().cluster().configuration().voterCount());
  }

  private void restartVolatile(long incarnation) {
    cluster.member("b").wipe();
    cluster.member("b").restart(incarnation, ConfigurationMember.VOLATILE_IDENTITY);
  }

  /** Without c, the leader keeps its first term only if it counts b. */
  private void assertCounted() {
    cluster.pass(SETTLED);
    assertEquals(List.of(), warnings);
    cluster.member("c").pause();
    cluster.pass(SETTLED);
    assertTrue(leader.isActive());
    assertEquals(1, leader.view().term());
  }

  @Test
  @DisplayName(
      "A joining member with volatile votes counts after a restart with a lower incarnation")
  void volatileMemberLearnsItsIncarnation() {
    restartVolatile(1_000);
    changeTo("a", "b", "c");

    restartVolatile(7);

    assertCounted();
  }

  @Test
  @DisplayName("A removed member with volatile votes can be added again with a lower incarnation")
  void volatileMemberIsAddedAgain() {
    restartVolatile(1_000);
    changeTo("a", "b", "c");
    leader.submit(new Input.MembersProposed(members("a", "c")));
    cluster.pass(Duration.ofMillis(100));

    restartVolatile(7);
    cluster.pass(SETTLED);
    changeTo("a", "b", "c");

    assertCounted();
  }

  @Test
  @DisplayName("A member with volatile votes stops polling when the leader has replied")
  void pollsEnd() {
    restartVolatile(7);
    changeTo("a", "b", "c");
    preVotes = 0;

    restartVolatile(8);

    assertCounted();
    // The first poll overtakes the heartbeat's reply, so the leader still expects the old process.
    assertEquals(2, preVotes);
  }

  @Test
  @DisplayName("A restarted member with a disk sends no request while it receives heartbeats")
  void diskNeedsNoPoll() {
    changeTo("a", "b", "c");
    preVotes = 0;

    cluster.member("b").restart();

    assertCounted();
    assertEquals(0, preVotes);
  }

  @Test
  @DisplayName("A member counts after a crash during its first save, even with a smaller next step")
  void crashDuringFirstSave() {
    changeTo("a", "b", "c");
    VirtualMember b = cluster.member("b");
    b.fsync = SETTLED;
    b.restart(1, LARGE_STEP);
    cluster.pass(Duration.ofMillis(300));

    b.fsync = Duration.ZERO;
    b.restart(1, SMALL_STEP);

    assertCounted();
  }

  @Test
  @DisplayName("The leader does not report the incarnation of a peer that could not save it")
  void unsavedIncarnationIsNotReported() {
    changeTo("a", "b", "c");
    VirtualMember b = cluster.member("b");
    b.fsync = SETTLED;
    b.restart(1, LARGE_STEP);
    cluster.pass(Duration.ofMillis(300));
    b.submit(new Input.Failed("the disk is full"));
    cluster.pass(Duration.ofMillis(10));

    b.fsync = Duration.ZERO;
    b.restart(1, SMALL_STEP);

    assertCounted();
    assertEquals(
        b.disk().orElseThrow().incarnation(),
        leader.monitor.restartNumbers().get(MemberReport.restartKey("b")));
  }

  @Test
  @DisplayName("Two copies of a record start as different incarnations, but two starts exceed one")
  void randomStep() {
    VirtualMember b = cluster.member("b");
    Optional<VoteRecord> stopped = b.disk();
    long large = new NodeIdentity(members("b").getFirst(), 1, LARGE_STEP).incarnationAfter(stopped);

    b.restart(1, SMALL_STEP);
    assertNotEquals(large, b.disk().orElseThrow().incarnation());
    b.restart(1, SMALL_STEP);
    assertTrue(b.disk().orElseThrow().incarnation() > large);
  }

  @Test
  @DisplayName("The leader warns once each time that a member loses its disk")
  void secondLostDisk() {
    for (int lost = 1; lost <= 2; lost++) {
      changeTo("a", "c");
      changeTo("a", "b", "c");

      cluster.member("b").wipe();
      cluster.member("b").restart();
      cluster.pass(SETTLED);

      assertEquals(lost, warnings.size(), warnings::toString);
    }
  }
}
