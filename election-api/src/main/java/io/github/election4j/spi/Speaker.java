/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import java.util.Set;

/**
 * The peer at the other end of the connection on which a request arrived, as far as the transport
 * can identify that peer. A transport merely reports the peer's identity. The engine decides which
 * requests the peer may send, by the same rules for all transports.
 *
 * @since 0.1
 */
public sealed interface Speaker {

  /**
   * A peer that the transport does not identify. Such a peer can pose as any member, so use such a
   * transport only in a trusted network. The setting {@code allow-admin} still restricts its admin
   * commands.
   *
   * @since 0.1
   */
  record Untold() implements Speaker {}

  /**
   * A peer that has not claimed a member id. Such a peer may send only operator requests.
   *
   * @since 0.1
   */
  record Anonymous() implements Speaker {}

  /**
   * A peer that claims a member id but is not authenticated.
   *
   * @param memberId the claimed id; not null
   * @since 0.1
   */
  record Greeted(String memberId) implements Speaker {}

  /**
   * A peer that is authenticated for this transport's group. Identities that the peer has in other
   * groups are not included.
   *
   * @param memberIds the authenticated member ids; empty for an operator's request; not null
   * @param operator whether the peer is an authenticated operator, who may send admin commands to a
   *     member with {@code allow-admin tls}; being authenticated as a member does not make a peer
   *     an operator
   * @since 0.1
   */
  record Proved(Set<String> memberIds, boolean operator) implements Speaker {

    /** Creates an instance with a copy of the ids. */
    public Proved {
      memberIds = Set.copyOf(memberIds);
    }
  }
}
