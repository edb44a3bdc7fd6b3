/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.manual;

import static java.util.Objects.requireNonNull;

import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionHealth;
import io.github.election4j.ElectionListener;
import io.github.election4j.ElectionSettings;
import io.github.election4j.ElectionStatus;
import io.github.election4j.JobStatus;
import io.github.election4j.Leader;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.Member;
import io.github.election4j.MembershipRules;
import io.github.election4j.NamedCounters;
import io.github.election4j.NotLeaderException;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.Role;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledJob;
import io.github.election4j.TaskStatus;
import io.github.election4j.core.log.LogLevel;
import io.github.election4j.core.records.Members;
import io.github.election4j.core.work.LeaderWork;
import io.github.election4j.core.work.ThreadTaskLauncher;
import io.github.election4j.internal.engine.ManualMember;
import io.github.election4j.internal.settings.Abridged;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.WireLimits;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * Implements {@code ManualElection}, whose Javadoc is the contract. The calls of the test take the
 * place of the state machine and the driver, and {@link LeaderWork} runs the tasks and jobs as it
 * does for a real member. Thread-safe.
 */
public final class DefaultManualMember implements ManualMember {

  private static final String OTHER = "other";
  private static final Duration LEASE = Duration.ofHours(1);
  private static final Duration MAX_ADVANCE = Duration.ofDays(36_525);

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

  /** The tasks of the executor, which the holder of {@link #lock} runs. */
  private final Queue<Runnable> queue = new ConcurrentLinkedQueue<>();

  private final Host host;
  private final ThreadTaskLauncher launcher;
  private final long shutdownMillis;
  private final LeaderWork work;
  private final Configuration alone;

  /** Guards all fields below. Runs read the volatile ones without it. */
  private final ReentrantLock lock = new ReentrantLock();

  private final Condition changed = lock.newCondition();

  /** The failed tasks that wait for the next {@link #grant()}. */
  private final List<Runnable> retries = new ArrayList<>();

  private List<Member> members;

  /** The term in which this member is active, or else 0. */
  private volatile long activeTerm;

  /** The term whose hand-over waits for runs, or else 0. */
  private volatile long endingTerm;

  private volatile long ledTerm;
  private volatile OptionalLong otherLedUntilNanos = OptionalLong.empty();

  private Optional<Leader> leader = Optional.empty();
  private long term;
  private boolean granted;
  private boolean eligible = true;
  private boolean closed;

  private final class Term implements Leadership {

    private final long number = ledTerm;

    @Override
    public long term() {
      return number;
    }

    @Override
    public boolean isValid() {
      return host.holdsLease(number);
    }

    @Override
    public boolean isHandingOver() {
      return !isValid() && endingTerm == number && number > 0;
    }

    @Override
    public Duration remaining() {
      return isValid() ? LEASE : Duration.ZERO;
    }
  }

  public DefaultManualMember(Plan plan) {
    id = plan.id();
    Duration taskGrace = plan.taskGrace();
    // Only a real member must have a valid name as its id.
    String voter = WireLimits.isName(id) ? id : "manual";
    alone =
        new Configuration(
            ConfigurationId.FIRST, List.of(new ConfigurationMember(voter, "", 1, true, 0)));
    host = new Host(plan);
    launcher = new ThreadTaskLauncher(host);
    shutdownMillis = taskGrace.toMillis();
    work = new LeaderWork(host, launcher, taskGrace, taskGrace);
    members = List.of(Member.of(id, id));
  }

  @Override
  public void grant() {
    change(() -> {
      requireOpen();
      granted = true;
      List<Runnable> due = List.copyOf(retries);
      retries.clear();
      due.forEach(Runnable::run);
      leadIfPossible();
    });
  }

  @Override
  public void lose() {
    change(() -> {
      requireOpen();
      granted = false;
      end(false, "lose() was called");
    });
  }

  @Override
  public void handOver() {
    transferTo(OTHER, Duration.ZERO);
  }

  @Override
  public void advance(Duration time) throws InterruptedException {
    if (time.isNegative() || time.compareTo(MAX_ADVANCE) > 0) {
      throw new IllegalArgumentException("the time is " + time + "; expected 0 to 100 years");
    }
    if (host.clock.isEmpty()) {
      throw new IllegalStateException("the clock is real; use new ManualElection(id, start)");
    }
    // What is due before the jump must start at the earlier time.
    host.awaitIdle(() -> true, MAX_ADVANCE);
    host.clock.get().advance(time);
    host.awaitIdle(() -> true, MAX_ADVANCE);
  }

