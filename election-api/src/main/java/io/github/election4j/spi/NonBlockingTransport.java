/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Member;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A transport that sends requests and replies without blocking, on a few threads of its own. The
 * engine then needs no thread for each request that it sends. The thread that creates a heartbeat
 * can also write it to the network, and the thread that reads the reply can also deliver the reply.
 *
 * <p><b>Do not read the lease on the transport's own threads, or under its locks.</b> After a
 * pause, {@link io.github.election4j.Election#isLeader()}, {@code isValid()}, {@code status()},
 * {@code health()} and the other methods that read the lease wait for replies that the transport
 * must deliver. That includes the lease of another election that shares these threads. Such a call
 * would block those replies, and the leader's runs would be interrupted. {@code leader()} never
 * waits.
 *
 * <p>This interface is optional: a plain {@link Transport} is sufficient for leader election. The
 * rules that {@link #peersChanged} and {@link #close} specify for calls also apply to requests sent
 * with {@link #send}.
 *
 * <p>Such a transport passes requests from other members to {@link RequestHandler#receive} instead
 * of {@link RequestHandler#handle}. If the transport's threads have died, the transport calls
 * {@link RequestHandler#failed}, so that the member does not keep running without a working
 * transport.
 *
 * @since 0.1
 */
public interface NonBlockingTransport extends Transport {

  /**
   * Sends a request and returns without blocking. The method does not wait for a connection, a name
   * service, a congested network or the reply to another request. The receiver gets the result
   * exactly once: on a thread of the transport, on the calling thread if the request fails at once,
   * or on the thread that closes the transport. The transport holds no lock during that call, so a
   * receiver may send requests or close the transport.
   *
   * <p>May be called from any thread, even before {@link #serve}. The method ignores the calling
   * thread's interrupt status and does not clear it; an interrupt does not affect other requests.
   *
   * @param member the member to send the request to; its address is resolved again for each new
   *     connection; not null
   * @param request the request; not null
   * @param timeout how long to wait for the reply in total, including the time to connect;
   *     positive. A timeout may be reported some milliseconds late
   * @param receiver receives the reply, or an IOException in the cases in which {@link
   *     Transport#call} would throw an IOException; not null
   * @throws IllegalArgumentException if the timeout is not positive
   */
  void send(Member member, Request request, Duration timeout, ReplyReceiver receiver);

  /** {@inheritDoc} The default implementation calls {@link #send} and waits for the result. */
  @Override
  default Reply call(Member member, Request request, Duration timeout)
      throws IOException, InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    CompletableFuture<Reply> outcome = new CompletableFuture<>();
    send(
        member,
        request,
        timeout,
        new ReplyReceiver() {
          @Override
          public void replied(Reply reply) {
            outcome.complete(reply);
          }

          @Override
          public void failed(IOException reason) {
            outcome.completeExceptionally(reason);
          }
        });
    try {
      return outcome.get();
    } catch (ExecutionException failed) {
      Throwable reason = requireNonNull(failed.getCause());
      throw new IOException(reason.getMessage(), reason);
    }
  }
}
