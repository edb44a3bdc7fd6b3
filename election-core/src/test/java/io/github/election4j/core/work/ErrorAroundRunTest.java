/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Schedule;
import io.github.election4j.core.app.TestThreads;
import io.github.election4j.core.driver.TestWork;
import io.github.election4j.core.log.LogLevel;
import io.github.election4j.core.platform.ManualPlatform;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The next leader waits for as long as this member reports a job as running, and a hand-over waits
 * for each registered run. So an error, as from a full heap, must leave neither behind.
 */
@DisplayName("An error in the library at the start or the end of a job's run")
class ErrorAroundRunTest {

  private static final Schedule AT_ONCE = Schedule.fixedDelay(Duration.ofHours(1));

  private final ManualPlatform platform = new ManualPlatform();
  private final TestThreads threads = TestThreads.on(platform);
  private final TestWork member =
      new TestWork(platform, threads, Duration.ofMinutes(5), input -> {}, event -> {});
  private final LeaderWork work = member.work;

  /** The timetable runs on the calling thread, so it is idle whenever the test continues. */
  @BeforeEach
  void lead() {
    member.hostStubs.put("tryPark", (_, _, _) -> false);
    member.hostStubs.put(
        "executeBlocking",
        (_, _, arguments) -> {
          ((Runnable) arguments[1]).run();
          return null;
        });
    var _ = work.schedule("manual", Schedule.every(Duration.ofDays(1)), run -> {});
    member.lead(1);
  }

  @AfterEach
  void close() {
    member.close();
    threads.shutdown();
  }

  private void failNext(String hostMethod) {
    member.hostStubs.put(
        hostMethod,
        (_, _, _) -> {
          member.hostStubs.remove(hostMethod);
          throw new OutOfMemoryError("for the test");
        });
  }

  private void assertNothingRuns() {
    assertFalse(work.hasScheduledRuns(), "the job counts as running");
    assertFalse(work.isAnyRunning(), "the run is still registered");
  }

  @Test
  @DisplayName("A scheduled run ends and releases the job's name even if that cannot be reported")
  void endOfScheduledRun() throws InterruptedException {
    member.holdsThreadsBack = true;
    var _ = work.schedule("job", AT_ONCE, run -> failNext("now"));
    assertTrue(work.hasScheduledRuns());

    Thread thread = member.heldBack.getFirst();
    thread.setUncaughtExceptionHandler((_, _) -> {});
    thread.start();
    thread.join();

    assertNothingRuns();
    member.stepDown();
    member.lead(2);
    assertTrue(work.hasScheduledRuns(), "the job does not start in the next term");
  }

  @Test
  @DisplayName("A scheduled run that cannot be prepared releases the job's name")
  void preparationOfScheduledRun() {
    failNext("guard");

    var _ = work.schedule("job", AT_ONCE, run -> {});

    assertFalse(member.hostStubs.containsKey("guard"), "no run was prepared");
    assertNothingRuns();
  }

  @Test
  @DisplayName("A scheduled run without a thread ends even if its failure cannot be logged")
  void scheduledRunWithoutThread() {
    member.isOutOfThreads = true;
    failNext("log");

    var _ = work.schedule("job", AT_ONCE, run -> {});

    assertFalse(member.hostStubs.containsKey("log"), "no failure was logged");
    assertNothingRuns();
  }

  @Test
  @DisplayName("A manual run ends if its start cannot be reported")
  void startOfManualRun() {
    failNext("executeBlocking");

    assertThrows(OutOfMemoryError.class, () -> work.calls().runJob("manual", run -> {}));

    assertNothingRuns();
  }

  @Test
  @DisplayName("A manual run ends even if its end cannot be reported")
  void endOfManualRun() {
    assertThrows(
        OutOfMemoryError.class, () -> work.calls().runJob("manual", run -> failNext("now")));

    assertNothingRuns();
  }

  @Test
  @DisplayName("A manual run ends even if its outcome cannot be determined")
  void outcomeOfManualRun() {
    // After the job's failure is logged, the outcome is the next thing that reads the clock.
    member.hostStubs.put(
        "log",
        (_, _, arguments) -> {
          if (arguments[0] == LogLevel.WARNING || arguments[0] == LogLevel.ERROR) {
            platform.failNextReading(new OutOfMemoryError("for the test"));
          }
          return null;
        });

    assertThrows(
        OutOfMemoryError.class,
        () ->
            work.calls()
                .runJob(
                    "manual",
                    run -> {
                      throw new IllegalStateException("for the test");
                    }));

    assertNothingRuns();
  }

  @Test
  @DisplayName("A refused manual run releases the job's name even if that cannot be reported")
  void refusalOfManualRun() {
    failNext("executeBlocking");

    assertThrows(
        OutOfMemoryError.class,
        () ->
            work.calls()
                .begin(
                    "manual",
                    run -> {
                      throw new OutOfMemoryError("for the test");
                    }));

    assertNothingRuns();
  }

  @Test
  @DisplayName("A refused manual run releases the job's name even if its thread cannot be returned")
  void threadOfRefusedManualRun() {
    TaskLauncher.Borrowed failing =
        new TaskLauncher.Borrowed() {
          @Override
          public void interrupt() {}

          @Override
          public boolean giveBack() {
            throw new OutOfMemoryError("for the test");
          }
        };

    assertThrows(
        OutOfMemoryError.class,
        () ->
            work.calls()
                .begin(
                    "manual",
                    run -> {
                      member.stepDown();
                      return failing;
                    }));

    assertFalse(work.hasScheduledRuns());
  }
}
