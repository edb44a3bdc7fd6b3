/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.spi.ForeignPeerException;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Speaker;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.limit.ProtocolException;
import io.github.election4j.transport.socket.limit.ProtocolException.Fault;
import io.github.election4j.transport.socket.tls.CertificateNames;
import io.github.election4j.transport.socket.tls.Proof;
import io.github.election4j.wire.PlainText;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;

/** The rules for accepting the other side of a stream: its group, its id and its certificate. */
public final class Handshake {

  /** Protocol: a caller recognizes the refusal of its group by this prefix. */
  private static final String OTHER_GROUP = "group is ";

  /** Protocol: a caller recognizes by this suffix that another member has answered. */
  private static final String OTHER_MEMBER = " is at this address";

  /** Protocol: ends the refusal of a group. {@link #describeRefusal} rewords it for people. */
  private static final String GROUP_WITHHELD =
      "; expected another, which the log of the member here names";

  private Handshake() {}

  /** Reads the first frame of a stream, and throws if it is a refusal. */
  public static Hello read(Frame frame) throws ProtocolException {
    if (frame.kind() != Frame.Kind.REFUSED) {
      return Hello.read(frame);
    }
    String reason = frame.reason();
    String message = describeRefusal(reason);
    throw reason.startsWith(OTHER_GROUP)
        ? foreignPeer(message, true)
        : new ProtocolException(Fault.PROTOCOL, message, new RequestRefusedException(reason));
  }

  private static String describeRefusal(String reason) {
    if (reason.startsWith(OTHER_GROUP) && reason.endsWith(GROUP_WITHHELD)) {
      String group =
          reason.substring(OTHER_GROUP.length(), reason.length() - GROUP_WITHHELD.length());
      return "the member at this address is not in group %s (its log shows its group)"
          .formatted(group);
    }
    return "connection rejected: " + reason;
  }

  /** Whether a failure is the rejection of one hello, so that another may be accepted. */
  public static boolean concernsOneHello(IOException reason) {
    return reason instanceof ProtocolException violation
        && (violation.fault() == Fault.GROUP
            || violation.fault() == Fault.IDENTITY
            || violation.getCause() instanceof RequestRefusedException);
  }

  /** Reads and checks the answer to this side's hello. */
  public static Hello readAnswer(
      Frame answer, Hello own, Optional<String> expectedId, Optional<Proof> proof)
      throws ProtocolException {
    if (answer.kind() == Frame.Kind.REFUSED && answer.reason().endsWith(OTHER_MEMBER)) {
      throw otherMember(answer.reason(), expectedId);
    }
    Hello hello = read(answer);
    if (hello.isOperator() || expectedId.filter(id -> !id.equals(hello.memberId())).isPresent()) {
      throw otherMember(isAtThisAddress(hello), expectedId);
    }
    requireAcceptable(hello, own, proof);
    return hello;
  }

  /** Rejects another group, this member's own id, and an id that the certificate does not name. */
  public static void requireAcceptable(Hello other, Hello own, Optional<Proof> proof)
      throws ProtocolException {
    if (!other.group().equals(own.group())) {
      // Only the local log names this group: the name is all that an intruder would still need.
      throw new ProtocolException(
          Fault.GROUP,
          "the other side is in group '%s', which is not running here (one that is: '%s')"
              .formatted(other.group(), own.group()),
          OTHER_GROUP + "'" + other.group() + "'" + GROUP_WITHHELD,
          Optional.empty());
    }
    if (other.isOperator()) {
      return;
    }
    if (other.memberId().equals(own.memberId())) {
      throw new ProtocolException(
          Fault.IDENTITY,
          "both sides of the connection have the member id '%s'; give each process its own id"
              .formatted(other.memberId()));
    }
    if (proof.filter(proved -> !proved.provesMember(other.memberId())).isPresent()) {
      throw new ProtocolException(
          Fault.IDENTITY, "the certificate does not name member '%s'".formatted(other.memberId()));
    }
  }

  /**
   * Rejects a certificate that does not name the expected member, or, if none is expected, nobody
   * of this group. It runs before the hellos, so the refusal is the first frame that the other side
   * reads.
   */
  public static void requireProof(Optional<Proof> proof, Hello own, Optional<String> expectedId)
      throws ProtocolException {
    Hello expected = new Hello(own.group(), expectedId.orElse(""), Hello.NO_INCARNATION);
    if (proof.isPresent() && !proof.get().isOf(expected)) {
      String wanted =
          expected.isOperator()
              ? "a member or an operator of group '%s'".formatted(own.group())
              : CertificateNames.uri(own.group(), expected.memberId());
      throw foreignPeer(
          "its certificate names %s; expected %s".formatted(proof.get().names(), wanted),
          proof.get().isEmpty());
    }
  }

  /**
   * The sender that the handler is told for each request of a stream. Safety: it names only the id
   * of the hello, even if the certificate has more, so no member can speak for another (design,
   * section 12 rule 4, A transport reports its caller).
   */
  static Speaker speaker(Hello caller, Optional<Proof> proof) {
    if (proof.isPresent()) {
      Set<String> ids = caller.isOperator() ? Set.of() : Set.of(caller.memberId());
      return new Speaker.Proved(ids, proof.get().operator());
    }
    return caller.isOperator() ? new Speaker.Anonymous() : new Speaker.Greeted(caller.memberId());
  }

  /** The rejection of a hello that is meant for another member than {@code own}. */
  static ProtocolException notTheExpectedMember(Hello own) {
    return new ProtocolException(
        Fault.IDENTITY,
        isAtThisAddress(own)
            + ", but the caller expected a different member; unless that member was just replaced,"
            + " correct its address",
        isAtThisAddress(own),
        Optional.empty());
  }

  private static String isAtThisAddress(Hello hello) {
    return "member '" + hello.memberId() + "'" + OTHER_MEMBER;
  }

  private static ProtocolException otherMember(String found, Optional<String> expectedId) {
    String expected = PlainText.line(expectedId.orElse("?"));
    return foreignPeer("%s; expected member '%s'".formatted(found, expected), false);
  }

  private static ProtocolException foreignPeer(String message, boolean ofOtherGroup) {
    return new ProtocolException(
        ofOtherGroup ? Fault.GROUP : Fault.IDENTITY,
        message,
        new ForeignPeerException(message, ofOtherGroup));
  }
}
