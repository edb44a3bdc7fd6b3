/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

/**
 * An indication, detected by a transport, that a peer's process has terminated. Such evidence helps
 * to replace a dead leader quickly, and every member that receives evidence acts on it. A transport
 * must not report evidence while something else indicates that the peer is alive, for example a
 * connection in the other direction.
 *
 * @since 0.1
 */
public enum Evidence {
  /**
   * The last open connection to the peer was closed or reset. If the transport keeps its peers
   * connected, its attempt to reconnect has also failed.
   */
  CONNECTION_ENDED,
  /** The peer's address refuses connections, and no connection with the peer is open. */
  CONNECT_REFUSED,
  /**
   * The peer replied with a higher incarnation (its start counter), so its previous process has
   * terminated.
   */
  NEW_INCARNATION
}
