/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.Leader;
import io.github.election4j.internal.engine.ReplicaList;
import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.io.Deadline;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The search for the leader among the addresses of a replica list")
class LeaderSearchTest {

  @Test
  @DisplayName(
      "The search for the leader retries a failed replica list lookup, and stops when the thread"
          + " is interrupted")
  void looksUpAgain() throws Exception {
    try (ServerSocket replica =
        new ServerSocket(0, 1, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}))) {
      replica.setSoTimeout(60_000);
      AtomicInteger failures = new AtomicInteger(1);
      ReplicaList list =
          ReplicaList.of(() -> {
            if (failures.getAndSet(0) > 0) {
              throw new UncheckedIOException(new UnknownHostException("not published"));
            }
            return List.of("127.0.0.1:" + replica.getLocalPort());
          });
      Deadline deadline = Deadline.after(Clock.SYSTEM, Duration.ofMinutes(1));
      FutureTask<Leader> search =
          new FutureTask<>(new LeaderSearch("g", list, Optional.empty(), deadline)::await);
      Thread searching = Thread.ofVirtual().start(search);
      try {
        replica.accept().close();
      } finally {
        searching.interrupt();
      }
      assertEquals(0, failures.get());
      assertInstanceOf(
          InterruptedException.class,
          assertThrows(ExecutionException.class, search::get).getCause());
    }
  }
}
