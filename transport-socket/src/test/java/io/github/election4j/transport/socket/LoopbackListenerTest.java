/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.limit.Rejections;
import io.github.election4j.transport.socket.log.LineLogger;
import io.github.election4j.transport.socket.log.Log;
import io.github.election4j.transport.socket.wiring.Options;
import io.github.election4j.transport.socket.wiring.PortRegistry;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A member that listens on loopback")
class LoopbackListenerTest {

  /** Never of this machine, and nobody connects to it: it stands for all. */
  private static final String FAR = "255.255.255.255";

  private final List<String> lines = new CopyOnWriteArrayList<>();

  private Node serve(Options options) throws IOException {
    Rejections rejections =
        new Rejections(new Log(new LineLogger(lines), Runnable::run), Clock.SYSTEM);
    return Node.serve(
        new SocketTransport(new SocketProvider(PortRegistry.DEFAULT, options, rejections)),
        Member.of("a", Ports.freeAddress()),
        1);
  }

  private static InetSocketAddress place(String host) {
    return new InetSocketAddress(host, 7400);
  }

  @Test
  @DisplayName("is told once, with both addresses, that others are on other machines")
  void warnsOnceOfARemotePeer() throws Exception {
    try (Node node = serve(Options.DEFAULTS)) {
      Member far = Member.of("b", FAR + ":7400");
      assertThrows(IOException.class, () -> node.call(far, 1));
      node.transport.peers().onResolved(List.of(place(FAR)));
      assertEquals(1, lines.size(), lines::toString);
      String own = node.member.address();
      String start = "member 'a' listens at %s, where %s leads to on this".formatted(own, own);
      assertTrue(lines.getFirst().contains(start), lines::toString);
      assertTrue(lines.getFirst().contains("another member is at " + FAR + ":7400"));
      assertTrue(lines.getFirst().contains("--bind 0.0.0.0:"), lines::toString);
    }
  }

  @Test
  @DisplayName("is told nothing while all are on its machine, or if it was told to listen there")
  void doesNotWarnOfLocalPeersOrAnExplicitBind() throws Exception {
    try (Node node = serve(Options.DEFAULTS)) {
      node.transport.peers().onResolved(List.of(place("127.0.0.1"), place("::1")));
    }
    Options bound = Options.DEFAULTS.withBind(Address.parse("127.0.0.1:0"));
    try (Node node = serve(bound)) {
      node.transport.peers().onResolved(List.of(place(FAR)));
    }
    assertEquals(List.of(), lines);
  }
}
