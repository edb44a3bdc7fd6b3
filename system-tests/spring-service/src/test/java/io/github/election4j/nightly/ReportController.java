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

/**
 * Runs the nightly report by hand. Protect this endpoint like your other administrative endpoints.
 * Only the leader accepts the call, and the other replicas answer with 409, so try each replica:
 *
 * <pre>
 * for port in 8081 8082 8083; do curl -s -X POST localhost:$port/reports/2030-01-01; echo; done
 * </pre>
 *
 * <p>{@code runJobIfLeader} runs the lambda, not the annotated method, so the caller passes the
 * day. Use the job's name, because the name keeps the call from overlapping a scheduled run. A tick
 * that becomes due during the call runs afterwards. The call counts as a run of the job in its
 * status, and throws if the lambda throws. With JPA, set {@code spring.jpa.open-in-view = false}.
 *
 * <p>If a crash or a deployment interrupts the run, the request fails, and the run is not repeated.
 * With sockets, Spring aborts an HTTP request 30 s after SIGTERM, which can interrupt the run even
 * if {@code task-grace} is longer. To let the run finish, also raise {@code
 * spring.lifecycle.timeout-per-shutdown-phase}.
 *
 * <p>If the endpoint answers with 200 during a deployment, the report is complete. The status and
 * the next leader's log can still report the run as interrupted, because a job that has seen {@code
 * isHandingOver()} return true may have stopped early.
 */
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
