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
 * Holds the view of one election that is visible to readers such as {@code isLeader()}. This class
 * is thread-safe without locks, so that readers never wait and see a lost leadership immediately.
 *
 * <p>A reader that finds the lease expired marks the view before it reports the expiry, and a
 * marked lease is never extended (design, section 4 rule 10, Validity). Without the mark, a thread
 * could compute a renewal, be paused, and publish the renewal after a task has already returned
 * because of the expiry.
 */
public final class PublishedView {

  /** The current view. The mark is set once a reader has seen that the view's lease has expired. */
  private final AtomicMarkableReference<NodeView> current;

  private final Clock clock;
  private final LeaseListener leaseListener;
  private final Queue<Runnable> watchers = new ConcurrentLinkedQueue<>();

  /** The most recent lease that ended because a view without a lease was published. */
  private final AtomicReference<Lease> endedLease = new AtomicReference<>(Lease.NONE);

  /** Observes each replacement of the view. Called on the thread that replaced the view. */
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
   * Returns how long this member stays active in {@code term} without a renewal, or 0 if it is not
   * active. Once the result has fallen to 0, it stays 0 for that term.
   */
  public long remainingNanos(long term) {
    for (NodeView view = current(); view.holdsLease(term); view = current()) {
      long now = clock.nanoTime();
      // If attemptMark fails, another thread has replaced the view. Retry, because the new view may
      // have a longer lease.
      if (!view.lease().isExpired(now) || current.attemptMark(view, true)) {
        return view.remainingNanos(now);
      }
    }
    return 0;
  }

  /** Whether a reader has seen the published lease expire. Such a lease can never be extended. */
  public boolean isMarkedExpired() {
    return current.isMarked();
  }

  /**
   * Returns the remaining time of the latest lease, even if this member no longer leads. The result
   * is at least the configured lease length. It is capped at the longest lease that the settings
   * allow, because a sole voter's lease never ends.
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
   * Replaces the view and returns true. If a reader has marked the lease as expired, the expired
   * lease replaces any lease that {@code next} holds in the same term.
   *
   * <p>Returns false and changes nothing if the member has ended, so that a step that was stuck
   * during the close cannot make the closed member lead again.
   */
  public boolean publish(NodeView next) {
    for (NodeView before = current(); !before.isEnded(); before = current()) {
      boolean marked = current.isMarked();
      boolean staysExpired = marked && next.holdsLease(before.term());
      NodeView view = staysExpired ? withLease(next, before.lease()) : next;
      boolean endsLease = view.lease().equals(Lease.NONE) && !before.lease().equals(Lease.NONE);
      // Set endedLease before replacing the view, so that every reader of the new view sees it.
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
   * Stores {@code lease} in {@link #endedLease}, or returns false if another thread has published a
   * different lease in the meantime. A thread that was paused must not restore an older lease, or
   * the port could close before the latest lease has expired.
   */
  private boolean trySetEndedLease(Lease lease) {
    Lease known = endedLease.get();
    return current().lease().equals(lease) && endedLease.compareAndSet(known, lease);
  }

  private static NodeView withLease(NodeView view, Lease lease) {
    return new NodeView(view.role(), view.term(), view.leader(), lease, view.cluster());
  }

  /**
   * Replaces {@code view} with {@code renewed}, which extends the lease. Does nothing if a reader
   * has marked the lease as expired, or if another view has been published in the meantime. In the
   * latter case, the next confirmed heartbeat renews the new view, using the new view's voters.
   */
  public void renew(NodeView view, NodeView renewed, long nowNanos) {
    if (!renewed.lease().equals(view.lease())
        && current.compareAndSet(view, renewed, false, false)) {
      leaseListener.onLease(view.lease(), renewed.lease(), nowNanos);
    }
  }

  /**
   * Runs {@code watcher} after each {@link #publish}, but not after {@link #renew}. The watcher
   * must not block.
   */
  public Registration watch(Runnable watcher) {
    watchers.add(watcher);
    return () -> watchers.remove(watcher);
  }

  /**
   * Returns a future that completes as soon as the current view satisfies {@code wanted}. The
   * future may complete inside a step of the state machine.
   */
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

  /**
   * Returns the {@link Leadership} of {@code term}. Its methods read the current view and the clock
   * on every call.
   */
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
