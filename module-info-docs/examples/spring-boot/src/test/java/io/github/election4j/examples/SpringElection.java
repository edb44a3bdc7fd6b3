/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.ElectionHealth;
import io.github.election4j.Role;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;
import org.springframework.core.env.Environment;
import org.springframework.core.env.PropertySource;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.concurrent.ExecutorConfigurationSupport;

/** The member of this process, as a bean of Spring Boot. */
@EnableScheduling
@Configuration(proxyBeanMethods = false)
class SpringElection {

  @Lazy(false)
  @Bean(destroyMethod = "close")
  Election election(ConfigurableEnvironment environment) {
    return Election.builderFrom(settings(environment), "election").eligible(false).start();
  }

  @Bean
  ApplicationListener<ApplicationReadyEvent> leadWhenReady(
      Election election, Environment settings) {
    return event ->
        election.eligible(settings.getProperty("election.eligible", Boolean.class, true));
  }

  @Bean
  ApplicationListener<ContextClosedEvent> handOver(Election election, ApplicationContext context) {
    return event -> {
      // Events of child contexts arrive here too.
      if (event.getApplicationContext().equals(context)) {
        election.eligible(false);
      }
    };
  }

  @Bean
  SmartLifecycle finishRuns(Election election) {
    return new FinishRuns(election);
  }

  @Bean
  HealthIndicator electionHealthIndicator(Election election) {
    return () -> (election.health().live() ? Health.up() : Health.down()).build();
  }

  @Bean
  HealthIndicator electionVoteHealthIndicator(Election election) {
    AtomicBoolean wasReady = new AtomicBoolean();
    return () -> {
      ElectionHealth now = election.health();
      // Only a replica has this gauge. It needs no vote, because the leader picks the voters.
      Long stalled = election.namedCounters().byName().get("replica-stalled");
      if (stalled != null) {
        wasReady.compareAndSet(false, now.ready() || stalled == 1);
        return (wasReady.get() ? Health.up() : Health.down()).build();
      }
      boolean votes =
          now.condition() != ElectionHealth.Condition.JOINING
              && election.status().role() != Role.OBSERVER;
      wasReady.compareAndSet(false, votes && now.ready());
      return (votes && wasReady.get() ? Health.up() : Health.down()).build();
    };
  }

  @Bean
  MeterBinder electionMetrics(Election election) {
    return new ElectionMetrics(election);
  }

  /** Takes each setting from the first source that has it, so two lists are never mixed. */
  private static Map<String, String> settings(ConfigurableEnvironment environment) {
    Map<String, String> settings = new HashMap<>();
    Map<String, PropertySource<?>> first = new HashMap<>();
    for (PropertySource<?> source : environment.getPropertySources()) {
      if (source instanceof EnumerablePropertySource<?> listed) {
        for (String key : listed.getPropertyNames()) {
          // The name has no separator, index or plural.
          String name = key.toLowerCase(Locale.ROOT).replaceAll("[^a-z]|(?<=member)s", "");
          if (name.startsWith("election") && first.computeIfAbsent(name, it -> source) == source) {
            settings.put(key, environment.getProperty(key));
          }
        }
      }
    }
    return settings;
  }

  /** Closes the member before Spring interrupts a running job or destroys the beans it uses. */
  private record FinishRuns(Election election) implements SmartLifecycle {

    @Override
    public int getPhase() {
      // This phase stops after the web server, and before the scheduler.
      return ExecutorConfigurationSupport.DEFAULT_PHASE + 1;
    }

    @Override
    public void stop() {
      election.close();
    }

    @Override
    public void start() {}

    @Override
    public boolean isRunning() {
      return true;
    }

    // Spring Boot 4 pauses cached test contexts, and a closed member cannot start again.
    // Spring Boot 3 lacks this method, so it has no @Override.
    public boolean isPauseable() {
      return false;
    }
  }
}
