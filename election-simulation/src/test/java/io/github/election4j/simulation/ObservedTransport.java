/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation;

import io.github.election4j.Member;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Request;
import java.time.Duration;
import java.util.Collection;

/** Passes everything on to the real transport, and shows the checker each request that is sent. */
record ObservedTransport(NonBlockingTransport real, MemberChecker checker)
    implements NonBlockingTransport {

  @Override
  public void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
    checker.onRequestSent((PeerRequest) request);
    real.send(member, request, timeout, receiver);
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
}
