/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus;
import io.github.election4j.Schedule;
import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.Members;
import io.github.election4j.core.records.RecordCall;
import io.github.election4j.core.records.RecordCodec;
import io.github.election4j.core.records.RecordFile;
import io.github.election4j.core.records.RecordStore;
import io.github.election4j.core.records.Replication;
import io.github.election4j.core.records.TestRecords;
import io.github.election4j.core.schedule.FormerLeaders.Reply;
import io.github.election4j.wire.Configuration;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** The timetable of the member "a", in virtual time. Times are in milliseconds. */
abstract class PlayedTimetable {

  static final long MILLI = 1_000_000;
  static final long YEAR = Duration.ofDays(365).toMillis();

  /**
   * Starts close to {@code Long.MAX_VALUE}, so that the monotonic clock overflows 1.5 seconds into
   * a test.
   */
  static final long FIRST_NANOS = Long.MAX_VALUE - 1_500 * MILLI;

  record Run(String job, long started, long scheduled) {}

  final RecordStore store = new RecordStore(name -> true, RecordCodec.MAX_RECORDS_BYTES);
  OptionalLong ticksDoneUntilNanos = OptionalLong.empty();
  final Replication replication = new Replication(store, 1);
  final Map<String, JobState> states = new HashMap<>();
  OpenNames names = new OpenNames();
  final Map<String, Long> durations = new HashMap<>();
  final Map<StartedRun, Long> ends = new LinkedHashMap<>();
  final List<Run> runs = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();
  final List<String> notices = new ArrayList<>();
  final List<JobEvent.Kind> kinds = new ArrayList<>();

  /** The terms whose leaders can be asked about their runs. */
  final Set<Long> followedTerms = new HashSet<>();

  /** The times of the questions to former leaders. */
  final List<Long> questions = new ArrayList<>();

  Supplier<Reply> formerLeader = Reply.Silent::new;
  long questionTimeout = 1_000;
  long roundTrip;

  private final Map<Runnable, Long> replies = new LinkedHashMap<>();
  Timetable timetable = newTimetable();
  long term;
  long version = 1;
  long time;
  long wallOffset;
  long pollAt;
  long released = -1;
  boolean refusesStarts;

  /** Delivers the leader's messages, in the tests that have other voters. */
  Runnable exchange = () -> {};

  Timetable newTimetable() {
    names = new OpenNames();
    return new Timetable(store, replication, names, new Followed(), new Runner());
  }

  private boolean tryStart(StartedRun run) {
    if (refusesStarts) {
      return false;
    }
    assertTrue(ends.keySet().stream().noneMatch(other -> other.name().equals(run.name())));
    runs.add(new Run(run.name(), time, run.scheduledTime().toEpochMilli()));
    ends.put(run, time + durations.get(run.name()));
    return true;
  }

  private final class Followed implements FormerLeaders {
    @Override
    public boolean canAsk(long ledTerm) {
      return followedTerms.contains(ledTerm);
    }

    @Override
    public void ask(long ledTerm, Consumer<Reply> receiver) {
      questions.add(time);
      Reply reply = formerLeader.get();
      replies.put(
          () -> receiver.accept(reply),
          time + (reply instanceof Reply.Silent ? questionTimeout : roundTrip));
    }
  }

  private void deliverReplies() {
    for (Runnable reply : List.copyOf(replies.keySet())) {
      if (replies.get(reply) <= time) {
        replies.remove(reply);
        reply.run();
        pollAt = time;
      }
    }
  }

  private final class Runner implements Timetable.Runner {
    @Override
    public void release() {
      assertEquals(Map.of(), ends);
      released = time;
    }

    @Override
    public void onStuck(StartedRun run, Duration taken) {
      warn(run.name(), "is stuck after " + taken.toSeconds());
    }

    @Override
    public void onOldRunAwaited(String name, String member) {
      warn(name, "waits for " + member);
    }

    @Override
    public void onOldRunIgnored(String name, String member) {
      warn(name, "ignores " + member);
    }

    @Override
    public void onScheduleFailed(String name, Throwable failure, Duration delay) {
      warn(name, "fails for " + delay.toSeconds());
    }

    @Override
    public void onScheduleRecovered(String name) {
      warn(name, "recovers");
    }

    @Override
    public long batchNanos() {
      return states.size() * 2_000L;
    }

    @Override
    public OptionalLong ticksDoneUntilNanos() {
      return ticksDoneUntilNanos;
    }

    @Override
    public void setStalled(boolean stalled) {
      warnings.add("stalled " + stalled);
    }

    @Override
    public void report(JobEvent event) {
      kinds.add(event.kind());
      (event.kind().isWarning() ? warnings : notices).add(event.job() + " " + event.detail());
    }

