/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobCutShortException;
import io.github.election4j.Leadership;
import io.github.election4j.Schedule;
import io.github.election4j.core.app.CallerThread;
import io.github.election4j.core.app.TestThreads;
import io.github.election4j.core.app.ThreadTaskLauncher;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.testkit.Await;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;

/**
 * Races calls and a poller against hand-overs, on real threads. The simulations run on one thread,
 * so they cannot show whether a run registers before it reads the lease. Public, because a planted
 * fault loads a copy of this class.
 */
public final class HandOverRace implements IntFunction<Optional<String>> {

  private static final Duration GRACE = Duration.ofMillis(2);

  private volatile long validTerm;
  private volatile long handingOverTerm;
  private volatile long releasedTerm;
  private volatile long workedTerm;
  private volatile boolean over;
  private volatile Optional<String> violation = Optional.empty();

  /** Returns the first violation in so many hand-overs. */
  @Override
  public Optional<String> apply(int handOvers) {
    TestThreads fixture = TestThreads.on(SystemPlatform.INSTANCE);
    SerialExecutor executor = new SerialExecutor(fixture.scheduler(), fixture.log());
    TaskTracker tasks =
        new TaskTracker(
            DriverParts.context(SystemPlatform.INSTANCE, fixture, executor, GRACE, this::onEnded),
            () -> false,
            new ThreadTaskLauncher(fixture.threads()),
            event -> {},
            (staysOut, hangs) -> {},
            () -> {});
    Thread caller = Thread.ofPlatform().daemon().start(() -> call(tasks, fixture));
    for (int round = 1; round <= handOvers && violation.isEmpty(); round++) {
      long term = round;
      if (round == handOvers * 3 / 4) {
        tasks
            .scheduled()
            .add("poller", Schedule.fixedDelay(Duration.ZERO), run -> work(run.term()));
      }
      validTerm = term;
      executor.execute(() -> tasks.startAll(new Term(term)));
      spinUntil(() -> workedTerm >= term);
      executor.execute(
          () -> {
            handingOverTerm = term;
            validTerm = 0;
            tasks.stopAll();
            tasks.reportEndOf(term);
          });
      spinUntil(() -> validTerm == 0 && handingOverTerm == 0);
    }
    over = true;
    Await.until("the caller has ended", () -> !caller.isAlive());
    executor.execute(tasks::close);
    fixture.shutdown();
    return violation;
  }

  private void onEnded(Input input) {
    if (input instanceof Input.TasksEnded ended) {
      releasedTerm = ended.term();
    }
    handingOverTerm = 0;
  }

  private void call(TaskTracker tasks, TestThreads fixture) {
    while (!over) {
      try {
        Leadership current = new Term(Math.max(1, validTerm));
        if (!tasks
            .calls()
            .runJob(
                "call",
                job -> work(job.term()),
                current,
                () -> new CallerThread(fixture.threads()))) {
          Thread.yield();
        }
      } catch (JobCutShortException graceWasOver) {
        // The release still had to wait for this job.
      } catch (Exception unexpected) {
        violation = Optional.of("a call threw " + unexpected);
      }
    }
  }

  private void work(long term) {
    workedTerm = term;
    if (releasedTerm >= term) {
      violation = Optional.of("a run of term " + term + " works after the release");
    }
  }

  private static void spinUntil(BooleanSupplier done) {
    long end = System.nanoTime() + Await.TIMEOUT.toNanos();
    while (!done.getAsBoolean()) {
      assertTrue(System.nanoTime() - end < 0, "the hand-over is stuck");
      Thread.yield();
    }
  }

  private final class Term implements Leadership {

    private final long term;

    Term(long term) {
      this.term = term;
    }

    @Override
    public long term() {
      return term;
    }

    /** Delays its answer, as a preemption would, so that a whole hand-over can pass meanwhile. */
    @Override
    public boolean isValid() {
      boolean valid = validTerm == term;
      if (valid && ThreadLocalRandom.current().nextInt(4) == 0) {
        LockSupport.parkNanos(20_000);
      }
      return valid;
    }

    @Override
    public boolean isHandingOver() {
      return handingOverTerm == term;
    }

    @Override
    public Duration remaining() {
      return isValid() ? Duration.ofSeconds(1) : Duration.ZERO;
    }
  }
}
