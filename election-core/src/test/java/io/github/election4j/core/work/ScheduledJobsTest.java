/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.JobStatus;
import io.github.election4j.LeadershipTask;
import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledRun;
import io.github.election4j.core.runtime.Clusters;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The same tests, on real threads, for a real member and for a {@link ManualElection}. */
@DisplayName("A scheduled job")
class ScheduledJobsTest {

  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Schedule ONCE = Schedule.fixedDelay(Duration.ofDays(1));
  private static final Schedule OFTEN = Schedule.fixedDelay(Duration.ofMillis(1));

  @Nested
  @DisplayName("A scheduled job on a real member")
  class Real extends Contract {

    private Election leader(Consumer<ElectionBuilder> settings) {
      InMemoryCluster cluster =
          InMemoryCluster.builder()
              .members(3)
              .each((id, member) -> settings.accept(member.timing(Clusters.CALM.timing())))
              .start();
      closeables.add(cluster);
      return cluster.member(Clusters.agreed(cluster).id());
    }

    @Override
    Election leaderWith(Duration grace) {
      return leader(member -> member.taskGrace(grace));
    }

    @Test
    @DisplayName(
        "A scheduled job has a longer default grace period than a task, and lengthens the default"
            + " close timeout")
    void defaultGrace() throws Exception {
      Election leader = leader(member -> {});
      assertEquals(Duration.ofSeconds(2), Clusters.driverOf(leader).closeTimeout());
      ScheduledRun run = startReport(leader);
      assertEquals(Duration.ofMillis(22_500), Clusters.driverOf(leader).closeTimeout());
      CountDownLatch started = new CountDownLatch(1);
      leader.whileLeader(leadership -> {
        started.countDown();
        finish.acquireUninterruptibly();
      });
      started.await();

      leader.eligible(false);

      Await.until("the task has overrun its grace", () -> leader.tasks().hanging());
      assertTrue(run.isValid());
      assertTrue(leader.health().detail().contains("job 'report'"), leader.health()::detail);
    }

    @Test
    @DisplayName(
        "When a task runs a scheduled job manually with runJobIfLeader(), the job's longer grace"
            + " period applies to the hand-over")
    void runByHandInTask() throws Exception {
      Election leader = leader(member -> {});
      leader.schedule("report", Schedule.every(Duration.ofDays(36_500)), run -> {});
      CompletableFuture<Boolean> ran = new CompletableFuture<>();
      leader.whileLeaderOnce(leadership -> {
        try {
          ran.complete(leader.runJobIfLeader("report", job -> finish.acquire()));
        } finally {
          ran.complete(false);
        }
      });
      Await.until("the report runs", finish::hasQueuedThreads);
      Semaphore otherTask = new Semaphore(0);
      leader.whileLeaderOnce(leadership -> otherTask.acquireUninterruptibly());
      Await.until("the other task runs", otherTask::hasQueuedThreads);

      leader.eligible(false);
      Await.until("the grace period of tasks is over", () -> leader.tasks().hanging());
      assertTrue(leader.health().detail().contains("job 'report'"), leader.health()::detail);
      finish.release();
      otherTask.release();
      assertTrue(ran.get());
    }

    @Test
    @DisplayName(
        "After a task has run a scheduled job manually with runJobIfLeader(), the shorter grace"
            + " period for tasks applies again")
    void taskAfterRunByHand() {
      Election leader = leader(member -> {});
      leader.schedule("by hand", Schedule.every(Duration.ofDays(36_500)), run -> {});
      Semaphore task = new Semaphore(0);
      leader.whileLeaderOnce(leadership -> {
        assertTrue(leader.runJobIfLeader("by hand", job -> {}));
        task.acquireUninterruptibly();
      });
      Await.until("the task continues", task::hasQueuedThreads);
      ScheduledRun report = startReport(leader);

      leader.eligible(false);
      Await.until("the task has overrun its grace", () -> leader.tasks().hanging());
      assertTrue(report.isValid());
      task.release();
    }

