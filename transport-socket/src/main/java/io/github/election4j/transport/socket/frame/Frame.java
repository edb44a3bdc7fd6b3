/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.frame;

import io.github.election4j.transport.socket.limit.Limit;
import io.github.election4j.transport.socket.limit.ProtocolException;
import io.github.election4j.transport.socket.log.Failures;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Message;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PlainText;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireCodec;
import io.github.election4j.wire.WireFormatException;
import io.github.election4j.wire.WireLimits;
import java.nio.ByteBuffer;
import java.nio.LongBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;

/**
 * The unit of the wire protocol. Numbers are big-endian.
 *
 * <pre>
 *   4 bytes  the length of the rest
 *   1 byte   the {@link Kind}
 *   8 bytes  the {@link CorrelationId}, which a reply shares with its request
 *   the body
 * </pre>
 */
public final class Frame {

  /** Kind and correlation id, which the length counts. */
  private static final int HEADER_BYTES = 1 + Long.BYTES;

  /** The longest reason in a frame of kind {@link Kind#REFUSED}. */
  private static final int MAX_REASON_CHARS = 256;

  /** The first byte of a TLS handshake. No valid frame length begins with it. */
  private static final int TLS_HANDSHAKE = 22;

  public enum Kind {
    /** Opens a stream, in each direction. The body is a {@code Hello}. */
    HELLO(0),
    /** The body is a request, as the codec writes it. */
    REQUEST(1),
    /** The body is a reply, as the codec writes it. */
    REPLY(2),
    /**
     * There will be no reply, or with correlation id 0 no connection; the body says why. Also the
     * end of a repetition, from either side.
     */
    REFUSED(3),
    /** A request that the caller offers to repeat, or the reply that accepts the offer. */
    REPEATED(4),
    /** Makes the requests again whose correlation ids are its body. Its own id numbers it. */
    BEAT(5),
    /** Answers the beat of its id. The body is a bitmap of the positions that it confirms. */
    ECHO(6),
    /** The body is an envelope. Its reply has the same kind. Only for a peer that has agreed. */
    ENVELOPE(7);

    private static final Kind[] BY_CODE = values();

    /** The byte on the wire, and the index in {@link #BY_CODE}. Must not change. */
    private final byte code;

    Kind(int code) {
      this.code = (byte) code;
    }

    static Kind of(byte code) throws ProtocolException {
      if (code < 0 || code >= BY_CODE.length) {
        throw new ProtocolException("frame has kind %d; expected 0 to 7".formatted(code));
      }
      return BY_CODE[code];
    }
  }

  private final Kind kind;
  private final long correlation;
  private final byte[] body;

  public Frame(Kind kind, long correlation, byte[] body) {
    this.kind = kind;
    this.correlation = correlation;
    this.body = body;
  }

  public Kind kind() {
    return kind;
  }

  public long correlation() {
    return correlation;
  }

  /** Not a copy: the caller must not change it. */
  public byte[] body() {
    return body;
  }

  public static Frame beat(long number, long... namedCalls) {
    ByteBuffer body = ByteBuffer.allocate(Long.BYTES * namedCalls.length);
    body.asLongBuffer().put(namedCalls);
    return new Frame(Kind.BEAT, number, body.array());
  }

  /** The correlation ids of the requests that a beat repeats. */
  public LongBuffer namedCalls() throws ProtocolException {
    if (body.length % Long.BYTES != 0) {
      throw new ProtocolException(
          "beat has %d bytes; expected a multiple of %d".formatted(body.length, Long.BYTES));
    }
    return ByteBuffer.wrap(body).asLongBuffer();
  }

  public static Frame echo(long beatNumber, BitSet confirmedPositions) {
    return new Frame(Kind.ECHO, beatNumber, confirmedPositions.toByteArray());
  }

  public BitSet confirmedPositions() {
    return BitSet.valueOf(body);
  }

