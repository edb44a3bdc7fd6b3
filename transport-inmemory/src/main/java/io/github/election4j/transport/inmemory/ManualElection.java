/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.inmemory;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Election;
import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionHealth;
import io.github.election4j.ElectionListener;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Leader;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.Member;
import io.github.election4j.MembershipRules;
import io.github.election4j.NotLeaderException;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.Role;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledJob;
import io.github.election4j.TaskStatus;
import io.github.election4j.wire.ConfigurationId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * An election whose outcome the caller controls, for unit tests and for a single process on a
 * laptop. It has no network, no disk and no lease that could expire, and does not prevent any other
 * process from leading.
 *
 * {@snippet :
 * try (ManualElection election = new ManualElection("a")) {
 *   election.whileLeader(job);
 *   election.grant();       // the job starts, in term 1
 *   election.handOver();    // the job has been interrupted, and has ended
 * }
 * }
 *
 * <p>It differs from a real member in these ways:
 *
 * <ul>
 *   <li>Listeners run on the thread that causes the event, before the call that causes the event
 *       returns. There are no events for changes of the role or the members, and all counters are
 *       zero.
 *   <li>A call that ends a leadership waits for the tasks, for at most the task grace period,
 *       unless the call is made from a task. The grace period is 10 s by default.
 *   <li>The delays of {@link OnFailure} do not apply: a failed task runs again at the next {@link
 *       #grant()}. Likewise {@link #syncMembers} calls its supplier once in each leadership.
 *   <li>{@link #resign} hands over to an imaginary member, {@code other}.
 *   <li>{@linkplain #schedule Scheduled jobs} follow the real clocks, and use the same grace period
 *       as tasks. Ticks that pass while {@code other} leads are treated as done. A tick after
 *       {@link #lose()} runs at the next {@link #grant()}.
 * </ul>
 *
 * <p>Thread-safe.
 *
 * @since 0.1
 */
public final class ManualElection implements Election {

  private static final String OTHER = "other";
  private static final Duration LEASE = Duration.ofHours(1);
  private static final Duration MAX_GRACE = Duration.ofHours(1);

  private static final ElectionCounters.Answers NO_ANSWERS =
      new ElectionCounters.Answers(0, Map.of());
  private static final ElectionCounters NO_COUNTS =
      new ElectionCounters(
          new ElectionCounters.Elections(0, 0, Map.of(), NO_ANSWERS, NO_ANSWERS),
          new ElectionCounters.Leaderships(
              Map.of(),
              Map.of(),
              new ElectionCounters.Absence(Duration.ZERO, Duration.ZERO, Duration.ZERO)),
          new ElectionCounters.Heartbeats(0, 0, 0, 0),
          new ElectionCounters.Messages(Map.of(), Map.of(), Map.of(), Map.of()),
          new ElectionCounters.Writes(0, Duration.ZERO, Duration.ZERO),
          new ElectionCounters.Events(0, 0));

  private final String id;
  private final List<Subscription> listeners = new CopyOnWriteArrayList<>();
  private final Queue<ElectionEvent> events = new ConcurrentLinkedQueue<>();
  private final CountDownLatch stopped = new CountDownLatch(1);

  /** Keeps the events in order. No thread waits for it: its holder empties the queue. */
  private final ReentrantLock delivery = new ReentrantLock();

  /** Guards all fields below. */
  private final ReentrantLock lock = new ReentrantLock();

  private final Condition changed = lock.newCondition();
  private final ManualTasks tasks;
  private final ManualJobs jobs;
  private List<Member> members;
  private Optional<Term> active = Optional.empty();

  /** The latest leadership, if a hand-over has ended it. */
  private Optional<Term> handedOver = Optional.empty();

  private Optional<Leader> leader = Optional.empty();
  private long term;
  private boolean granted;
  private boolean eligible = true;
  private boolean closed;

  private final class Term implements Leadership {
    private final long number = term;

    @Override
    public long term() {
      return number;
    }

    @Override
    public boolean isValid() {
      return locked(() -> active.equals(Optional.of(this)));
    }

    @Override
    public boolean isHandingOver() {
      return locked(() -> handedOver.equals(Optional.of(this)) && tasks.isWithinGrace(this));
    }

    @Override
    public Duration remaining() {
      return isValid() ? LEASE : Duration.ZERO;
    }
  }

  /**
   * Creates an eligible member in term 0 that knows no leader.
   *
   * @param id the member's id; not null
   */
  public ManualElection(String id) {
    this(id, Duration.ofSeconds(10));
  }

  /**
   * Creates an eligible member in term 0 that knows no leader, with the given task grace period.
   *
   * @param id the member's id; not null
   * @param taskGrace how long the end of a leadership waits for tasks and jobs
   * @throws IllegalArgumentException unless {@code taskGrace} is 0 to 1 hour
   */
  public ManualElection(String id, Duration taskGrace) {
    if (requireNonNull(taskGrace, "taskGrace").isNegative() || taskGrace.compareTo(MAX_GRACE) > 0) {
      throw new IllegalArgumentException(
          "taskGrace is %s; expected 0 to 1 hour".formatted(taskGrace));
    }
    this.id = requireNonNull(id, "id");
    tasks =
        new ManualTasks(
            lock, taskGrace, this::resignAfterFailure, () -> change(this::leadIfPossible));
    jobs = new ManualJobs(lock, tasks);
    members = List.of(Member.of(id, id));
  }

  /**
   * Makes this member the active leader in a new term, and starts its tasks. If the member is not
   * eligible, it becomes the leader as soon as it becomes eligible, because the grant remains in
   * effect until {@link #lose()} or {@link #handOver()} is called. If the member is already the
   * leader, failed tasks that have a failure policy run again.
   *
   * @return this election
   * @throws IllegalStateException if this election is closed
   */
  public ManualElection grant() {
    change(
        () -> {
          requireOpen();
          granted = true;
          active.ifPresentOrElse(current -> tasks.start(current, true), this::leadIfPossible);
        });
    return this;
  }

  /**
   * Ends the leadership as a network failure would, and waits for the tasks. {@link
   * Leadership#isHandingOver()} returns false to the tasks, and afterwards no leader is known. If
   * called during a hand-over, this method interrupts the jobs that were finishing, and does not
   * wait.
   *
   * @throws IllegalStateException if this election is closed
   */
  public void lose() {
    change(
        () -> {
          requireOpen();
          granted = false;
          end(false, "lose() was called");
        });
  }

  /**
   * Ends the leadership with a hand-over, and waits for the tasks. {@link
   * Leadership#isHandingOver()} returns true to the tasks, and afterwards the member {@code other}
   * is the leader.
   *
   * @throws NotLeaderException if this member does not lead
   * @throws IllegalStateException if this election is closed
   */
  public void handOver() {
    transferTo(OTHER, Duration.ZERO);
  }

  @Override
  public Leader resign(Duration timeout) {
    return transferTo(OTHER, timeout);
  }

  @Override
  public Leader transferTo(String successor, Duration timeout) {
    requireNonNull(successor, "successor");
    requireNonNull(timeout, "timeout");
    Leader next =
        locked(
            () -> {
              requireLeader();
              return successor.equals(id) ? leader.orElseThrow() : handOverTo(successor);
            });
    deliver();
    return next;
  }

  private Leader handOverTo(String successor) {
    granted = false;
    Leader next = new Leader(successor, successor, term + 1);
    end(true, "handing over to '" + successor + "'");
    // Another thread may have granted or closed while end() waited.
    if (!closed && term < next.term()) {
      term = next.term();
      announce(Optional.of(next));
    }
    return next;
  }

  private void resignAfterFailure(Leadership failed) {
    change(
        () -> {
          if (failed.isValid()) {
            handOverTo(OTHER);
          }
        });
  }

  private void leadIfPossible() {
    if (granted && eligible && !closed && active.isEmpty() && !tasks.isAnyJobFinishing()) {
      leader.ifPresent(other -> jobs.onOtherLeaderEnded());
      term++;
      active = Optional.of(new Term());
      announce(Optional.of(new Leader(id, id, term)));
      events.add(new ElectionEvent.LeadershipGained(term));
      tasks.start(active.get(), false);
      jobs.start(active.get());
    }
  }

  private void end(boolean orderly, String reason) {
    if (active.isEmpty() && leader.isPresent()) {
      jobs.onOtherLeaderEnded();
    }
    Optional<Term> ending = active;
    active = Optional.empty();
    ending.ifPresent(last -> events.add(new ElectionEvent.LeadershipLost(last.number, reason)));
    announce(Optional.empty());
    if (ending.isPresent()) {
      handedOver = ending.filter(last -> orderly);
      jobs.stop(tasks.timeUntilInterrupt().toNanos());
      if (!tasks.stop(this::deliverUnlocked)) {
        events.add(new ElectionEvent.TaskOverrun(ending.get().number, tasks.grace()));
      }
    } else if (!orderly) {
      handedOver = Optional.empty();
      tasks.interruptAll();
    }
  }

  private void announce(Optional<Leader> next) {
    if (!next.equals(leader)) {
      leader = next;
      events.add(new ElectionEvent.LeaderElected(term, next));
      changed.signalAll();
    }
  }

  @Override
  public void eligible(boolean wanted) {
    change(
        () -> {
          eligible = wanted;
          if (!wanted && active.isPresent()) {
            end(true, "the member is not eligible");
          }
          leadIfPossible();
        });
  }

  @Override
  public boolean isEligible() {
    return locked(() -> eligible && !closed);
  }

  @Override
  public void reset() {
    lose();
  }

  @Override
  public void close() {
    change(
        () -> {
          if (!closed) {
            closed = true;
            changed.signalAll();
            end(true, "the member is closed");
            tasks.awaitStopped();
            events.add(new ElectionEvent.Stopped(term, Optional.empty()));
            stopped.countDown();
          }
        });
  }

  @Override
  public void awaitStop() throws InterruptedException {
    stopped.await();
    change(tasks::awaitStopped);
  }

  @Override
  public boolean isLeader() {
    return locked(() -> active.isPresent());
  }

  @Override
  public Optional<Leader> leader() {
    return locked(() -> leader);
  }

  @Override
  public Leader awaitLeader(Duration timeout) throws InterruptedException, TimeoutException {
    long left = TimeUnit.NANOSECONDS.convert(requireNonNull(timeout, "timeout"));
    lock.lockInterruptibly();
    try {
      while (leader.isEmpty() && !closed && left > 0) {
        left = changed.awaitNanos(left);
      }
      requireOpen();
      return leader.orElseThrow(
          () -> new TimeoutException("no leader is known to '" + id + "'; call grant()"));
    } finally {
      lock.unlock();
    }
  }

  @Override
  public ElectionStatus status() {
    return locked(
        () ->
            new ElectionStatus(
                id,
                "default",
                closed ? Role.CLOSED : active.isPresent() ? Role.LEADER : Role.FOLLOWER,
                term,
                leader,
                active.isPresent(),
                active.isPresent() ? LEASE : Duration.ZERO,
                Optional.empty(),
                ConfigurationId.FIRST,
                members,
                List.of(),
                0,
                Optional.empty(),
                NO_COUNTS,
                Optional.empty()));
  }

  @Override
  public ElectionHealth health() {
    ElectionStatus status = status();
    if (status.role() == Role.CLOSED) {
      return new ElectionHealth(ElectionHealth.Condition.CLOSED, "the member is closed");
    }
    return status.leader().isPresent()
        ? new ElectionHealth(ElectionHealth.Condition.WELL, status.leader().get().id() + " leads")
        : new ElectionHealth(ElectionHealth.Condition.NO_LEADER, "no leader is known");
  }

  @Override
  public Registration whileLeader(LeadershipTask task) {
    return register(task, Optional.empty(), false);
  }

  @Override
  public Registration whileLeader(LeadershipTask task, OnFailure onFailure) {
    return register(task, Optional.of(requireNonNull(onFailure, "onFailure")), false);
  }

  @Override
  public Registration whileLeaderOnce(LeadershipTask task) {
    return register(task, Optional.empty(), true);
  }

  private Registration register(LeadershipTask task, Optional<OnFailure> onFailure, boolean once) {
    requireNonNull(task, "task");
    return locked(
        () -> {
          requireOpen();
          Registration registration = tasks.add(task, onFailure, once);
          active.ifPresent(current -> tasks.start(current, false));
          return registration;
        });
  }

  /**
   * {@inheritDoc}
   *
   * @deprecated Use {@link #runJobIfLeader}.
   */
  @Deprecated
  @Override
  public boolean runIfLeader(LeadershipTask task) throws Exception {
    return tasks.call(Optional.empty(), requireNonNull(task, "task"));
  }

  @Override
  public boolean runJobIfLeader(String name, LeadershipTask job) throws Exception {
    try {
      return tasks.call(Optional.of(requireNonNull(name, "name")), requireNonNull(job, "job"));
    } finally {
      // A grant during a hand-over has waited for the job.
      change(this::leadIfPossible);
    }
  }

  @Override
  public Registration schedule(String name, Schedule schedule, ScheduledJob job) {
    requireNonNull(name, "name");
    requireNonNull(schedule, "schedule");
    requireNonNull(job, "job");
    return locked(
        () -> {
          requireOpen();
          Registration registration = jobs.add(name, schedule, job);
          active.ifPresent(jobs::start);
          return registration;
        });
  }

  @Override
  public long runsCutShort() {
    return locked(tasks::runsCutShort);
  }

  @Override
  public TaskStatus tasks() {
    return locked(tasks::status);
  }

  @Override
  public Registration addListener(ElectionListener listener) {
    requireNonNull(listener, "listener");
    Subscription added = new Subscription(listener);
    change(
        () -> {
          requireOpen();
          listeners.add(added);
        });
    return added;
  }

  @Override
  public List<Member> updateMembers(List<Member> wanted, Duration timeout) {
    requireNonNull(wanted, "members");
    requireNonNull(timeout, "timeout");
    return locked(
        () -> {
          requireLeader();
          List<?> faults = MembershipRules.faults(wanted, 1);
          if (!faults.isEmpty()) {
            throw new ElectionException("the members were not changed: " + faults);
          }
          members = wanted.stream().sorted(Comparator.comparing(Member::id)).toList();
          return members;
        });
  }

  @Override
  public Registration syncMembers(Supplier<List<Member>> supplier, Duration every) {
    requireNonNull(supplier, "members");
    if (!requireNonNull(every, "every").isPositive()) {
      throw new IllegalArgumentException(
          "every is %d ms; expected more than 0".formatted(TimeUnit.MILLISECONDS.convert(every)));
    }
    return whileLeader(leadership -> updateMembers(supplier.get(), every));
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("member '" + id + "' is closed");
    }
  }

  private void requireLeader() {
    requireOpen();
    if (active.isEmpty()) {
      throw new NotLeaderException("member '" + id + "' does not lead; call grant()", leader);
    }
  }

  private <T> T locked(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      lock.unlock();
    }
  }

  private void change(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      lock.unlock();
    }
    deliver();
  }

  private void deliverUnlocked() {
    lock.unlock();
    try {
      deliver();
    } finally {
      lock.lock();
    }
  }

  private void deliver() {
    while (!events.isEmpty() && !delivery.isHeldByCurrentThread() && delivery.tryLock()) {
      try {
        ElectionEvent event = events.poll();
        if (event != null) {
          listeners.forEach(listener -> listener.deliver(event));
        }
      } finally {
        delivery.unlock();
      }
    }
  }

  private final class Subscription implements Registration {
    private final ElectionListener listener;

    Subscription(ElectionListener listener) {
      this.listener = listener;
    }

    void deliver(ElectionEvent event) {
      try {
        listener.onEvent(Instant.now(), event);
      } catch (Exception failure) {
        InMemoryLog.logger()
            .log(System.Logger.Level.WARNING, "A listener failed on " + event, failure);
      }
    }

    @Override
    public void close() {
      listeners.remove(this);
    }
  }
}
