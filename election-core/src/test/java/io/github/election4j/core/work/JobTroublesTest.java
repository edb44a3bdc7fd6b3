/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionHealth;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.core.app.TestThreads;
import io.github.election4j.core.driver.TestWork;
import io.github.election4j.core.log.LogLevel;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.internal.engine.ElectionPlan.UserThreads;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real threads, on clocks that the test can set ahead. */
@DisplayName("Jobs that fail or are stuck")
class JobTroublesTest {
  private static final ElectionHealth WELL =
      new ElectionHealth(ElectionHealth.Condition.WELL, "it leads");
  private static final Schedule OFTEN = Schedule.fixedDelay(Duration.ofMillis(1));

  private final AtomicLong aheadNanos = new AtomicLong();
  private final Semaphore finish = new Semaphore(0);
  private final TestThreads threads = TestThreads.on(SystemPlatform.INSTANCE);
  private final TestWork member =
      new TestWork(new AheadClock(), threads, Duration.ofHours(1), input -> {}, event -> {});
  private final LeaderWork work = member.work;

  private final class AheadClock implements Clock {
    @Override
    public long nanoTime() {
      return System.nanoTime() + aheadNanos.get();
    }

    @Override
    public Instant wallTime() {
      return Instant.now().plusNanos(aheadNanos.get());
    }
  }

  /** Advances by 100 ms at each reading, and not with real time. */
  private static final class CountingClock implements Clock {
    private final AtomicLong readings = new AtomicLong();

    @Override
    public long nanoTime() {
      return Duration.ofMillis(100).toNanos() * readings.incrementAndGet();
    }

    @Override
    public Instant wallTime() {
      return Instant.EPOCH.plusNanos(nanoTime());
    }
  }

  @AfterEach
  void close() {
    finish.release(100);
    member.close();
    threads.shutdown();
  }

  private void awaitHealth(String detail) {
    Await.until(
        detail,
        () -> work.addTo(WELL).equals(new ElectionHealth(WELL.condition(), detail)),
        () -> work.addTo(WELL));
  }

  private long stuckCount() {
    return work.addTo(new ManualElection("a").status().counters()).byName().get("jobs-stuck");
  }

  private void waitForPartner() {
    finish.acquireUninterruptibly();
  }

  @Test
  @DisplayName(
      "A stuck job is logged once with its stack trace, and appears in the health report"
          + " until its run ends")
  void stuck() {
    work.schedule("sync", OFTEN, run -> waitForPartner());
    member.lead(1);
    Await.until("it runs", finish::hasQueuedThreads);

    aheadNanos.set(Duration.ofSeconds(21).toNanos());

    awaitHealth("it leads; job 'sync' is stuck");
    Await.until("it is logged", () -> !member.log.isEmpty());
    TestWork.Line warning = member.log.getFirst();
    assertEquals(LogLevel.WARNING, warning.level());
    assertTrue(warning.text().startsWith("Job 'sync' seems to be stuck"), warning::text);
    assertTrue(
        Stream.of(warning.cause().orElseThrow().getStackTrace())
            .anyMatch(frame -> frame.getMethodName().equals("waitForPartner")));
    assertFalse(warning.text().contains("platform-threads"), warning::text);
    assertEquals(1, stuckCount());
    finish.release();
    awaitHealth("it leads");
    assertEquals(0, stuckCount());
    assertEquals(1, member.log.stream().filter(line -> line.level() != LogLevel.INFO).count());
  }

  @ParameterizedTest
  @EnumSource(UserThreads.class)
  @DisplayName(
      "If a run's thread has not begun, the warning advises platform-threads instead of timeouts,"
          + " but only for a virtual thread")
  void threadHasNotBegun(UserThreads kind) {
    TestThreads own = TestThreads.on(SystemPlatform.INSTANCE, kind);
    TestWork starved =
        new TestWork(new AheadClock(), own, Duration.ofHours(1), input -> {}, event -> {});
    starved.holdsThreadsBack = true;
    try {
      starved.work.schedule("sync", OFTEN, run -> {});
      starved.lead(1);
      Await.until("the run has a thread", () -> !starved.heldBack.isEmpty());

      aheadNanos.set(Duration.ofSeconds(21).toNanos());

      Await.until("it is logged", () -> !starved.log.isEmpty());
      String warning = starved.log.getFirst().text();
      boolean virtual = kind == UserThreads.VIRTUAL;
      assertEquals(virtual, warning.matches(".*has not begun.*platform-threads.*"), warning);
      assertEquals(!virtual, warning.contains("a timeout"), warning);
    } finally {
      starved.holdsThreadsBack = false;
      starved.heldBack.forEach(own.threads()::start);
      starved.close();
      own.shutdown();
    }
  }

