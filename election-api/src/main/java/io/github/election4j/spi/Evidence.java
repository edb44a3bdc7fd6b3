/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

/**
 * An indication, detected by a transport, that a peer's process has terminated. Such evidence can
 * help to replace a dead leader quickly, and is used even without the setting {@code
 * refusedMeansDead}. A transport must not report {@link #CONNECTION_ENDED} or {@link
 * #CONNECT_REFUSED} while something else indicates that the peer is alive, for example a connection
 * in the other direction.
 *
 * @since 0.1
 */
public enum Evidence {
  /**
   * The last open connection to the peer was closed or reset. If the transport maintains a
   * persistent connection to that peer, a reconnection attempt has also failed.
   */
  CONNECTION_ENDED,
  /** The peer's address refuses connections, and no connection with the peer is open. */
  CONNECT_REFUSED,
  /**
   * The peer has a higher {@linkplain TransportContext#incarnation() incarnation} than before,
   * which indicates that the peer's previous process has terminated.
   */
  NEW_INCARNATION
}
