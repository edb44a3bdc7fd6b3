/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import static java.util.Objects.requireNonNull;

import io.github.election4j.spi.RequestHandler.Origin;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Calls a transport's {@link RequestHandler} as the {@link Transport} contract requires: only after
 * {@link #serve}, concurrently for concurrent requests, and never for a request that arrives after
 * {@link #close}. If the handler throws an exception, the request is refused. This class is an
 * optional helper for blocking transports.
 *
 * <p>All methods are thread-safe, and none holds a lock while it calls the handler.
 *
 * @since 0.1
 */
public final class ServedHandler {

  /**
   * The maximum number of requests in progress, which is far more than the other members send
   * concurrently.
   */
  private static final int MAX_UNDER_WAY = 1_000;

  /**
   * How long {@link #close} waits for running calls. Closing a transport may take at most one
   * second.
   */
  private static final long CLOSE_NANOS = TimeUnit.MILLISECONDS.toNanos(900);

  private static final RequestHandler NOT_YET = refusing("this member is still starting");
  private static final RequestHandler CLOSED = refusing("this member is closed");

  /**
   * The maximum number of {@link Envelope} messages that are handled concurrently. The limit is
   * low, because envelopes are larger than requests, and a leader sends only one envelope at a time
   * to each member. The followers' questions for the service address are answered at once.
   */
  private static final int MAX_ENVELOPES = 32;

  private final AtomicInteger envelopes = new AtomicInteger();
  private final AtomicReference<RequestHandler> handler = new AtomicReference<>(NOT_YET);
  private final Set<Handling> underWay = ConcurrentHashMap.newKeySet();

  /**
   * A handler call that is in progress. The latch {@code end} is released when the call returns.
   */
  private record Handling(Thread thread, CountDownLatch end) {}

  /** Creates an instance that refuses all requests until {@link #serve} is called. */
  public ServedHandler() {}

  /**
   * Sets the handler, as {@link Transport#serve} does.
   *
   * @param newHandler answers later requests; not null
   * @throws IllegalStateException if there is a handler already, or after {@link #close}
   */
  public void serve(RequestHandler newHandler) {
    if (!handler.compareAndSet(NOT_YET, newHandler)) {
      throw new IllegalStateException(
          "the transport has a handler already, or is closed; open another one");
    }
  }

  /**
   * Passes a request to the handler. Blocks for as long as the handler takes.
   *
   * @param request the request; not null
   * @param origin the source of the request; not null
   * @return the reply; never null
   * @throws RequestRefusedException if there is no reply: there is no handler yet, or this instance
   *     was closed; 1,000 requests are already in progress; or the handler refused, failed, or
   *     returned null
   */
  public Reply handle(Request request, Origin origin) throws RequestRefusedException {
    Handling handling = new Handling(Thread.currentThread(), new CountDownLatch(1));
    // Register this call before reading the handler, so that either close() waits for this call, or
    // this call finds the instance closed.
    underWay.add(handling);
    try {
      if (underWay.size() > MAX_UNDER_WAY) {
        throw new RequestRefusedException("this member is answering too many requests");
      }
      Reply reply = current().handle(request, origin);
      if (reply == null) {
        throw new RequestRefusedException("the member gave no reply");
      }
      return reply;
    } catch (RuntimeException | Error failed) {
      throw new RequestRefusedException("the member failed to process the request: " + failed);
    } finally {
      underWay.remove(handling);
      handling.end.countDown();
    }
  }

  /**
   * Passes an {@link Envelope} to the handler, as {@link RequestHandler#exchange} does. Never
   * throws.
   *
   * @param request the envelope; not null
   * @param origin the source of the envelope; not null
   * @return a future for the reply. The future fails with {@link RequestRefusedException} before
   *     {@link #serve} and after {@link #close}, and if too many envelopes are awaiting replies
   */
  public CompletableFuture<Envelope> exchange(Envelope request, Origin origin) {
    CompletableFuture<Envelope> reply = new CompletableFuture<>();
    if (envelopes.incrementAndGet() > MAX_ENVELOPES) {
      reply.completeExceptionally(
          new RequestRefusedException("this member has too many envelopes"));
    } else {
      try {
        reply = current().exchange(request, origin);
      } catch (RuntimeException | Error failed) {
        reply.completeExceptionally(
            new RequestRefusedException("the member failed to process the envelope: " + failed));
      }
    }
    var _ = reply.whenComplete((result, failure) -> envelopes.decrementAndGet());
    return reply;
  }

  /**
   * Notifies the handler that the transport has failed permanently: see {@link
   * RequestHandler#failed}. Blocks until the handler returns. Does nothing before {@link #serve}
   * and after {@link #close}.
   *
   * @param reason a description of the failure; not null
   */
  public void failed(String reason) {
    current().failed(reason);
  }

  /**
   * Stops calling the handler and waits for running calls of {@link #handle}, for at most 0.9 s.
   * When invoked from within the handler, this method does not wait for the enclosing handler call.
   * Idempotent. If the calling thread is interrupted, the method stops waiting and restores the
   * interrupt status.
   */
  public void close() {
    handler.set(CLOSED);
    long start = System.nanoTime();
    try {
      for (Handling handling : underWay) {
        long left = CLOSE_NANOS - (System.nanoTime() - start);
        if (!handling.thread.equals(Thread.currentThread())
            && !handling.end.await(left, TimeUnit.NANOSECONDS)) {
          return;
        }
      }
    } catch (InterruptedException hurry) {
      Thread.currentThread().interrupt();
    }
  }

  private RequestHandler current() {
    return requireNonNull(handler.get());
  }

  private static RequestHandler refusing(String reason) {
    return new RequestHandler() {
      @Override
      public Reply handle(Request request, Origin origin) throws RequestRefusedException {
        throw new RequestRefusedException(reason);
      }

      @Override
      public CompletableFuture<Envelope> exchange(Envelope request, Origin origin) {
        return CompletableFuture.failedFuture(new RequestRefusedException(reason));
      }
    };
  }
}
