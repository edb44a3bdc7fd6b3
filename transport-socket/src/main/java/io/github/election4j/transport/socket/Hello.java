/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.spi.ForeignPeerException;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Speaker;
import io.github.election4j.transport.socket.CertificateNames.Proof;
import io.github.election4j.transport.socket.ProtocolException.Fault;
import io.github.election4j.wire.PlainText;
import io.github.election4j.wire.WireLimits;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;

/**
 * The first frame in each direction: it names the speaker.
 *
 * <p>The bytes: the magic {@code E4JS}, the version of this protocol (two bytes), the group, the
 * member id (each a length of two bytes, then UTF-8) and the incarnation (eight bytes). Magic and
 * version stay where they are in every version to come.
 */
record Hello(String group, String memberId, long incarnation) {

  static final int VERSION = 1;

  /** The longest body of a frame of the handshake: nothing longer is read from a stranger. */
  static final int MAX_BYTES = 1_024;

  /** The beginning of a refusal for a member of another group, by which the other side knows it. */
  private static final String OTHER_GROUP = "group is ";

  /** The end of a refusal for a caller that expects another member, by which it knows it. */
  private static final String OTHER_MEMBER = " is at this address";

  /** In place of an incarnation, to those who do not need to know it. */
  static final long NO_INCARNATION = 0;

  private static final int MAGIC = 0x45344A53;

  static Hello ofOperator(String group) {
    return new Hello(group, "", NO_INCARNATION);
  }

  /** The same, but for the part that only members need to know. */
  Hello withoutIncarnation() {
    return new Hello(group, memberId, NO_INCARNATION);
  }

  /** Whether both come from one start of one member. */
  boolean isSameIncarnation(Hello other) {
    return memberId.equals(other.memberId) && incarnation == other.incarnation;
  }

  boolean isOperator() {
    return memberId.isEmpty();
  }

  Frame toFrame(long correlation) {
    byte[] groupName = group.getBytes(StandardCharsets.UTF_8);
    byte[] id = memberId.getBytes(StandardCharsets.UTF_8);
    ByteBuffer body = ByteBuffer.allocate(18 + groupName.length + id.length);
    body.putInt(MAGIC).putShort((short) VERSION);
    body.putShort((short) groupName.length).put(groupName);
    body.putShort((short) id.length).put(id).putLong(incarnation);
    return new Frame(Frame.Kind.HELLO, correlation, body.array());
  }

  /** Reads the first frame of the other side, which may be a refusal. */
  static Hello read(Frame frame) throws ProtocolException {
    if (frame.kind == Frame.Kind.REFUSED) {
      throw refused(frame.reason());
    }
    if (frame.kind != Frame.Kind.HELLO) {
      throw new ProtocolException("first frame is %s; expected HELLO".formatted(frame.kind));
    }
    ByteBuffer body = ByteBuffer.wrap(frame.body);
    try {
      if (body.getInt() != MAGIC) {
        throw new ProtocolException("hello does not begin with 'E4JS'");
      }
      int version = Short.toUnsignedInt(body.getShort());
      if (version != VERSION) {
        throw new ProtocolException(
            "protocol version is %d; expected %d".formatted(version, VERSION));
      }
      Hello hello = new Hello(readName(body, 1), readName(body, 0), body.getLong());
      if (body.hasRemaining() || hello.incarnation < 0) {
        throw new ProtocolException("hello goes on after its end, or its incarnation is negative");
      }
      return hello;
    } catch (BufferUnderflowException truncated) {
      throw new ProtocolException("hello ends too early");
    }
  }

  /** It will be logged, compared and shown: a text that names no member is no name here either. */
  private static String readName(ByteBuffer body, int minBytes) throws ProtocolException {
    int length = Short.toUnsignedInt(body.getShort());
    if (length < minBytes || length > WireLimits.MAX_NAME_BYTES) {
      throw new ProtocolException(
          "name in hello has %d bytes; expected %d to %d"
              .formatted(length, minBytes, WireLimits.MAX_NAME_BYTES));
    }
    byte[] bytes = new byte[length];
    body.get(bytes);
    String name = new String(bytes, StandardCharsets.UTF_8);
    if (length > 0 && !WireLimits.isName(name)) {
      throw new ProtocolException(
          "name in hello is '%s'; %s".formatted(PlainText.line(name), WireLimits.NAME_RULE));
    }
    return name;
  }