    @Test
    @DisplayName(
        "A scheduled job is listed even on members that have not registered the job, and the next"
            + " leader repeats an interrupted run")
    void records() throws Exception {
      InMemoryCluster cluster =
          InMemoryCluster.builder()
              .members(3)
              .each((id, member) -> member.timing(Clusters.CALM.timing()))
              .start();
      closeables.add(cluster);
      Election first = cluster.member(Clusters.agreed(cluster).id());
      List<Election> others =
          cluster.members().stream().filter(each -> !each.equals(first)).toList();
      Election second = others.getFirst();
      Election witness = others.getLast();
      // No tick of this schedule falls into the test.
      Instant tick = Instant.now().minusSeconds(60);
      Schedule once =
          Schedule.of(
                  after -> after.toInstant().isBefore(tick) ? tick.atZone(after.getZone()) : null,
                  ZoneOffset.UTC)
              .atLeastOnceWithin(Duration.ofHours(1));

      Registration registration = first.schedule("report", once, run -> finish.acquire());
      second.schedule("report", once, run -> {});
      Await.until("it runs", finish::hasQueuedThreads);
      Await.until(
          "the run is listed",
          () -> witness.jobs().stream().anyMatch(job -> job.running().isPresent()));
      assertEquals(
          first.status().memberId(), witness.jobs().getFirst().running().orElseThrow().memberId());
      registration.close();
      assertEquals(
          second.status().memberId(), Clusters.transfer(first, second.status().memberId()).id());

      Await.until(
          "the successor has repeated it",
          () -> second.jobs().getFirst().lastSuccess().isPresent());
      assertEquals(tick, second.jobs().getFirst().latestRun().orElseThrow().scheduledTime());
      assertEquals(1, second.namedCounters().byName().get("job-runs-unfinished"));
    }

    @Test
    @DisplayName(
        "Scheduling a job does not lengthen the close timeout if taskGrace or closeTimeout is set"
            + " explicitly")
    void givenGrace() {
      for (Consumer<ElectionBuilder> settings :
          List.<Consumer<ElectionBuilder>>of(
              member -> member.taskGrace(Duration.ofSeconds(2)),
              member -> member.closeTimeout(Duration.ofSeconds(3)))) {
        Election leader = leader(settings);
        leader.schedule("job", ONCE, run -> {});
        assertEquals(Duration.ofSeconds(3), Clusters.driverOf(leader).closeTimeout());
      }
    }

    @Test
    @DisplayName("A leader can still hand over while a job's custom Schedule function is blocked")
    void blockingFunction() throws Exception {
      Election leader = leaderWith(Duration.ZERO);
      AtomicInteger calls = new AtomicInteger();
      Schedule blocking =
          Schedule.of(
              after -> {
                if (calls.incrementAndGet() == 3) {
                  finish.acquireUninterruptibly();
                }
                return after.plusDays(1);
              },
              ZoneOffset.UTC);
      leader.schedule("job", blocking, run -> {});
      Await.until("the function blocks", finish::hasQueuedThreads);

      assertFalse(leader.resign(Await.TIMEOUT).id().equals(leader.status().memberId()));
    }
  }

  @Nested
  @DisplayName("A scheduled job on a ManualElection")
  class Manual extends Contract {

    @Override
    ManualElection leaderWith(Duration grace) {
      ManualElection election = new ManualElection("a", grace).grant();
      closeables.add(election);
      return election;
    }

    @Test
    @DisplayName("A scheduled job with a fixed delay runs each time its member becomes leader")
    void eachLeadership() {
      ManualElection election = leaderWith(LONG);
      List<Long> terms = new CopyOnWriteArrayList<>();
      election.schedule("job", ONCE, run -> terms.add(run.term()));
      Await.until("the first run", () -> terms.size() == 1);

      election.handOver();
      election.grant();

      Await.until("the second run", () -> terms.size() == 2);
      assertEquals(List.of(1L, 3L), terms);
    }
  }

  abstract static class Contract {

    final List<AutoCloseable> closeables = new ArrayList<>();
    final Semaphore finish = new Semaphore(0);
    private final CompletableFuture<String> outcome = new CompletableFuture<>();

    abstract Election leaderWith(Duration grace);

    @AfterEach
    void close() throws Exception {
      finish.release(100);
      for (AutoCloseable closeable : closeables) {
        closeable.close();
      }
    }

    private void report(ScheduledRun run, CompletableFuture<ScheduledRun> started)
        throws InterruptedException {
      started.complete(run);
      try {
        finish.acquire();
        outcome.complete("finished");
      } finally {
        outcome.complete("interrupted");
      }
    }

