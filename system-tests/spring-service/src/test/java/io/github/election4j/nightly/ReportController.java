/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import io.github.election4j.Election;
import io.github.election4j.Leader;
import io.github.election4j.Leadership;
import java.time.LocalDate;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

@RestController
class ReportController {
  private final Election election;
  private final ReportWriter writer;

  ReportController(Election election, ReportWriter writer) {
    this.election = election;
    this.writer = writer;
  }

  @PostMapping("/reports/{day}")
  ResponseEntity<String> runByHand(@PathVariable("day") String day) throws Exception {
    LocalDate date = LocalDate.parse(day);
    if (election.runJobIfLeader(NightlyReport.NAME, job -> write(date, job))) {
      return ResponseEntity.ok("The report is written.");
    }
    String leader = election.leader().map(Leader::id).orElse("unknown");
    return ResponseEntity.status(409)
        .body(election.isLeader() ? "The report is already running." : "The leader is " + leader);
  }

  private void write(LocalDate day, Leadership job) throws InterruptedException {
    for (int part : writer.parts()) {
      // Unlike a ScheduledRun, a Leadership is not valid while a hand-over waits for the job.
      // Both methods return false once the lease has ended.
      boolean mayContinue = job.isHandingOver() || job.isValid();
      if (!mayContinue) {
        throw new InterruptedException("The leadership has ended");
      }
      writer.write(day, part, job.term());
    }
  }
}
