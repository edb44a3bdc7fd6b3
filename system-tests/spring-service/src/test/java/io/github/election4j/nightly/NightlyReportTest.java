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
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.convention.TestBean;

@SpringBootTest
class NightlyReportTest {
  private static final ManualElection MANUAL =
      new ManualElection("test", Instant.parse("2030-01-01T01:59:00Z"));
  private static final BlockingQueue<LocalDate> STARTS = new LinkedBlockingQueue<>();

  // Spring replaces each bean by the result of the static method with the field's name.
  @TestBean private Election election;
  @TestBean private ReportWriter writer;

  static Election election() {
    return MANUAL;
  }

  static ReportWriter writer() {
    return new ReportWriter() {
      @Override
      void write(LocalDate day) throws InterruptedException {
        STARTS.add(day);
        if (MANUAL.status().term() == 1) {
          new CountDownLatch(1).await(); // the first leader never finishes
        }
      }
    };
  }

  @Test
  void runsAtTwoAndAgainAfterACrash() throws Exception {
    MANUAL.grant(); // this process becomes the leader
    MANUAL.advance(Duration.ofMinutes(1)); // it is 02:00, so the run starts
    assertEquals(LocalDate.of(2030, 1, 1), STARTS.poll(10, TimeUnit.SECONDS));

    MANUAL.lose(); // the leadership ends as in a crash, which interrupts the run
    MANUAL.grant(); // the next leadership begins
    MANUAL.awaitJobs(Duration.ofSeconds(10));
    assertEquals(LocalDate.of(2030, 1, 1), STARTS.poll());
    assertTrue(MANUAL.jobs().getFirst().lastSuccess().isPresent());
  }
}
