/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.transport.socket.Options.Limit;
import java.io.IOException;
import java.util.Locale;
import java.util.Optional;

/** The other side sent what no member of this group sends, or wants more than a limit lets it. */
final class ProtocolException extends IOException {

  private static final long serialVersionUID = 1L;

  /** What was wrong, as it is counted. */
  enum Fault {
    /** It is no message, or none that may come there. */
    PROTOCOL,
    /** It belongs to another group. */
    GROUP,
    /** It is not the member that it says, or that it should be. */
    IDENTITY,
    /** It speaks no TLS, or should not, or shows no certificate that counts. */
    TLS;

    /** The name under which it is documented. */
    String counter() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  final Fault fault;

  /** What the other side is told: perhaps less than the member's own log. */
  final String textForPeer;

  /** The limit, if it wanted too much. */
  final transient Optional<Limit> limit;

  ProtocolException(String detail) {
    this(Fault.PROTOCOL, detail);
  }

  ProtocolException(Fault fault, String detail) {
    this(fault, detail, detail, Optional.empty());
  }

  ProtocolException(Fault fault, String detail, Throwable cause) {
    this(fault, detail);
    Throwable unused = initCause(cause);
  }

  ProtocolException(Limit limit, String detail) {
    this(Fault.PROTOCOL, detail, detail, Optional.of(limit));
  }

  ProtocolException(Fault fault, String detail, String told, Optional<Limit> limit) {
    super(detail);
    this.fault = fault;
    this.textForPeer = told;
    this.limit = limit;
  }
}
