/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.JobCutShortException;
import io.github.election4j.Schedule;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.ManualElection;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The jobs of the page 'A nightly job', with a writer that ignores interrupts")
class IgnoredInterruptTest {
  private final ManualElection election = new ManualElection("test").grant();
  private final List<Integer> written = new CopyOnWriteArrayList<>();

  @AfterEach
  void close() {
    election.close();
  }

  /** Returns a writer during whose first part another thread ends the leadership. */
  private ReportWriter writer(Runnable endLeadership) {
    return new ReportWriter() {
      @Override
      void write(LocalDate day, int part, long term) {
        if (part == 1) {
          Thread.startVirtualThread(endLeadership);
          Await.until("the leadership has ended", () -> !election.isLeader());
        }
        written.add(part);
      }
    };
  }

  @Test
  @DisplayName("A scheduled run starts no further part after the lease is lost")
  void scheduledRunStops() {
    NightlyReport report = new NightlyReport(writer(election::lose));
    election.schedule(NightlyReport.NAME, Schedule.fixedDelay(Duration.ofDays(1)), report::run);
    Await.until("the run has ended", () -> election.runsCutShort() == 1);
    assertEquals(List.of(1), written);
  }

  @Test
  @DisplayName("A run by hand starts no further part after the lease is lost")
  void runByHandStops() {
    ReportController controller = new ReportController(election, writer(election::lose));
    assertThrows(JobCutShortException.class, () -> controller.runByHand("2030-01-01"));
    assertEquals(List.of(1), written);
  }

  @Test
  @DisplayName("A run by hand finishes during a hand-over")
  void runByHandFinishes() throws Exception {
    ReportController controller = new ReportController(election, writer(election::handOver));
    assertEquals(200, controller.runByHand("2030-01-01").getStatusCode().value());
    assertEquals(List.of(1, 2, 3), written);
  }
}
