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
 * thread that reads all replies, so no method may block. An exception is logged and has no other
 * effect.
 *
 * <p>A leader repeatedly sends the same heartbeat and gets the same reply. As an optimization, a
 * transport may take over this repetition, and combine the repeated requests and replies of many
 * elections into one message per process. A transport without this optimization needs only {@link
 * #replied(Reply)} and {@link #failed}.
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
   * @param reason a timeout, an unreachable peer, a refusal, an unexpected answer, or a closed
   *     transport; its message is human-readable; not null
   */
  void failed(IOException reason);

  /**
   * Returns the interval at which the sender would repeat this request. By default the request is
   * sent only once.
   *
   * @return the interval; zero for a request that is sent once
   */
  default Duration repeatEvery() {
    return Duration.ZERO;
  }

  /**
   * Receives a reply that stays valid: the transport repeats the request and the reply from now on.
   * The transport calls {@link #repliedAgain} for each repetition.
   *
   * @param reply the reply; not null
   * @param end ends the repetition. Any thread may run this action, and the action does not block.
   *     The other member receives no further repetitions, except those that are already being sent;
   *     not null
   */
  default void replied(Reply reply, Runnable end) {
    end.run();
    replied(reply);
  }

  /**
   * Reports that the other member has confirmed a repetition of this request. A leader extends its
   * lease in response to this call, so a transport must uphold the guarantee of {@link
   * RequestHandler.Answer#replyAgain}.
   *
   * @param sentNanos {@link System#nanoTime}, read before the repetition was sent
   */
  default void repliedAgain(long sentNanos) {}

  /**
   * Reports that the repetition has ended, because the other member has ended the repetition or has
   * stopped confirming it, or because the connection was lost. Until this call, a leader sends no
   * heartbeats of its own to that member. This method is not called if the receiver itself has
   * ended the repetition.
   */
  default void repliesNoMore() {}
}
