/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.github.election4j.Election;
import io.github.election4j.transport.inmemory.ManualElection;
import java.time.Instant;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.bean.override.convention.TestBean;

@SpringBootTest(properties = "report.period = 100ms")
class LeaderJobsTest {

  private static final ManualElection MANUAL = new ManualElection("test");
  private static final BlockingQueue<Long> TERMS = new LinkedBlockingQueue<>();

  // Spring replaces each bean by the result of the static method with the field's name.
  @TestBean private Election election;
  @TestBean private Store store;

  static Election election() {
    return MANUAL;
  }

  static Store store() {
    return new Store() {
      @Override
      void writeReport(long term, Instant scheduledTime) {
        TERMS.add(term);
      }
    };
  }

  @Test
  void writesReportsOnlyAsTheLeader() throws InterruptedException {
    assertNull(TERMS.poll(500, TimeUnit.MILLISECONDS));

    MANUAL.grant();

    assertEquals(1L, TERMS.poll(10, TimeUnit.SECONDS));
  }
}
