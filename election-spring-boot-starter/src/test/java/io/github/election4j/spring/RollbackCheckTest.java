/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.CompositeTransactionAttributeSource;
import org.springframework.transaction.interceptor.MatchAlwaysTransactionAttributeSource;
import org.springframework.transaction.interceptor.RollbackRuleAttribute;
import org.springframework.transaction.interceptor.RuleBasedTransactionAttribute;

/** {@code system-tests/database-jobs/run} shows the rollback itself, with a database. */
@DisplayName("The refusal of a job whose transaction would not roll back")
class RollbackCheckTest {

  @Transactional
  static class ByItsClass {
    @LeaderScheduled(fixedDelay = 1)
    void run() throws Exception {}
  }

  static class Partly {
    @LeaderScheduled(fixedDelay = 1)
    @Transactional(rollbackFor = IOException.class)
    void run() throws IOException, InterruptedException {}
  }

  @Transactional
  static class Harmless {

    @LeaderScheduled(cron = "-")
    void disabled() throws Exception {}

    @LeaderScheduled(fixedDelay = 1)
    @Transactional(rollbackFor = IOException.class)
    void forAllThatItThrows() throws IOException {}

    @LeaderScheduled(fixedDelay = 1)
    @Transactional(rollbackFor = Exception.class)
    void asTheManualSays() throws Exception {}

    @LeaderScheduled(fixedDelay = 1)
    @Transactional(readOnly = true)
    void readOnly() throws Exception {}

    @LeaderScheduled(fixedDelay = 1)
    @Transactional(propagation = Propagation.NOT_SUPPORTED)
    void withoutTransaction() throws Exception {}

    @LeaderScheduled(fixedDelay = 1)
    void withoutCheckedException() {}
  }

  @EnableTransactionManagement
  static class ByDefault {}

  static class ForAllExceptions extends MatchAlwaysTransactionAttributeSource {
    private static final long serialVersionUID = 1;

    ForAllExceptions() {
      setTransactionAttribute(
          new RuleBasedTransactionAttribute(
              TransactionDefinition.PROPAGATION_REQUIRED,
              List.of(RollbackRuleAttribute.ROLLBACK_ON_ALL_EXCEPTIONS)));
    }
  }

  /** Reads the same annotations, but is no source that the starter can add its rule to. */
  static class WithoutRule extends CompositeTransactionAttributeSource {
    private static final long serialVersionUID = 1;

    WithoutRule() {
      super(new AnnotationTransactionAttributeSource(/* publicMethodsOnly= */ false));
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {ByItsClass.class, Partly.class})
  @DisplayName("The application starts if the starter's own rule rolls back the job's transaction")
  void reachedByRule(Class<?> jobs) {
    assertEquals(1, scheduled(jobs, ByDefault.class));
  }

  @ParameterizedTest
  @ValueSource(classes = {ByItsClass.class, Partly.class})
  @DisplayName(
      "The start fails if a job would commit after a checked exception, and names the method and"
          + " the remedy")
  void commits(Class<?> jobs) {
    Exception failure = assertThrows(Exception.class, () -> scheduled(jobs, WithoutRule.class));

    String message = failure.getCause().getMessage();
    assertTrue(message.contains(jobs.getName() + ".run"), message);
    assertTrue(message.contains("rollbackFor = Exception.class"), message);
  }

  @Test
  @DisplayName(
      "The application starts if each job rolls back, only reads, has no transaction, declares no"
          + " checked exception or is disabled")
  void harmless() {
    assertEquals(5, scheduled(Harmless.class, WithoutRule.class));
  }

  @Test
  @DisplayName("The application starts if it rolls back on all exceptions")
  void globalRule() {
    assertEquals(1, scheduled(ByItsClass.class, ForAllExceptions.class));
  }

  @Test
  @DisplayName("A process with election.enabled=false starts, because it runs no job")
  void disabledMember() {
    assertEquals(0, scheduled(ByItsClass.class, WithoutRule.class, "--election.enabled=false"));
  }

  @ConfigurationProperties("rebound")
  static class Rebound {
    @LeaderScheduled(cron = "${first:@yearly}")
    void first() {}

    @LeaderScheduled(cron = "${second:-}")
    @Transactional
    void second() throws Exception {}
  }

  /** The end of the first job makes the starter register the missing jobs of all methods. */
  @Test
  @DisplayName("A refresh cannot enable a job that would commit, even while it ends another job")
  void enabledByRefresh() {
    try (ConfigurableApplicationContext application =
        new JobApplication(Rebound.class)
            .with(context -> context.registerBean(WithoutRule.class))
            .run("--election.eligible=false")) {
      application.stop();
      application
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("new", Map.of("first", "-", "second", "@yearly")));
      application.start();

      assertEquals(List.of(), application.getBean(Election.class).jobs());
    }
  }

  private static int scheduled(Class<?> jobs, Class<?> transactions, String... arguments) {
    try (ConfigurableApplicationContext application =
        new JobApplication(jobs)
            .with(context -> context.registerBean(transactions))
            .run(
                Stream.concat(Stream.of("--election.eligible=false"), Stream.of(arguments))
                    .toArray(String[]::new))) {
      return application.getBean(Election.class).jobs().size();
    }
  }
}
