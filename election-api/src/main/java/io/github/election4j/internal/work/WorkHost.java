/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.ElectionEvent.TaskOverrun;
import io.github.election4j.Leadership;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.internal.records.Members;
import io.github.election4j.internal.records.RecordFile;
import io.github.election4j.internal.schedule.JobEvent;
import io.github.election4j.internal.schedule.Now;
import io.github.election4j.wire.Envelope;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;

/** What {@link LeaderWork} needs of its member. For any thread, except for the reports. */
public interface WorkHost {

  /** Named as the levels of {@code System.Logger}. */
  enum Level {
    INFO,
    WARNING,
    ERROR
  }

  long nanoTime();

  Now now();

  /** No job runs a tick from before this time, even with {@code atLeastOnceWithin}. */
  default Instant earliestTick() {
    return Instant.MIN;
  }

  /**
   * Queues a task for the member's <em>executor</em>, which runs one task at a time. The executor
   * may also send the heartbeats, so its tasks must be short and must not call the application.
   */
  void execute(Runnable task);

  /** Runs a task in the executor after a delay, unless the executor closes the result first. */
  Registration executeAfter(long delayNanos, Runnable task);

  /** Like {@link #executeAfter}, for the delay after a failed task, which the host also logs. */
  Registration retryAfter(long delayNanos, OnFailure policy, Runnable task);

  /** Runs a task that may block on a thread that no lease depends on. */
  void executeBlocking(String purpose, Runnable task);

  /** Runs a short task on any thread, not before a time of {@link #nanoTime}. */
  void wakeAt(long atNanos, Runnable task);

  /** Parks a thread of {@link #executeBlocking}, or returns false if the host cannot spare it. */
  default boolean tryPark(long nanos) {
    return false;
  }

  /** Repeated lines with the same {@code topic} may be counted instead of written. */
  void log(Level level, long term, String topic, String text, Optional<Throwable> cause);

  default void log(JobEvent event) {
    Level level = event.kind().isWarning() ? Level.WARNING : Level.INFO;
    log(level, leadership().term(), event.text(), event.text(), Optional.empty());
  }

  /** The leadership of the current term, which is valid only while this member is active. */
  Leadership leadership();

  /** Whether the member has a lease in this term and has not given it up. It may have expired. */
  boolean holdsLease(long term);

  Members members();

  /** The size of the largest body of an envelope; empty if the transport has no envelopes. */
  default OptionalInt maxEnvelopeBodyBytes() {
    return OptionalInt.of(Envelope.MAX_BODY_BYTES);
  }

  default RecordFile recordFile() {
    return RecordFile.NONE;
  }

  /** As {@code EnvelopeTransport.exchange}, with a timeout that the host chooses. */
  CompletableFuture<Envelope> exchange(String peer, Envelope request);

  // ---- reports, in the executor

  /**
   * Answers {@link LeaderWork#reportEndOf}. If {@code overran}, a run has outlasted its grace
   * period, and the member must not release its lease.
   */
  void onWorkEnded(long term, boolean overran);

  void onOverrun(TaskOverrun event);

  /** Whether a run has outlasted its grace period and has still not ended. */
  void setHanging(boolean hanging);

  /** Whether the policy of a failed task forbids this member to lead. */
  void setResigned(boolean resigned);

  /** Runs of an ended leadership have all ended. Unlike the other reports, on any thread. */
  default void onRunsEnded() {}
}
