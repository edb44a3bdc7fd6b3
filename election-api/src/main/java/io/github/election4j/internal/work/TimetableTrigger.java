/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import static java.util.Objects.requireNonNull;

import io.github.election4j.JobStatus;
import io.github.election4j.JobStatus.Outcome;
import io.github.election4j.Leadership;
import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledJob;
import io.github.election4j.ScheduledRun;
import io.github.election4j.internal.records.Members;
import io.github.election4j.internal.records.RecordCodec;
import io.github.election4j.internal.records.RecordStore;
import io.github.election4j.internal.records.Replication;
import io.github.election4j.internal.schedule.JobEvent;
import io.github.election4j.internal.schedule.JobNames;
import io.github.election4j.internal.schedule.LegacyMembers;
import io.github.election4j.internal.schedule.Now;
import io.github.election4j.internal.schedule.StartedRun;
import io.github.election4j.internal.schedule.Timetable;
import io.github.election4j.internal.work.RunRegistry.Group;
import io.github.election4j.internal.work.WorkHost.Level;
import io.github.election4j.wire.Envelope;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Starts the runs that the {@link Timetable} chooses.
 *
 * <p>The timetable calls functions of the application, and a thousand runs may start at once. So it
 * is confined to {@link #worker}, which no lease depends on, and the executor only sends it events.
 * The same holds for the records of the jobs.
 */
final class TimetableTrigger implements RunRegistry.Holder {

  private final WorkHost host;
  private final RunRegistry registry;
  private final TaskLauncher launcher;
  private final Outcomes outcomes;
  private final LegacyMembers legacy;
  private final JobNames names;
  private final OpenNames openNames = new OpenNames();
  private final RecordStore store;
  private final BatchWorker worker;
  private final RecordExchange exchange;

  /** False until this member has a job or gets an envelope. The worker has no work until then. */
  private volatile boolean inUse;

  /** The latest leadership, until it has a hold. Only the executor writes it. */
  private volatile Optional<Gain> unheld = Optional.empty();

  /** Only the worker writes it. */
  private volatile boolean stalled;

  // Confined to the worker.
  private final Replication replication;
  private final Timetable timetable;
  private final Map<String, Job> jobs = new HashMap<>();
  private final Map<StartedRun, Run> runs = new HashMap<>();
  private Optional<Group> held = Optional.empty();

  private record Gain(Leadership leadership, long nanos) {}

  TimetableTrigger(
      WorkHost host,
      RunRegistry registry,
      TaskLauncher launcher,
      Outcomes outcomes,
      LegacyMembers legacy) {
    this.host = host;
    this.registry = registry;
    this.launcher = launcher;
    this.outcomes = outcomes;
    this.legacy = legacy;
    int batchBytes =
        RecordCodec.maxRecordsBytes(host.maxEnvelopeBodyBytes().orElse(Envelope.MAX_BODY_BYTES));
    names = new JobNames(batchBytes);
    store = new RecordStore(names::contains, batchBytes);
    worker = new BatchWorker(host, "jobs", this::poll);
    replication = new Replication(store, legacy::onLegacyLeader);
    timetable = new Timetable(store, replication, legacy, new Runner());
    exchange = new RecordExchange(host, worker, replication, () -> update(host.now()));
  }

  // ---- for any thread

  Registration add(String name, Schedule schedule, ScheduledJob work) {
    Now added = host.now();
    names.add(name, schedule, added.wall());
    Job job = new Job(name, work);
    inUse = true;
    exchange.warnIfNoEnvelopes();
    worker.submit(
        () -> {
          jobs.put(name, job);
          timetable.add(name, schedule, added.nanos(), host.now());
        });
    // Read after the name was added. The executor writes it, and then reads the names.
    if (unheld.isPresent()) {
      host.execute(this::holdIfLeading);
    }
    return job;
  }

  /**
   * Empty if a run under that name is under way, and it or this call belongs to a scheduled job.
   */
  Optional<NameUse> tryUse(String name, long term) {
    if (!names.contains(name)) {
      return openNames.tryShare(name)
          ? Optional.of(() -> openNames.unshare(name))
          : Optional.empty();
    }
    Now now = host.now();
    StartedRun run = new StartedRun(name, StartedRun.Cause.CALL, term, now.wall(), now);
    return openNames.tryAcquire(run) ? Optional.of(new RunByHand(run)) : Optional.empty();
  }

  private void onRunEnded(StartedRun run, Outcome outcome) {
    Now now = host.now();
    long slackNanos = run.cause() == StartedRun.Cause.TICK ? Timetable.batchNanos(names.size()) : 0;
    worker.submitWithin(
        slackNanos,
        () -> {
          // The worker may be faster than the release below, and start the next run.
          openNames.release(run);
          runs.remove(run);
          outcomes.onRunEnded(run);
          timetable.onRunEnded(run, outcome, now);
        });
    // After the event is queued, so that the timetable learns of this end before the next start.
    openNames.release(run);
  }

  /** Why no scheduled job can start, for health; empty if they can. */
  Optional<String> obstacle() {
    if (worker.isInBatchFor(Timetable.MIN_STUCK_NANOS)) {
      return Optional.of("no job starts, because the function of a schedule does not return");
    }
    return stalled
        ? Optional.of(
            "no tick starts, because too few voters confirm its record. "
                + RecordExchange.CHECK_TRANSPORT)
        : Optional.empty();
  }

  /** What scheduled jobs lose with this member's transport, for health; empty if nothing. */
  Optional<String> limitation() {
    return isEmpty() ? Optional.empty() : exchange.limitation();
  }

  boolean isEmpty() {
    return names.isEmpty();
  }

  List<JobStatus> list() {
    return names.list(store, host.now().wall(), !legacy.wasPredecessor());
  }

  CompletableFuture<Envelope> answer(Envelope request) {
    inUse = true;
    return exchange.answer(request);
  }

  void onMembersChanged() {
    if (inUse) {
      worker.submit(() -> {});
    }
  }

  void onPeerRestarted(String id) {
    if (inUse) {
      worker.submit(() -> replication.onPeerRestarted(id));
    }
  }

  // ---- in the executor

  void onLeadershipGained(Leadership leadership) {
    unheld = Optional.of(new Gain(leadership, host.nanoTime()));
    holdIfLeading();
  }

  /** An election without scheduled jobs takes no hold, so its hand-over waits for no worker. */
  private void holdIfLeading() {
    Optional<Gain> gain = unheld.filter(latest -> host.holdsLease(latest.leadership().term()));
    if (gain.isEmpty()) {
      unheld = Optional.empty();
    } else if (!isEmpty()) {
      unheld = Optional.empty();
      Group group = registry.groupOf(gain.get().leadership(), true);
      group.hold(this);
      worker.submit(
          () -> {
            held = Optional.of(group);
            timetable.lead(group.leadership.term(), gain.get().nanos(), host.now());
          });
    }
  }

  @Override
  public void onHandOverBegun(long interruptNanos) {
    long nowNanos = host.nanoTime();
    worker.submit(() -> timetable.beginHandOver(nowNanos, interruptNanos));
  }

  @Override
  public void onOtherRunsEnded() {
    worker.submit(timetable::onOtherWorkEnded);
  }

  @Override
  public void onHoldLost() {
    worker.submit(() -> {});
  }

  // ---- on the worker

  private Members update(Now now) {
    Members members = host.members();
    // After the members were read, so that the claims of a term are retracted before the next read.
    if (held.isPresent() && !held.get().isHeld()) {
      held = Optional.empty();
      timetable.stop(now);
    }
    if (replication.update(members, now.nanos(), now.wall())) {
      timetable.onRead();
    }
    return members;
  }

  private void poll() {
    Now now = host.now();
    Members members = update(now);
    long waitNanos = timetable.poll(now);
    waitNanos = Math.min(waitNanos, exchange.poll(members, now.nanos()));
    if (waitNanos != Long.MAX_VALUE) {
      worker.wakeAt(now.nanos() + Math.max(0, waitNanos));
    }
  }

  private final class Runner implements Timetable.Runner {

    @Override
    public boolean isNameInUse(String name) {
      return openNames.isOpen(name);
    }

    @Override
    public boolean tryStart(StartedRun run) {
      worker.expectTask();
      Job job = requireNonNull(jobs.get(run.name()));
      boolean started = openNames.tryAcquire(run) && job.tryStart(held.orElseThrow(), run);
      if (started) {
        runs.put(run, job.latest().orElseThrow());
      } else {
        openNames.release(run);
      }
      return started;
    }

    @Override
    public void onStuck(StartedRun run, Duration taken) {
      outcomes.onStuck(run, taken, requireNonNull(runs.get(run)).stack());
    }

    @Override
    public void onScheduleFailed(String name, Throwable failure, Duration delay) {
      outcomes.onScheduleFailed(name, held.orElseThrow().leadership.term(), failure, delay);
    }

    @Override
    public void onScheduleRecovered(String name) {
      outcomes.onScheduleRecovered(name);
    }

    @Override
    public void setStalled(boolean isStalled) {
      stalled = isStalled;
      if (isStalled) {
        String topic =
            "No tick of a scheduled job can start, because too few voters confirm its record";
        host.log(
            Level.WARNING,
            host.leadership().term(),
            topic,
            topic + ". " + RecordExchange.CHECK_TRANSPORT + ".",
            exchange.lastFailure());
      }
    }

    @Override
    public void release() {
      held.orElseThrow().releaseHold();
    }

    @Override
    public void report(JobEvent event) {
      if (event.kind().isUnfinished()) {
        outcomes.onUnfinished();
      }
      host.log(event);
    }
  }

  private final class Job extends Registered {

    private final String name;
    private final ScheduledJob work;
    private volatile Optional<StartedRun> current = Optional.empty();

    /** The outcome of {@link #current}, from its thread to {@link #onEnded}. */
    private volatile Outcome outcome = Outcome.FAILED;

    Job(String name, ScheduledJob work) {
      super(launcher, Optional.of(name));
      this.name = name;
      this.work = work;
    }

    boolean tryStart(Group group, StartedRun run) {
      current = Optional.of(run);
      outcome = Outcome.FAILED;
      return launch(group);
    }

    @Override
    void execute(Run run) throws Exception {
      if (!run.isCutShort()) {
        work.run(new JobRun(run, current.orElseThrow().scheduledTime()));
      }
    }

    @Override
    void onReturned(Run run, Optional<Throwable> thrown) {
      outcome = outcomes.onJobEnded(run, Optional.of(name), thrown, true).outcome();
    }

    @Override
    void onEnded(Run run) {
      onRunEnded(current.orElseThrow(), outcome);
    }

    @Override
    void onCancelled() {
      outcomes.forgetJob(name);
      // Before the name is free, so that the worker removes this job before it adds another.
      worker.submit(
          () -> {
            jobs.remove(name);
            timetable.remove(name);
          });
      names.remove(name);
    }
  }

  /** A call with the name of a scheduled job, which counts as a run of that job. */
  private final class RunByHand implements NameUse {
    private final StartedRun started;

    RunByHand(StartedRun started) {
      this.started = started;
    }

    @Override
    public boolean isScheduled() {
      return true;
    }

    @Override
    public void onRefused() {
      openNames.release(started);
    }

    @Override
    public void onStarted(Run run) {
      worker.submit(
          () -> {
            runs.put(started, run);
            timetable.onCallStarted(started);
          });
    }

    @Override
    public void onEnded(Outcome outcome) {
      onRunEnded(started, outcome);
    }
  }

  private record JobRun(Run run, Instant scheduledTime) implements ScheduledRun {

    @Override
    public long term() {
      return run.term();
    }

    @Override
    public boolean isValid() {
      return !run.isCutShort();
    }

    @Override
    public boolean isHandingOver() {
      return run.isHandingOver();
    }
  }
}
