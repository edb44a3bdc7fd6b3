/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import io.github.election4j.Member;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.WireLimits;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * A transport that also carries {@linkplain Envelope envelopes}. This interface is optional: the
 * election works without it. However, members whose transport does not implement it do not keep
 * records of their {@linkplain io.github.election4j.Election#schedule scheduled jobs}, so a
 * failover can lose or repeat a tick, and each hand-over repeats a finished job with {@code
 * atLeastOnceWithin}. Such a member logs a warning when its first job is scheduled. A {@link
 * ByteTransport} carries envelopes without implementing this interface.
 *
 * <p>An implementation passes the envelopes of other members to {@link RequestHandler#exchange},
 * with the same {@link RequestHandler.Origin} as their requests. An envelope that is awaiting its
 * reply must not delay any request.
 *
 * @since 0.1
 */
public interface EnvelopeTransport extends Transport {

  /**
   * Sends an envelope and returns without blocking. As with {@link #call}, an envelope may be lost,
   * delayed, duplicated or reordered, and a reply must be accepted only if it comes from the member
   * to which the envelope was sent.
   *
   * @param member the member to send the envelope to; not null
   * @param request the envelope; not null
   * @param timeout how long to wait for the reply in total, including the time to connect; positive
   * @return a future of the reply, which may complete on any thread. The future fails with {@link
   *     UnsupportedOperationException} if the other member is known not to accept envelopes,
   *     because it runs an early pre-release version (previews 1 to 6) or its handler has failed
   *     with that exception. In all cases in which {@link #call} throws, the future fails with
   *     another exception
   */
  CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout);

  /**
   * Returns the size of the largest message, as encoded by {@link
   * io.github.election4j.wire.WireCodec}, that this transport can carry. The engine keeps its
   * envelopes within this size. A wrapper around a transport must return the wrapped transport's
   * value.
   *
   * @return at least 1,000, always the same; by default {@link WireLimits#MAX_MESSAGE_BYTES}
   */
  default int maxMessageBytes() {
    return WireLimits.MAX_MESSAGE_BYTES;
  }
}
