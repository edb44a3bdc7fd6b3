/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

@DisplayName("The search for a scheduler's decorator")
class SchedulerLookupTest {
  @Test
  @DisplayName(
      "A field that Spring has renamed causes one warning, and a foreign scheduler causes none")
  void renamedField() {
    List<String> warnings = new ArrayList<>();
    try (ConfigurableApplicationContext application =
        new JobApplication(Object.class).withWarnings(SchedulerLookup.class, warnings::add).run()) {
      SchedulerLookup.read(application, "taskDecorator", TaskDecorator.class);
      for (String field : List.of("taskDecorator", "renamed", "renamed")) {
        SchedulerLookup.read(new ThreadPoolTaskScheduler(), field, TaskDecorator.class);
      }
    }

    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().contains("'renamed'"), warnings::toString);
  }
}
