/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.io.Clock;
import io.github.election4j.transport.socket.io.VirtualNetwork;
import io.github.election4j.transport.socket.limit.Rejections;
import io.github.election4j.transport.socket.log.LineLogger;
import io.github.election4j.transport.socket.log.Log;
import io.github.election4j.transport.socket.wiring.PortRegistry;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import io.github.election4j.transport.socket.wiring.TransportOptions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A member that listens on loopback")
class LoopbackListenerTest {

  /** Another machine of the virtual network. */
  private static final String FAR = "192.0.2.1";

  private final List<String> lines = new CopyOnWriteArrayList<>();
  private final VirtualNetwork network = new VirtualNetwork(1);

  private Node serve(TransportOptions options, int port) throws IOException {
    network.makeRemote(place(FAR).getAddress());
    Rejections rejections =
        new Rejections(new Log(new LineLogger(lines), Runnable::run), Clock.SYSTEM);
    return Node.serve(
        new SocketTransport(new SocketProvider(new PortRegistry(network), options, rejections)),
        Member.of("a", "127.0.0.1:" + port),
        1);
  }

  private static InetSocketAddress place(String host) {
    return new InetSocketAddress(host, 7400);
  }

  @Test
  @DisplayName(
      "A member that listens on loopback logs one warning, which includes both addresses, if a"
          + " peer is on another machine")
  void warnsOnceOfARemotePeer() throws Exception {
    try (Node node = serve(TransportOptions.DEFAULTS, 7401)) {
      Member far = Member.of("b", FAR + ":7400");
      node.transport.send(far, Node.heartbeat(1), Node.TIMEOUT, new ReplyFuture());
      network.advance(Duration.ofSeconds(1));
      assertEquals(1, lines.size(), lines::toString);
      node.transport.peers().onResolved(List.of(place(FAR)));
      assertEquals(1, lines.size(), lines::toString);
      String own = node.member.address();
      String start =
          "Member 'a' listens on %s, because %s resolves to loopback".formatted(own, own);
      assertTrue(lines.getFirst().contains(start), lines::toString);
      assertTrue(lines.getFirst().contains("The member at " + FAR + ":7400"));
      assertTrue(lines.getFirst().contains("set bind to 0.0.0.0:"), lines::toString);
    }
  }

  @Test
  @DisplayName(
      "A member that listens on loopback does not warn if all peers are local, or if it was"
          + " explicitly bound to loopback")
  void doesNotWarnOfLocalPeersOrAnExplicitBind() throws Exception {
    try (Node node = serve(TransportOptions.DEFAULTS, 7401)) {
      node.transport.peers().onResolved(List.of(place("127.0.0.1"), place("::1")));
    }
    TransportOptions bound = TransportOptions.DEFAULTS.withBind(Address.parse("127.0.0.1:7402"));
    try (Node node = serve(bound, 7402)) {
      node.transport.peers().onResolved(List.of(place(FAR)));
    }
    assertEquals(List.of(), lines);
  }
}
