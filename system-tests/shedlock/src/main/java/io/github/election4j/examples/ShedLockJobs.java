/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.EnableSchedulerLock;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** The three jobs with ShedLock. */
@Component
@EnableScheduling
@EnableSchedulerLock(defaultLockAtMostFor = "10s")
class ShedLockJobs {

  @Bean
  static LockProvider lockProvider(JdbcTemplate jdbc) {
    return new JdbcTemplateLockProvider(
        JdbcTemplateLockProvider.Configuration.builder()
            .withJdbcTemplate(jdbc)
            .usingDbTime()
            .build());
  }

  // The lock of a crashed run expires before the next tick.
  @Scheduled(cron = "${report.cron}")
  @SchedulerLock(name = "report", lockAtMostFor = "19s", lockAtLeastFor = "5s")
  public void report() throws InterruptedException {
    Work.report();
  }

  @Scheduled(cron = "*/2 * * * * *")
  @SchedulerLock(name = "cleanup", lockAtLeastFor = "1s")
  public void cleanUp() throws InterruptedException {
    Work.cleanUp();
  }

  @Scheduled(fixedDelay = 200)
  @SchedulerLock(name = "poller")
  public void poll() throws InterruptedException {
    Work.poll();
  }
}
