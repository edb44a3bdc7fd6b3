/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.log.LineLogger;
import io.github.election4j.transport.socket.log.Log;
import io.github.election4j.wire.WireLimits;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The transport's limits")
class LimitsTest {

  /** A connection itself takes so much, with its buffers; measured: 3 to 5 KiB, without TLS. */
  private static final long CONNECTION_BYTES = 6 << 10;

  @ParameterizedTest(name = "{0} MB")
  @ValueSource(ints = {32, 64, 256, 4_096})
  @DisplayName("The transport's default limits keep total connection memory below half of the heap")
  void defaultsUseLessThanHalfOfTheHeap(int megabytes) {
    long heap = (long) megabytes << 20;
    Limits limits = Limits.forHeap(heap);
    long connections = limits.of(Limit.CONNECTIONS) + limits.of(Limit.HANDSHAKES);
    long most =
        limits.of(Limit.BYTES)
            + limits.of(Limit.CONNECTIONS) * Quota.RESERVED_BYTES
            + connections * CONNECTION_BYTES;
    assertTrue(most < heap / 2);
  }

  @Test
  @DisplayName(
      "With a 32 MB heap, the transport's limits still allow maximum-size messages and connections"
          + " from a maximum-size cluster")
  void defaultsFitTheLargestCluster() {
    Limits limits = Limits.forHeap(32 << 20);
    assertTrue(limits.of(Limit.BYTES_OF_CONNECTION) >= 16 * WireLimits.MAX_MESSAGE_BYTES);
    assertTrue(Quota.MAX_OPERATOR_BYTES > WireLimits.MAX_MESSAGE_BYTES);
    assertTrue(
        limits.of(Limit.CONNECTIONS) - limits.of(Limit.CONNECTIONS_OF_STRANGERS)
            >= WireLimits.MAX_MEMBERS);
    assertTrue(limits.of(Limit.BYTES) / 2 > Quota.MAX_OPERATOR_BYTES);
  }

  @Test
  @DisplayName(
      "The threat model document lists every transport limit, using the name of the limit's"
          + " counter")
  void everyLimitIsDocumented() throws Exception {
    String page = Files.readString(Path.of("..", "module-info-docs", "internals/attacks.md"));
    for (Limit limit : Limit.values()) {
      assertTrue(page.contains("`%s`".formatted(limit.counter())), limit.counter());
    }
  }

  @Test
  @DisplayName(
      "Each transport limit has its own counter, and the counters are always listed in the same"
          + " order")
  void everyLimitHasACounter() {
    Rejections rejections =
        new Rejections(new Log(new LineLogger(new ArrayList<>()), Runnable::run), Clock.SYSTEM);
    List<String> names = List.copyOf(rejections.counters().keySet());
    long times = 0;
    for (Limit limit : Limit.values()) {
      times++;
      for (long i = 0; i < times; i++) {
        rejections.onTurnedAway("host", new ProtocolException(limit, "for the test"));
      }
      assertEquals(times, rejections.counters().get("over-limit-" + limit.counter()));
    }
    assertEquals(3 + ProtocolException.Fault.values().length + Limit.values().length, names.size());
    assertEquals(names, List.copyOf(rejections.counters().keySet()));
  }

  @Test
  @DisplayName(
      "Connections for a group that this process does not run do not cause a warning for two"
          + " minutes, to allow for a slow start")
  void missingGroup() {
    AtomicLong nanos = new AtomicLong();
    LineLogger logger = new LineLogger(new ArrayList<>());
    Rejections logged = new Rejections(new Log(logger, Runnable::run), nanos::get);
    for (int second = 0; second < 300; second += 10) {
      nanos.set(second * 1_000_000_000L);
      logged.onTurnedAway("host", new ProtocolException(ProtocolException.Fault.GROUP, "absent"));
      assertEquals(second < 120 ? 0 : 1, Collections.frequency(logger.levels, Level.WARNING));
    }
    assertEquals(1, Collections.frequency(logger.levels, Level.INFO));
    assertEquals(30, logged.turnedAway());
  }
}
