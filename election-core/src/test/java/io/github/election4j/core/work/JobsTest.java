/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionHealth;
import io.github.election4j.JobCutShortException;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.TaskStatus;
import io.github.election4j.core.runtime.Clusters;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The same tests for a real member and for a {@link ManualElection}. */
@DisplayName("Jobs started with runJobIfLeader()")
class JobsTest {

  @Nested
  @DisplayName("runJobIfLeader() on a real member")
  class Real extends Contract {
    @Override
    Election leaderWith(Duration grace) {
      InMemoryCluster cluster =
          InMemoryCluster.builder()
              .members(3)
              .each((id, member) -> member.timing(Clusters.CALM.timing()).taskGrace(grace))
              .start();
      closeables.add(cluster);
      return cluster.member(Clusters.agreed(cluster).id());
    }

    @Test
    @DisplayName(
        "While a hand-over waits for a runJobIfLeader() job, the member's health and status"
            + " include the job's name")
    void isNamedInHandOver() throws Exception {
      Election leader = leaderWith(Contract.LONG);
      FutureTask<Boolean> call = super.start(leader, super::work);
      assertEquals(Optional.empty(), leader.status().diagnosis());
      leader.eligible(false);
      Await.until("the hand-over has begun", () -> !leader.isLeader());

      String waits = "Handing over the leadership: waiting for job 'report' to finish.";
      assertEquals(
          new ElectionHealth(ElectionHealth.Condition.LEADER_NOT_ACTIVE, waits), leader.health());
      assertEquals(Optional.of(waits), leader.status().diagnosis());
      super.finish.release();
      assertTrue(Contract.resultOf(call));
      Await.until("it follows", () -> leader.health().ready(), leader::health);
      assertEquals(Optional.empty(), leader.status().diagnosis());
    }
  }

