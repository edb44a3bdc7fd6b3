/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionCounters.Events;
import io.github.election4j.ElectionCounters.Heartbeats;
import io.github.election4j.ElectionCounters.Refusal;
import io.github.election4j.ElectionCounters.Writes;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.spi.ElectionPlan.UserThreads;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.Observation.AnswerLate;
import io.github.election4j.testkit.Allocation;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerReply.HeartbeatReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A heartbeat that is observed")
class ObservedHeartbeatTest {

  private static final Duration BEARABLE =
      LatencyWarnings.toleratedLateness(ElectionSettings.DEFAULTS);
  private static final long BEARABLE_NANOS = BEARABLE.toNanos();
  private static final Sender SENDER = new Sender("b", 1, 77);
  private static final Heartbeat HEARTBEAT =
      new Heartbeat(new RequestHeader(SENDER, 1, 1), 1, ConfigurationId.FIRST, Optional.empty());
  private static final PeerReply REPLY =
      new HeartbeatReply(
          new ReplyHeader(SENDER, 1, 1, Verdict.GRANTED, Hints.NONE), ConfigurationId.FIRST);
  private static final Configuration MEMBERS =
      Configurations.founding(List.of(Member.of("a", "place-1"), Member.of("b", "place-2")))
          .mapMembers(member -> member.withIdentity(77));
  private static final NodeView LED =
      new NodeView(
          Role.FOLLOWER,
          1,
          Optional.of(new Leader("b", "place-2", 1)),
          Lease.NONE,
          new NodeView.Cluster(MEMBERS, Optional.empty()));

  /** The monotonic clock may be anywhere, also about to turn over. */
  private static final long START = Math.subtractExact(Long.MAX_VALUE, 100);

  private final ElectionThreads threads =
      new ElectionThreads(new Host(), MemberLog.beforeStart("g", "a"), UserThreads.VIRTUAL);
  private final EventDispatcher observers = new EventDispatcher(threads);
  private final Observed observed = new Observed();
  private final Metrics metrics = observations(Duration.ofDays(1));

  private Metrics observations(Duration interval) {
    LatencyWarnings latency =
        new LatencyWarnings(ElectionSettings.DEFAULTS, System::nanoTime, warning -> {});
    SerialExecutor executor = new SerialExecutor(threads.host, threads.log);
    TaskTracker tasks = new TaskTracker(threads, executor, Duration.ZERO, input -> {}, event -> {});
    return new Metrics(
        new PublishedView(LED), tasks, observers, threads.log, interval, latency, Clock.SYSTEM);
  }

  private ElectionCounters counted() {
    return metrics.counters(
        Map.of(), new Writes(0, Duration.ZERO, Duration.ZERO), new Events(0, 0));
  }

  @BeforeEach
  void begin() {
    observers.startObservers(List.of(observed), ObserversTest.ELECTION);
  }

  @AfterEach
  void end() {
    observers.dispatch(Instant.now(), ObserversTest.END, () -> {});
    threads.end();
    observers.close();
    Await.until("the observer has ended", () -> threads.live().isEmpty(), threads::live);
  }

  @Test
  @DisplayName("takes not a byte of memory, unless it is late")
  void allocatesNothing() {
    PeerClient.PeerStats contact = new PeerClient.PeerStats(Member.of("b", "b"));
    assertEquals(
        0,
        Allocation.of(
            () -> {
              metrics.asked(HEARTBEAT);
              metrics.answeredBy("b", HEARTBEAT, 1);
              metrics.notAnswered(HEARTBEAT);
              metrics.answered(HEARTBEAT, "place-2", Verdict.GRANTED, 2);
              contact.onReply(REPLY, 1, 2);
              contact.onRequest(SENDER, "place-2", Verdict.GRANTED, 3);
            }));
  }

  @Test
  @DisplayName("is counted and told to have been answered late, compared with what a lease bears")
  void answeredLate() {
    metrics.asked(HEARTBEAT);
    metrics.asked(HEARTBEAT);
    metrics.answeredBy("b", HEARTBEAT, BEARABLE_NANOS);
    metrics.answeredBy("b", HEARTBEAT, BEARABLE_NANOS + 1);
    assertEquals(new Heartbeats(2, 2, 1, 0), counted().heartbeats());
    Await.until("it is told", () -> !observed.observations().isEmpty());
    assertEquals(List.of(new AnswerLate(1, "b", BEARABLE.plusNanos(1))), observed.observations());
  }

  @Test
  @DisplayName("is late by what is more than an interval, if it comes more than two after another")
  void late() {
    Metrics hearing = observations(Duration.ofNanos(50));
    assertEquals(0, hearing.heardLateBy(7, START));
    assertEquals(0, hearing.heardLateBy(7, START + 100));
    assertEquals(51, hearing.heardLateBy(7, START + 201));
    assertEquals(0, hearing.heardLateBy(7, START + 251));
  }

  @Test
  @DisplayName("is not late if it is the first of its leader")
  void firstOfItsLeader() {
    Metrics hearing = observations(Duration.ofNanos(50));
    assertEquals(0, hearing.heardLateBy(0, START));
    assertEquals(0, hearing.heardLateBy(1, START + 1_000));
    assertEquals(950, hearing.heardLateBy(1, START + 2_000));
  }

  @Test
  @DisplayName("is counted as refused, unless members refuse each other so every day")
  void refusals() {
    for (Verdict verdict : Verdict.values()) {
      metrics.answered(HEARTBEAT, "place-2", verdict, 1);
    }
    metrics.refusedSpeaker(HEARTBEAT, "place-2");
    Map<Refusal, Long> refused = counted().messages().refusedRequests();
    assertEquals(Refusal.values().length, refused.size());
    refused.forEach((reason, count) -> assertEquals(1, count, reason::toString));
  }

  @Test
  @DisplayName("may be missed for evidence of several kinds, each counted by itself")
  void evidence() {
    metrics.suspected(Evidence.CONNECT_REFUSED);
    metrics.suspected(Evidence.CONNECT_REFUSED);
    metrics.suspected(Evidence.CONNECTION_ENDED);
    assertEquals(
        Map.of(Evidence.CONNECT_REFUSED, 2L, Evidence.CONNECTION_ENDED, 1L),
        counted().messages().evidence());
  }
}
