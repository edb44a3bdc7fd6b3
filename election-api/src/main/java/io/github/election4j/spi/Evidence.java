/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

/**
 * An indication, detected by a transport, that a peer's process has terminated. Such evidence helps
 * to replace a dead leader quickly, and every member acts on the evidence that its transport
 * reports. A transport must not report evidence while something else indicates that the peer is
 * alive, for example a connection in the other direction.
 *
 * @since 0.1
 */
public enum Evidence {
  /**
   * The last open connection to the peer was closed or reset. If the transport maintains persistent
   * connections, a reconnection attempt has also failed.
   */
  CONNECTION_ENDED,
  /** The peer's address refuses connections, and no connection with the peer is open. */
  CONNECT_REFUSED,
  /**
   * The peer has a higher {@linkplain TransportContext#incarnation() incarnation} than before, so
   * the peer's previous process has terminated.
   */
  NEW_INCARNATION
}
