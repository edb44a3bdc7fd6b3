/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;

/** The other side sent what no member of this group sends, or wants more than a limit lets it. */
public final class ProtocolException extends IOException {

  private static final long serialVersionUID = 1L;

  /** What was wrong, as it is counted. */
  public enum Fault {
    /** It is no message, or none that may come there. */
    PROTOCOL,
    /** It belongs to another group. */
    GROUP,
    /** It is not the member that it says, or that it should be. */
    IDENTITY,
    /** It speaks no TLS, or should not, or shows no certificate that counts. */
    TLS;

    /** The name under which it is documented. */
    public String counter() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private final Fault fault;
  private final String textForPeer;
  private final transient Optional<Limit> limit;

  public ProtocolException(String detail) {
    this(Fault.PROTOCOL, detail);
  }

  public ProtocolException(Fault fault, String detail) {
    this(fault, detail, detail, Optional.empty());
  }

  public ProtocolException(Fault fault, String detail, Throwable cause) {
    this(fault, detail);
    initCause(cause);
  }

  public ProtocolException(Limit limit, String detail) {
    this(Fault.PROTOCOL, detail, detail, Optional.of(limit));
  }

  public ProtocolException(Fault fault, String detail, String textForPeer, Optional<Limit> limit) {
    super(detail);
    this.fault = fault;
    this.textForPeer = textForPeer;
    this.limit = limit;
  }

  public Fault fault() {
    return fault;
  }

  /** The reason that is sent to the other side. It may reveal less than the message. */
  public String textForPeer() {
    return textForPeer;
  }

  /** The limit that was exceeded, if that is the cause. */
  public Optional<Limit> limit() {
    return limit;
  }
}
