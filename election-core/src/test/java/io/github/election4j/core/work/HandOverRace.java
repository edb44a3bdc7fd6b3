/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobCutShortException;
import io.github.election4j.Role;
import io.github.election4j.Schedule;
import io.github.election4j.core.app.TestThreads;
import io.github.election4j.core.driver.TestWork;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.testkit.Await;
import java.time.Duration;
import java.time.Instant;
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

  private static final Duration GRACE = Duration.ofMillis(20);

  private final TestThreads fixture = TestThreads.on(SystemPlatform.INSTANCE);
  private final TestWork member =
      new TestWork(new PreemptedClock(), fixture, GRACE, this::onWorkEnded, event -> {});

  private volatile long releasedTerm;
  private volatile long workedTerm;
  private volatile boolean over;
  private volatile Optional<String> violation = Optional.empty();

  /** Runs this many hand-overs, and returns the first violation, if any. */
  @Override
  public Optional<String> apply(int handOvers) {
    Thread caller = Thread.ofPlatform().daemon().start(this::call);
    for (int round = 1; round <= handOvers && violation.isEmpty(); round++) {
      long term = round;
      if (round == handOvers * 3 / 4) {
        member.work.schedule("poller", Schedule.fixedDelay(Duration.ZERO), run -> work(run.term()));
      }
      member.lead(term);
      spinUntil(() -> workedTerm >= term);
      member.beginHandOver();
      member.reportEndOf(term);
      spinUntil(() -> member.view.current().role() == Role.FOLLOWER);
    }
    over = true;
    Await.until("the caller has ended", () -> !caller.isAlive());
    member.close();
    fixture.shutdown();
    return violation;
  }

  private void onWorkEnded(Input input) {
    if (input instanceof Input.TasksEnded ended) {
      releasedTerm = ended.term();
    }
    member.stepDown();
  }

  private void call() {
    CallTrigger calls = member.work.calls();
    while (!over) {
      try {
        if (!calls.runJob("call", job -> work(job.term()))) {
          LockSupport.parkNanos(1_000);
        }
      } catch (JobCutShortException graceWasOver) {
        // Even this job must not work after a release.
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
      LockSupport.parkNanos(1_000);
    }
  }

  /** A reader reads the lease and then the clock, so a whole hand-over can pass in between. */
  private static final class PreemptedClock implements Clock {

    @Override
    public long nanoTime() {
      if (ThreadLocalRandom.current().nextInt(4) == 0) {
        LockSupport.parkNanos(20_000);
      }
      return System.nanoTime();
    }

    @Override
    public Instant wallTime() {
      return Instant.now();
    }
  }
}
