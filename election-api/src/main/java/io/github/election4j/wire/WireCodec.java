/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import io.github.election4j.wire.WireFormatException.Fault;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Encodes and decodes the messages of one group. With this class, a transport can carry the
 * messages without knowing their fields. Immutable; all methods are thread-safe and none blocks.
 *
 * <p>The bytes begin with the magic {@code E4JM}, the protocol version (one byte), the kind of
 * message (one byte) and the name of the group. The fields follow in the order of the record
 * components. Numbers are big-endian. A string is written as a two-byte length, followed by UTF-8.
 * An optional field is preceded by a flag of 0 or 1; a reply has the flag for its incarnation hint
 * only with {@link Verdict#STALE_INCARNATION}. The bytes do not contain the total length: a
 * transport over a byte stream must send the length first.
 *
 * <p>For any bytes, decoding either returns a message or throws a {@link WireFormatException}; no
 * other exception is thrown. Decoding checks each length against the size of the input before it
 * allocates memory for the field.
 *
 * @since 0.1
 */
public final class WireCodec {

  /** The protocol version that this class writes and reads. */
  public static final int PROTOCOL_VERSION = 1;

  private static final byte[] MAGIC = "E4JM".getBytes(StandardCharsets.US_ASCII);

  private final String group;
  private final byte[] groupName;

  /**
   * Creates a codec for the messages of one group.
   *
   * @param group the name of the cluster, which {@link WireLimits#isName} must accept; not null
   * @throws IllegalArgumentException if the name is invalid
   */
  public WireCodec(String group) {
    this.group = WireLimits.requireName("group", group);
    this.groupName = group.getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Encodes a message.
   *
   * @param message the message; not null
   * @return a new array. Only a {@link ControlReply.PeersReply} can exceed {@link
   *     WireLimits#MAX_MESSAGE_BYTES}, and the engine shortens its own replies to fit
   */
  public byte[] encode(Message message) {
    WireWriter out = writeFrameHeader(MessageKind.of(message));
    new MessageWriter(out).write(message);
    return out.toByteArray();
  }

  /**
   * Encodes an {@link Envelope}. Only {@link #decodeEnvelope} accepts the result.
   *
   * @param envelope the envelope; not null
   * @return a new array of at most {@link WireLimits#MAX_MESSAGE_BYTES} bytes
   */
  public byte[] encodeEnvelope(Envelope envelope) {
    byte[] body = envelope.body();
    WireWriter out = writeFrameHeader(MessageKind.ENVELOPE);
    out.writeText(envelope.sender());
    out.writeShort(envelope.kind());
    out.writeInt(body.length);
    out.writeBytes(body);
    return out.toByteArray();
  }

  private WireWriter writeFrameHeader(int kind) {
    WireWriter out = new WireWriter();
    out.writeBytes(MAGIC);
    out.writeByte(PROTOCOL_VERSION);
    out.writeByte(kind);
    out.writeShort(groupName.length);
    out.writeBytes(groupName);
    return out;
  }

  /**
   * Decodes an {@link Envelope} that occupies the whole array.
   *
   * @param bytes one whole envelope; not null. The array is neither modified nor retained
   * @return the envelope
   * @throws WireFormatException if the bytes are not an envelope of this group and protocol
   *     version; {@link WireFormatException#fault()} gives the reason
   */
  public Envelope decodeEnvelope(byte[] bytes) throws WireFormatException {
    requireSize(bytes.length);
    WireReader in = new WireReader(bytes, 0, bytes.length);
    if (readFrameHeader(in) != MessageKind.ENVELOPE) {
      throw new WireFormatException(Fault.WRONG_KIND, "message is no envelope; expected one");
    }
    try {
      String sender = in.readName("sender");
      int kind = in.readShort();
      long length =
          WireLimits.requireRange("length of envelope", in.readInt(), 0, Envelope.MAX_BODY_BYTES);
      Envelope envelope = new Envelope(sender, kind, in.readBytes((int) length));
      in.requireEnd();
      return envelope;
    } catch (IllegalArgumentException outOfBounds) {
      throw WireFormatException.badValue(outOfBounds);
    }
  }

  /**
   * Decodes a message that occupies the whole array.
   *
   * @param bytes one whole message; not null. The array is neither modified nor retained
   * @return the message
   * @throws WireFormatException if the bytes are not a request or a reply of this group and
   *     protocol version; {@link WireFormatException#fault()} gives the reason
   */
  public Message decode(byte[] bytes) throws WireFormatException {
    return decode(bytes, 0, bytes.length);
  }

  /**
   * Decodes a message that occupies all remaining bytes of the buffer.
   *
   * @param bytes one whole message from the position to the limit; not null. The buffer is not
   *     retained, and its position, limit and contents do not change
   * @return the message
   * @throws WireFormatException in the same cases as {@link #decode(byte[])}
   */
  public Message decode(ByteBuffer bytes) throws WireFormatException {
    int length = bytes.remaining();
    if (bytes.hasArray()) {
      return decode(bytes.array(), bytes.arrayOffset() + bytes.position(), length);
    }
    requireSize(length);
    byte[] copy = new byte[length];
    bytes.get(bytes.position(), copy);
    return decode(copy, 0, length);
  }

  /**
   * Decodes a request that occupies the whole array.
   *
   * @param bytes one whole message; not null. The array is neither modified nor retained
   * @return the request
   * @throws WireFormatException in the same cases as {@link #decode(byte[])}, and if the message is
   *     a reply
   */
  public Request decodeRequest(byte[] bytes) throws WireFormatException {
    if (decode(bytes) instanceof Request request) {
      return request;
    }
    throw new WireFormatException(Fault.WRONG_KIND, "message is a reply; expected a request");
  }

  /**
   * Decodes a reply that occupies the whole array.
   *
   * @param bytes one whole message; not null. The array is neither modified nor retained
   * @return the reply
   * @throws WireFormatException in the same cases as {@link #decode(byte[])}, and if the message is
   *     a request
   */
  public Reply decodeReply(byte[] bytes) throws WireFormatException {
    if (decode(bytes) instanceof Reply reply) {
      return reply;
    }
    throw new WireFormatException(Fault.WRONG_KIND, "message is a request; expected a reply");
  }

  private Message decode(byte[] bytes, int offset, int length) throws WireFormatException {
    requireSize(length);
    WireReader in = new WireReader(bytes, offset, length);
    int kind = readFrameHeader(in);
    try {
      Message message = new MessageReader(in).read(kind);
      in.requireEnd();
      return message;
    } catch (IllegalArgumentException outOfBounds) {
      throw WireFormatException.badValue(outOfBounds);
    }
  }

  private int readFrameHeader(WireReader in) throws WireFormatException {
    if (!in.skipBytes(MAGIC)) {
      throw new WireFormatException(
          Fault.BAD_MAGIC, "the first bytes are not 'E4JM'; expected an Election4j message");
    }
    int version = in.readByte();
    if (version != PROTOCOL_VERSION) {
      throw new WireFormatException(
          Fault.UNKNOWN_VERSION,
          "protocol version is %d; expected %d; the sender may run a different release"
              .formatted(version, PROTOCOL_VERSION));
    }
    int kind = in.readByte();
    if (!in.skipText(groupName)) {
      throw new WireFormatException(
          Fault.WRONG_GROUP,
          "group is '%s'; expected '%s'".formatted(PlainText.line(in.readName("group")), group));
    }
    return kind;
  }

  private static void requireSize(int length) throws WireFormatException {
    if (length > WireLimits.MAX_MESSAGE_BYTES) {
      throw new WireFormatException(
          Fault.OVERSIZED,
          "message has %d bytes; expected at most %d"
              .formatted(length, WireLimits.MAX_MESSAGE_BYTES));
    }
  }
}
