/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

/**
 * A sign that a peer's process has ended. Evidence helps to replace a dead leader quickly, and
 * every member that receives evidence acts on it. A transport must not report evidence while it has
 * another sign that the peer is alive, for example a connection in the other direction.
 *
 * @since 0.1
 */
public enum Evidence {
  /**
   * The last connection with the peer ended or was reset. If the transport keeps its peers
   * connected, its attempt to reconnect has also failed.
   */
  CONNECTION_ENDED,
  /** The peer's address refuses connections, and no connection with the peer is open. */
  CONNECT_REFUSED,
  /** The peer answered with a later incarnation: its earlier process has ended. */
  NEW_INCARNATION
}
