/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.github.kagkarlsson.scheduler.task.schedule.Schedules;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.stereotype.Component;

/** The report with db-scheduler. */
@Component
class DbSchedulerJobs {
  @Bean
  static Task<Void> report(@Value("${report.cron}") String cron) {
    return Tasks.recurring("report", Schedules.cron(cron))
        .execute((instance, context) -> {
          try {
            Work.report();
          } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
          }
        });
  }
}