    private void warn(String name, String text) {
      warnings.add(name + " " + text);
    }
  }

  static long nanos(long millis) {
    return FIRST_NANOS + millis * MILLI;
  }

  Now now() {
    return new Now(nanos(time), Instant.ofEpochMilli(time + wallOffset));
  }

  static Schedule every(long millis) {
    return Schedule.every(Duration.ofMillis(millis));
  }

  static Schedule delayed(long millis) {
    return Schedule.fixedDelay(Duration.ofMillis(millis));
  }

  void add(String job, Schedule schedule, long duration) {
    durations.put(job, duration);
    states.put(job, new JobState(job, schedule, nanos(time), Instant.MIN, this::tryStart));
    timetable.add(states.get(job), now());
    pollAt = time;
  }

  void lead() {
    leadSince(time);
  }

  /**
   * Simulates a leader that was elected at the time {@code gained} and finishes reading the job
   * records now.
   */
  void leadSince(long gained) {
    timetable.lead(++term, nanos(gained), now());
    read();
  }

  void read() {
    replication.update(
        new Members("a", term, Optional.of("a"), TestRecords.voters(version, "a")),
        nanos(time),
        now().wall());
    pollAt = time;
  }

  /**
   * Simulates a crash and restart. The job records survive, but the registered jobs and the runs in
   * progress are lost.
   */
  void crash() {
    ends.clear();
    timetable = newTimetable();
  }

  /** Begins a leadership whose member has missed a term and two changes of the configuration. */
  void leadInDoubt() {
    term++;
    version += 2;
    lead();
  }

  StartedRun call(String job) {
    return new StartedRun(states.get(job), StartedRun.Cause.CALL, term, now().wall(), now());
  }

  StartedRun acquireCall(String job) {
    StartedRun run = call(job);
    assertTrue(names.tryAcquire(run));
    return run;
  }

  void runByHand(String job, long millis) {
    StartedRun run = acquireCall(job);
    timetable.onCallStarted(run);
    ends.put(run, time + millis);
  }

  void handOver() {
    handOver(time + 13_500);
  }

  void handOver(long interruptAt) {
    timetable.beginHandOver(nanos(time), nanos(interruptAt));
    timetable.onOtherWorkEnded();
    pollAt = time;
  }

  void endRuns(JobStatus.Outcome outcome, LongPredicate isDue) {
    for (StartedRun run : List.copyOf(ends.keySet())) {
      if (isDue.test(ends.get(run))) {
        ends.remove(run);
        timetable.onRunEnded(run, outcome, now());
        pollAt = time;
      }
    }
  }

  void passTo(long end) {
    for (; time < end; time++) {
      endRuns(JobStatus.Outcome.SUCCEEDED, at -> at == time);
      deliverReplies();
      while (pollAt <= time) {
        pollAt = time + Math.ceilDiv(timetable.poll(now()), MILLI);
        exchange.run();
        deliverReplies();
      }
    }
  }

  List<Long> starts(String job) {
    return runs.stream().filter(run -> run.job().equals(job)).map(Run::started).toList();
  }

  List<Long> ticks(String job) {
    return runs.stream().filter(run -> run.job().equals(job)).map(Run::scheduled).toList();
  }

  static Schedule seconds(AtomicInteger calls) {
    return Schedule.of(
        after -> {
          calls.incrementAndGet();
          return after.withNano(0).plusSeconds(1);
        },
        ZoneOffset.UTC);
  }

  /** Makes the next write of a record throw, as it may with a full heap. */
  void failNextWrite() {
    AtomicBoolean isFull = new AtomicBoolean(true);
    store.restore(
        new RecordFile() {
          @Override
          public void onChanged(Duration interval) {
            if (isFull.getAndSet(false)) {
              throw new OutOfMemoryError("for the test");
            }
          }
        });
  }

  JobRecord recordOf(String job) {
    return store.find(job).orElseThrow();
  }

  /** Begins a leadership with the second voter "b", whose calls {@code voter} answers. */
  void leadWith(Consumer<RecordCall> voter) {
    leadWith(voter, TestRecords.voters(1, "a", "b"));
  }

  void leadWith(Consumer<RecordCall> voter, Configuration configuration) {
    timetable.lead(++term, nanos(time), now());
    Members own = new Members("a", term, Optional.of("a"), configuration);
    exchange =
        () -> {
          replication.update(own, nanos(time), now().wall());
          replication.poll(own, nanos(time), voter.andThen(call -> pollAt = time));
          replication.update(own, nanos(time), now().wall());
        };
    pollAt = time;
  }
}
