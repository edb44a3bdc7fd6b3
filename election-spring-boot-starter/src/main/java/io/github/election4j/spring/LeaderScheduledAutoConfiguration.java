/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Fallback;
import org.springframework.context.annotation.Role;

/** Enables {@link LeaderScheduled}, also if the application defines its own election. */
@AutoConfiguration
class LeaderScheduledAutoConfiguration {

  /**
   * The name is qualified, so that no bean of the application collides with it. As a fallback, the
   * bean does not make an injection of Spring's {@code ScheduledTaskHolder} ambiguous.
   *
   * <p>This method must have no parameters. To resolve one, Spring would create the application's
   * factory beans to learn their types, before the post-processors that configure beans exist.
   */
  @Fallback
  @Bean(name = "io.github.election4j.spring.jobs", destroyMethod = "close")
  @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
  static LeaderScheduledProcessor electionJobs() {
    return new LeaderScheduledProcessor();
  }
}
