/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.cli.cluster.LeaderHistory.Tenure;
import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.transport.socket.SocketTransport;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Floods members that run from the jlink image, which limits each process's heap to 64 MB. Set
 * {@code -Dflood.seconds} to run the flood for longer.
 */
@DisplayName("Three members with a 64 MB heap under a flood of hostile connections")
@Tag("real-time")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class FloodProcessTest {

  /** How long the flood continues after all connections have been opened. */
  private static final Duration FLOOD = Duration.ofMillis(1_000 * Long.getLong("flood.seconds", 1));

  private static final Duration TIMEOUT = Duration.ofSeconds(ElectionImage.TIMEOUT_SECONDS);

  private final List<AutoCloseable> opened = new ArrayList<>();

  /** Queries a member's status, over TLS if the member requires TLS. */
  private interface Operator {
    StatusReply query(Member member, Duration timeout) throws IOException, InterruptedException;
  }

  @AfterEach
  void end() throws Exception {
    for (AutoCloseable each : opened.reversed()) {
      each.close();
    }
  }

  @Test
  @DisplayName(
      "A leader with a 64 MB heap remains the leader during a flood of hostile connections, and"
          + " answers a status request afterwards")
  void plain() throws Exception {
    expectStableLeader(
        UnaryOperator.identity(),
        leader -> FloodKinds.plain(LocalCluster.GROUP, leader.equals("a") ? "b" : "a"),
        (member, timeout) ->
            assertInstanceOf(
                StatusReply.class,
                SocketTransport.ask(
                    member.address(), LocalCluster.GROUP, new StatusRequest(), timeout)));
  }

  @Test
  @DisplayName(
      "A leader with TLS and a 64 MB heap remains the leader during a flood of hostile connections,"
          + " and answers a status request afterwards")
  void secured() throws Exception {
    MeasuredTls tls = MeasuredTls.make();
    opened.add(tls);
    expectStableLeader(
        arguments -> {
          List<String> more = new ArrayList<>(arguments);
          more.addAll(tls.options(arguments.get(arguments.indexOf("--id") + 1)));
          return more;
        },
        leader -> FloodKinds.secured(LocalCluster.GROUP, leader.equals("a") ? "b" : "a"),
        (member, timeout) ->
            assertInstanceOf(
                StatusReply.class,
                SocketTransport.ask(
                    member, LocalCluster.GROUP, new StatusRequest(), timeout, tls.operator())));
  }

  /** Creates the kinds of hostile connections with which the test floods the leader. */
  private interface Strangers {
    List<Flood.Kind> of(String leader) throws Exception;
  }

  private void expectStableLeader(
      UnaryOperator<List<String>> security, Strangers strangers, Operator operator)
      throws Exception {
    List<EventLine> events = new ArrayList<>();
    LocalCluster cluster =
        new LocalCluster(3, 1, arguments -> launcher(security.apply(arguments)), events::add);
    opened.add(cluster);
    for (Member member : cluster.members()) {
      cluster.start(member.id());
    }
    assertTrue(
        cluster.takeUntil(
            () -> cluster.history(LocalCluster.GROUP).leaderOf(cluster.running()).isPresent(),
            TIMEOUT));
    Tenure before = cluster.history(LocalCluster.GROUP).leaderOf(cluster.running()).orElseThrow();
    Member leader =
        cluster.members().stream()
            .filter(member -> member.id().equals(before.leader()))
            .findFirst()
            .orElseThrow();

    Flood flood = Flood.of(leader, strangers.of(leader.id()));
    opened.add(flood::leave);
    flood.awaitFull();
    // Let the flood run. takeUntil() detects any member that exits unexpectedly in the meantime.
    cluster.takeUntil(() -> false, FLOOD);
    flood.leave();

    assertEquals(before.term(), answer(operator, leader).term());
    boolean none = cluster.takeUntil(() -> false, Duration.ofMillis(1));
    assertEquals(
        List.of(before), cluster.history(LocalCluster.GROUP).tenures(), () -> none + " " + events);
    List<String> messages = Files.readAllLines(cluster.messages(leader.id()));
    assertTrue(
        messages.stream().noneMatch(line -> line.contains("OutOfMemory")), messages::toString);
    assertTrue(messages.stream().anyMatch(line -> line.contains("Limit '")), messages::toString);
  }

  private static List<String> launcher(List<String> arguments) {
    List<String> words = ElectionImage.words(arguments);
    words.addAll(ElectionImage.SLOW_TIMING);
    return words;
  }

  private static StatusReply answer(Operator operator, Member member) throws Exception {
    long start = System.nanoTime();
    Optional<IOException> refused = Optional.empty();
    while (System.nanoTime() - start < TIMEOUT.toNanos()) {
      try {
        return operator.query(member, TIMEOUT.minusNanos(System.nanoTime() - start));
      } catch (IOException stillThere) {
        // Retry, because the member may not have noticed yet that the flood's connections are
        // closed.
        refused = Optional.of(stillThere);
      }
    }
    throw new AssertionError("no answer within " + TIMEOUT, refused.orElse(null));
  }
}
