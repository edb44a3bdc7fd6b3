/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.core.driver.PeerHandler;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.util.concurrent.CompletableFuture;

/**
 * Routes requests, envelopes and evidence to a driver, and shows the checker each reply and each
 * beat.
 */
final class ObservedHandler implements RequestHandler {

  private final PeerHandler peers;
  private final MemberChecker checker;
  private final boolean repetition;

  /**
   * Without {@code repetition} the member gives plain replies, as over a transport that has none.
   */
  ObservedHandler(PeerHandler peers, MemberChecker checker, boolean repetition) {
    this.peers = peers;
    this.checker = checker;
    this.repetition = repetition;
  }

  @Override
  public Reply handle(Request request, Origin origin) throws RequestRefusedException {
    throw new RequestRefusedException("a simulated member cannot block");
  }

  @Override
  public void receive(Request request, Origin origin, Answer answer) {
    PeerRequest fromPeer = (PeerRequest) request;
    peers.receive(fromPeer, origin, new ObservedAnswer(fromPeer, answer));
  }

  @Override
  public CompletableFuture<Envelope> exchange(Envelope request, Origin origin) {
    return peers.exchange(request, origin);
  }

  @Override
  public void suspect(String memberId, Evidence evidence) {
    peers.suspect(memberId, evidence);
  }

  @Override
  public void acquit(String memberId) {
    peers.acquit(memberId);
  }

  @Override
  public void refused(String memberId, long incarnation) {
    peers.refused(memberId, incarnation);
  }

  private final class ObservedAnswer implements Answer {
    private final PeerRequest request;
    private final Answer real;
    private final long receivedNanos = checker.nanoTime();
    private boolean ended;

    ObservedAnswer(PeerRequest request, Answer real) {
      this.request = request;
      this.real = real;
    }

    @Override
    public void reply(Reply reply) {
      checker.onReplySent(request, receivedNanos, (PeerReply) reply);
      real.reply(reply);
    }

    @Override
    public void refuse(String reason) {
      real.refuse(reason);
    }

    @Override
    public boolean isRepeated() {
      return repetition && real.isRepeated();
    }

    @Override
    public Runnable replyAgain(Reply reply, Runnable again) {
      checker.onReplySent(request, receivedNanos, (PeerReply) reply);
      Runnable end = real.replyAgain(reply, () -> onBeat((PeerReply) reply, again));
      return () -> {
        ended = true;
        end.run();
      };
    }

    /** A beat is a promise only if the member has recorded it before it ends the repetition. */
    private void onBeat(PeerReply reply, Runnable again) {
      long beatNanos = checker.nanoTime();
      again.run();
      if (!ended) {
        checker.onBeatConfirmed(request, beatNanos, reply);
      }
    }
  }
}
