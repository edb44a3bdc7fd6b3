/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import io.github.election4j.Member;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * Sends this member's requests to other members, and delivers their requests to this member.
 * Requests may be lost, delayed, duplicated or reordered, and may get no reply. All methods are
 * thread-safe.
 *
 * <p>A {@link ByteTransport} is easier to write. Implement this interface only for more speed or to
 * report {@linkplain Evidence evidence} of a crash. In that case, and in a wrapper around another
 * transport, also implement {@link EnvelopeTransport}, which scheduled jobs need.
 *
 * <p>A transport retries an unreachable peer on the next call, at the latest half a second after
 * the failed attempt. A member that bootstraps a cluster relies on this bound. Such a member may
 * have lost the record of an earlier cluster, so it waits for half a second plus a lengthened
 * election timeout for the earlier cluster's leader to contact it.
 *
 * @since 0.1
 */
public interface Transport extends AutoCloseable {

  /**
   * Starts to deliver the requests of other members to a handler. Returns without blocking. Called
   * once: a second call, or a call after {@link #close()}, throws {@link IllegalStateException}.
   *
   * @param handler answers requests and receives evidence; not null
   */
  void serve(RequestHandler handler);

  /**
   * Sends a request and waits for its reply. Blocks the calling thread, which is a virtual thread,
   * for at most the timeout. May be called before {@link #serve}.
   *
   * @param member the member to send the request to; its address is resolved again for each new
   *     connection; not null
   * @param request the request; not null. A transport with a smaller limit than {@link
   *     io.github.election4j.wire.WireLimits#MAX_MESSAGE_BYTES} refuses a larger request at once
   * @param timeout how long to wait in total, including the time to connect; positive
   * @return the reply; never null
   * @throws IOException if no reply came: the timeout has passed (any IOException is acceptable; it
   *     need not be a {@link java.net.SocketTimeoutException} or an {@link
   *     java.io.InterruptedIOException}); the peer is unreachable, refused, or sent something other
   *     than a reply to this request; or this transport is closed, before or during the call
   * @throws InterruptedException if the calling thread is interrupted before or while it waits; the
   *     request may have been sent
   */
  Reply call(Member member, Request request, Duration timeout)
      throws IOException, InterruptedException;

  /**
   * Announces the current peers, so that a transport can keep connections to them and close its
   * other connections. Returns without blocking. The default implementation does nothing. Calls to
   * members that are not in the list must still work.
   *
   * @param peers all other members; not null
   */
  default void peersChanged(java.util.Collection<Member> peers) {}

  /**
   * Returns the counters of this transport since it was opened, for operators: for example
   * connections and refusals. Each counter has a fixed, short name of lower-case words joined by
   * hyphens, and never decreases. Returns without blocking, even after {@link #close()}. The
   * default implementation has no counters.
   *
   * @return names and values, in display order; never null
   */
  default Map<String, Long> counters() {
    return Map.of();
  }

  /**
   * Closes the transport. A transport may stop listening only in this method, or after its call to
   * {@link RequestHandler#failed} has returned. Until then the transport must not refuse
   * connections, because peers would conclude that the member is dead while it may still be active.
   *
   * <p>When this method returns, the address is free, the handler is not called again, and all
   * threads of the transport end. Every pending and later {@link #call} throws {@link IOException}.
   * Takes at most a second. Idempotent; never throws. May be called from a handler, and then does
   * not wait for that handler to return. If the calling thread is interrupted, the method continues
   * without waiting and restores the interrupt.
   */
  @Override
  void close();
}
