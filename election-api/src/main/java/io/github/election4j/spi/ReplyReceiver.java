/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import io.github.election4j.wire.Reply;
import java.io.IOException;
import java.time.Duration;

/**
 * Receives the result of {@link NonBlockingTransport#send}: exactly one of {@link #replied(Reply)},
 * {@link #replied(Reply, Runnable)} and {@link #failed} is called, once. The caller is often the
 * thread that reads all replies, so no method may block. If a method that receives a result throws,
 * the transport logs the exception and otherwise ignores it.
 *
 * <p>A leader repeatedly sends the same heartbeat and gets the same reply. As an optimization, a
 * transport may resend such a request periodically on the leader's behalf, and combine the repeated
 * requests and replies of many groups into one message per remote process. A transport without this
 * optimization needs only {@link #replied(Reply)} and {@link #failed}.
 *
 * @since 0.1
 */
public interface ReplyReceiver {

  /**
   * Receives the reply.
   *
   * @param reply the reply; not null
   */
  void replied(Reply reply);

  /**
   * Reports that no reply will arrive.
   *
   * @param reason the cause, for example a timeout, an unreachable peer, a refusal, an unexpected
   *     answer, or a closed transport; its message is human-readable; not null
   */
  void failed(IOException reason);

  /**
   * Returns the interval at which the transport may resend this request on the sender's behalf. By
   * default the request is sent only once.
   *
   * @return the interval; zero for a request that is sent once
   */
  default Duration repeatEvery() {
    return Duration.ZERO;
  }

  /**
   * Receives the reply to a request that the transport will now resend periodically. The same reply
   * applies to each resent request, and the transport calls {@link #repliedAgain} each time the
   * other member confirms the request.
   *
   * @param reply the reply; not null
   * @param end stops the resending. Any thread may run this action, and the action does not block.
   *     Afterwards the other member receives only the copies of the request that were already being
   *     sent; not null
   */
  default void replied(Reply reply, Runnable end) {
    end.run();
    replied(reply);
  }

  /**
   * Reports that the transport has resent this request, and that the other member has confirmed the
   * request again. A leader can extend its lease in response to this call, so a transport must
   * uphold the guarantee of {@link RequestHandler.Answer#replyAgain}.
   *
   * @param sentNanos {@link System#nanoTime}, read before the request was resent
   */
  default void repliedAgain(long sentNanos) {}

  /**
   * Reports that the transport has stopped resending this request, for example because the other
   * member has cancelled the resending or no longer confirms the request, or because the connection
   * was lost. Until this call, the leader relies on the transport, and normally sends that member a
   * heartbeat itself only if the content has changed. This method is not called if this receiver
   * has stopped the resending itself.
   */
  default void repliesNoMore() {}
}