  @Test
  @DisplayName("A job whose run throws is logged as an error, and appears in the health report")
  void fails() {
    work.schedule(
        "bill",
        Schedule.fixedDelay(Duration.ofDays(1)),
        run -> {
          throw new IOException("a secret");
        });
    member.lead(1);

    awaitHealth("it leads; job 'bill' has failed with java.io.IOException: see the log");
    Await.until("it is logged", () -> !member.log.isEmpty());
    assertEquals(LogLevel.ERROR, member.log.getFirst().level());
    assertTrue(member.log.getFirst().text().startsWith("Job 'bill' failed"));
  }

  @Test
  @DisplayName("A job that closes its registration and then throws does not count as failing")
  void givesUp() {
    CompletableFuture<Registration> registration = new CompletableFuture<>();
    registration.complete(
        work.schedule(
            "bill",
            OFTEN,
            run -> {
              registration.join().close();
              throw new IOException("gives up");
            }));
    member.lead(1);

    Await.until("the failure is counted", () -> work.status().failures() == 1);
    assertFalse(work.status().failing());
    assertEquals(WELL, work.addTo(WELL));
  }

  @Test
  @DisplayName("The warning of a stall has the cause of that stall, and not of an earlier one")
  void causeOfStall() {
    TestWork pair =
        new TestWork(new CountingClock(), threads, Duration.ofHours(1), input -> {}, event -> {});
    IOException refused = new IOException("refused");
    try {
      pair.work.schedule("sync", OFTEN, run -> {});
      pair.peer = Optional.of(() -> CompletableFuture.failedFuture(refused));
      pair.lead(1);
      assertEquals(Optional.of(refused), awaitStall(pair, 1).cause());

      pair.peer = Optional.of(CompletableFuture::new);
      pair.stepDown();
      pair.lead(2);
      assertEquals(Optional.empty(), awaitStall(pair, 2).cause());
    } finally {
      pair.close();
    }
  }

  private static TestWork.Line awaitStall(TestWork leader, int number) {
    Supplier<List<TestWork.Line>> stalls =
        () -> leader.log.stream().filter(line -> line.text().startsWith("No tick")).toList();
    Await.until(
        "stall " + number,
        () -> {
          leader.work.onMembersChanged(); // Wakes the worker, whose poll advances the clock.
          return stalls.get().size() >= number;
        });
    return stalls.get().get(number - 1);
  }

  /** A schedule that runs {@code trouble} when the leader calls it, but not during registration. */
  private Schedule troubledBy(Runnable trouble) {
    Thread registering = Thread.currentThread();
    return Schedule.of(
        after -> {
          if (!Thread.currentThread().equals(registering)) {
            trouble.run();
          }
          return after.withNano(0).plusSeconds(1);
        },
        ZoneOffset.UTC);
  }

  @Test
  @DisplayName(
      "A job is reported as failing while its schedule function throws, and runs again once the"
          + " function stops throwing")
  void functionThrows() {
    AtomicBoolean broken = new AtomicBoolean(true);
    work.schedule(
        "sync",
        troubledBy(() -> Objects.checkIndex(broken.get() ? 1 : 0, 1)),
        run -> waitForPartner());
    member.lead(1);

    awaitHealth(
        "it leads; the schedule of job 'sync' has failed with java.lang.IndexOutOfBoundsException:"
            + " see the log");
    assertTrue(work.status().failing());
    broken.set(false);
    Await.until("it runs", finish::hasQueuedThreads);
    assertFalse(work.status().failing());
  }

  @Test
  @DisplayName("A LinkageError that fails the member is logged with its stack")
  void linkageError() {
    LinkageError error = new NoClassDefFoundError("Missing");

    member
        .host
        .guard(() -> {
          throw error;
        })
        .run();

    assertEquals(
        List.of(error), member.log.stream().flatMap(line -> line.cause().stream()).toList());
  }

  @Test
  @DisplayName("A schedule function that never returns appears in the health report")
  void functionBlocks() {
    work.schedule("sync", troubledBy(this::waitForPartner), run -> {});
    member.lead(1);
    Await.until("the function blocks", finish::hasQueuedThreads);

    aheadNanos.set(Duration.ofSeconds(21).toNanos());

    awaitHealth("it leads; no job starts, because the function of a schedule does not return");
    assertEquals(1, stuckCount());
  }

