/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.Member;
import io.github.election4j.transport.socket.frame.CorrelationId;
import io.github.election4j.transport.socket.frame.Hello;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Stream numbers on a shared connection")
class StreamNumbersTest {

  private static final int ATTEMPTS_AT_ONCE = 32;

  @Test
  @Tag("thorough")
  @DisplayName(
      "A group can still join a shared connection after the number of failed attempts exceeds the"
          + " available stream numbers")
  void numbersAreUsedAgain() throws Exception {
    try (Node caller = Node.serve("a");
        Node called = Node.serve("b");
        Node lateCaller = Node.serve(caller.provider, "late", caller.member, 1);
        Node lateCalled = Node.serve(called.provider, "late", called.member, 1)) {
      caller.transport.peersChanged(List.of(called.member));
      assertEquals(1, caller.call(called.member, 1));

      for (int attempts = 0; attempts <= CorrelationId.MAX_STREAM; attempts += ATTEMPTS_AT_ONCE) {
        callAbsentMembers(caller, called.member.address());
      }

      assertEquals(2, lateCaller.call(lateCalled.member, 2));
      assertEquals(3, caller.call(called.member, 3));
      assertEquals(1, called.provider.statistics().accepted());
    }
  }

  /** Each call takes a stream number, because a peer that nobody has named is forgotten. */
  private static void callAbsentMembers(Node caller, String address) {
    List<ReplyFuture> calls = new ArrayList<>();
    for (int i = 0; i < ATTEMPTS_AT_ONCE; i++) {
      calls.add(new ReplyFuture());
      Member absent = Member.of("absent-" + i, address);
      caller.transport.send(absent, Node.heartbeat(1), Node.TIMEOUT, calls.getLast());
    }
    calls.forEach(call -> assertThrows(IOException.class, call::await));
  }

  @Test
  @DisplayName(
      "Calls on different streams of a connection have different call numbers, so that a stream"
          + " number can be reused")
  void callNumbersAreUnique() throws Exception {
    try (ServerSocket played = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Node first = Node.serve("a");
        Node second = Node.serve(first.provider, "second", first.member, 1)) {
      Member peer = Member.of("b", "127.0.0.1:" + played.getLocalPort());
      first.transport.send(peer, Node.heartbeat(1), Node.TIMEOUT, new ReplyFuture());
      try (RawConnection called = new RawConnection(played.accept())) {
        called.send(
            new Hello(Node.GROUP, "b", 1)
                .toFrame(CorrelationId.ofAnswerTo(called.read().correlation())));
        long firstCall = called.read().correlation();
        second.transport.send(peer, Node.heartbeat(1), Node.TIMEOUT, new ReplyFuture());
        called.send(
            new Hello("second", "b", 1)
                .toFrame(CorrelationId.ofAnswerTo(called.read().correlation())));
        long secondCall = called.read().correlation();

        assertNotEquals(CorrelationId.stream(firstCall), CorrelationId.stream(secondCall));
        assertNotEquals(CorrelationId.call(firstCall), CorrelationId.call(secondCall));
      }
    }
  }
}
