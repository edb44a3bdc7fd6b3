/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Leadership;
import io.github.election4j.Registration;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.Clock;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicMarkableReference;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

/**
 * The view of one election that readers see. It takes no lock, so that {@code isLeader()} never
 * waits and a loss is visible at once. For any thread.
 *
 * <p>A reader that finds the lease expired marks the view before it says so, and a marked lease is
 * never extended (design, section 4 rule 10, Validity). Otherwise a thread that has computed a
 * renewal before a pause could publish it after a task has returned because of the expiry.
 */
public final class PublishedView {

  /** The mark says that a reader has seen the lease of this view expired. */
  private final AtomicMarkableReference<NodeView> current;

  private final Clock clock;
  private final LeaseListener leaseListener;
  private final Queue<Runnable> watchers = new ConcurrentLinkedQueue<>();

  /** The latest lease that a later view has replaced by none. */
  private final AtomicReference<Lease> endedLease = new AtomicReference<>(Lease.NONE);

  /** Observes each replacement of the view, on the thread that has made it. */
  @FunctionalInterface
  public interface LeaseListener {

    void onLease(Lease before, Lease after, long nowNanos);
  }

  public PublishedView(NodeView first, Clock clock, LeaseListener leaseListener) {
    this.current = new AtomicMarkableReference<>(first, false);
    this.clock = clock;
    this.leaseListener = leaseListener;
  }

  public NodeView current() {
    return requireNonNull(current.getReference());
  }

  /** Whether this member is the active leader at this moment. */
  public boolean isActive() {
    return remainingNanos(current().term()) > 0;
  }

  /**
   * How long this member stays active in a term without a renewal; 0 if it is not active. Once the
   * result has fallen to 0, it stays 0 for that term.
   */
  public long remainingNanos(long term) {
    for (NodeView view = current(); view.holdsLease(term); view = current()) {
      long now = clock.nanoTime();
      // If attemptMark fails, the view was replaced, and its successor may have a longer lease.
      if (!view.lease().isExpired(now) || current.attemptMark(view, true)) {
        return view.remainingNanos(now);
      }
    }
    return 0;
  }

  /** Whether a reader has seen the published lease expired, so that nothing can extend it. */
  public boolean isMarkedExpired() {
    return current.isMarked();
  }

  /**
   * How long the latest lease lasts, also if this member no longer leads. At least the configured
   * length, and at most that of the ceiling, because a sole voter's lease has no end.
   */
  public long leaseLeftNanos(MachineSettings settings, long nowNanos) {
    Lease lease = current().lease();
    Lease latest = lease.equals(Lease.NONE) ? requireNonNull(endedLease.get()) : lease;
    return Math.clamp(
        latest.equals(Lease.NONE) ? 0 : latest.untilNanos() - nowNanos,
        settings.leaseNanos(),
        settings.leaseNanos(settings.maxPromiseNanos()));
  }

  /**
   * Replaces the view, and returns false if the member has ended. The view of an ended member is
   * final: a step that was stuck meanwhile must not make a closed member lead again. A marked lease
   * stays in place of any lease that {@code next} holds in the same term.
   */
  public boolean publish(NodeView next) {
    for (NodeView before = current(); !before.isEnded(); before = current()) {
      boolean marked = current.isMarked();
      boolean staysExpired = marked && next.holdsLease(before.term());
      NodeView view = staysExpired ? withLease(next, before.lease()) : next;
      boolean endsLease = view.lease().equals(Lease.NONE) && !before.lease().equals(Lease.NONE);
      // Before the view, so that no reader of the new view misses endedLease.
      if (endsLease && !trySetEndedLease(before.lease())) {
        continue;
      }
      if (current.compareAndSet(before, view, marked, staysExpired)) {
        leaseListener.onLease(before.lease(), view.lease(), clock.nanoTime());
        notifyWatchers();
        return true;
      }
    }
    return false;
  }

  /**
   * Returns false if another thread has published meanwhile. A thread that was paused must not put
   * back an older lease, or the port could close before the latest one has expired.
   */
  private boolean trySetEndedLease(Lease lease) {
    Lease known = endedLease.get();
    return current().lease().equals(lease) && endedLease.compareAndSet(known, lease);
  }

  private static NodeView withLease(NodeView view, Lease lease) {
    return new NodeView(view.role(), view.term(), view.leader(), lease, view.cluster());
  }

  /**
   * Replaces a view by its renewal, unless a reader has marked it, or a step has published another
   * view meanwhile. The next confirmation then renews that one, by its own configuration.
   */
  public void renew(NodeView view, NodeView renewed, long nowNanos) {
    if (!renewed.lease().equals(view.lease())
        && current.compareAndSet(view, renewed, false, false)) {
      leaseListener.onLease(view.lease(), renewed.lease(), nowNanos);
    }
  }

  /** Runs a watcher after each {@link #publish}, but not after a renewal. It must not block. */
  public Registration watch(Runnable watcher) {
    watchers.add(watcher);
    return () -> watchers.remove(watcher);
  }

  /** Completes as soon as the current view is {@code wanted}, possibly within a step. */
  public CompletableFuture<?> when(Predicate<NodeView> wanted) {
    CompletableFuture<Void> found = new CompletableFuture<>();
    Runnable check =
        () -> {
          if (wanted.test(current())) {
            found.complete(null);
          }
        };
    Registration watch = watch(check);
    check.run();
    return found.thenRun(watch::close);
  }

  public void notifyWatchers() {
    watchers.forEach(Runnable::run);
  }

  /** The leadership of the current term, which is valid only while this member is active. */
  public Leadership currentLeadership() {
    return leadership(current().term());
  }

  /** The leadership of a term, which consults the view and the clock at each call. */
  public Leadership leadership(long term) {
    return new TermLeadership(this, term);
  }

  private record TermLeadership(PublishedView published, long term) implements Leadership {

    @Override
    public boolean isValid() {
      return published.remainingNanos(term) > 0;
    }

    @Override
    public Duration remaining() {
      return Duration.ofNanos(published.remainingNanos(term));
    }

    @Override
    public boolean isHandingOver() {
      NodeView view = published.current();
      return view.role() == Role.LEADER
          && view.term() == term
          && view.lease().isGivenUp(published.clock.nanoTime());
    }
  }
}