  @Test
  @DisplayName(
      "A running job is interrupted immediately if the leader cancels the remaining grace period"
          + " during a hand-over")
  void noGrace() {
    work.schedule("report", OFTEN, run -> finish.acquire());
    member.lead(1);
    Await.until("it runs", finish::hasQueuedThreads);
    assertFalse(CompletableFuture.supplyAsync(work::endGrace, member.executor::execute).join());
    member.beginHandOver();

    member.executor.execute(work::endGrace);

    Await.until("it has ended", () -> !work.isAnyRunning());
    assertEquals(1, work.runsCutShort());
    // The next leader has waited for this run.
    assertFalse(warningOfInterrupt().contains("overlap"), this::warningOfInterrupt);
  }

  @Test
  @DisplayName(
      "The warning about a run that has outlasted its lease names the overlap and its remedy")
  void outlastsLease() {
    work.schedule("report", OFTEN, run -> finish.acquireUninterruptibly());
    member.lead(1);
    Await.until("it runs", finish::hasQueuedThreads);

    member.stepDown();
    member.executor.execute(finish::release);

    Await.until("it has ended", () -> !work.isAnyRunning());
    // A call of runJobIfLeader gets the same warning. It would give up at each hand-over if it
    // followed advice to check its own isValid(), so the advice must name ScheduledRun.
    for (String part : List.of("overlap", "fencing token", "ScheduledRun.isValid()", "throw")) {
      assertTrue(warningOfInterrupt().contains(part), this::warningOfInterrupt);
    }
  }

  private String warningOfInterrupt() {
    return member.log.stream()
        .map(TestWork.Line::text)
        .filter(text -> text.contains("was interrupted in term"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  @DisplayName(
      "A new leader that finds 600 unfinished job runs limits its logging, and reports the last 100"
          + " runs in a single summary line")
  void manyUnfinishedRuns() {
    AtomicInteger started = new AtomicInteger();
    for (int job = 0; job < 600; job++) {
      work.schedule(
          "job-" + job,
          OFTEN,
          run -> {
            started.incrementAndGet();
            new CountDownLatch(1).await();
          });
    }
    member.lead(1);
    Await.until(
        "all runs are recorded",
        () ->
            started.get() == 600
                && work.jobs().stream().allMatch(job -> job.running().isPresent()));
    member.stepDown();
    Await.until("all runs have ended", () -> !work.isAnyRunning());
    member.lead(2);

    Await.until(
        "the summary is logged",
        () ->
            member.log.stream()
                .anyMatch(line ->
                    line.text().startsWith("100 more unfinished")
                        && line.text().contains("jobs()")));
  }

  @Test
  @DisplayName(
      "With atLeastOnceWithin(), a job run for which no thread can be started is recorded as"
          + " failed and is retried")
  void noThread() {
    member.isOutOfThreads = true;
    ZonedDateTime tick = ZonedDateTime.now(ZoneOffset.UTC).minusMinutes(1);
    Schedule once = Schedule.of(after -> after.isBefore(tick) ? tick : null, ZoneOffset.UTC);
    work.schedule("report", once.atLeastOnceWithin(Duration.ofHours(1)), run -> {});
    member.lead(1);
    Await.until("the start has failed", () -> work.status().failing());

    member.isOutOfThreads = false;
    Await.until("the run is repeated", () -> work.jobs().getFirst().lastSuccess().isPresent());
    assertEquals(
        tick.toInstant(), work.jobs().getFirst().latestRun().orElseThrow().scheduledTime());
  }

  @Test
  @DisplayName("A job keeps the thread locals of its registration after a thread could not start")
  void threadLocalsAfterNoThread() {
    InheritableThreadLocal<String> tenant = new InheritableThreadLocal<>();
    CompletableFuture<String> inherited = new CompletableFuture<>();
    tenant.set("eu");
    work.schedule("report", OFTEN, run -> inherited.complete(tenant.get()));
    tenant.remove();
    member.isOutOfThreads = true;
    member.lead(1);
    Await.until("the start has failed", () -> work.status().failing());

    member.isOutOfThreads = false;

    assertEquals("eu", inherited.join());
  }

  @Test
  @DisplayName("The log says when a failing job or task has recovered")
  void recovers() {
    AtomicLong jobRuns = new AtomicLong();
    AtomicLong taskRuns = new AtomicLong();
    work.schedule("bill", OFTEN, run -> failFirst(jobRuns));
    work.whileLeader(
        leadership -> failFirst(taskRuns),
        OnFailure.retry(Duration.ofMillis(1), Duration.ofMillis(1)));
    member.lead(1);

    for (String text : List.of("Job 'bill' has recovered", "A task has recovered")) {
      Await.until(text, () -> member.log.stream().anyMatch(line -> line.text().startsWith(text)));
    }
    assertFalse(work.isTroubled());
  }

  private static void failFirst(AtomicLong runs) throws IOException {
    if (runs.getAndIncrement() == 0) {
      throw new IOException("on purpose");
    }
  }
}
