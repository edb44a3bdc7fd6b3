/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.demonstration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.cli.cluster.LeaderHistory.Failover;
import io.github.election4j.cli.cluster.LeaderHistory.Tenure;
import io.github.election4j.cli.cluster.LocalCluster;
import io.github.election4j.cli.console.ClusterOptions;
import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.StallProof;
import io.github.election4j.transport.socket.SocketTransport;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import io.github.election4j.wire.Reply;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisplayName("A cluster of three processes on one machine")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class ClusterProcessTest {

  private static final Duration TIMEOUT = Duration.ofSeconds(ElectionImage.TIMEOUT_SECONDS);

  /**
   * How many times the test kills the leader. Each kill uses a second of processor time, so the
   * number is higher only in the CI build.
   */
  private static final int KILLS = Integer.getInteger("cluster.kills", 1);

  private final List<EventLine> events = new ArrayList<>();
  private final Map<String, Process> processes = new HashMap<>();
  private final List<String> timing = new ArrayList<>();
  private LocalCluster cluster;

  @BeforeEach
  void prepare() throws Exception {
    cluster = new LocalCluster(3, 1, this::launcher, events::add);
  }

  private List<String> launcher(List<String> arguments) {
    List<String> words = ElectionImage.words(arguments);
    words.addAll(timing);
    return words;
  }

  private void startAll() throws Exception {
    for (Member member : cluster.members()) {
      restart(member.id());
    }
  }

  @AfterEach
  void end() {
    cluster.close();
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "Each time the leader's process is killed, the cluster elects a leader with a higher term,"
          + " and no term has two leaders")
  void surviveKills() throws Exception {
    startAll();
    List<Failover> failovers = new ArrayList<>();
    for (int kill = 1; kill <= KILLS; kill++) {
      failovers.add(killAndRestart(awaitLeader(cluster.running())));
    }
    List<Duration> gaps = failovers.stream().map(Failover::gap).sorted().toList();
    System.out.printf(
        "%d kills: without a leader for %s in the median, %s at most; %d followed by one leader"
            + " only%n",
        KILLS,
        DemoReport.milliseconds(gaps.get(KILLS / 2)),
        DemoReport.milliseconds(gaps.getLast()),
        failovers.stream().filter(Failover::isGood).count());
    for (Failover failover : failovers) {
      assertTrue(failover.after().get(0).term() > failover.before().term(), failover::toString);
    }
    assertOneLeaderATerm();
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A leader that is paused by SIGSTOP is replaced, and after SIGCONT never claims to be"
          + " the active leader of its old term")
  void replaceAStoppedLeader() throws Exception {
    startAll();
    for (int round = 0; round < 3; round++) {
      Tenure stopped = awaitLeader(cluster.running());
      long pid = processes.get(stopped.leader()).pid();
      ElectionImage.signal("STOP", pid);
      Set<String> others = new HashSet<>(cluster.running());
      others.remove(stopped.leader());
      takeUntil(() -> hasSuccessor(others, stopped));

      int eventsBefore = events.size();
      ElectionImage.signal("CONT", pid);
      takeUntil(() -> {
        assertFalse(claimsToLead(stopped), "it answers that it leads in its old term");
        return cluster.history(LocalCluster.GROUP).leaderOf(cluster.running()).isPresent();
      });
      List<EventLine> afterwards = events.subList(eventsBefore, events.size());
      assertFalse(
          afterwards.stream().anyMatch(event -> gains(stopped, event)), afterwards::toString);
    }
    assertOneLeaderATerm();
  }

  @Test
  @DisplayName(
      "On SIGTERM, the leader's process exits with status 0, and another member becomes the"
          + " leader with a higher term")
  void replaceALeaderThatEnds() throws Exception {
    // After an unplanned failover, the two leaders' events could be read in the wrong order, and
    // the history would then have no current leader.
    timing.addAll(StallProof.OPTIONS);
    startAll();
    Tenure leader = awaitLeader(cluster.running());
    Process process = cluster.release(leader.leader());
    process.destroy();
    takeUntil(() -> !cluster.history(LocalCluster.GROUP).knows(leader.leader()));
    assertTrue(process.waitFor(TIMEOUT));
    assertEquals(0, process.exitValue());
    Tenure successor = awaitLeader(cluster.running());
    assertTrue(successor.term() > leader.term(), () -> leader + " then " + successor);
    assertOneLeaderATerm();
  }

  private Failover killAndRestart(Tenure victim) throws Exception {
    int tenuresBefore = cluster.history(LocalCluster.GROUP).tenures().size();
    Instant killedAt = Instant.now();
    cluster.kill(victim.leader());
    awaitLeader(cluster.running());
    restart(victim.leader());
    awaitLeader(cluster.running());
    List<Tenure> tenures = cluster.history(LocalCluster.GROUP).tenures();
    return new Failover(victim, killedAt, killedAt, tenures.subList(tenuresBefore, tenures.size()));
  }

  private void restart(String id) throws IOException {
    processes.put(id, cluster.start(id));
  }

  private Tenure awaitLeader(Set<String> members) throws Exception {
    takeUntil(() -> cluster.history(LocalCluster.GROUP).leaderOf(members).isPresent());
    return cluster.history(LocalCluster.GROUP).leaderOf(members).orElseThrow();
  }

  private void takeUntil(BooleanSupplier condition) throws Exception {
    assertTrue(cluster.takeUntil(condition, TIMEOUT), () -> "it did not come to that: " + events);
  }

  private boolean hasSuccessor(Set<String> members, Tenure before) {
    return cluster
        .history(LocalCluster.GROUP)
        .leaderOf(members)
        .filter(after -> after.term() > before.term())
        .isPresent();
  }

  private static boolean gains(Tenure tenure, EventLine event) {
    return event.kind() == EventKind.LEADERSHIP_GAINED
        && event.member().equals(tenure.leader())
        && event.term() == tenure.term();
  }

  private boolean claimsToLead(Tenure tenure) {
    String address =
        ClusterOptions.find(cluster.members(), tenure.leader()).orElseThrow().address();
    try {
      Reply reply =
          SocketTransport.ask(
              address, LocalCluster.GROUP, new StatusRequest(), Duration.ofSeconds(1));
      return reply instanceof StatusReply status
          && status.active()
          && status.term() == tenure.term();
    } catch (IOException noAnswer) {
      return false;
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  private void assertOneLeaderATerm() {
    Map<Long, String> leaders = new HashMap<>();
    for (Tenure tenure : cluster.history(LocalCluster.GROUP).tenures()) {
      String other = leaders.putIfAbsent(tenure.term(), tenure.leader());
      assertTrue(other == null, () -> "two leaders in term " + tenure.term());
    }
  }
}
