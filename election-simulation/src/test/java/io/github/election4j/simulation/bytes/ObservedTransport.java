/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.Member;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Passes everything on to the real transport, and shows the checker each request, its result and
 * each confirmed beat. Replies and confirmations reach the driver through {@code deliveries}.
 */
record ObservedTransport(NonBlockingTransport real, MemberChecker checker, Executor deliveries)
    implements NonBlockingTransport {

  @Override
  public void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
    PeerRequest toPeer = (PeerRequest) request;
    checker.onRequestSent(member.id(), toPeer);
    real.send(member, request, timeout, new ObservedReceiver(receiver, member.id(), toPeer));
  }

  @Override
  public CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout) {
    return real.exchange(member, request, timeout);
  }

  @Override
  public void serve(RequestHandler handler) {
    real.serve(handler);
  }

  @Override
  public void peersChanged(Collection<Member> peers) {
    real.peersChanged(peers);
  }

  @Override
  public void close() {
    real.close();
  }

  private final class ObservedReceiver implements ReplyReceiver {
    private final ReplyReceiver real;
    private final String peer;
    private final PeerRequest request;
    private boolean completed;

    ObservedReceiver(ReplyReceiver real, String peer, PeerRequest request) {
      this.real = real;
      this.peer = peer;
      this.request = request;
    }

    private void complete() {
      if (completed) {
        checker.onCallCompletedAgain(peer, request);
      }
      completed = true;
    }

    @Override
    public void replied(Reply reply) {
      complete();
      checker.onReplyReceived(peer, request, reply);
      deliveries.execute(() -> real.replied(reply));
    }

    @Override
    public void replied(Reply reply, Runnable end) {
      complete();
      checker.onReplyReceived(peer, request, reply);
      deliveries.execute(() -> real.replied(reply, end));
    }

    @Override
    public void failed(IOException reason) {
      complete();
      real.failed(reason);
    }

    @Override
    public Duration repeatEvery() {
      return real.repeatEvery();
    }

    @Override
    public void repliedAgain(long sentNanos) {
      checker.onConfirmationReceived(peer, request, sentNanos);
      deliveries.execute(() -> real.repliedAgain(sentNanos));
    }

    @Override
    public void repliesNoMore() {
      real.repliesNoMore();
    }
  }
}
