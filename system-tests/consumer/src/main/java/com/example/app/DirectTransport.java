/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import io.github.election4j.Member;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.spi.Speaker;
import io.github.election4j.spi.Transport;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** One member's end. */
final class DirectTransport implements Transport {

  private final Member self;
  private final Map<String, DirectTransport> open;
  private volatile RequestHandler handler;

  DirectTransport(Member self, Map<String, DirectTransport> open) {
    this.self = self;
    this.open = open;
  }

  @Override
  public void serve(RequestHandler newHandler) {
    handler = newHandler;
  }

  @Override
  public Reply call(Member member, Request request, Duration timeout)
      throws IOException, InterruptedException {
    RequestHandler peer = handlerOf(member);
    FutureTask<Reply> answer = new FutureTask<>(() -> peer.handle(request, origin()));
    Thread.ofVirtual().name("direct-" + member.id()).start(answer);
    try {
      return answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException noReply) {
      throw new IOException("no reply of " + member.id(), noReply);
    }
  }

  @Override
  public CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout) {
    try {
      return handlerOf(member)
          .exchange(request, origin())
          .copy()
          .orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
    } catch (IOException unreachable) {
      return CompletableFuture.failedFuture(unreachable);
    }
  }

  private RequestHandler handlerOf(Member member) throws IOException {
    DirectTransport peer = open.get(member.address());
    if (peer == null || peer.handler == null || open.get(self.address()) != this) {
      throw new IOException("nobody is at " + member.address());
    }
    return peer.handler;
  }

  private Origin origin() {
    return new Origin(self.address(), true, new Speaker.Greeted(self.id()));
  }

  @Override
  public void close() {
    open.remove(self.address(), this);
  }
}
