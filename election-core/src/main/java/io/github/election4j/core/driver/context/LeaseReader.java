/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import io.github.election4j.Leadership;
import io.github.election4j.core.platform.Platform;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Answers whether the lease in a {@link PublishedView} is valid. Thread-safe.
 *
 * <p>An expired lease is <em>undecided</em> while the {@link ResumptionRule} lets the leader resume
 * it. The <em>verdict</em> is a renewal, or else the end of the leadership. An answer of false
 * would be final, so the application's questions wait for the verdict (design, section 9,
 * Resumption).
 *
 * <h2>Who may wait</h2>
 *
 * The verdict needs the driver's executor, the timer thread that wakes the driver, and the threads
 * of the transport. Code on those threads must use a method that does not wait.
 *
 * <table>
 *   <caption>The readers</caption>
 *   <tr><th>Method<th>While the lease is undecided<th>Called by
 *   <tr><td>{@link #isActive}, {@link #remainingNanos}, {@link #leadership}<td>waits
 *       <td>the application's threads, and the threads of its tasks and jobs
 *   <tr><td>{@link #peekRemainingNanos}<td>returns 0, which is not final
 *       <td>{@code HeartbeatRepeater}, and the replies to {@code election status}
 *   <tr><td>{@link #mayBeActive}<td>returns true
 *       <td>{@code RunRegistry}, which keeps its runs but admits no new run
 *   <tr><td>{@link #tryDefer}<td>runs a task after the verdict
 *       <td>commands, the reviews of replicas, the start of a task, and the timetable
 * </table>
 *
 * <p>The lease can expire between {@code tryDefer} and a later question in the same task. On the
 * timetable's thread that question waits, which the verdict allows. In the executor it gets a final
 * false, because waiting would keep the driver from reaching the verdict.
 */
public final class LeaseReader {

  private final PublishedView view;
  private final ResumptionRule rule;
  private final SerialExecutor executor;
  private final Platform platform;
  private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();

  public LeaseReader(
      PublishedView view, ResumptionRule rule, SerialExecutor executor, Platform platform) {
    this.view = view;
    this.rule = rule;
    this.executor = executor;
    this.platform = platform;
    var _ = view.watch(this::runDeferred);
  }

  public PublishedView view() {
    return view;
  }

  // ---- readers that wait for the verdict

  /** Whether this member is the active leader at this moment. */
  public boolean isActive() {
    return remainingNanos(view.current().term()) > 0;
  }

  /**
   * Returns how long this member stays active in {@code term} without a renewal, or 0 if it is not
   * active. Once the result has fallen to 0, it stays 0 for that term.
   */
  public long remainingNanos(long term) {
    long nanos = read(term, rule);
    while (nanos == PublishedView.UNDECIDED) {
      if (executor.isInTask()) {
        return read(term, ResumptionRule.NEVER);
      }
      awaitVerdict();
      nanos = read(term, rule);
    }
    return nanos;
  }

  /** Ignores an interrupt, and leaves the thread's interrupt status and permit set. */
  private void awaitVerdict() {
    Thread reader = Thread.currentThread();
    boolean interrupted = false;
    while (tryDefer(() -> platform.unpark(reader))) {
      interrupted |= Thread.interrupted();
      // The timeout ends the wait even if the driver is stuck.
      platform.park(view.undecidedNanos(rule));
    }
    // The wait may have taken a permit that was meant for the reader's own next park.
    platform.unpark(reader);
    if (interrupted) {
      reader.interrupt();
    }
  }

  /** The leadership of the current term, which is valid only while this member is active. */
  public Leadership currentLeadership() {
    return leadership(view.current().term());
  }

  /**
   * Returns the {@link Leadership} of {@code term}. Its methods read the current view and the clock
   * on every call.
   */
  public Leadership leadership(long term) {
    return new TermLeadership(this, term);
  }

  private record TermLeadership(LeaseReader lease, long term) implements Leadership {

    @Override
    public boolean isValid() {
      return lease.remainingNanos(term) > 0;
    }

    @Override
    public Duration remaining() {
      return Duration.ofNanos(lease.remainingNanos(term));
    }

    @Override
    public boolean isHandingOver() {
      return lease.view.isHandingOver(term);
    }
  }

  // ---- readers that never wait

  /** Like {@link #remainingNanos}, but returns 0 for an undecided lease. */
  public long peekRemainingNanos(long term) {
    return Math.max(0, read(term, rule));
  }

  /** Whether the lease of {@code term} is valid or undecided. False is final. */
  public boolean mayBeActive(long term) {
    return read(term, rule) != 0;
  }

  /**
   * Returns whether the lease is undecided. If so, {@code task} runs after the verdict, on any
   * thread, and must not block.
   */
  public boolean tryDefer(Runnable task) {
    boolean undecided = isUndecided();
    if (undecided) {
      deferred.add(task);
      // The verdict may have come just before the task was added.
      runDeferred();
    }
    return undecided;
  }

  /**
   * Runs the deferred tasks unless the lease is undecided. Must be called after {@link
   * PublishedView#renew}, because a renewal that a pause has delayed can be the verdict.
   */
  public void runDeferred() {
    while (!deferred.isEmpty() && !isUndecided()) {
      Optional.ofNullable(deferred.poll()).ifPresent(Runnable::run);
    }
  }

  private boolean isUndecided() {
    return view.undecidedNanos(rule) > 0;
  }

  private long read(long term, ResumptionRule applied) {
    long nanos = view.remainingNanos(term, applied);
    if (nanos == 0) {
      // This reader may have marked the lease, which is a verdict too.
      runDeferred();
    }
    return nanos;
  }
}
