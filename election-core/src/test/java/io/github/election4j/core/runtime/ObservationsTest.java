/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.ElectionEvent.Started;
import io.github.election4j.ElectionEvent.Stopped;
import io.github.election4j.ElectionSettings;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.ElectionSettings.HandOver;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.platform.ManualPlatform;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.spi.ElectionObserverProvider;
import io.github.election4j.spi.Observation;
import io.github.election4j.spi.Observation.Activity;
import io.github.election4j.spi.Observation.Begun;
import io.github.election4j.spi.Observation.CampaignEnded;
import io.github.election4j.spi.Observation.HandOverEnded;
import io.github.election4j.spi.Observation.Happened;
import io.github.election4j.spi.Observation.HeartbeatLate;
import io.github.election4j.spi.Observation.RequestRefused;
import io.github.election4j.spi.Observation.WriteEnded;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Observations that a member reports to an ElectionObserver")
class ObservationsTest {

  private static final Duration BOUND = Await.TIMEOUT;

  private final InMemoryNetwork network = new InMemoryNetwork();
  private final Map<String, Election> members = new LinkedHashMap<>();
  private final Map<String, Observed> observers = new LinkedHashMap<>();

  @BeforeEach
  void start() throws Exception {
    for (String id : List.of("a", "b")) {
      Observed observed = new Observed();
      observers.put(id, observed);
      members.put(id, new CoreElectionEngine().start(plan(id, observed)));
    }
    for (Election member : members.values()) {
      member.awaitLeader(BOUND);
    }
    Await.until("a leader is active", () -> members.values().stream().anyMatch(Election::isLeader));
  }

  @AfterEach
  void close() {
    // First, because a leader would wait for the RPC timeout of each successor that is closed.
    network.close();
    members.values().forEach(Election::close);
  }

  private ElectionPlan plan(String id, Observed observed) {
    return plan(id, List.of("a", "b"), Clusters.CALM, observed);
  }

  private ElectionPlan plan(
      String id, List<String> ids, ElectionSettings settings, ElectionObserverProvider observer) {
    return TestPlan.of(settings)
        .members(Member.of(id, id), ids.stream().map(each -> Member.of(each, each)).toList())
        .transport(network.transport())
        .observer(observer)
        .build();
  }

  private String leader() {
    return members.entrySet().stream()
        .filter(entry -> entry.getValue().isLeader())
        .map(Map.Entry::getKey)
        .findFirst()
        .orElseThrow();
  }

  private static <O extends Observation> O await(Observed observed, Class<O> kind) {
    Await.until(
        kind.getSimpleName() + " is told",
        () -> !observed.observations(kind).isEmpty(),
        () -> observed);
    return observed.observations(kind).getLast();
  }

  @Test
  @DisplayName(
      "An ElectionObserver receives Started as the first event and Stopped as the last, and is"
          + " then closed")
  void fromStartToEnd() {
    Election first = members.get("a");
    first.close();
    Observed observed = observers.get("a");
    assertTrue(observed.isClosed());
    assertEquals(Optional.of(first), observed.election());
    List<Happened> events = observed.observations(Happened.class);
    assertEquals(Started.class, events.getFirst().event().getClass());
    assertEquals(Stopped.class, events.getLast().event().getClass());
  }

  @Test
  @DisplayName(
      "A blocking ElectionObserver does not delay electing a leader or closing the member, and"
          + " receives the events later")
  void blocked() throws Exception {
    CountDownLatch release = new CountDownLatch(1);
    Observed late = new Observed();
    ElectionSettings settings =
        TestPlan.of(Clusters.QUICK)
            .handOver(new HandOver(Duration.ZERO, Duration.ofMillis(500), false, AllowAdmin.NONE))
            .settings();
    Election alone =
        new CoreElectionEngine()
            .start(
                plan(
                    "c",
                    List.of("c"),
                    settings,
                    election -> {
                      release.await();
                      return late.observe(election);
                    }));
    try {
      assertEquals("c", alone.awaitLeader(BOUND).id());
      alone.close();
      Await.until("it is closed", () -> alone.status().role() == Role.CLOSED);
      assertEquals(List.of(), late.observations());
    } finally {
      release.countDown();
    }
    Await.until("the observer is told the end, and closed", late::isClosed);
    assertEquals(1, gains(late));
  }

