/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

/** Who is at the other end of a connection, as far as limits are concerned. */
public enum PeerKind {
  /** Also a caller that has not sent its hello yet. */
  OPERATOR,
  /** Claims a member id that the configuration does not contain, without proof. */
  UNKNOWN_MEMBER,
  MEMBER
}
