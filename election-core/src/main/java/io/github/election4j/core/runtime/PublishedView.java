/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Leadership;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * The newest view of the node. Readers, waiting threads and the publisher use no lock (see {@link
 * ElectionThreads}), so a loss is visible at once. The view of a node that has ended stays, even if
 * another thread publishes one later.
 */
final class PublishedView {

  private final AtomicReference<NodeView> current;
  private final Queue<Thread> waiting = new ConcurrentLinkedQueue<>();
  final LeaseMargin margin = new LeaseMargin();

  PublishedView(NodeView first) {
    current = new AtomicReference<>(first);
  }

  NodeView current() {
    return requireNonNull(current.get());
  }

  boolean publish(NodeView view) {
    NodeView before = current();
    while (!isEnded(before)) {
      if (current.compareAndSet(before, view)) {
        margin.noted(before.lease(), view.lease(), System.nanoTime());
        wakeAll();
        return true;
      }
      before = current();
    }
    return false;
  }

  /**
   * Replaces a view by its renewal, unless a step has published another view meanwhile. The next
   * confirmation then renews that one, by its own configuration.
   */
  void renew(NodeView view, NodeView renewed, long nowNanos) {
    if (!renewed.lease().equals(view.lease()) && current.compareAndSet(view, renewed)) {
      margin.noted(view.lease(), renewed.lease(), nowNanos);
    }
  }

  /** Waits for a view; empty if none came before the deadline. */
  Optional<NodeView> await(Predicate<NodeView> wanted, Deadline deadline)
      throws InterruptedException {
    Thread self = Thread.currentThread();
    waiting.add(self);
    try {
      while (true) {
        if (Thread.interrupted()) {
          throw new InterruptedException("interrupted while it waited for a view");
        }
        NodeView view = current();
        if (wanted.test(view)) {
          return Optional.of(view);
        }
        long remaining = deadline.remainingNanos();
        if (remaining <= 0) {
          return Optional.empty();
        }
        LockSupport.parkNanos(this, remaining);
      }
    } finally {
      waiting.remove(self);
    }
  }

  void wakeAll() {
    waiting.forEach(LockSupport::unpark);
  }

  static boolean isEnded(NodeView view) {
    return view.role() == Role.CLOSED || view.role() == Role.FAILED;
  }

  /** Whether a view belongs to a tenure that was gained and is not lost. */
  static boolean isTenure(NodeView view, long term) {
    return view.role() == Role.LEADER && view.term() == term && view.lease().held();
  }

  static long remainingNanos(NodeView view, long nowNanos) {
    Lease lease = view.lease();
    return lease.isValid(nowNanos) ? lease.untilNanos() - nowNanos : 0;
  }

  /** The leadership of a term, judged by the newest view at the moment of asking. */
  Leadership leadership(long term) {
    return new Tenure(this, term);
  }

  private record Tenure(PublishedView views, long term) implements Leadership {

    @Override
    public boolean isValid() {
      NodeView view = views.current();
      return isTenure(view, term) && view.isActive(System.nanoTime());
    }

    @Override
    public Duration remaining() {
      NodeView view = views.current();
      return isTenure(view, term)
          ? Duration.ofNanos(remainingNanos(view, System.nanoTime()))
          : Duration.ZERO;
    }

    @Override
    public boolean isHandingOver() {
      NodeView view = views.current();
      return view.role() == Role.LEADER
          && view.term() == term
          && view.lease().isGivenUp(System.nanoTime());
    }
  }

  /**
   * The shortest time that was left of the lease when it was renewed, in the latest leadership. Of
   * two renewals at the same moment, one may not count.
   */
  static final class LeaseMargin {

    private static final long NOT_RENEWED = Long.MAX_VALUE;

    private volatile long smallestNanos = NOT_RENEWED;

    void noted(Lease before, Lease lease, long nowNanos) {
      if (lease.held() && !before.held()) {
        smallestNanos = NOT_RENEWED;
      } else if (before.held() && !lease.equals(before)) {
        long leftNanos = Math.max(0, before.untilNanos() - nowNanos);
        if (lease.held() || leftNanos == 0) {
          smallestNanos = Math.min(smallestNanos, leftNanos);
        }
      }
    }

    Optional<Duration> smallest() {
      long nanos = smallestNanos;
      return nanos == NOT_RENEWED ? Optional.empty() : Optional.of(Duration.ofNanos(nanos));
    }
  }
}