    ScheduledRun startReport(Election leader) {
      CompletableFuture<ScheduledRun> started = new CompletableFuture<>();
      leader.schedule("report", ONCE, run -> report(run, started));
      Await.until("the report runs", started::isDone);
      return started.join();
    }

    private String outcome() {
      Await.until("the report has ended", outcome::isDone);
      return outcome.join();
    }

    @Test
    @DisplayName(
        "Each run of a scheduled job receives the leader's term and its scheduled time, and no"
            + " scheduled time is run twice")
    void ticks() {
      Election leader = leaderWith(LONG);
      List<ScheduledRun> runs = new CopyOnWriteArrayList<>();
      leader.schedule("job", Schedule.every(Duration.ofMillis(20)), runs::add);

      Await.until("five runs", () -> runs.size() >= 5);

      List<Instant> ticks = runs.stream().map(ScheduledRun::scheduledTime).toList();
      assertEquals(ticks.stream().distinct().sorted().toList(), ticks);
      ticks.forEach(tick -> assertEquals(0, tick.toEpochMilli() % 20));
      assertEquals(leader.status().term(), runs.getFirst().term());
    }

    @Test
    @DisplayName(
        "A hand-over waits for a long scheduled job to finish, and a frequent job keeps running"
            + " meanwhile")
    void handOver() throws Exception {
      Election leader = leaderWith(LONG);
      AtomicInteger polls = new AtomicInteger();
      leader.schedule(
          "poller", OFTEN, run -> polls.addAndGet(run.isHandingOver() && run.isValid() ? 1 : 0));
      ScheduledRun report = startReport(leader);

      Thread closer = Thread.ofPlatform().start(leader::close);
      Await.until("the poller continues", () -> polls.get() >= 20);

      assertTrue(report.isValid() && report.isHandingOver());
      finish.release();
      assertTrue(closer.join(Await.TIMEOUT));
      assertEquals("finished", outcome());
      assertEquals(0, leader.runsCutShort());
    }

    /** Returns after the job has run often in a hand-over that waits for a call. */
    private void assertContinuesBesideCall(Schedule schedule) throws Exception {
      Election leader = leaderWith(LONG);
      AtomicInteger runs = new AtomicInteger();
      leader.schedule("job", schedule, run -> runs.addAndGet(run.isHandingOver() ? 1 : 0));
      Await.until(
          "the job's duration is known", () -> leader.jobs().getFirst().lastSuccess().isPresent());
      FutureTask<Boolean> call =
          new FutureTask<>(() -> leader.runJobIfLeader("call", job -> finish.acquire()));
      Thread.ofPlatform().daemon().start(call);
      Await.until("the call runs", finish::hasQueuedThreads);

      Thread closer = Thread.ofPlatform().start(leader::close);

      Await.until("the job continues", () -> runs.get() >= 10, runs::get);
      finish.release();
      assertTrue(closer.join(Await.TIMEOUT));
      assertTrue(call.get());
    }

    @Test
    @DisplayName(
        "A job with a fixed rate keeps running while a hand-over waits for runJobIfLeader()")
    void ticksBesideCall() throws Exception {
      assertContinuesBesideCall(Schedule.every(Duration.ofMillis(20)));
    }

    @Test
    @DisplayName(
        "A job with a fixed delay keeps running while a hand-over waits for runJobIfLeader()")
    void pollsBesideCall() throws Exception {
      assertContinuesBesideCall(OFTEN);
    }

    @Test
    @DisplayName(
        "Like a task, a scheduled job runs with the registering thread's class loader and thread"
            + " locals")
    void context() throws Exception {
      Election leader = leaderWith(LONG);
      InheritableThreadLocal<String> tenant = new InheritableThreadLocal<>();
      List<List<Object>> seen = new CopyOnWriteArrayList<>();
      Runnable look =
          () ->
              seen.add(Arrays.asList(tenant.get(), Thread.currentThread().getContextClassLoader()));
      ClassLoader loader = new ClassLoader() {};
      Thread registering =
          new Thread(() -> {
            tenant.set("blue");
            leader.whileLeader(leadership -> look.run());
            leader.schedule("job", Schedule.every(Duration.ofMillis(20)), run -> look.run());
          });
      registering.setContextClassLoader(loader);
      registering.start();

      Await.until("the task and several runs", () -> seen.size() >= 4);
      assertEquals(Set.of(List.of("blue", loader)), Set.copyOf(seen));
    }

