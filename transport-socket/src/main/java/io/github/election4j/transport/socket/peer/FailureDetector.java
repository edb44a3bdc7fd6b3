/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.peer;

import io.github.election4j.spi.Evidence;
import io.github.election4j.transport.socket.frame.Hello;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Collects what one local member has seen of one peer, at any address and in either direction, and
 * reports evidence that the peer's process has ended (design, section 6 rule 2, Evidence).
 *
 * <p>Evidence only starts an election early. {@link EvidenceListener#refused} can do more: it may
 * void a promise, so a wrong report can make two leaders active. {@link #isRefusedWhereMet} holds
 * that rule. Confined to the event loop.
 */
final class FailureDetector {

  /** An outbound connection has reached this incarnation at this socket address. */
  private record Meeting(InetSocketAddress socketAddress, long incarnation) {}

  private final String memberId;
  private final BooleanSupplier connected;
  private final EvidenceListener listener;

  /** The highest incarnation that is believed, or {@link Hello#NO_INCARNATION}. */
  private long incarnation = Hello.NO_INCARNATION;

  private boolean met;

  /** Whether an outbound stream has ended since the last hello, with or without evidence. */
  private boolean interrupted;

  private Optional<Meeting> lastMeeting = Optional.empty();

  /** The failure of the last attempt to connect, unless a hello has come since. */
  private Optional<IOException> failure = Optional.empty();

  /** The socket addresses of that attempt, if all of them refused. */
  private Set<InetSocketAddress> refusing = Set.of();

  /** The evidence that was reported since the last hello. */
  private final Set<Evidence> reported = EnumSet.noneOf(Evidence.class);

  /** {@code connected} says whether any stream with the peer is open, in either direction. */
  FailureDetector(String memberId, BooleanSupplier connected, EvidenceListener listener) {
    this.memberId = memberId;
    this.connected = connected;
    this.listener = listener;
  }

  /** Whether there has ever been a stream with the peer. */
  boolean hasMet() {
    return met;
  }

  /** The peer has answered this side's hello. */
  void onConnected(InetSocketAddress socketAddress, Hello hello) {
    onHello(hello, true);
    if (hello.incarnation() != Hello.NO_INCARNATION) {
      lastMeeting = Optional.of(new Meeting(socketAddress, hello.incarnation()));
    }
  }

  /**
   * The peer is alive.
   *
   * @param believed whether a certificate proves the hello, or it came from an address that this
   *     side has dialled. Otherwise its incarnation is no evidence (design, section 12 rule 1, A
   *     claim without proof).
   */
  void onHello(Hello hello, boolean believed) {
    met = true;
    failure = Optional.empty();
    if (interrupted || !reported.isEmpty()) {
      interrupted = false;
      reported.clear();
      listener.acquit(memberId);
    }
    long claimed = hello.incarnation();
    if (!believed) {
      // Safety: the claim may be true. A refusal where its predecessor was would prove nothing.
      if (lastMeeting.isPresent() && lastMeeting.get().incarnation() < claimed) {
        lastMeeting = Optional.empty();
      }
      return;
    }
    long before = incarnation;
    incarnation = Math.max(before, claimed);
    if (before != Hello.NO_INCARNATION && before < claimed) {
      report(Evidence.NEW_INCARNATION);
    }
  }

  /** An outbound stream has ended, so the next hello may come from another process. */
  void onInterrupted() {
    interrupted = true;
  }

  /** The other side has ended a stream, in either direction. */
  void onConnectionLost(boolean willReconnect) {
    met = true;
    evaluate(willReconnect);
  }

  void onConnectFailed(IOException reason, Set<InetSocketAddress> tried) {
    failure = Optional.of(reason);
    refusing = isRefused() ? Set.copyOf(tried) : Set.of();
    evaluate(false);
  }

  /**
   * Reports evidence only if no stream with the peer is left, and a new one fails. One broken
   * connection must not depose a healthy leader. So it is no evidence if the other direction still
   * works, or if a reconnect succeeds at once.
   */
  private void evaluate(boolean willReconnect) {
    if (connected.getAsBoolean()) {
      return;
    }
    if (isRefusedWhereMet()) {
      // Reported once: a dead incarnation stays dead.
      lastMeeting = Optional.empty();
      // Before the evidence, so that the election has the proof when it begins to campaign.
      listener.refused(memberId, incarnation);
    }

    // If a reconnect follows, its result decides.
    if (met && (failure.isPresent() || !willReconnect)) {
      report(Evidence.CONNECTION_ENDED);
    }
    if (isRefused()) {
      report(Evidence.CONNECT_REFUSED);
    }
  }

  private boolean isRefused() {
    return failure.isPresent() && failure.get() instanceof ConnectException;
  }

  /**
   * Safety: every socket address has refused, including the one at which this side has met the
   * latest incarnation (design, section 6 rule 7, Proof of death). A refusal elsewhere may come
   * from another host, to which the peer's name has moved.
   */
  private boolean isRefusedWhereMet() {
    return isRefused()
        && lastMeeting.isPresent()
        && refusing.contains(lastMeeting.get().socketAddress())
        && lastMeeting.get().incarnation() == incarnation;
  }

  private void report(Evidence evidence) {
    if (reported.add(evidence)) {
      listener.suspect(memberId, evidence);
    }
  }
}
