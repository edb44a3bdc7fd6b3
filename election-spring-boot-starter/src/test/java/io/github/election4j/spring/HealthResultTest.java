/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionHealth;
import io.github.election4j.ElectionHealth.Condition;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Role;
import io.github.election4j.transport.inmemory.ManualElection;
import io.github.election4j.wire.ConfigurationId;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The readiness of replicas is tested with real ones, by {@code system-tests/spring-service/run}.
 */
@DisplayName("The health checks of the starter")
class HealthResultTest {

  private final ManualElection manual = new ManualElection("a");
  private Condition condition = Condition.NOT_STARTED;
  private Role role = Role.FOLLOWER;

  @Test
  @DisplayName(
      "The liveness check reports the leader and the term, and stays UP until the member stops")
  void liveness() {
    Supplier<HealthResult> liveness = HealthResult.liveness(manual, List::of);
    assertEquals(
        new HealthResult(
            true,
            Map.of("member", "a", "role", "FOLLOWER", "term", 0L, "reason", "no leader is known")),
        liveness.get());

    manual.grant();
    assertTrue(liveness.get().isUp());
    assertEquals("a", liveness.get().details().get("leader"));
    assertEquals(1L, liveness.get().details().get("term"));

    manual.close();
    assertFalse(liveness.get().isUp());
  }

  @Test
  @DisplayName(
      "A persistent member's readiness check is DOWN until the member first becomes ready, and"
          + " whenever the member cannot vote")
  void readiness() {
    Supplier<HealthResult> readiness = HealthResult.readiness(scripted(), false);
    List<Boolean> answers = new ArrayList<>();
    for (String name : "JOINING NO_LEADER WELL NO_LEADER JOINING WELL".split(" ")) {
      condition = Condition.valueOf(name);
      answers.add(readiness.get().isUp());
    }
    assertEquals(List.of(false, false, true, true, false, true), answers);
    role = Role.OBSERVER;
    assertFalse(readiness.get().isUp());
  }

  /** A member whose condition and role are the fields of this test. */
  private Election scripted() {
    return (Election)
        Proxy.newProxyInstance(
            Election.class.getClassLoader(),
            new Class<?>[] {Election.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "health" -> new ElectionHealth(condition, "");
                  case "status" -> status();
                  default -> method.invoke(manual, arguments);
                });
  }

  private ElectionStatus status() {
    return new ElectionStatus(
        "a",
        "default",
        role,
        1,
        Optional.empty(),
        false,
        Duration.ZERO,
        Optional.empty(),
        ConfigurationId.FIRST,
        List.of(),
        List.of(),
        0,
        Optional.empty(),
        manual.status().counters(),
        Optional.empty());
  }
}