    @Test
    @DisplayName("health() reports the failure of a scheduled job, and the member stays ready")
    void failureInHealth() {
      Election leader = leaderWith(LONG);

      leader.schedule(
          "job",
          ONCE,
          run -> {
            throw new IOException("the database is down");
          });

      Await.until(
          "health reports it",
          () -> leader.health().detail().contains("failed with java.io.IOException"),
          leader::health);
      assertTrue(leader.health().ready());
    }

    @Test
    @DisplayName(
        "During a hand-over, a scheduled job is interrupted near the end of its grace period, and"
            + " increments runsCutShort() once")
    void overrunsTheGrace() {
      Election leader = leaderWith(Duration.ofMillis(100));
      ScheduledRun report = startReport(leader);

      leader.eligible(false);

      assertEquals("interrupted", outcome());
      assertFalse(report.isValid());
      Await.until("it is counted", () -> leader.runsCutShort() == 1);
      assertEquals(0, leader.tasks().failures());
    }

    @Test
    @DisplayName("A scheduled job is interrupted at once if the lease is lost")
    void lostLease() {
      Election leader = leaderWith(LONG);
      ScheduledRun report = startReport(leader);

      leader.reset();

      assertEquals("interrupted", outcome());
      assertFalse(report.isValid() || report.isHandingOver());
      Await.until("it is counted", () -> leader.runsCutShort() == 1);
    }

    @Test
    @DisplayName(
        "A scheduled job runs again after it has thrown an exception, and the failure is counted")
    void fails() {
      Election leader = leaderWith(LONG);
      AtomicInteger runs = new AtomicInteger();
      leader.schedule(
          "job",
          OFTEN,
          run -> {
            if (runs.incrementAndGet() <= 2) {
              throw new IOException("the database is down");
            }
          });

      Await.until("it has recovered", () -> runs.get() > 3);

      assertEquals(2, leader.tasks().failures());
      assertFalse(leader.tasks().failing());
    }

    @Test
    @DisplayName(
        "Closing a scheduled job's registration interrupts the current run and frees the job's name"
            + " for reuse")
    void closesItsRegistration() {
      Election leader = leaderWith(LONG);
      CompletableFuture<ScheduledRun> started = new CompletableFuture<>();
      Registration registration = leader.schedule("report", ONCE, run -> report(run, started));
      Await.until("the report runs", started::isDone);
      assertThrows(
          IllegalArgumentException.class, () -> leader.schedule("report", ONCE, run -> {}));

      registration.close();

      assertEquals("interrupted", outcome());
      assertTrue(startReport(leader).isValid());
    }

    @Test
    @DisplayName(
        "A runJobIfLeader() call with a scheduled job's name is skipped while the job is running,"
            + " and otherwise counts as a run of the job")
    void runByHand() throws Exception {
      Election leader = leaderWith(LONG);
      startReport(leader);

      assertFalse(leader.runJobIfLeader("report", job -> fail("it overlaps")));
      assertTrue(leader.runJobIfLeader("other", job -> {}));
      finish.release();
      Await.until("it has succeeded", () -> leader.jobs().getFirst().lastSuccess().isPresent());

      assertThrows(
          IOException.class,
          () ->
              leader.runJobIfLeader(
                  "report",
                  job -> {
                    throw new IOException("by hand");
                  }));
      Await.until(
          "the call is its last run",
          () ->
              leader.jobs().getFirst().lastOutcome().equals(Optional.of(JobStatus.Outcome.FAILED)));
    }

