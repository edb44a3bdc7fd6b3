/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import java.util.function.Supplier;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;

/** Offers each {@link HealthResult} as the {@code HealthIndicator} of Spring Boot 4. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(HealthIndicator.class)
class Boot4Health {

  @Bean
  @Conditional(HealthSwitch.class)
  HealthIndicator electionHealthIndicator(Election election, LeaderScheduledProcessor jobs) {
    return indicator(HealthResult.liveness(election, jobs::jobNames));
  }

  @Bean
  @Conditional(HealthSwitch.class)
  HealthIndicator electionVoteHealthIndicator(Election election, BeanFactory beans) {
    return indicator(HealthResult.readiness(election, DisabledMember.is(election, beans)));
  }

  private static HealthIndicator indicator(Supplier<HealthResult> checks) {
    return () -> {
      HealthResult check = checks.get();
      return (check.isUp() ? Health.up() : Health.down()).withDetails(check.details()).build();
    };
  }
}
