/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.transport.socket.wiring.TransportOptions;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The admission of connections")
class AdmissionTest {

  /** Advances only with each new connection, so that no connection becomes idle during a stall. */
  private long nowNanos;

  /** A connection from the one host of this test. It records only whether it was closed. */
  private final class Connection implements Admission.Candidate {
    private final long lastReadNanos = ++nowNanos;
    private Optional<Admission.Claim> claim = Optional.empty();
    private boolean member;
    private boolean open = true;

    boolean isOpen() {
      return open;
    }

    @Override
    public Optional<Admission.Claim> claim() {
      return claim;
    }

    @Override
    public boolean isMember() {
      return member;
    }

    @Override
    public String hostGroup() {
      return "host";
    }

    @Override
    public long handshakeNanos() {
      return lastReadNanos;
    }

    @Override
    public long lastReadNanos() {
      return lastReadNanos;
    }

    @Override
    public void close(IOException reason) {
      open = false;
    }

    @Override
    public void closeAsLost(IOException reason) {
      open = false;
    }
  }

  private Admission few(int inAll, int ofStrangers, int ofHost, int ofMember) {
    Limits limits =
        TransportOptions.DEFAULTS
            .limits()
            .with(Limit.CONNECTIONS, inAll)
            .with(Limit.CONNECTIONS_OF_STRANGERS, ofStrangers)
            .with(Limit.CONNECTIONS_OF_HOST, ofHost)
            .with(Limit.CONNECTIONS_OF_MEMBER, ofMember);
    return new Admission(limits, () -> nowNanos);
  }

  private static PeerKind kind(boolean member) {
    return member ? PeerKind.MEMBER : PeerKind.UNKNOWN_MEMBER;
  }

  private Connection join(Admission admission, String memberId, boolean member) throws Exception {
    Connection connection = new Connection();
    admission.enter(connection);
    Admission.Claim claim = new Admission.Claim("group", memberId, 1);
    admission.join(connection, claim, kind(member));
    connection.claim = Optional.of(claim);
    connection.member = member;
    return connection;
  }

  private Limit refused(Admission admission, String memberId, boolean member) throws Exception {
    Connection connection = new Connection();
    admission.enter(connection);
    Admission.Claim claim = new Admission.Claim("group", memberId, 1);
    ProtocolException refused =
        assertThrows(
            ProtocolException.class, () -> admission.join(connection, claim, kind(member)));
    return refused.limit().orElseThrow();
  }

  @Test
  @DisplayName(
      "The transport limits total connections, total unauthenticated connections, and"
          + " unauthenticated connections per host")
  void boundsStrangersInTotalAndPerHost() throws Exception {
    Admission admission = few(4, 2, 2, 4);
    Connection first = join(admission, "", false);
    assertTrue(join(admission, "ghost", false).isOpen());
    assertEquals(Limit.CONNECTIONS_OF_HOST, refused(admission, "", false));
    assertTrue(join(admission, "b", true).isOpen());
    assertTrue(join(admission, "c", true).isOpen());
    assertEquals(Limit.CONNECTIONS, refused(admission, "d", true));
    admission.leave(first);
    assertTrue(join(admission, "", false).isOpen());
    Admission ofAllHosts = few(4, 2, 9, 4);
    assertTrue(join(ofAllHosts, "", false).isOpen());
    assertTrue(join(ofAllHosts, "", false).isOpen());
    assertEquals(Limit.CONNECTIONS_OF_STRANGERS, refused(ofAllHosts, "ghost", false));
  }

  @Test
  @DisplayName(
      "A new connection from a member that is at its connection limit does not evict an active"
          + " connection from the same host")
  void doesNotEvictAConnectionInUse() throws Exception {
    Admission admission = few(8, 1, 1, 2);
    assertTrue(join(admission, "b", true).isOpen());
    assertTrue(join(admission, "b", true).isOpen());
    assertEquals(Limit.CONNECTIONS_OF_MEMBER, refused(admission, "b", true));
  }

  @Test
  @DisplayName(
      "At the total connection limit, a new member connection evicts a connection from whichever"
          + " member holds the most connections")
  void evictsFromTheMemberWithTheMost() throws Exception {
    Admission admission = few(4, 1, 1, 4);
    Connection first = join(admission, "b", true);
    assertTrue(join(admission, "b", true).isOpen());
    assertTrue(join(admission, "c", true).isOpen());
    assertTrue(join(admission, "d", true).isOpen());
    assertFalse(first.isOpen());
  }
}
