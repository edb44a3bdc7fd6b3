/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.supervision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
import io.github.election4j.Member;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.internal.engine.SupervisingMember;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.OutputStream;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("A leader that runs a supervised program")
class LeaderProgramTest {

  @ParameterizedTest
  @CsvSource({"8, 2", "120, 30", "490, 50", "1636, 50"})
  @DisplayName(
      "The leader renews the supervised program's deadline after a quarter of the remaining"
          + " lease, and at least once per heartbeat interval")
  void renewals(long leftMillis, long waitMillis) {
    assertEquals(
        Duration.ofMillis(waitMillis).toNanos(),
        LeaderProgram.untilRenewalNanos(
            Duration.ofMillis(leftMillis), Timing.LOCAL.heartbeatInterval()));
  }

  @Test
  @DisplayName("A leader that has stayed active during the back-off of its program then resigns")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env and false")
  void activeAfterBackOff(@TempDir Path state) throws Exception {
    List<String> calls = new CopyOnWriteArrayList<>();
    // A pause beyond the grace period would report the program as stuck, which adds a call.
    LeaderProgram.Plan plan =
        new LeaderProgram.Plan(List.of("false"), Duration.ofHours(1), true, true);
    OutputStream unread = OutputStream.nullOutputStream();
    try (Election member =
            Election.builder("a")
                .members(List.of(Member.of("a", FreePorts.nextAddress())))
                .stateDirectory(state)
                .start();
        LeaderProgram program =
            new LeaderProgram(plan, false, report -> {}, new Terminal(unread, unread))) {
      program.lead(
          "default", () -> "a", stayingActive(member, calls), Election.builder("a").settings());

      Await.until("it resigns", () -> calls.size() == 3, () -> calls);
      assertEquals(List.of("eligible false", "eligible true", "resign"), calls);
    }
  }

  /** Like a replica without a successor, the result stays active while it is ineligible. */
  private static SupervisingMember stayingActive(Election member, List<String> calls) {
    return fake(
        SupervisingMember.class,
        (proxy, method, arguments) -> {
          switch (method.getName()) {
            case "eligible" -> calls.add("eligible " + arguments[0]);
            case "whileLeader" -> ((LeadershipTask) arguments[0]).run(endless());
            case "resign" -> calls.add("resign");
            case "leaseUntilNanos" -> {
              return OptionalLong.of(System.nanoTime() + Duration.ofHours(1).toNanos());
            }
            default -> {
              return method.invoke(member, arguments);
            }
          }
          return null;
        });
  }

  private static Leadership endless() {
    return fake(
        Leadership.class,
        (proxy, method, arguments) ->
            Map.of("isValid", true, "term", 1L, "remaining", Duration.ofHours(1))
                .get(method.getName()));
  }

  private static <T> T fake(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