  @Nested
  @DisplayName("runJobIfLeader() on a ManualElection")
  class Manual extends Contract {
    @Override
    Election leaderWith(Duration grace) {
      ManualElection election = new ManualElection("a", grace).grant();
      closeables.add(election);
      return election;
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Some tests judge a call by its effects alone.
  abstract static class Contract {
    private static final Duration LONG = Duration.ofMinutes(5);

    final List<AutoCloseable> closeables = new ArrayList<>();
    private final Semaphore finish = new Semaphore(0);
    private final List<String> log = new CopyOnWriteArrayList<>();

    abstract Election leaderWith(Duration grace);

    @AfterEach
    void close() throws Exception {
      finish.release(100);
      for (AutoCloseable closeable : closeables) {
        closeable.close();
      }
    }

    private static <T> FutureTask<T> inBackground(Callable<T> work) {
      FutureTask<T> result = new FutureTask<>(work);
      Thread.ofPlatform().daemon().start(result);
      return result;
    }

    private static <T> T resultOf(FutureTask<T> work) throws Exception {
      return work.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    private static Throwable thrownBy(FutureTask<?> work) {
      return assertThrows(ExecutionException.class, () -> resultOf(work)).getCause();
    }

    /** Works until the test lets it finish, and reacts to an interrupt. */
    private void work(Leadership leadership) throws InterruptedException {
      finish.acquire();
      log.add("finished, handing over: " + leadership.isHandingOver());
    }

    /** Ends as JDBC does when the interrupt has closed its socket. */
    private void workOverSocket(Leadership leadership) throws IOException {
      try {
        work(leadership);
      } catch (InterruptedException interrupt) {
        throw new IOException("closed by interrupt", interrupt);
      }
    }

    private FutureTask<Boolean> start(Election leader, LeadershipTask job) {
      FutureTask<Boolean> call =
          inBackground(() -> {
            try {
              return leader.runJobIfLeader("report", job);
            } finally {
              assertFalse(Thread.interrupted(), "the caller has an interrupt");
            }
          });
      Await.until("the job runs", finish::hasQueuedThreads);
      return call;
    }

    private static FutureTask<?> beginHandOver(Election leader) {
      FutureTask<?> handOver = inBackground(() -> leader.resign(Await.TIMEOUT));
      Await.until("the hand-over has begun", () -> !leader.isLeader());
      return handOver;
    }

    private static void assertCutShortOnce(Election leader) {
      assertEquals(1, leader.runsCutShort());
      assertEquals(0, leader.tasks().failures());
      assertFalse(leader.tasks().failing());
    }

    @Test
    @DisplayName(
        "A hand-over waits for a running runJobIfLeader() job to finish, and no other job starts"
            + " meanwhile")
    void finishes() throws Exception {
      Election leader = leaderWith(LONG);
      FutureTask<Boolean> call = start(leader, this::work);

      FutureTask<?> handOver = beginHandOver(leader);
      assertFalse(leader.runJobIfLeader("other", leadership -> log.add("other")));
      assertFalse(handOver.isDone());
      finish.release();

      assertTrue(resultOf(call));
      resultOf(handOver);
      assertEquals(List.of("finished, handing over: true"), log);
      assertEquals(0, leader.runsCutShort());
    }

    @Test
    @DisplayName(
        "runJobIfLeader() still runs jobs after a task has closed its own registration and thrown"
            + " an exception")
    void closedTaskDoesNotResign() throws Exception {
      Election leader = leaderWith(LONG);
      CompletableFuture<Registration> own = new CompletableFuture<>();
      own.complete(
          leader.whileLeader(
              leadership -> {
                own.get().close();
                throw new IOException("after the close");
              },
              OnFailure.resign()));
      Await.until("the task has thrown", () -> leader.tasks().failures() == 1, leader::status);

      // A task that is registered later starts only after the policy would have been applied.
      CompletableFuture<Boolean> later = new CompletableFuture<>();
      leader.whileLeader(leadership -> later.complete(leader.runJobIfLeader("job", job -> {})));

      assertTrue(later.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
      assertTrue(leader.isEligible());
      assertFalse(leader.tasks().failing());
    }

    @Test
    @DisplayName(
        "A member is ineligible to lead for as long as a runJobIfLeader() job hangs beyond its"
            + " grace period")
    void hanging() {
      Election leader = leaderWith(Duration.ofMillis(10));
      start(leader, job -> finish.acquireUninterruptibly());

      beginHandOver(leader);

      Await.until("it hangs", () -> leader.tasks().hanging() && !leader.isEligible());
      finish.release();
      Await.until("it has ended", () -> !leader.tasks().hanging() && leader.isEligible());
    }

    @Test
    @DisplayName(
        "close() waits for a running runJobIfLeader() job to finish, and awaitStop() returns only"
            + " afterwards")
    void finishesBeforeClose() throws Exception {
      Election leader = leaderWith(LONG);
      FutureTask<Boolean> call = start(leader, this::work);
      FutureTask<?> stop =
          inBackground(() -> {
            leader.awaitStop();
            return log.add("stopped");
          });

      Thread.ofPlatform().daemon().start(leader::close);
      Await.until("the hand-over has begun", () -> !leader.isLeader());
      finish.release();

      assertTrue(resultOf(call));
      resultOf(stop);
      assertEquals(List.of("finished, handing over: true", "stopped"), log);
      assertFalse(leader.runJobIfLeader("report", this::work));
    }

    @Test
    @DisplayName(
        "A nested runJobIfLeader() call still runs its job during a hand-over, even if the outer"
            + " job started the hand-over")
    void nested() throws Exception {
      Election leader = leaderWith(LONG);
      finish.release();

      assertTrue(
          leader.runJobIfLeader(
              "outer",
              outer -> {
                leader.resign(Await.TIMEOUT);
                assertTrue(leader.runJobIfLeader("inner", this::work));
              }));

      assertEquals(List.of("finished, handing over: true"), log);
    }

    @Test
    @DisplayName(
        "Nested runJobIfLeader() jobs are interrupted near the end of the grace period, and"
            + " increment runsCutShort() only once")
    void graceEnds() throws Exception {
      Election leader = leaderWith(Duration.ofMillis(200));
      FutureTask<Boolean> call = start(leader, outer -> leader.runJobIfLeader("in", this::work));

      resultOf(beginHandOver(leader));

      Throwable cut = assertInstanceOf(JobCutShortException.class, thrownBy(call));
      assertInstanceOf(InterruptedException.class, cut.getCause());
      assertCutShortOnce(leader);
    }

    @Test
    @DisplayName(
        "When leadership is lost, runJobIfLeader() throws JobCutShortException even if the"
            + " interrupt causes an IOException")
    void loss() {
      Election leader = leaderWith(LONG);
      FutureTask<Boolean> call = start(leader, this::workOverSocket);

      leader.reset();

      Throwable cut = assertInstanceOf(JobCutShortException.class, thrownBy(call));
      assertInstanceOf(IOException.class, cut.getCause());
      assertCutShortOnce(leader);
    }

    @Test
    @DisplayName(
        "A runJobIfLeader() job is interrupted immediately if leadership is lost during a"
            + " hand-over")
    void lossDuringHandOver() {
      Election leader = leaderWith(LONG);
      FutureTask<Boolean> call = start(leader, this::work);
      beginHandOver(leader);

      leader.reset();

      assertInstanceOf(JobCutShortException.class, thrownBy(call));
      assertCutShortOnce(leader);
    }

    @Test
    @DisplayName(
        "runJobIfLeader() throws JobCutShortException if its job returns after seeing that"
            + " isValid() is false")
    void stopsEarly() {
      Election leader = leaderWith(LONG);
      FutureTask<Boolean> call =
          start(
              leader,
              leadership -> {
                finish.acquire();
                assertFalse(leadership.isValid());
              });
      beginHandOver(leader);
      finish.release();

      assertInstanceOf(JobCutShortException.class, thrownBy(call));
      assertCutShortOnce(leader);
    }

    @Test
    @DisplayName(
        "A runJobIfLeader() job that throws during a hand-over without being interrupted is"
            + " recorded as failed, not as cut short")
    void failsDuringHandOver() {
      Election leader = leaderWith(LONG);
      IOException failure = new IOException("on purpose");
      FutureTask<Boolean> call =
          start(
              leader,
              leadership -> {
                finish.acquire();
                throw failure;
              });
      beginHandOver(leader);
      finish.release();

      assertSame(failure, thrownBy(call));
      assertEquals(new TaskStatus(1, false, false, Optional.of(failure)), leader.tasks());
      assertEquals(0, leader.runsCutShort());
    }

    @Test
    @DisplayName(
        "If a task calls runJobIfLeader(), a hand-over interrupts the task only after the job has"
            + " finished")
    void inLoop() throws Exception {
      Election leader = leaderWith(LONG);
      leader.whileLeader(leadership -> {
        try {
          while (leader.runJobIfLeader("outbox", this::work)) {
            new CountDownLatch(1).await();
          }
        } catch (InterruptedException ended) {
          log.add("interrupted between jobs");
        }
      });
      Await.until("the job runs", finish::hasQueuedThreads);

      FutureTask<?> handOver = beginHandOver(leader);
      finish.release();
      resultOf(handOver);

      assertEquals(List.of("finished, handing over: true", "interrupted between jobs"), log);
      assertEquals(TaskStatus.NONE, leader.tasks());
      assertEquals(0, leader.runsCutShort());
    }

    @Test
    @DisplayName(
        "If a runJobIfLeader() job inside a task is interrupted, the task keeps the interrupt"
            + " status and is not recorded as failed")
    void cutShortInLoop() {
      Election leader = leaderWith(LONG);
      leader.whileLeader(leadership -> {
        try {
          leader.runJobIfLeader("outbox", this::work);
        } finally {
          log.add("interrupted: " + Thread.interrupted());
        }
      });
      Await.until("the job runs", finish::hasQueuedThreads);

      leader.reset();

      Await.until("the task has ended", () -> !log.isEmpty());
      leader.close();
      assertEquals(List.of("interrupted: true"), log);
      assertCutShortOnce(leader);
    }

    @Test
    @DisplayName(
        "A task keeps its interrupt status even if a runJobIfLeader() job inside the task has"
            + " consumed the interrupt")
    void consumedInterrupt() {
      Election leader = leaderWith(LONG);
      leader.whileLeader(leadership -> {
        assertThrows(
            JobCutShortException.class,
            () -> leader.runJobIfLeader("outbox", this::workOverSocket));
        log.add("interrupted: " + Thread.interrupted());
      });
      Await.until("the job runs", finish::hasQueuedThreads);

      leader.reset();

      Await.until("the task has ended", () -> !log.isEmpty());
      assertEquals(List.of("interrupted: true"), log);
    }

    @Test
    @DisplayName("runJobIfLeader() returns false in a task whose registration has been closed")
    void closedRegistration() {
      Election leader = leaderWith(LONG);
      Registration registration =
          leader.whileLeader(leadership -> {
            finish.acquireUninterruptibly();
            log.add("started: " + leader.runJobIfLeader("outbox", this::work));
          });
      Await.until("the task runs", finish::hasQueuedThreads);

      registration.close();
      finish.release();

      Await.until("the task has ended", () -> !log.isEmpty());
      assertEquals(List.of("started: false"), log);
    }

    @Test
    @DisplayName(
        "Listeners receive LeadershipLost while a runJobIfLeader() job is still finishing, and the"
            + " member cannot lead again meanwhile")
    void listenersAndNextTerm() throws Exception {
      Election leader = leaderWith(LONG);
      leader.addListener((at, event) -> {
        if (event instanceof ElectionEvent.LeadershipLost) {
          leader.eligible(true);
          log.add("lost, leads again: " + leader.isLeader());
          finish.release();
        }
      });
      FutureTask<Boolean> call = start(leader, this::work);

      leader.eligible(false);

      assertTrue(resultOf(call));
      assertEquals(
          List.of("lost, leads again: false", "finished, handing over: true"), log.subList(0, 2));
    }

    @Test
    @DisplayName("Closing a member during a hand-over waits for the running runJobIfLeader() job")
    void closeDuringHandOver() {
      Election leader = leaderWith(LONG);
      start(leader, this::work);
      beginHandOver(leader);

      Thread closer =
          Thread.ofPlatform()
              .daemon()
              .start(() -> {
                leader.close();
                log.add("closed");
              });
      Await.until("the close waits", () -> closer.getState() != Thread.State.RUNNABLE);
      finish.release();

      Await.until("both have ended", () -> log.size() == 2);
      assertEquals(List.of("finished, handing over: true", "closed"), log);
    }

    @Test
    @DisplayName(
        "After a runJobIfLeader() job has failed, failing() stays true until a job with the same"
            + " name succeeds")
    void failuresBelongToTheirJob() throws Exception {
      Election leader = leaderWith(LONG);
      LeadershipTask broken =
          leadership -> {
            throw new IOException("on purpose");
          };

      assertThrows(IOException.class, () -> leader.runJobIfLeader("report", broken));
      assertTrue(leader.runJobIfLeader("outbox", leadership -> {}));
      assertTrue(leader.tasks().failing());

      assertTrue(leader.runJobIfLeader("report", leadership -> {}));
      assertFalse(leader.tasks().failing());
      assertEquals(1, leader.tasks().failures());
    }

    @Test
    @DisplayName(
        "An IOException caused by a hand-over's interrupt is not recorded as a failure of a task or"
            + " of a job")
    void handOverIsNoFailure() throws Exception {
      Election leader = leaderWith(Duration.ofMillis(200));
      FutureTask<Boolean> call = start(leader, this::workOverSocket);
      leader.whileLeader(this::workOverSocket);
      Await.until("both run", () -> finish.getQueueLength() == 2);

      leader.resign(Await.TIMEOUT);

      assertInstanceOf(
          IOException.class,
          assertInstanceOf(JobCutShortException.class, thrownBy(call)).getCause());
      assertCutShortOnce(leader);
    }
  }
}
