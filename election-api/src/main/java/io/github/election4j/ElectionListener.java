/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import java.time.Instant;

/**
 * Receives a member's events one at a time, in the order in which they happened. Each listener has
 * its own thread, which is a virtual thread unless {@link ElectionBuilder#platformThreads()} is
 * set. The library holds no lock during the call. A listener may block without delaying the
 * election. Later events for that listener then wait, and so does {@link Election#close()}, up to
 * its time limit. A listener that falls far behind {@linkplain ElectionEvent.EventsLeftOut misses
 * events}. A listener may call any method of {@link Election}, including {@code close()}. If a
 * listener throws, the exception is logged and delivery continues with the next event. A listener's
 * thread inherits the context class loader and the inheritable thread locals of the thread that
 * calls {@link Election#addListener}. For a listener that was added to the builder, they come from
 * the thread that starts the member.
 *
 * <p>Leadership may have changed again before an event is delivered. Do the leader's work in a task
 * rather than in a listener: see {@link Election#whileLeader}. A listener that is still handling
 * {@link ElectionEvent.LeadershipGained} 1 s after that leadership has ended is interrupted once,
 * but not while it is in a method of {@link Election}. The interrupt does not affect its next
 * event.
 *
 * @since 0.1
 */
@FunctionalInterface
public interface ElectionListener {

  /**
   * Receives an event.
   *
   * @param at the event's time according to this machine's wall clock; use it for display, not for
   *     comparisons; never null
   * @param event the event; never null
   * @throws Exception if the listener fails; the exception is logged and otherwise ignored
   */
  void onEvent(Instant at, ElectionEvent event) throws Exception;
}
