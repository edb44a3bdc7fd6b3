/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.JobStatus;
import io.github.election4j.ScheduledRun;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.ManualElection;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;

@DisplayName("A @LeaderScheduled job with atLeastOnceWithin")
class NightlyJobTest {
  private static final Instant TICK = Instant.parse("2030-01-01T02:00:00Z");

  static class Reports {
    final BlockingQueue<Instant> starts = new LinkedBlockingQueue<>();

    @LeaderScheduled(
        name = "${job:report}",
        cron = "0 0 ${hour:2} * * *",
        zone = "UTC",
        atLeastOnceWithin = "24h")
    void write(ScheduledRun run) {
      starts.add(run.scheduledTime());
      Await.until("the first leader hands over", () -> run.term() > 1 || run.isHandingOver());
    }
  }

  @Test
  @DisplayName(
      "A @LeaderScheduled run that stops early for a hand-over is counted with the outcome"
          + " cut_short, and is then repeated")
  void manualClock() throws Exception {
    MeterRegistry meters = new SimpleMeterRegistry();
    try (ManualElection election = new ManualElection("test", TICK.minusSeconds(60));
        ConfigurableApplicationContext application =
            new JobApplication(Reports.class)
                .withElection(election)
                .with(context -> context.registerBean(MeterRegistry.class, () -> meters))
                .run()) {
      Reports reports = application.getBean(Reports.class);
      election.advance(Duration.ofMinutes(1)).grant();
      assertEquals(TICK, reports.starts.take());
      election.handOver();
      election.grant().awaitJobs(Await.TIMEOUT);

      assertEquals(List.of(TICK), List.copyOf(reports.starts));
      for (String outcome : List.of("cut_short", "success")) {
        assertEquals(
            1,
            meters
                .get("election.job.runs")
                .tags("name", "report", "outcome", outcome)
                .timer()
                .count());
      }
    }
  }

  @Test
  @DisplayName(
      "With election.standalone, a @LeaderScheduled job does not catch up on runs that were due"
          + " before the application started")
  void standalone() throws Exception {
    Instant start = Instant.now();
    // The latest tick is less than two hours old, and the next tick cannot fall into this test.
    int hour = start.atZone(ZoneOffset.UTC).minusHours(1).getHour();
    try (ConfigurableApplicationContext application =
        new JobApplication(Reports.class).run("--job=invoices", "--hour=" + hour)) {
      ManualElection election = (ManualElection) application.getBean(Election.class);
      election.awaitJobs(Await.TIMEOUT);

      JobStatus job = election.jobs().getFirst();
      assertEquals("invoices", job.name());
      assertTrue(job.schedule().contains("0 0 " + hour + " * * *"), job::schedule);
      assertTrue(job.nextTick().orElseThrow().isAfter(start));
      assertEquals(List.of(), List.copyOf(application.getBean(Reports.class).starts));
    }
  }

  static class Blocking {
    static final Semaphore FINISH = new Semaphore(0);
    final AtomicInteger runs = new AtomicInteger();

    @LeaderScheduled(fixedDelay = 1)
    void poll() throws InterruptedException {
      runs.incrementAndGet();
      FINISH.acquire();
    }
  }

  @Test
  @DisplayName(
      "If a bean is destroyed and recreated while its @LeaderScheduled job is running, the next"
          + " run uses the new bean")
  void recreatedDuringRun() {
    try (ConfigurableApplicationContext application =
        new JobApplication(Blocking.class).run("--election.task-grace=0s")) {
      Await.until("the job runs", Blocking.FINISH::hasQueuedThreads);
      ((DefaultListableBeanFactory) application.getBeanFactory()).destroySingleton("jobs");
      Blocking second = application.getBean(Blocking.class);
      Blocking.FINISH.release();
      Await.until("the new bean runs", () -> second.runs.get() == 1);
    }
  }
}
