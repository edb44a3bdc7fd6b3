/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.transport.inmemory.ManualElection;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.bean.override.convention.TestBean;

/**
 * A {@link ManualElection} replaces the election. Its start time is an {@link Instant}, so convert
 * your local time to UTC. {@code advance} starts the runs that become due, and {@code awaitJobs}
 * waits until they have ended. {@link DirtiesContext} gives each test a new election and a new
 * clock.
 */
@SpringBootTest
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
class NightlyReportTest {
  // Spring replaces each bean by the result of the static method with the field's name.
  @TestBean private Election election;
  @TestBean private ReportWriter writer;

  static Election election() {
    return new ManualElection("test", Instant.parse("2030-01-01T01:59:00Z"));
  }

  static ReportWriter writer() {
    return new FakeWriter();
  }

  static class FakeWriter extends ReportWriter {
    final BlockingQueue<LocalDate> starts = new LinkedBlockingQueue<>();
    final Semaphore finish = new Semaphore(0);

    @Override
    void write(LocalDate day, int part, long term) throws InterruptedException {
      if (part == 1) {
        starts.add(day);
        finish.acquire();
      }
    }
  }

  @Test
  void runsAtTwoAndAgainAfterACrash() throws Exception {
    ManualElection manual = (ManualElection) election;
    FakeWriter fake = (FakeWriter) writer;
    manual.grant(); // this process becomes the leader
    manual.advance(Duration.ofMinutes(1)); // it is 02:00, so the run starts
    assertEquals(LocalDate.of(2030, 1, 1), fake.starts.poll(10, TimeUnit.SECONDS));

    manual.lose(); // the leadership ends as in a crash, which interrupts the run
    fake.finish.release(); // lets the next run finish
    manual.grant().awaitJobs(Duration.ofSeconds(10));
    assertEquals(LocalDate.of(2030, 1, 1), fake.starts.poll());
    assertTrue(manual.jobs().getFirst().lastSuccess().isPresent());
  }
}