    @Test
    @DisplayName(
        "A scheduled job never overlaps a runJobIfLeader() call with the same name, but can make"
            + " that call from within its own run")
    void racesWithCalls() throws Exception {
      Election leader = leaderWith(LONG);
      AtomicInteger open = new AtomicInteger();
      AtomicInteger overlaps = new AtomicInteger();
      AtomicInteger scheduled = new AtomicInteger();
      LeadershipTask work =
          job -> {
            overlaps.addAndGet(open.getAndIncrement());
            IntStream.range(0, 100).forEach(spin -> Thread.onSpinWait());
            open.decrementAndGet();
          };
      leader.schedule(
          "job",
          Schedule.every(Duration.ofMillis(2)),
          run -> scheduled.addAndGet(leader.runJobIfLeader("job", work) ? 1 : -1_000));

      long pauseNanos = 200_000;
      for (int byHand = 0; byHand < 200 || scheduled.get() < 20; ) {
        int before = scheduled.get();
        assertTrue(before >= 0, "a run was refused its own name");
        byHand += leader.runJobIfLeader("job", work) ? 1 : 0;
        LockSupport.parkNanos(pauseNanos);
        // A call withdraws the claim of a tick, so on a slow machine the ticks need longer gaps.
        boolean starved = byHand >= 200 && scheduled.get() == before;
        pauseNanos = starved ? Math.min(2 * pauseNanos, 500_000_000) : 200_000;
      }

      assertEquals(0, overlaps.get());
    }

    @Test
    @DisplayName(
        "A scheduled job waits for a runJobIfLeader() call that uses the same name and began"
            + " before the job was registered")
    void registeredDuringCall() throws Exception {
      Election leader = leaderWith(LONG);
      CompletableFuture<Boolean> overlapped = new CompletableFuture<>();
      AtomicBoolean calling = new AtomicBoolean(true);
      CountDownLatch polled = new CountDownLatch(5);

      assertTrue(
          leader.runJobIfLeader(
              "job",
              job -> {
                leader.schedule("job", ONCE, run -> overlapped.complete(calling.get()));
                leader.schedule("poller", OFTEN, run -> polled.countDown());
                polled.await();
                calling.set(false);
              }));

      Await.until("it has run", overlapped::isDone);
      assertFalse(overlapped.join());
    }

    @Test
    @DisplayName(
        "A scheduled job that is closed and registered again does not overlap its earlier run")
    void replaced() throws Exception {
      Election leader = leaderWith(LONG);
      Registration first = leader.schedule("job", ONCE, run -> finish.acquireUninterruptibly());
      Await.until("it runs", finish::hasQueuedThreads);
      CompletableFuture<Boolean> overlapped = new CompletableFuture<>();
      CountDownLatch polled = new CountDownLatch(5);

      first.close();
      assertFalse(leader.runJobIfLeader("job", job -> {}));
      AtomicBoolean running = new AtomicBoolean(true);
      leader.schedule("job", ONCE, run -> overlapped.complete(running.get()));
      leader.schedule("poller", OFTEN, run -> polled.countDown());
      polled.await();
      running.set(false);
      finish.release();

      Await.until("the new job has run", overlapped::isDone);
      assertFalse(overlapped.join());
    }

    @Test
    @DisplayName("The name of a scheduled job's thread ends with the job's name")
    void threadName() {
      CompletableFuture<String> name = new CompletableFuture<>();

      leaderWith(LONG)
          .schedule("jobs.report", ONCE, run -> name.complete(Thread.currentThread().getName()));

      Await.until("it has run", name::isDone);
      assertTrue(name.join().endsWith("-jobs.report"), name::join);
    }

    @Test
    @DisplayName("A scheduled job can close the Election that runs it")
    void closesItsElection() {
      Election leader = leaderWith(LONG);
      leader.schedule("job", ONCE, run -> leader.close());

      Await.until("it is closed", () -> !leader.isLeader() && !leader.health().live());
      assertThrows(IllegalStateException.class, () -> leader.schedule("more", ONCE, run -> {}));
    }

    @Test
    @DisplayName("A thousand scheduled jobs can run at the same time")
    void manyJobs() {
      Election leader = leaderWith(LONG);
      Set<Integer> running = ConcurrentHashMap.newKeySet();
      CountDownLatch all = new CountDownLatch(1_000);
      for (int job = 0; job < 1_000; job++) {
        int number = job;
        leader.schedule(
            "job-" + job,
            ONCE,
            run -> {
              all.countDown();
              all.await();
              running.add(number);
            });
      }

      Await.until("all have run side by side", () -> running.size() == 1_000, running::size);
      assertEquals(0, leader.tasks().failures());
    }
  }
}
