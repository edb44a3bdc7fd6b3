/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.limit;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;

/** The other side has violated the protocol, failed the handshake, or exceeded a limit. */
public final class ProtocolException extends IOException {

  private static final long serialVersionUID = 1L;

  /** The kinds of violation. Their names become the names of published counters. */
  public enum Fault {
    /** A malformed frame, or one that is not allowed at that point. */
    PROTOCOL,
    /** The two sides are in different groups. */
    GROUP,
    /** The other side is not the member that it claims, or is expected, to be. */
    IDENTITY,
    /** Only one side uses TLS, or the handshake of TLS has failed. */
    TLS;

    /** The suffix of its counter. */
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
