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
 * A transport that also carries {@linkplain Envelope envelopes}. This interface is optional,
 * because leader election does not use envelopes. However, members whose transport does not
 * implement this interface cannot share the records of their {@linkplain
 * io.github.election4j.Election#schedule scheduled jobs}, so a change of leader can lose or repeat
 * a tick, and a job that uses {@code atLeastOnceWithin} can run again on the new leader even if it
 * had finished. Such a member logs a warning when its first job is scheduled. A {@link
 * ByteTransport} carries envelopes without implementing this interface.
 *
 * <p>An implementation passes envelopes from other members to {@link RequestHandler#exchange}, with
 * the same {@link RequestHandler.Origin} that it uses for requests from those members. An envelope
 * that is awaiting its reply must not delay any request.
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
   * @return a future for the reply, which may complete on any thread. The future fails with {@link
   *     UnsupportedOperationException} if the other member is known not to accept envelopes,
   *     because that member runs an early pre-release version (previews 1 to 6) or its handler has
   *     failed with that exception. If no reply arrives for another reason, the future fails with a
   *     different exception
   */
  CompletableFuture<Envelope> exchange(Member member, Envelope request, Duration timeout);

  /**
   * Returns the size of the largest message, as encoded by {@link
   * io.github.election4j.wire.WireCodec}, that this transport can carry. The engine keeps its
   * envelopes within this size, and refuses a change that would make the member list too long for
   * one message. A wrapper around a transport must return the wrapped transport's value.
   *
   * @return a constant size of at least 1,000; by default {@link WireLimits#MAX_MESSAGE_BYTES}
   */
  default int maxMessageBytes() {
    return WireLimits.MAX_MESSAGE_BYTES;
  }
}