  public static Frame refused(long correlation, String reason) {
    String text = reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS));
    return new Frame(Kind.REFUSED, correlation, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Tells the other side that a member leaves the connection, which others go on using. */
  public static Frame endOfStream(int stream, String reason) {
    return refused(CorrelationId.endOfStream(stream), reason);
  }

  public boolean endsStream() {
    return kind == Kind.REFUSED
        && correlation == CorrelationId.endOfStream(CorrelationId.stream(correlation));
  }

  /** The reason in a frame of kind {@link Kind#REFUSED}, bounded and without control characters. */
  public String reason() {
    byte[] bounded = Arrays.copyOf(body, Math.min(body.length, 4 * MAX_REASON_CHARS));
    return PlainText.line(new String(bounded, StandardCharsets.UTF_8));
  }

  /** Decodes the body. */
  public Message message(WireCodec codec) throws ProtocolException {
    try {
      return codec.decode(body);
    } catch (WireFormatException wrong) {
      throw new ProtocolException(Failures.describe(wrong));
    }
  }

  public Envelope envelope(WireCodec codec) throws ProtocolException {
    try {
      return codec.decodeEnvelope(body);
    } catch (WireFormatException wrong) {
      throw new ProtocolException(Failures.describe(wrong));
    }
  }

  /** Decodes the reply to a request. Only its family is checked; the engine checks the rest. */
  public Reply replyTo(Request request, WireCodec codec) throws ProtocolException {
    Message message = message(codec);
    if (message instanceof Reply reply
        && reply instanceof PeerReply == request instanceof PeerRequest) {
      return reply;
    }
    throw new ProtocolException(
        "the peer replied to %s with %s"
            .formatted(request.getClass().getSimpleName(), message.getClass().getSimpleName()));
  }

  public int size() {
    return Integer.BYTES + HEADER_BYTES + body.length;
  }

  public void write(ByteBuffer target) {
    target.putInt(HEADER_BYTES + body.length);
    target.put(kind.code).putLong(correlation).put(body);
  }

  public byte[] toBytes() {
    ByteBuffer bytes = ByteBuffer.allocate(size());
    write(bytes);
    return bytes.array();
  }

  /**
   * Reads a frame if it is complete, and otherwise consumes nothing. A wrong length is rejected
   * before the body has arrived.
   */
  public static Optional<Frame> read(ByteBuffer bytes, int maxBodyBytes) throws ProtocolException {
    if (bytes.remaining() < Integer.BYTES) {
      return Optional.empty();
    }
    int length = bytes.getInt(bytes.position());
    if (length < HEADER_BYTES || length - HEADER_BYTES > maxBodyBytes) {
      throw wrongLength(length, maxBodyBytes);
    }
    if (bytes.remaining() < Integer.BYTES + length) {
      return Optional.empty();
    }
    bytes.position(bytes.position() + Integer.BYTES);
    Kind kind = Kind.of(bytes.get());
    long correlation = bytes.getLong();
    byte[] body = new byte[length - HEADER_BYTES];
    bytes.get(body);
    return Optional.of(new Frame(kind, correlation, body));
  }

  /** A length that would be valid from a member exceeds a limit. Any other is a protocol error. */
  private static ProtocolException wrongLength(int length, int maxBodyBytes) {
    if (length >>> 24 == TLS_HANDSHAKE) {
      return new ProtocolException(
          ProtocolException.Fault.TLS,
          "the peer uses TLS, but this side has no certificate; configure TLS for all members and"
              + " operators, or for none");
    }
    String message =
        "frame has length %d; expected %d to %d"
            .formatted(length, HEADER_BYTES, HEADER_BYTES + maxBodyBytes);
    return length < HEADER_BYTES || length - HEADER_BYTES > WireLimits.MAX_MESSAGE_BYTES
        ? new ProtocolException(message)
        : new ProtocolException(Limit.FRAME_BYTES, message);
  }
}
