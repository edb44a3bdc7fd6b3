/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import io.github.election4j.ScheduledRun;
import io.github.election4j.spring.LeaderScheduled;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/** A frequent job beside the reports, which counts its runs in the table {@code poll}. */
@Component
@ConditionalOnProperty("poller")
class FencedPoller {
  static final String NAME = "poller";

  private final JobFence fence;
  private final JdbcTemplate jdbc;

  FencedPoller(JobFence fence, JdbcTemplate jdbc) {
    this.fence = fence;
    this.jdbc = jdbc;
  }

  @LeaderScheduled(name = NAME, fixedDelay = 200)
  @Transactional
  void poll(ScheduledRun run) {
    fence.acquire(NAME, run.term());
    jdbc.update("INSERT INTO poll VALUES (?)", run.term());
  }
}
