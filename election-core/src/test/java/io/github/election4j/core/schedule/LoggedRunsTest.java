/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The log of the starts and ends of runs")
class LoggedRunsTest extends PlayedTimetable {

  @Test
  @DisplayName("The start and end of a run are logged only for jobs that run at most once an hour")
  void logsRuns() {
    wallOffset = 3_600_000 - 10;
    add("hourly", every(3_600_000), 1_500);
    add("frequent", every(1_800_000), 1_500);
    lead();
    passTo(2_000);

    assertEquals(2, runs.size());
    assertEquals(
        List.of(
            "hourly has started its run of 1970-01-01T01:00:00Z.",
            "hourly has ended its run of 1970-01-01T01:00:00Z after 1.500 s: SUCCEEDED."),
        notices);
  }

  @Test
  @DisplayName("A leader logs the start and end of at most 200 job runs per second")
  void limitsLoggedRuns() {
    wallOffset = 3_600_000 - 10;
    IntStream.range(0, 300).forEach(job -> add("job-" + job, every(3_600_000), 5));
    lead();
    passTo(100);

    assertEquals(300, runs.size());
    assertEquals(400, notices.size());
  }

  @Test
  @DisplayName("Manual runs are logged too, and the limit applies to each second separately")
  void limitsCalls() {
    add("job", every(3_600_000), 5);
    time = 2_000;
    lead();
    for (int run = 0; run < 250; run++) {
      runByHand("job", 0);
      passTo(time + 1);
    }
    assertEquals(400, notices.size());

    passTo(3_500);
    runByHand("job", 5);
    assertEquals("job has started a run by hand.", notices.getLast());
  }
}
