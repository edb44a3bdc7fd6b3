/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.ByteTransport.Handler;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The contract of {@link ByteTransport}. Add the test-jar of {@code election-api} with scope {@code
 * test}, extend this class, and implement its two abstract methods. The test network must not lose
 * messages, unless the transport resends lost messages.
 *
 * <pre>{@code
 * class PigeonTransportTest extends ByteTransportContract {
 *   protected ByteTransport newTransport() { return new PigeonTransport(); }
 *   protected String freshAddress() { return "127.0.0.1:" + FreePorts.next(); }
 * }
 * }</pre>
 */
public abstract class ByteTransportContract {

  private static final Duration LONG = Duration.ofSeconds(30);
  private static final Duration SHORT = Duration.ofMillis(250);
  private static final Handler REVERSE = (request, caller) -> reversed(request);

  private final Queue<AutoCloseable> opened = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> testEnded = new CompletableFuture<>();

  /**
   * Creates a new transport instance, as a separate process would. All instances must be able to
   * reach each other.
   *
   * @return a new instance
   * @throws Exception if the transport cannot be created
   */
  protected abstract ByteTransport newTransport() throws Exception;

  /**
   * Returns an address that is not in use.
   *
   * @return the address, in the form that the transport expects
   */
  protected abstract String freshAddress();

  /**
   * Returns whether the medium lets only one process serve an address, as with a TCP port. Return
   * false if the medium cannot enforce this, as with the subjects of many message brokers. The
   * deployment must then ensure that no two processes have the same address.
   *
   * @return true by default
   */
  protected boolean hasExclusiveAddresses() {
    return true;
  }

