/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.ElectionEvent.TaskOverrun;
import io.github.election4j.Leadership;
import io.github.election4j.Registration;
import io.github.election4j.internal.work.TaskLauncher.RunThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Knows every run that has not ended, interrupts the runs of an ended leadership, and tells the
 * host when it may release the lease.
 *
 * <p><b>Why no run starts after a release</b> (design, section 4 rule 17, Grace). A thread that
 * starts a run first registers it and <em>then</em> reads the lease, in {@link Group#tryRegister}.
 * The member first publishes the end of its lease and <em>then</em> looks for runs, in {@link
 * #review}. All four accesses are volatile. So either the member finds the run and waits for it, or
 * the thread finds that the lease has ended and does not start the run.
 *
 * <p>Scheduled runs also start during a hand-over, but only under a <em>hold</em>, which blocks the
 * release. The same argument applies: a thread registers its run and then reads the hold, and
 * {@link #review} reads the hold and then looks for runs.
 *
 * <p>A release also waits for the runs of earlier terms, because a member may lead again while such
 * a run ignores its interrupt (design, section 4 rule 8, Hand-over).
 *
 * <p><b>The grace period.</b> When a leadership ends, its runs are interrupted at once. In a
 * hand-over, a run that is in a job is interrupted only after nine tenths of the grace period,
 * which leaves the last tenth for its cleanup. A run that outlasts the grace period has
 * <em>overrun</em>, and the member then lets its lease expire instead of releasing it.
 *
 * <p>Confined to the executor, except where it says otherwise. It takes no lock, because the
 * executor must never wait for a thread of the application.
 */
final class RunRegistry {

  private static final double INTERRUPT_FRACTION = 0.9;

  /** Learns how a hand-over proceeds while its hold lasts. Called in the executor. */
  interface Holder {

    void onGraceBegun(long interruptNanos);

    /** The hand-over now waits for nothing but the runs that have started under the hold. */
    void onOtherRunsEnded();
  }

  /** Scheduled runs have their own grace period, so each term has two groups. */
  private record Key(long term, boolean scheduled) {}

  private final WorkHost host;
  private final long taskGraceNanos;
  private final long jobGraceNanos;
  private final AtomicLong numbers = new AtomicLong();
  private final ConcurrentMap<Key, Group> groups =
      new ConcurrentSkipListMap<>(Comparator.comparing(Key::scheduled).thenComparing(Key::term));

  /** The term whose end the host waits for. */
  private OptionalLong awaitedTerm = OptionalLong.empty();

  private boolean closed;

  RunRegistry(WorkHost host, Duration taskGrace, Duration jobGrace) {
    this.host = host;
    taskGraceNanos = taskGrace.toNanos();
    jobGraceNanos = jobGrace.toNanos();
  }

  /** For any thread. */
  Group groupOf(Leadership leadership, boolean scheduled) {
    return groups.computeIfAbsent(
        new Key(leadership.term(), scheduled), key -> new Group(key, leadership));
  }

  /** The runs that have not ended, interrupted or not. For any thread. */
  Stream<Run> running() {
    return groups.values().stream().flatMap(Group::running);
  }

  /** For any thread. */
  boolean anyGroup(Predicate<Group> condition) {
    return groups.values().stream().anyMatch(condition);
  }

  /**
   * Must follow each change of the lease other than a renewal. It looks at all groups, because a
   * lease becomes valid by the clock, so a call can run in a leadership that no step has announced.
   */
  void onLeaseChanged() {
    List<Group> ended =
        groups.values().stream().filter(group -> !host.holdsLease(group.key.term())).toList();
    ended.stream().filter(group -> group.key.scheduled()).forEach(Group::beginGrace);
    ended.forEach(Group::interruptUnlessFinishing);
    ended.forEach(Group::beginGrace);
    groups.values().removeIf(Group::retireIfDone);
  }

  void reportEndOf(long term) {
    awaitedTerm = OptionalLong.of(term);
    reportIfDecided();
  }

  /** Tells the executor that a hand-over may have less to wait for. For any thread. */
  void requestReview() {
    host.execute(this::review);
    host.onRunEnded();
  }

  void review() {
    // A task whose job has returned gets the interrupt that was delayed for that job.
    groups.values().stream()
        .filter(group -> group.inGrace)
        .forEach(Group::interruptUnlessFinishing);
    groups.values().removeIf(Group::retireIfDone);
    reportIfDecided();
    if (!closed) {
      host.setHanging(anyGroup(Group::isHanging));
    }
  }

  private void reportIfDecided() {
    if (awaitedTerm.isEmpty()) {
      return;
    }
    long term = awaitedTerm.getAsLong();
    // Safety: the hold is read before the runs, because a run may start for as long as it lasts.
    Group scheduled = groups.get(new Key(term, true));
    Optional<Holder> holder = scheduled == null ? Optional.empty() : scheduled.holder;
    Predicate<Group> isAwaited = group -> group.key.term() <= term && group.hasRuns();
    if (holder.isPresent()) {
      if (!anyGroup(isAwaited.and(group -> !group.overran && !group.equals(scheduled)))) {
        holder.get().onOtherRunsEnded();
      }
    } else if (!anyGroup(isAwaited.and(group -> !group.overran))) {
      // Safety: not for the first group that overruns. The report ends the heartbeats, which keep
      // other members from becoming active while the remaining runs are within their grace period.
      awaitedTerm = OptionalLong.empty();
      host.onWorkEnded(term, anyGroup(isAwaited));
    }
  }

  void close() {
    closed = true;
    running().forEach(Run::interruptAsync);
  }

  /** The runs of one leadership that share a grace period. */
  final class Group {

    final Leadership leadership;
    private final Key key;
    private final Set<Run> runs =
        new ConcurrentSkipListSet<>(Comparator.comparingLong(Run::number));

    /** The size of {@link #runs}, whose own methods are not volatile accesses. */
    private final AtomicInteger size = new AtomicInteger();

    /** Present while the hold lasts. */
    private volatile Optional<Holder> holder = Optional.empty();

    private volatile boolean overran;
    private boolean inGrace;
    private List<Registration> timers = List.of();

    private Group(Key key, Leadership leadership) {
      this.key = key;
      this.leadership = leadership;
    }

    // ---- for any thread

    Run newRun(RunThread thread, BooleanSupplier cancelled) {
      return new Run(numbers.incrementAndGet(), leadership, thread, cancelled);
    }

    /** Returns whether the run may start. {@link #unregister} must follow in either case. */
    boolean tryRegister(Run run, BooleanSupplier mayStart) {
      runs.add(run);
      size.incrementAndGet();
      // Safety: read after the registration. See the comment of RunRegistry.
      return mayStart.getAsBoolean();
    }

    boolean mayStart() {
      // In this order, because a hand-over may begin between the two reads of the lease.
      return leadership.isValid() || mayStartInHandOver();
    }

    private boolean mayStartInHandOver() {
      return leadership.isHandingOver() && holder.isPresent();
    }

    void unregister(Run run) {
      run.markEnded();
      if (runs.remove(run)) {
        size.decrementAndGet();
      }
    }

    /** Ends the hold. No further run starts in the hand-over. */
    void release() {
      holder = Optional.empty();
    }

    boolean hasRuns() {
      return size.get() > 0;
    }

    boolean isHanging() {
      return overran && hasRuns();
    }

    /** Whether a run may start under the hold, or a run has neither ended nor overrun. */
    boolean isWorking() {
      // The hold is read before the runs, so that a run that starts meanwhile is not missed.
      return (holder.isPresent() && mayStart()) || (hasRuns() && !overran);
    }

    private Stream<Run> running() {
      return hasRuns() ? runs.stream() : Stream.empty();
    }

    // ---- in the executor

    /** Takes the hold. It lasts until {@link #release}, and at most until the interrupts. */
    void hold(Holder taker) {
      holder = Optional.of(taker);
    }

    private void beginGrace() {
      boolean begins = !inGrace && (key.scheduled() || hasRuns());
      inGrace = true;
      if (!begins) {
        return;
      }
      long now = host.nanoTime();
      long graceNanos = key.scheduled() ? jobGraceNanos : taskGraceNanos;
      long interruptNanos = (long) (graceNanos * INTERRUPT_FRACTION);
      if (key.scheduled()) {
        long interruptAtNanos = host.nanoTime() + interruptNanos;
        holder.ifPresent(taker -> taker.onGraceBegun(interruptAtNanos));
      }
      timers = new ArrayList<>();
      if (holder.isPresent() || !running().allMatch(Run::isInterrupted)) {
        timers.add(host.executeAfter(interruptNanos, this::onInterruptDue));
      }
      if (holder.isPresent() || !key.scheduled()) {
        timers.add(host.executeAfter(graceNanos, () -> onGraceOver(now)));
      }
    }

    private void interruptUnlessFinishing() {
      running().filter(run -> !run.mayFinish()).forEach(Run::interruptAsync);
    }

    private void onInterruptDue() {
      release();
      running().forEach(Run::interruptAsync);
      review();
    }

    private void onGraceOver(long sinceNanos) {
      overran = true;
      if (hasRuns()) {
        host.onOverrun(new TaskOverrun(key.term(), Duration.ofNanos(host.nanoTime() - sinceNanos)));
        review();
      }
    }

    /** A thread that still registers a run with a retired group finds the lease ended. */
    private boolean retireIfDone() {
      boolean done = inGrace && holder.isEmpty() && !hasRuns();
      if (done && !key.scheduled()) {
        timers.forEach(Registration::close);
      }
      return done;
    }
  }
}
