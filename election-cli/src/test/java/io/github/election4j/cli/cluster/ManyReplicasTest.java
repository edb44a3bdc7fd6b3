/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Role;
import io.github.election4j.cli.cluster.CountingRelays.Traffic;
import io.github.election4j.cli.testkit.Replicas;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.socket.SocketTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

@DisplayName("Large clusters of replicas on the socket transport")
@Tag("thorough")
class ManyReplicasTest {

  private static final int LIMIT = 100;
  private static final int SURPLUS = 5;

  /** Long timeouts, because all replicas share the processors of one machine. */
  private static final Timing TIMING =
      new Timing(
          Duration.ofMillis(100),
          Duration.ofMillis(1_000),
          Duration.ofMillis(1_500),
          Duration.ofMillis(1_000));

  /**
   * The number of frames to measure. This many frames span more than a second of heartbeats, so the
   * test would notice if the replica list were looked up once per second.
   */
  private static final int FRAMES = 30;

  /**
   * The expected total size of {@link #FRAMES} frames. The compact heartbeat frame for one group is
   * 21 bytes long, and the reply is 14 bytes long.
   */
  private static final int BYTES = FRAMES / 2 * (21 + 14);

  private record Cost(long connections, long newConnections, long bytes, long lookups) {}

  private final CountingRelays relays = new CountingRelays();
  private final Map<String, Long> lookups = new ConcurrentHashMap<>();
  private Replicas replicas = new Replicas((address, builder) -> builder.timing(TIMING));

  @AfterEach
  void closeAll() throws IOException {
    replicas.close();
    relays.close();
  }

  @Test
  @EnabledIfSystemProperty(named = "replicas.many", matches = "true")
  @DisplayName(
      "Fifty replicas bootstrap a cluster, and follow a new leader after the first leader is"
          + " closed")
  void fiftyElect() throws Exception {
    replicas.start(50);
    replicas.stop(replicas.awaitSettled());
    replicas.awaitSettled();
  }

  @Test
  @DisplayName(
      "An idle follower's connection count and traffic do not increase when the cluster"
          + " grows from 5 to 50 replicas")
  void idleCostDoesNotGrow() throws Exception {
    replicas = new Replicas(this::behindRelay);
    replicas.start(5);
    // A voter has two connections with each other voter. An observer has two connections with the
    // leader.
    expectIdleCost(Role.FOLLOWER, new Cost(8, 0, BYTES, 0));
    replicas.start(45);
    expectIdleCost(Role.FOLLOWER, new Cost(8, 0, BYTES, 0));
    expectIdleCost(Role.OBSERVER, new Cost(2, 0, BYTES, 0));
    replicas.stop(replicas.awaitSettled());
    replicas.awaitSettled();
  }

  private void behindRelay(String address, ElectionBuilder builder) throws IOException {
    String bound = replicas.newAddress();
    relays.add(address, bound);
    builder
        .timing(TIMING)
        .transport(SocketTransport.builder().bind(bound).build())
        .replicas(() -> {
          lookups.merge(address, 1L, Long::sum);
          return replicas.listed();
        });
  }

  /**
   * Repeats the measurement until the result equals {@code expected}, because on a busy machine the
   * cluster is not always idle.
   */
  private void expectIdleCost(Role role, Cost expected) {
    AtomicReference<Object> latest = new AtomicReference<>("nothing");
    Await.until(
        "an idle %s costs %s".formatted(role, expected),
        () -> {
          replicas.awaitSettled();
          replicas.all().stream()
              .map(Election::status)
              .filter(status -> status.role() == role)
              .findFirst()
              .ifPresent(status -> latest.set(measure(status.memberId())));
          return latest.get().equals(expected);
        },
        latest::get);
  }

  /**
   * Measures a replica's connections, bytes and replica list lookups over {@link #FRAMES} frames.
   */
  private Cost measure(String id) {
    long start = System.nanoTime();
    long lookupsBefore = lookups.getOrDefault(id, 0L);
    Traffic before = relays.of(id);
    AtomicReference<Traffic> used = new AtomicReference<>(Traffic.NONE);
    Await.until(
        "frames pass",
        () -> {
          used.set(relays.of(id).since(before));
          long heartbeats = (System.nanoTime() - start) / TIMING.heartbeatInterval().toNanos();
          return used.get().frames() >= FRAMES && heartbeats >= FRAMES / 2 - 1;
        });
    // If frames are sent more often than heartbeats are due, the result includes the extra frames.
    return new Cost(
        used.get().open(),
        used.get().opened(),
        used.get().bytes(),
        lookups.getOrDefault(id, 0L) - lookupsBefore);
  }

  @Test
  @EnabledIfSystemProperty(named = "replicas.many", matches = "true")
  @DisplayName(
      "A cluster admits at most 100 replicas, and further replicas join only after others have"
          + " left")
  void surplusStaysOut() throws Exception {
    replicas.start(5);
    replicas.awaitSettled();
    replicas.start(LIMIT + SURPLUS - 5);
    expectSurplusOut();
  }

  @Test
  @EnabledIfSystemProperty(named = "replicas.many", matches = "true")
  @DisplayName(
      "A cluster admits only 100 replicas even if more than 100 replicas start at the same time")
  void surplusOfFoundersStaysOut() throws Exception {
    replicas.start(LIMIT + SURPLUS);
    expectSurplusOut();
  }

  private void expectSurplusOut() {
    replicas.awaitSettled(LIMIT);
    Await.until(
        "the surplus says why it stays out",
        () -> outside().size() == SURPLUS,
        () -> replicas.all().stream().map(Election::health).distinct().toList());
    List<Election> outside = outside();
    outside.forEach(each -> assertFalse(each.health().ready()));
    replicas.all().stream()
        .filter(each -> !outside.contains(each))
        .limit(SURPLUS)
        .forEach(replicas::stop);
    replicas.awaitSettled();
  }

  private List<Election> outside() {
    return replicas.all().stream()
        .filter(
            each -> !each.health().ready() && each.health().detail().contains(" " + LIMIT + " "))
        .toList();
  }
}
