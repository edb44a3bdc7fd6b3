/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.RollbackOn;
import org.springframework.transaction.annotation.Transactional;

/** {@code system-tests/spring-service/run} shows the rollback itself, with a database. */
@DisplayName("The warning about transactions that do not roll back")
class RollbackCheckTest {

  @Transactional
  static class Jobs {

    @LeaderScheduled(fixedDelay = 1)
    void byItsClass() throws Exception {}

    @LeaderScheduled(fixedDelay = 1)
    @Transactional(rollbackFor = IOException.class)
    void partly() throws IOException, InterruptedException {}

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

  @EnableTransactionManagement(rollbackOn = RollbackOn.ALL_EXCEPTIONS)
  static class ForAllExceptions {}

  @Test
  @DisplayName(
      "The starter warns about each transactional job that would commit after a checked exception")
  void byDefault() {
    assertEquals(List.of("byItsClass", "partly"), warnedMethods(ByDefault.class));
  }

  @Test
  @DisplayName(
      "The starter does not warn about transactional jobs if the application rolls back on all"
          + " exceptions")
  void globalRule() {
    assertEquals(List.of(), warnedMethods(ForAllExceptions.class));
  }

  private static List<String> warnedMethods(Class<?> transactions) {
    List<String> warnings = new ArrayList<>();
    new JobApplication(Jobs.class)
        .with(context -> context.registerBean(transactions))
        .withWarnings(RollbackCheck.class, warnings::add)
        .run("--election.eligible=false")
        .close();
    return warnings.stream()
        .map(line -> line.replaceFirst(".*Jobs\\.(\\w+) commits.*rollbackFor.*", "$1"))
        .toList();
  }
}