  /**
   * Judges the answer to the hello of this side, which has made the connection, spoken first, and
   * sent nothing else.
   */
  static Hello readAnswer(
      Frame answer, Hello own, Optional<String> expectedId, Optional<Proof> proof)
      throws ProtocolException {
    if (answer.kind == Frame.Kind.REFUSED && answer.reason().endsWith(OTHER_MEMBER)) {
      throw otherMember(answer.reason(), expectedId);
    }
    Hello hello = read(answer);
    if (hello.isOperator() || expectedId.filter(id -> !id.equals(hello.memberId)).isPresent()) {
      throw otherMember(hello.isAtThisAddress(), expectedId);
    }
    hello.requireAcceptable(own, proof);
    return hello;
  }

  private String isAtThisAddress() {
    return "member '" + memberId + "'" + OTHER_MEMBER;
  }

  private static ProtocolException otherMember(String found, Optional<String> expectedId) {
    String expected = PlainText.line(expectedId.orElse("?"));
    return foreign("%s; expected member '%s'".formatted(found, expected), false);
  }

  /** The refusal by this member of a hello that is meant for another one. */
  ProtocolException notTheExpectedMember() {
    return new ProtocolException(
        Fault.IDENTITY,
        isAtThisAddress()
            + ", and the caller expects another member; unless that one was just replaced, correct"
            + " its address",
        isAtThisAddress(),
        Optional.empty());
  }

  private static ProtocolException foreign(String detail, boolean ofOtherGroup) {
    return new ProtocolException(
        ofOtherGroup ? Fault.GROUP : Fault.IDENTITY,
        detail,
        new ForeignPeerException(detail, ofOtherGroup));
  }

  /** A refusal is all that the other side says of itself. */
  private static ProtocolException refused(String reason) {
    String told = "it refuses this connection: " + reason;
    return reason.startsWith(OTHER_GROUP)
        ? foreign(told, true)
        : new ProtocolException(Fault.PROTOCOL, told, new RequestRefusedException(reason));
  }

  /** Refuses a speaker that a member cannot go on with. */
  void requireAcceptable(Hello own, Optional<Proof> proof) throws ProtocolException {
    if (!group.equals(own.group)) {
      // A stranger would need the name of this group to go on; the log here names it.
      throw new ProtocolException(
          Fault.GROUP,
          (OTHER_GROUP + "'%s'; expected '%s'").formatted(group, own.group),
          (OTHER_GROUP + "'%s'; expected another, which the log of the member here names")
              .formatted(group),
          Optional.empty());
    }
    if (isOperator()) {
      return;
    }
    if (memberId.equals(own.memberId)) {
      throw new ProtocolException(
          Fault.IDENTITY,
          "member id '%s' is this member's own; no two processes may have the same"
              .formatted(memberId));
    }
    if (proof.filter(proved -> !proved.memberIds().contains(memberId)).isPresent()) {
      throw new ProtocolException(
          Fault.IDENTITY, "it has not proved to be member '%s'".formatted(memberId));
    }
  }

  /** The speaker on a connection whose other side has greeted so, and has proved that. */
  Speaker speaker(Optional<Proof> proof) {
    if (proof.isPresent()) {
      return new Speaker.Proved(isOperator() ? Set.of() : Set.of(memberId), proof.get().operator());
    }
    return isOperator() ? new Speaker.Anonymous() : new Speaker.Greeted(memberId);
  }

  /**
   * Judges a certificate before anything is said, so that the side that was called is told why it
   * does not count.
   */
  static void requireProof(Optional<Proof> proof, Hello own, Optional<String> expectedId)
      throws ProtocolException {
    Hello expected = new Hello(own.group, expectedId.orElse(""), NO_INCARNATION);
    if (proof.isPresent() && !proof.get().isOf(expected)) {
      String wanted =
          expected.isOperator()
              ? "a member or an operator of group '%s'".formatted(own.group)
              : CertificateNames.uri(own.group, expected.memberId);
      throw foreign(
          "its certificate names %s; expected %s".formatted(proof.get().names(), wanted),
          proof.get().isEmpty());
    }
  }
}