  @Test
  @DisplayName(
      "An ElectionObserver is notified when a campaign starts, when a disk write completes, and"
          + " when the campaign succeeds")
  void campaign() {
    Observed observed = observers.get(leader());
    Await.until("its gain is told", () -> gains(observed) > 0, () -> observed);
    // On a busy machine it may have lost that leadership since, and have begun again.
    CampaignEnded won =
        observed.observations(CampaignEnded.class).stream()
            .filter(CampaignEnded::won)
            .findFirst()
            .orElseThrow();
    assertTrue(won.took().isPositive());
    int begun = observed.observations().indexOf(begun(observed, Activity.CAMPAIGN));
    assertTrue(begun < observed.observations().indexOf(won), observed::toString);

    WriteEnded write = await(observed, WriteEnded.class);
    assertTrue(write.durable());
    assertTrue(begun(observed, Activity.WRITE).term() <= write.term());
  }

  private static long gains(Observed observed) {
    return observed.observations(Happened.class).stream()
        .filter(happened -> happened.event() instanceof LeadershipGained)
        .count();
  }

  private static Begun begun(Observed observed, Activity activity) {
    return observed.observations(Begun.class).stream()
        .filter(begun -> begun.activity() == activity)
        .findFirst()
        .orElseThrow(() -> new AssertionError(observed.toString()));
  }

  @Test
  @DisplayName(
      "An ElectionObserver is notified of a hand-over, including its duration and whether the"
          + " lease was released")
  void handOver() throws Exception {
    String leader = leader();
    Observed observed = observers.get(leader);
    Election leading = members.get(leader);
    // Returns when the other member has confirmed the configuration, and so can take over.
    leading.updateMembers(leading.status().members(), BOUND);
    long term = leading.resign(BOUND).term();
    HandOverEnded ended = await(observed, HandOverEnded.class);
    assertTrue(ended.released(), ended::toString);
    assertTrue(ended.took().isPositive());
    assertTrue(ended.term() < term);
    assertEquals(ended.term(), begun(observed, Activity.HAND_OVER).term());
  }

  @Test
  @DisplayName(
      "A follower's ElectionObserver receives HeartbeatLate when the leader's heartbeat is delayed")
  void late() throws Exception {
    Duration interval = Clusters.CALM.timing().heartbeatInterval();
    ManualPlatform clock = new ManualPlatform();
    Observed observed = new Observed();
    Election follower =
        new CoreElectionEngine(new HostRegistry(clock))
            .start(plan("c", List.of("c", "d"), Clusters.CALM, observed));
    try (follower;
        Transport leader =
            network.transport().open(new TransportContext("default", Member.of("d", "d"), 1))) {
      leader.call(Member.of("c", "c"), heartbeatOfD(1), BOUND);

      clock.pause(interval.multipliedBy(3));
      leader.call(Member.of("c", "c"), heartbeatOfD(2), BOUND);

      HeartbeatLate heartbeat = await(observed, HeartbeatLate.class);
      assertEquals("d", heartbeat.leader());
      assertEquals(interval.multipliedBy(2), heartbeat.late());
    }
  }

  private static Heartbeat heartbeatOfD(long round) {
    return new Heartbeat(
        new RequestHeader(new Sender("d", 1, 2), 1, round),
        Clusters.CALM.lease().promise().toNanos(),
        ConfigurationId.FIRST,
        Optional.empty());
  }

  @Test
  @DisplayName(
      "An ElectionObserver receives RequestRefused, with the sender and the reason, when its"
          + " member refuses a request")
  void refused() throws Exception {
    PeerReply reply;
    try (Transport stranger =
        network.transport().open(new TransportContext("default", Member.of("c", "c"), 1))) {
      PreVoteRequest request =
          new PreVoteRequest(
              new RequestHeader(new Sender("c", 1, 2), 0, 1),
              1,
              Configurations.bootstrap(List.of()));
      reply = (PeerReply) stranger.call(Member.of("a", "a"), request, BOUND);
    }
    // It may have refused 'b', too, before there was a leader.
    List<RequestRefused> refused = new ArrayList<>();
    Await.until(
        "it is told",
        () -> {
          refused.addAll(observers.get("a").observations(RequestRefused.class));
          refused.removeIf(each -> !each.sender().equals("c"));
          return !refused.isEmpty();
        },
        () -> observers);
    assertEquals(Optional.of(reply.header().verdict()), refused.getFirst().verdict());
  }
}
