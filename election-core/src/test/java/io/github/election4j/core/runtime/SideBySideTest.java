/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.core.platform.ManualPlatform;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("Many groups that share state directories")
class SideBySideTest {

  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int GROUPS = 12;
  private static final List<String> ALL = List.of("a", "b", "c");

  /**
   * Any leader may change. With shorter timeouts, so many members would overload a slow machine.
   */
  private static final ElectionSettings SETTINGS = Clusters.settings(50, 500, 700, 500);

  @TempDir private Path directory;

  /** Each group has its own, so that all can use the same addresses. */
  private List<InMemoryNetwork> networks = List.of();

  @BeforeEach
  void connect() {
    networks = Stream.generate(InMemoryNetwork::new).limit(GROUPS).toList();
  }

  @AfterEach
  void disconnect() {
    networks.forEach(InMemoryNetwork::close);
  }

  private ElectionBuilder member(String id, int group, List<String> ids) {
    return Clusters.configure(
            Election.builder(id).members(ids.stream().map(each -> Member.of(each, each)).toList()),
            SETTINGS)
        .group("g" + group)
        .transport(networks.get(group).transport())
        .stateDirectory(directory.resolve(id))
        .rehearse(false);
  }

  private List<Election> startAll() {
    return Election.startAll(
        IntStream.range(0, GROUPS)
            .boxed()
            .flatMap(group -> ALL.stream().map(id -> member(id, group, ALL)))
            .toList());
  }

  private static List<Leader> leaders(List<Election> elections) throws Exception {
    List<Leader> leaders = new ArrayList<>();
    for (int group = 0; group < GROUPS; group++) {
      leaders.add(elections.get(3 * group).awaitLeader(PATIENCE));
    }
    return leaders;
  }

  @Test
  @DisplayName(
      "Groups that share a state directory each elect a leader, and continue with higher terms"
          + " after all have restarted")
  void electAndRemember() throws Exception {
    List<Election> elections = startAll();
    List<Leader> first = leaders(elections);
    Election.closeAll(elections);
    elections = startAll();
    List<Leader> second = leaders(elections);
    Election.closeAll(elections);
    for (int group = 0; group < GROUPS; group++) {
      assertTrue(second.get(group).term() > first.get(group).term(), first + ", then " + second);
    }
  }

  @Test
  @DisplayName(
      "If one Election passed to startAll() cannot start, none of the others is left running")
  void allOrNone() throws Exception {
    List<ElectionBuilder> twice = Stream.of(0, 1, 0).map(group -> member("a", group, ALL)).toList();
    ElectionException refused =
        assertThrows(ElectionException.class, () -> Election.startAll(twice));
    assertTrue(refused.getMessage().contains("group 'g0' in this process"), refused::getMessage);
    List<Election> elections = startAll();
    assertEquals(GROUPS, leaders(elections).size());
    Election.closeAll(elections);
  }

  @Test
  @DisplayName(
      "startAll() and closeAll() name the parameter that is or contains null, and neither start nor"
          + " close any member")
  void rejectNull() throws Exception {
    List<ElectionBuilder> builders = Arrays.asList(member("a", 0, List.of("a")), null);
    assertEquals("builders", messageOfNull(() -> Election.startAll(null)));
    assertEquals("builders contains null", messageOfNull(() -> Election.startAll(builders)));
    assertFalse(Files.exists(directory.resolve("a")));
    try (Election open = builders.getFirst().start()) {
      List<Election> elections = Arrays.asList(open, null);
      assertEquals("elections", messageOfNull(() -> Election.closeAll(null)));
      assertEquals("elections contains null", messageOfNull(() -> Election.closeAll(elections)));
      Await.until("the member leads", open::isLeader);
      assertTrue(open.runJobIfLeader("job", leadership -> {}), "a closing member starts no job");
    }
  }

  private static String messageOfNull(Executable call) {
    return assertThrows(NullPointerException.class, call).getMessage();
  }

  @Test
  @DisplayName(
      "startAll() does not create any state directory if the last Election in the list has invalid"
          + " settings")
  void checkedFirst() {
    List<ElectionBuilder> members =
        List.of(member("a", 0, ALL), member("a", 1, ALL).minimumQuorum(4));

    assertThrows(ConfigurationException.class, () -> Election.startAll(members));

    assertFalse(Files.exists(directory.resolve("a")));
  }

  @Test
  @DisplayName(
      "closeAll() closes the Election instances concurrently, so that no Election waits for another"
          + " to close")
  void endTogether() throws Exception {
    CountDownLatch running = new CountDownLatch(GROUPS);
    CyclicBarrier allInterrupted = new CyclicBarrier(GROUPS);
    CountDownLatch ended = new CountDownLatch(GROUPS);
    List<Election> elections =
        Election.startAll(
            IntStream.range(0, GROUPS)
                .mapToObj(group -> member("a", group, List.of("a")))
                .toList());
    for (Election election : elections) {
      election.whileLeader(leadership -> {
        running.countDown();
        try {
          new CountDownLatch(1).await();
        } catch (InterruptedException asked) {
          allInterrupted.await(PATIENCE.toSeconds(), TimeUnit.SECONDS);
          ended.countDown();
        }
      });
    }
    assertTrue(running.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    Election.closeAll(elections);
    assertTrue(ended.await(PATIENCE.toSeconds(), TimeUnit.SECONDS));
  }

  /** {@code SystemSchedulerTest} checks that the tasks of one wake-up run in one batch. */
  @Test
  @DisplayName(
      "The leaders of many groups in one process send their heartbeats in one batch, so that the"
          + " transport can write them together")
  void beatTogether() {
    ManualPlatform platform = ManualPlatform.withoutStepThread();
    CoreElectionEngine engine = new CoreElectionEngine(new HostRegistry(platform));
    Map<String, Set<String>> groupsByWakeUp = new ConcurrentHashMap<>();
    Consumer<String> onHeartbeat =
        group ->
            groupsByWakeUp.computeIfAbsent(platform.wakeUp(), any -> new HashSet<>()).add(group);
    Duration interval = SETTINGS.timing().heartbeatInterval();
    List<Election> elections = new ArrayList<>();
    try {
      for (int group = 0; group < GROUPS; group++) {
        elections.add(engine.start(withGrantingPeers("g" + group, onHeartbeat)));
        // The groups start at times that are spread over a whole interval.
        platform.elapse(interval.dividedBy(GROUPS));
      }
      platform.elapse(interval.multipliedBy(20));
      groupsByWakeUp.clear();

      platform.elapse(interval.multipliedBy(10));

      assertEquals(
          Collections.nCopies(10, GROUPS),
          groupsByWakeUp.values().stream().map(Set::size).toList());
    } finally {
      Election.closeAll(elections);
    }
  }

  /** A member whose peers grant each request at once, on the thread that sends the request. */
  private static ElectionPlan withGrantingPeers(String group, Consumer<String> onHeartbeat) {
    PlayedPeers peers =
        new PlayedPeers() {
          @Override
          void onSent(Sent sent) {
            if (sent.request() instanceof Heartbeat) {
              onHeartbeat.accept(group);
            }
            sent.receiver().replied(sent.grant());
          }
        };
    return TestPlan.of(SETTINGS)
        .group(group)
        .members(PlayedPeers.MEMBERS.getFirst(), PlayedPeers.MEMBERS)
        .transport(peers)
        .build();
  }
}
