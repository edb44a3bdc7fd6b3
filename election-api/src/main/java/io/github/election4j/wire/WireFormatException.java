/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.io.IOException;
import java.util.Objects;

/**
 * Thrown if the input is not a valid message or vote record, or is a message that this member does
 * not accept.
 *
 * @since 0.1
 */
public final class WireFormatException extends IOException {

  private static final long serialVersionUID = 1L;

  /**
   * The kinds of decoding error.
   *
   * @since 0.1
   */
  public enum Fault {
    /** The bytes do not begin with the expected magic number. */
    BAD_MAGIC,
    /**
     * This member does not support the protocol version, or the format version of a vote record.
     */
    UNKNOWN_VERSION,
    /** The kind of message is unknown, or an envelope was decoded as a request or a reply. */
    UNKNOWN_KIND,
    /** The message is not the request, reply or envelope that was expected. */
    WRONG_KIND,
    /** The message belongs to another group. */
    WRONG_GROUP,
    /** The input ends before the message is complete. */
    TRUNCATED,
    /**
     * The input, a string or a list is too long, or more bytes follow the last field. An oversized
     * list of peer reports or an oversized envelope body can be reported as {@link #BAD_VALUE}
     * instead.
     */
    OVERSIZED,
    /** A field's value is invalid, such as a number that is out of range or malformed UTF-8. */
    BAD_VALUE
  }

  /** The kind of error; part of the serialized form. */
  private final Fault fault;

  /**
   * Creates an exception for the given kind of error.
   *
   * @param fault the kind of error; not null
   * @param detail the value that was found and the value that was expected
   */
  public WireFormatException(Fault fault, String detail) {
    super(fault + ": " + detail);
    this.fault = fault;
  }

  /**
   * Returns the kind of error.
   *
   * @return the kind of error; never null
   */
  public Fault fault() {
    return fault;
  }

  static WireFormatException badValue(IllegalArgumentException outOfBounds) {
    return new WireFormatException(
        Fault.BAD_VALUE, Objects.toString(outOfBounds.getMessage(), "a value is out of bounds"));
  }
}
