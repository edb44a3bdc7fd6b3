/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.app;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent.LeadershipGained;
import io.github.election4j.ElectionListener;
import io.github.election4j.core.log.MemberLog;
import java.time.Instant;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Interrupts a listener that is still handling {@code LeadershipGained} a second after that
 * leadership has ended. Its {@code LeadershipLost} waits behind that call, so a listener that does
 * the leader's work there would otherwise continue beside the next leader.
 */
final class ListenerWatchdog {

  /** Spares a listener that is merely slow, because an interrupt can close a shared channel. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final ElectionThreads threads;
  private final MemberLog log;

  /**
   * The term of the gain that each listener's thread is handling, until that thread is interrupted.
   * The interrupt and the removal are one atomic operation, so the interrupt cannot reach the
   * listener's next event. A step only iterates over this map, which never blocks.
   */
  private final ConcurrentMap<Thread, Long> gains = new ConcurrentHashMap<>();

  private volatile long endedTerm;
  private volatile String electionClass = "";

  ListenerWatchdog(ElectionThreads threads, MemberLog log) {
    this.threads = threads;
    this.log = log;
  }

  /** A listener is not interrupted in a method of {@code election}, such as {@code resign}. */
  void setElection(Election election) {
    electionClass = election.getClass().getName();
  }

  /** Delivers the event on the calling thread. This class's interrupt does not outlast the call. */
  void deliver(ElectionListener listener, Instant at, LeadershipGained gained) throws Exception {
    // The gain is added before endedTerm is read, and onLeadershipLost does the reverse, so at
    // least one of the two starts the timer.
    gains.put(Thread.currentThread(), gained.term());
    try {
      startTimerIfEnded(Thread.currentThread(), gained.term());
      listener.onEvent(at, gained);
    } finally {
      if (gains.remove(Thread.currentThread()) == null) {
        Thread.interrupted();
      }
    }
  }

  void onLeadershipLost(long term) {
    endedTerm = term;
    gains.forEach(this::startTimerIfEnded);
  }

  private void startTimerIfEnded(Thread thread, long term) {
    if (term <= endedTerm) {
      threads.interruptAfter(GRACE_NANOS, () -> onGraceEnded(thread, term));
    }
  }

  /** Interrupts {@code thread} if it is still handling the gain of {@code term}. */
  private void onGraceEnded(Thread thread, long term) {
    gains.computeIfPresent(
        thread,
        (key, handledTerm) -> {
          if (handledTerm != term) {
            return handledTerm;
          }
          if (isInElection(thread)) {
            startTimerIfEnded(thread, term);
            return handledTerm;
          }
          interrupt(thread);
          // Removing the entry makes deliver() clear the interrupt.
          return null;
        });
  }

  private boolean isInElection(Thread thread) {
    return Stream.of(thread.getStackTrace())
        .anyMatch(at -> at.getClassName().equals(electionClass));
  }

  private void interrupt(Thread thread) {
    thread.interrupt();
    log.warning(
        "Interrupted a listener that was still handling LeadershipGained after that leadership had"
            + " ended. Do the leader's work in a task of whileLeader.");
  }
}
