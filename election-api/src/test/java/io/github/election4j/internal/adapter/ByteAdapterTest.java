/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.adapter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.Await;
import io.github.election4j.wire.ControlRequest;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The ByteTransport adapter")
class ByteAdapterTest {

  private static final Member PEER = Member.of("b", "there");
  private static final Request STATUS = new ControlRequest.StatusRequest();
  private static final Envelope ENVELOPE = new Envelope("a", 1, new byte[0]);

  private final MapTransport network = new MapTransport(ByteTransport.MIN_MESSAGE_BYTES);

  private static TransportContext context(String group) {
    return new TransportContext(group, Member.of("a", "here"), 1);
  }

  private Transport openWithCall(Callable<byte[]> call) throws IOException {
    return new ByteTransport() {
      @Override
      public String name() {
        return network.name();
      }

      @Override
      public byte[] call(String address, byte[] request, Duration timeout) throws Exception {
        return call.call();
      }

      @Override
      public AutoCloseable serve(String address, Handler handler) {
        return () -> {};
      }
    }.open(context("g"));
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter keeps serving a shared address until the last group at that"
          + " address has closed its transport")
  void sharedAddress() throws IOException {
    Transport first = network.open(context("one"));
    Transport second = network.open(context("two"));

    first.close();
    Transport again = network.open(context("one"));
    first.close();
    second.close();
    assertThrows(IOException.class, () -> network.open(context("one")));
    assertEquals(Set.of("here"), network.network().keySet());

    again.close();
    Await.until("the address is free", network.network()::isEmpty);
  }

  @Test
  @DisplayName(
      "If an address is in use, opening the ByteTransport adapter fails with the address in the"
          + " message, and a later attempt can succeed")
  void addressInUse() throws Exception {
    AutoCloseable other = network.serve("here", (request, caller) -> request);

    String reason = assertThrows(IOException.class, () -> network.open(context("g"))).getMessage();
    assertTrue(reason.contains("here") && reason.contains("in use"), reason);

    other.close();
    network.open(context("g")).close();
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter refuses a transport whose maximum message size is below 1,200"
          + " bytes")
  void smallLimit() {
    MapTransport small = new MapTransport(ByteTransport.MIN_MESSAGE_BYTES - 1);

    assertThrows(IOException.class, () -> small.open(context("g")));
    assertEquals(Map.of(), small.network());
  }

  @Test
  @DisplayName(
      "If a ByteTransport ignores a call's timeout, the adapter fails the call and"
          + " interrupts the blocked thread")
  void callThatHangs() throws Exception {
    Semaphore interrupts = new Semaphore(0);
    CompletableFuture<byte[]> never = new CompletableFuture<>();
    Callable<byte[]> hanging =
        () -> {
          try {
            return never.get();
          } catch (InterruptedException ignoredByTransport) {
            interrupts.release();
            return never.join();
          }
        };

    try (Transport transport = openWithCall(hanging)) {
      Duration timeout = Duration.ofMillis(20);
      assertThrows(SocketTimeoutException.class, () -> transport.call(PEER, STATUS, timeout));
      assertThrows(ExecutionException.class, transport.exchange(PEER, ENVELOPE, timeout)::get);
      interrupts.acquire(2);
    } finally {
      never.complete(null);
    }
  }

  @Test
  @DisplayName(
      "The ByteTransport adapter converts a transport's UnsupportedOperationException into an"
          + " IOException")
  void unsupportedOperation() throws IOException {
    Callable<byte[]> failing =
        () -> {
          throw new UnsupportedOperationException("a fault of the transport");
        };

    try (Transport transport = openWithCall(failing)) {
      Future<Envelope> reply = transport.exchange(PEER, ENVELOPE, Await.TIMEOUT);
      assertInstanceOf(
          IOException.class, assertThrows(ExecutionException.class, reply::get).getCause());
    }
  }

  @Test
  @DisplayName(
      "When called from a platform thread, the ByteTransport adapter uses platform threads for"
          + " requests and envelopes, because virtual threads may be starved")
  void kindOfThread() throws IOException {
    Queue<Boolean> virtual = new ConcurrentLinkedQueue<>();
    Callable<byte[]> noReply =
        () -> {
          virtual.add(Thread.currentThread().isVirtual());
          return null;
        };

    try (Transport transport = openWithCall(noReply)) {
      assertThrows(IOException.class, () -> transport.call(PEER, STATUS, Await.TIMEOUT));
      Future<Envelope> reply = transport.exchange(PEER, ENVELOPE, Await.TIMEOUT);
      assertThrows(ExecutionException.class, reply::get);
    }

    assertEquals(List.of(false, false), List.copyOf(virtual));
  }

  @Test
  @DisplayName("Calls that hang for one address do not use up the limit of another address")
  void limitForEachAddress() throws IOException {
    CompletableFuture<byte[]> never = new CompletableFuture<>();
    try (Transport transport = openWithCall(never::join)) {
      for (int call = 0; call < 1_000; call++) {
        assertFalse(transport.exchange(PEER, ENVELOPE, Await.TIMEOUT).isDone());
      }

      assertTrue(transport.exchange(PEER, ENVELOPE, Await.TIMEOUT).isCompletedExceptionally());
      assertFalse(
          transport.exchange(Member.of("c", "elsewhere"), ENVELOPE, Await.TIMEOUT).isDone());
    } finally {
      never.complete(null);
    }
  }

  @Test
  @DisplayName("The message of a failed call includes the root cause")
  void rootCause() throws IOException {
    Callable<byte[]> failing =
        () -> {
          throw new IOException(
              "no connection",
              new IllegalStateException("wrapped", new UnknownHostException("there")));
        };
    try (Transport transport = openWithCall(failing)) {
      assertEquals(
          "no connection: java.net.UnknownHostException: there",
          assertThrows(IOException.class, () -> transport.call(PEER, STATUS, Await.TIMEOUT))
              .getMessage());
    }
  }
}