  @AfterEach
  void closeAll() throws Exception {
    testEnded.complete(null);
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  private String serve(Handler handler) throws Exception {
    String address = freshAddress();
    opened.add(newTransport().serve(address, handler));
    return address;
  }

  private static byte[] bytes(int length, long seed) {
    byte[] bytes = new byte[length];
    new Random(seed).nextBytes(bytes);
    return bytes;
  }

  private static byte[] reversed(byte[] bytes) {
    byte[] result = new byte[bytes.length];
    for (int i = 0; i < bytes.length; i++) {
      result[i] = bytes[bytes.length - 1 - i];
    }
    return result;
  }

  /**
   * Calls the transport on a virtual thread, as the library does. The future's value is null if no
   * reply arrived.
   */
  private static Future<byte[]> call(
      ByteTransport caller, String address, byte[] request, Duration timeout) {
    FutureTask<byte[]> reply = new FutureTask<>(() -> caller.call(address, request, timeout));
    Thread.startVirtualThread(reply);
    return reply;
  }

  private static boolean isAnswered(Future<byte[]> call) {
    try {
      return TransportHarness.get(call) != null;
    } catch (ExecutionException noReply) {
      return false;
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  private Handler silent() {
    return (request, caller) -> {
      testEnded.join();
      return request;
    };
  }

  @Test
  @DisplayName(
      "A ByteTransport has a lower-case name, and all instances report the same name and"
          + " maximum message size")
  void declarations() throws Exception {
    ByteTransport transport = newTransport();

    assertTrue(transport.name().matches("[^A-Z\\s]{1,32}"), transport.name());
    assertEquals(transport.name(), newTransport().name());
    assertTrue(transport.maxMessageBytes() >= ByteTransport.MIN_MESSAGE_BYTES, "the limit");
    assertEquals(transport.maxMessageBytes(), newTransport().maxMessageBytes());
    assertEquals(Optional.empty(), transport.addressFault(freshAddress()));
  }

  @Test
  @DisplayName(
      "A ByteTransport delivers requests and replies up to its maximum message size unchanged,"
          + " even if the caller is not serving an address")
  void bytesArriveUnchanged() throws Exception {
    String address = serve(REVERSE);
    ByteTransport caller = newTransport();
    int limit = Math.min(caller.maxMessageBytes(), WireLimits.MAX_MESSAGE_BYTES);

    for (int length : List.of(18, limit / 2, limit)) {
      byte[] request = bytes(length, length);
      assertArrayEquals(
          reversed(request),
          TransportHarness.get(call(caller, address, request, LONG)),
          "a message of %d bytes; if that is too large, lower maxMessageBytes()".formatted(length));
    }
  }

  @Test
  @DisplayName(
      "A ByteTransport handles requests concurrently, so a blocked handler does not delay other"
          + " requests")
  void requestsAreConcurrent() throws Exception {
    int calls = 32;
    Set<Byte> arrived = ConcurrentHashMap.newKeySet();
    CompletableFuture<Void> all = new CompletableFuture<>();
    String address =
        serve((request, caller) -> {
          arrived.add(request[0]);
          CompletableFuture.anyOf(all, testEnded).join();
          return request;
        });
    ByteTransport caller = newTransport();
    List<Future<byte[]>> replies = new ArrayList<>();
    for (int i = 0; i < calls; i++) {
      replies.add(call(caller, address, new byte[] {(byte) i}, LONG.multipliedBy(3)));
    }

    Await.until(
        "all requests are in the handler at once; each request needs its own thread",
        () -> arrived.size() == calls,
        arrived::size);
    all.complete(null);

    for (int i = 0; i < calls; i++) {
      assertArrayEquals(new byte[] {(byte) i}, TransportHarness.get(replies.get(i)));
    }
  }

  @Test
  @DisplayName(
      "A ByteTransport call fails instead of hanging if the receiver does not exist or does not"
          + " reply")
  void callEndsAtItsTimeout() throws Exception {
    ByteTransport caller = newTransport();

    assertFalse(isAnswered(call(caller, serve(silent()), bytes(20, 1), SHORT)));
    assertFalse(isAnswered(call(caller, freshAddress(), bytes(20, 1), SHORT)));
  }

  @Test
  @DisplayName("Interrupting a ByteTransport call does not affect later calls")
  void interruptAffectsOneCall() throws Exception {
    CountDownLatch arrived = new CountDownLatch(1);
    String address =
        serve((request, from) -> {
          arrived.countDown();
          return request.length == 1 ? silent().handle(request) : request;
        });
    ByteTransport caller = newTransport();
    Future<byte[]> waiting = call(caller, address, new byte[1], LONG);
    Await.until("the request has arrived", () -> arrived.getCount() == 0);

    waiting.cancel(true);

    assertArrayEquals(
        bytes(20, 1), TransportHarness.get(call(caller, address, bytes(20, 1), LONG)));
  }

  @Test
  @DisplayName(
      "After a ByteTransport stops serving an address, the old handler no longer receives"
          + " requests, and the address can be served again")
  void closeFreesTheAddress() throws Exception {
    String address = freshAddress();
    ByteTransport caller = newTransport();
    for (int start = 0; start < 3; start++) {
      byte[] reply = {(byte) start};
      AutoCloseable served = newTransport().serve(address, (request, from) -> reply);
      try (served) {
        Await.until(
            "the address answers", () -> isAnswered(call(caller, address, bytes(20, 1), SHORT)));
        assertArrayEquals(reply, TransportHarness.get(call(caller, address, bytes(20, 1), LONG)));
      }
      assertFalse(isAnswered(call(caller, address, bytes(20, 1), SHORT)), "answered after close");
    }
  }

  @Test
  @DisplayName(
      "A ByteTransport refuses to serve an address that another instance is already serving")
  void addressIsExclusive() throws Exception {
    assumeTrue(
        hasExclusiveAddresses(),
        "addresses are not exclusive, so the deployment must give each process its own");
    String address = serve(REVERSE);
    ByteTransport second = newTransport();

    assertThrows(
        Exception.class,
        () -> opened.add(second.serve(address, silent())),
        "two processes with one address can both lead. If the medium cannot prevent that, override"
            + " hasExclusiveAddresses()");
    assertTrue(isAnswered(call(second, address, bytes(20, 1), LONG)), "the first still serves");
  }

  @Test
  @DisplayName(
      "Two groups can share a ByteTransport address, and each group receives only its own requests")
  void electionsShareAnAddress() throws Exception {
    Member shared = Member.of("a", freshAddress());
    Map<String, TransportHarness.ScriptedHandler> handlers = new TreeMap<>();
    for (String group : List.of("one", "two")) {
      handlers.put(group, new TransportHarness.ScriptedHandler(TransportHarness::granted));
      open(group, shared).serve(handlers.get(group));
    }

    for (String group : handlers.keySet()) {
      Request heartbeat = TransportHarness.heartbeat(group.charAt(0));
      Reply reply = open(group, Member.of("b", freshAddress())).call(shared, heartbeat, LONG);

      assertEquals(TransportHarness.granted(heartbeat), reply);
      assertEquals(Set.of(heartbeat), Set.copyOf(handlers.get(group).received));
    }
  }

  private Transport open(String group, Member self) throws Exception {
    Transport transport = newTransport().open(new TransportContext(group, self, 1));
    opened.add(transport);
    return transport;
  }
}
