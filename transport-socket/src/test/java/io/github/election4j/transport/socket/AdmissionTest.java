/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.transport.socket.Connection.PeerKind;
import io.github.election4j.transport.socket.Options.Limit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The admission of connections")
class AdmissionTest {

  private final Queue<AutoCloseable> opened = new ArrayDeque<>();
  private Port port;

  @BeforeEach
  void open() throws IOException {
    Node node = Node.openOnly(Member.of("a", Ports.freeAddress()));
    opened.add(node);
    port = node.transport.port;
  }

  private InboundConnection connection() throws Exception {
    try (ServerSocketChannel server = ServerSocketChannel.open()) {
      server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      opened.add(SocketChannel.open(server.getLocalAddress()));
      SocketChannel accepted = server.accept();
      opened.add(accepted);
      InboundConnection connection = new InboundConnection(port, accepted);
      connection.accepted();
      return connection;
    }
  }

  @AfterEach
  void closeAll() throws Exception {
    for (AutoCloseable each : opened) {
      each.close();
    }
  }

  private static Options few(int inAll, int ofStrangers, int ofHost, int ofMember) {
    return Options.DEFAULTS
        .with(Limit.CONNECTIONS, inAll)
        .with(Limit.CONNECTIONS_OF_STRANGERS, ofStrangers)
        .with(Limit.CONNECTIONS_OF_HOST, ofHost)
        .with(Limit.CONNECTIONS_OF_MEMBER, ofMember);
  }

  private static PeerKind side(boolean member) {
    return member ? PeerKind.MEMBER : PeerKind.UNKNOWN_MEMBER;
  }

  private InboundConnection join(Admission admission, String memberId, boolean member)
      throws Exception {
    InboundConnection connection = connection();
    admission.enter(connection);
    admission.join(connection, new Hello("group", memberId, 1), side(member));
    return connection;
  }

  private Limit refused(Admission admission, String memberId, boolean member) throws Exception {
    InboundConnection connection = connection();
    admission.enter(connection);
    Hello hello = new Hello("group", memberId, 1);
    ProtocolException refused =
        assertThrows(
            ProtocolException.class, () -> admission.join(connection, hello, side(member)));
    return refused.limit.orElseThrow();
  }

  @Test
  @DisplayName("has a part of the places for strangers, a part of these for a host, each by number")
  void strangers() throws Exception {
    Admission admission = new Admission(few(4, 2, 2, 4));
    InboundConnection first = join(admission, "", false);
    assertTrue(join(admission, "ghost", false).isOpen());
    assertEquals(Limit.CONNECTIONS_OF_HOST, refused(admission, "", false));
    assertTrue(join(admission, "b", true).isOpen());
    assertTrue(join(admission, "c", true).isOpen());
    assertEquals(Limit.CONNECTIONS, refused(admission, "d", true));
    admission.leave(first);
    assertTrue(join(admission, "", false).isOpen());
    Admission ofAllHosts = new Admission(few(4, 2, 9, 4));
    assertTrue(join(ofAllHosts, "", false).isOpen());
    assertTrue(join(ofAllHosts, "", false).isOpen());
    assertEquals(Limit.CONNECTIONS_OF_STRANGERS, refused(ofAllHosts, "ghost", false));
  }

  @Test
  @DisplayName("lets no connection displace another of the same host that is used")
  void severalOfOneMember() throws Exception {
    Admission admission = new Admission(few(8, 1, 1, 2));
    assertTrue(join(admission, "b", true).isOpen());
    assertTrue(join(admission, "b", true).isOpen());
    assertEquals(Limit.CONNECTIONS_OF_MEMBER, refused(admission, "b", true));
  }

  @Test
  @DisplayName("takes a place from whoever has most of them when a member would find none")
  void crowdedMembers() throws Exception {
    Admission admission = new Admission(few(4, 1, 1, 4));
    InboundConnection first = join(admission, "b", true);
    assertTrue(join(admission, "b", true).isOpen());
    assertTrue(join(admission, "c", true).isOpen());
    assertTrue(join(admission, "d", true).isOpen());
    Node.awaitThat("the first has gone", () -> !first.isOpen());
  }
}
