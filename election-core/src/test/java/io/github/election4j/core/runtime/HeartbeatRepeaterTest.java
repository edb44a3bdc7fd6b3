/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionSettings;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input.HeartbeatsAcked;
import io.github.election4j.core.machine.Input.HeartbeatsAcked.Beat;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Of the heartbeats that the transport repeats,")
class HeartbeatRepeaterTest {

  private static final long INTERVAL =
      ElectionSettings.DEFAULTS.timing().heartbeatInterval().toNanos();
  private static final long LEASE = MachineSettings.of(ElectionSettings.DEFAULTS).leaseNanos();

  private final long start = System.nanoTime();
  private final Map<String, HeartbeatRepeater.Repetition> begun = new HashMap<>();
  private final List<String> ended = new ArrayList<>();

  private final long firstEnd = start + LEASE;

  private final PublishedView views =
      new PublishedView(view(new Lease(true, start, firstEnd), "a", "b", "c"));
  private long now = start;
  private final HeartbeatRepeater beats =
      new HeartbeatRepeater(
          "a",
          views,
          new Clock() {
            @Override
            public long nanoTime() {
              return now;
            }

            @Override
            public Instant wallTime() {
              return Instant.EPOCH;
            }
          },
          MachineSettings.of(ElectionSettings.DEFAULTS));

  private static NodeView view(Lease lease, String... ids) {
    Configuration members =
        Configurations.founding(Stream.of(ids).map(id -> Member.of(id, id + ":1")).toList());
    return new NodeView(
        Role.LEADER,
        7,
        Optional.of(new Leader("a", "a:1", 7)),
        lease,
        new NodeView.Cluster(members, Optional.empty()));
  }

  private void show(NodeView view) {
    assertTrue(views.publish(view));
    beats.shown(view);
  }

  private void repeatTo(String... peers) {
    for (String peer : peers) {
      begun.put(peer, beats.begin(peer, 7, () -> ended.add(peer)));
    }
  }

  /** The beats of different connections leave a moment apart. */
  private long sentNanos(String peer, long beat) {
    return start + beat * INTERVAL + peer.charAt(0);
  }

  private void answer(String peer, long beat) {
    now = start + beat * INTERVAL + INTERVAL / 10;
    beats.answered(begun.get(peer), sentNanos(peer, beat), now);
  }

  private Beat sent(String peer, long beat) {
    return new Beat(7, sentNanos(peer, beat));
  }

  private static Optional<HeartbeatsAcked> told(Map<String, Beat> beats) {
    return Optional.of(new HeartbeatsAcked(beats));
  }

  private long leaseEnd() {
    return views.current().lease().untilNanos();
  }

  @Test
  @DisplayName("each renews the lease when a quorum has answered, from when the first was sent")
  void quorum() {
    show(view(views.current().lease(), "a", "b", "c", "d", "e"));
    repeatTo("b", "c", "d", "e");

    answer("b", 1);
    assertEquals(firstEnd, leaseEnd());
    answer("d", 1);
    assertEquals(sentNanos("b", 1) + LEASE, leaseEnd());
    answer("c", 1);
    assertEquals(sentNanos("b", 1) + LEASE, leaseEnd());
    answer("c", 2);
    assertEquals(sentNanos("d", 1) + LEASE, leaseEnd());
    answer("e", 2);
    assertEquals(sentNanos("c", 2) + LEASE, leaseEnd());
  }

  @Test
  @DisplayName("the machine hears all together, and once")
  void news() {
    repeatTo("b", "c");
    assertFalse(beats.haveNews());
    answer("b", 1);
    answer("b", 2);
    assertTrue(beats.haveNews());
    assertEquals(told(Map.of("b", sent("b", 2))), beats.news());
    assertEquals(Optional.empty(), beats.news());
    answer("c", 3);
    assertEquals(told(Map.of("b", sent("b", 2), "c", sent("c", 3))), beats.news());
  }

  @Test
  @DisplayName("none renews a lease that is over")
  void overLease() {
    show(view(new Lease(true, start - 1, start), "a", "b", "c"));
    long before = leaseEnd();
    repeatTo("b", "c");
    answer("b", 1);
    answer("c", 1);
    assertEquals(before, leaseEnd());
  }

  @Test
  @DisplayName("an answer to one that has ended renews nothing")
  void late() {
    show(view(views.current().lease(), "a", "b", "c"));
    repeatTo("b");
    HeartbeatRepeater.Repetition first = begun.get("b");
    repeatTo("b");
    assertEquals(List.of("b"), ended);

    now = sentNanos("b", 1);
    beats.answered(first, now, now);
    assertFalse(beats.hasEnded(first));

    assertFalse(beats.haveNews());
    assertEquals(firstEnd, leaseEnd());
    assertTrue(beats.hasEnded(begun.get("b")));
    assertFalse(beats.isRepeatedTo("b"));
  }

  @Test
  @DisplayName("the election counts as stalled when it has not run for five leases")
  void stalled() {
    assertFalse(beats.haveNews());

    assertFalse(beats.isStalled(start + 5 * LEASE));
    assertTrue(beats.isStalled(start + 5 * LEASE + 1));
  }

  @Test
  @DisplayName("all end with the lease, and none begins without one")
  void lease() {
    Heartbeat heartbeat =
        new Heartbeat(
            new RequestHeader(new Sender("a", 1, 1), 7, 1),
            1,
            ConfigurationId.FIRST,
            Optional.empty());
    assertTrue(beats.mayRepeat(heartbeat));
    repeatTo("b", "c");

    show(view(new Lease(false, start, firstEnd), "a", "b", "c"));

    assertEquals(List.of("b", "c"), ended);
    assertFalse(beats.mayRepeat(heartbeat) || beats.isRepeatedTo("b"));
  }

  @Test
  @DisplayName("one that brings a configuration says something else the next time")
  void configuration() {
    Heartbeat first =
        new Heartbeat(
            new RequestHeader(new Sender("a", 1, 1), 7, 1),
            1,
            ConfigurationId.FIRST,
            Optional.of(Configurations.founding(List.of(Member.of("a", "a:1")))));
    assertFalse(beats.mayRepeat(first));
  }
}