  @Override
  public void awaitJobs(Duration timeout) throws InterruptedException, TimeoutException {
    if (!host.awaitIdle(() -> runningJobs().isEmpty(), requireNonNull(timeout, "timeout"))) {
      throw new TimeoutException("jobs are still running after " + timeout + ": " + runningJobs());
    }
  }

  private List<String> runningJobs() {
    return jobs().stream().filter(job -> job.running().isPresent()).map(JobStatus::name).toList();
  }

  @Override
  public Clock clock() {
    InstantSource source = () -> host.now().wall();
    return source.withZone(ZoneOffset.UTC);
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
        locked(() -> {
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

  private void leadIfPossible() {
    if (granted && eligible && !closed && !isLeader() && !isAnyJobFinishing()) {
      noteEndOfOtherLeader();
      endingTerm = 0;
      term++;
      ledTerm = term;
      activeTerm = term;
      announce(Optional.of(new Leader(id, id, term)));
      events.add(new ElectionEvent.LeadershipGained(term));
      work.onLeadershipGained(new Term());
    }
  }

  private boolean isAnyJobFinishing() {
    return work.awaitedByHandOver().stream().anyMatch(Optional::isPresent);
  }

  private void noteEndOfOtherLeader() {
    if (!isLeader() && leader.isPresent()) {
      // The imaginary leader keeps no records, so its ticks count as done.
      otherLedUntilNanos = OptionalLong.of(host.nanoTime());
    }
  }

  private void end(boolean orderly, String reason) {
    noteEndOfOtherLeader();
    long ending = activeTerm;
    if (ending > 0 || !orderly) {
      // Before activeTerm, so that a job never sees a hand-over as a lost lease.
      endingTerm = orderly ? ending : 0;
      activeTerm = 0;
      work.onLeaseChanged();
      changed.signalAll();
    }
    if (ending > 0) {
      events.add(new ElectionEvent.LeadershipLost(ending, reason));
    }
    announce(Optional.empty());
    if (ending > 0) {
      work.reportEndOf(ending);
      awaitWork();
    }
  }

  /** Waits for the runs of an ended leadership, unless the caller is one. Releases the lock. */
  private void awaitWork() {
    if (work.isCurrentThreadInRun()) {
      return;
    }
    if (isAnyJobFinishing()) {
      // The job may take long, and may wait for a listener.
      deliverUnlocked();
    }

    for (runQueue(); !isLeader() && (endingTerm > 0 || work.isWorking()); runQueue()) {
      changed.awaitUninterruptibly();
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
    change(() -> {
      eligible = wanted;
      if (!wanted && isLeader()) {
        end(true, "the member is not eligible");
      }
      leadIfPossible();
    });
  }

  @Override
  public boolean isEligible() {
    return locked(() -> eligible && !closed && (isLeader() || !tasks().hanging()));
  }

  @Override
  public void reset() {
    lose();
  }

  @Override
  public void close() {
    change(() -> {
      if (!closed) {
        closed = true;
        changed.signalAll();
        end(true, "the member is closed");
        awaitWork();
        launcher.close();
        events.add(new ElectionEvent.Stopped(term, Optional.empty()));
        stopped.countDown();
      }
    });
  }

  @Override
  public void awaitStop() throws InterruptedException {
    stopped.await();
    change(this::awaitWork);
  }

  @Override
  public boolean isLeader() {
    return activeTerm > 0;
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
    return locked(() ->
        new ElectionStatus(
            id,
            "default",
            closed ? Role.CLOSED : isLeader() ? Role.LEADER : Role.FOLLOWER,
            term,
            leader,
            isLeader(),
            isLeader() ? LEASE : Duration.ZERO,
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
    return work.addTo(
        status.leader().isPresent()
            ? new ElectionHealth(
                ElectionHealth.Condition.WELL, status.leader().get().id() + " leads")
            : new ElectionHealth(ElectionHealth.Condition.NO_LEADER, "no leader is known"));
  }

  @Override
  public Registration whileLeader(LeadershipTask task) {
    return register(() -> work.whileLeader(task));
  }

  @Override
  public Registration whileLeader(LeadershipTask task, OnFailure onFailure) {
    return register(() -> work.whileLeader(task, onFailure));
  }

  @Override
  public Registration whileLeaderOnce(LeadershipTask task) {
    return register(() -> work.whileLeaderOnce(task));
  }

  private Registration register(Supplier<Registration> add) {
    return locked(() -> {
      requireOpen();
      return add.get();
    });
  }

  @Override
  public ElectionSettings.Timing timing() {
    return ElectionSettings.Timing.LOCAL;
  }

  @Override
  public boolean runJobIfLeader(String name, LeadershipTask job) throws Exception {
    return work.calls().runJob(name, job);
  }

  @Override
  public Registration schedule(String name, Schedule schedule, ScheduledJob job) {
    return register(() -> work.schedule(name, schedule, job));
  }

  @Override
  public List<JobStatus> jobs() {
    return work.jobs();
  }

  @Override
  public NamedCounters namedCounters() {
    return work.addTo(NO_COUNTS)
        .with("shutdown-millis", shutdownMillis)
        .with("not-eligible-application", locked(() -> eligible) ? 0 : 1);
  }

  @Override
  public long runsCutShort() {
    return work.runsCutShort();
  }

  @Override
  public TaskStatus tasks() {
    return work.status();
  }

  @Override
  public Registration addListener(ElectionListener listener) {
    requireNonNull(listener, "listener");
    Subscription added = new Subscription(listener);
    change(() -> {
      requireOpen();
      listeners.add(added);
    });
    return added;
  }

  @Override
  public List<Member> updateMembers(List<Member> wanted, Duration timeout) {
    requireNonNull(wanted, "members");
    requireNonNull(timeout, "timeout");
    return locked(() -> {
      requireLeader();
      List<?> faults = MembershipRules.faults(wanted, 1);
      if (!faults.isEmpty()) {
        throw new ElectionException("the members were not changed: " + Abridged.errors(faults));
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
    if (!isLeader()) {
      throw new NotLeaderException("member '" + id + "' does not lead; call grant()", leader);
    }
  }

  private <T> T locked(Supplier<T> action) {
    lock.lock();
    try {
      return action.get();
    } finally {
      unlock();
    }
  }

  private void change(Runnable action) {
    lock.lock();
    try {
      action.run();
    } finally {
      unlock();
    }
    deliver();
  }

  private void unlock() {
    try {
      runQueue();
    } finally {
      lock.unlock();
    }
  }

  private void runQueue() {
    for (Runnable task = queue.poll(); task != null; task = queue.poll()) {
      task.run();
      changed.signalAll();
    }
  }

  private void deliverUnlocked() {
    unlock();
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

  private final class Host extends ManualHost {

    private boolean resigned;

    Host(Plan plan) {
      super(plan);
    }

    @Override
    public void execute(Runnable task) {
      if (lock.isHeldByCurrentThread()) {
        queue.add(task);
      } else {
        locked(() -> queue.add(task));
      }
    }

    /** Listeners and waits must not run within a task of the executor. */
    private void changeLater(Runnable action) {
      newPlatformThread("change", () -> change(action)).start();
    }

    @Override
    public Registration retryAfter(long delayNanos, OnFailure policy, Runnable task) {
      retries.add(task);
      return () -> retries.remove(task);
    }

    @Override
    public OptionalLong ticksDoneUntilNanos() {
      return otherLedUntilNanos;
    }

    @Override
    public Leadership leadership() {
      return new Term();
    }

    @Override
    public boolean holdsLease(long number) {
      return number > 0 && number == activeTerm;
    }

    /** The records stay in this process, as those of a sole voter do. */
    @Override
    public Members members() {
      long led = ledTerm;
      String voter = alone.members().getFirst().id();
      return new Members(voter, led, led > 0 ? Optional.of(voter) : Optional.empty(), alone);
    }

    @Override
    public CompletableFuture<Envelope> exchange(Member peer, Envelope request) {
      return CompletableFuture.failedFuture(
          new IllegalStateException("a manual election has no peers"));
    }

    @Override
    public void onWorkEnded(long number, boolean overran) {
      if (endingTerm == number) {
        endingTerm = 0;
        if (granted && eligible && !closed) {
          // A grant during the hand-over has waited for the jobs.
          changeLater(DefaultManualMember.this::leadIfPossible);
        }
      }
    }

    @Override
    public void onOverrun(ElectionEvent.TaskOverrun event) {
      events.add(event);
      if (!lock.hasWaiters(changed)) {
        changeLater(() -> {});
      }
    }

    @Override
    public void setHanging(boolean hanging) {}

    @Override
    public void setResigned(boolean now) {
      resigned = now;
      if (now && isLeader()) {
        changeLater(this::resign);
      }
    }

    private void resign() {
      if (resigned && isLeader()) {
        handOverTo(OTHER);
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
        listener.onEvent(host.now().wall(), event);
      } catch (Exception failure) {
        host.log(LogLevel.WARNING, "A listener failed on " + event, Optional.of(failure));
      }
    }

    @Override
    public void close() {
      listeners.remove(this);
    }
  }
}
