/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.Schedule;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.core.runtime.Clusters;
import io.github.election4j.core.runtime.HangingTransport;
import io.github.election4j.spi.ElectionEngine;
import io.github.election4j.testkit.Await;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A job that ends its member's leadership")
class ResigningJobTest {

  /** Added to the members' monotonic clock. */
  private final AtomicLong skippedNanos = new AtomicLong();

  private final List<AutoCloseable> closeables = new ArrayList<>();

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : closeables) {
      each.close();
    }
  }

  /** A sole voter, which is elected again after each resignation. */
  private Election soleLeader() {
    Platform skipping =
        (Platform)
            Proxy.newProxyInstance(
                Platform.class.getClassLoader(),
                new Class<?>[] {Platform.class},
                (proxy, method, arguments) -> {
                  Object result = method.invoke(SystemPlatform.INSTANCE, arguments);
                  return method.getName().equals("nanoTime")
                      ? (Object) ((long) result + skippedNanos.get())
                      : result;
                });
    return soleLeader(Clusters.processOn(skipping), "default");
  }

  private Election soleLeader(ElectionEngine process, String group) {
    Election election =
        Clusters.builder("a", Clusters.QUICK)
            .member("a", "a")
            .group(group)
            .transport(new HangingTransport())
            .volatileVotes()
            .rehearse(false)
            .engine(process)
            .start();
    closeables.add(election);
    Await.until("it leads", election::isLeader);
    return election;
  }

  private static void resignInJob(Election election) throws Exception {
    assertTrue(election.runJobIfLeader("job", job -> election.resign(Await.TIMEOUT)));
  }

  private static void awaitTerm(Election election, long term) {
    Await.until(
        "it leads in term " + term,
        () -> election.status().term() == term && election.isLeader(),
        election::status);
  }

  @Test
  @DisplayName("A scheduled job that resigns in each run ends one leadership, and is then refused")
  void doesNotSpin() {
    Election election = soleLeader();
    long term = election.status().term();

    election.schedule(
        "job", Schedule.fixedDelay(Duration.ofDays(1)), run -> election.resign(Await.TIMEOUT));

    Await.until("a run has failed", () -> election.tasks().failing());
    assertInstanceOf(ElectionException.class, election.tasks().lastFailure().orElseThrow());
    awaitTerm(election, term + 1);
  }

  @Test
  @DisplayName("A job's resignation in one group does not refuse the jobs of another group")
  void groupsAreIndependent() throws Exception {
    ElectionEngine process = Clusters.processOn(SystemPlatform.INSTANCE);
    Election first = soleLeader(process, "first");
    Election second = soleLeader(process, "second");
    long term = first.status().term();

    resignInJob(first);
    awaitTerm(first, term + 1);

    assertThrows(ElectionException.class, () -> resignInJob(first));
    resignInJob(second);
  }

  @Test
  @DisplayName("Only jobs are refused, and only for 30 s")
  void onlyJobsAndOnlyForAWhile() throws Exception {
    Election election = soleLeader();
    long term = election.status().term();
    resignInJob(election);
    awaitTerm(election, term + 1);

    assertThrows(ElectionException.class, () -> resignInJob(election));
    election.whileLeaderOnce(leadership -> election.resign(Await.TIMEOUT));
    awaitTerm(election, term + 2);
    skippedNanos.set(Duration.ofSeconds(30).toNanos());
    resignInJob(election);
    awaitTerm(election, term + 3);
  }

  @Test
  @DisplayName("A job may resign after its transfer was refused, and may share a pending hand-over")
  void refusedTransferAndPendingHandOver() throws Exception {
    Election election = soleLeader();
    long term = election.status().term();

    election.runJobIfLeader(
        "job",
        job -> {
          assertThrows(ElectionException.class, () -> election.transferTo("b", Await.TIMEOUT));
          assertEquals(term, election.resign(Await.TIMEOUT).term());
          assertEquals(term, election.resign(Await.TIMEOUT).term());
        });
    awaitTerm(election, term + 1);

    election.runJobIfLeader(
        "job",
        job -> {
          election.eligible(false);
          Await.until("the hand-over has begun", job::isHandingOver);
          assertEquals(term + 1, election.resign(Await.TIMEOUT).term());
        });
  }
}
