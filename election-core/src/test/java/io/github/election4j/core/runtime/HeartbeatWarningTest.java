/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings.Timing;
import java.io.BufferedReader;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** Each case needs a process of its own, because a process warns only once. */
@DisplayName("A heartbeat interval that is set alone")
class HeartbeatWarningTest {

  private static List<String> warningsOf(Class<?> main) throws Exception {
    Process process = OtherJvm.start(main, List.of());
    try (BufferedReader output = process.inputReader()) {
      List<String> lines = output.lines().toList();
      assertEquals(0, process.waitFor(), lines::toString);
      return lines.stream().filter(line -> line.contains("has cut the lease")).toList();
    } finally {
      process.destroyForcibly();
    }
  }

  private static ElectionBuilder member() {
    return Election.builder("a")
        .member("a", "a")
        .transport("inmemory")
        .volatileVotes()
        .rehearse(false);
  }

  private static ElectionBuilder withHeartbeat(long millis) {
    return member().heartbeatInterval(Duration.ofMillis(millis));
  }

  @Test
  @DisplayName("A heartbeat that cuts the lease causes one warning, which says how to keep it")
  void cutsLease() throws Exception {
    List<String> warnings = warningsOf(Alone.class);

    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().matches(".* 375 ?ms.*set lease to 1s.*"), warnings::toString);
    Duration second = Duration.ofSeconds(1);
    assertEquals(second, withHeartbeat(125).lease(second).settings().lease().promise());
  }

  @Test
  @DisplayName("The defaults, a preset, a chosen lease and a long heartbeat cause no warning")
  void ordinary() throws Exception {
    assertEquals(List.of(), warningsOf(Ordinary.class));
  }

  static final class Alone {
    private Alone() {}

    public static void main(String[] arguments) {
      withHeartbeat(125).group("one").start().close();
      withHeartbeat(125).group("two").start().close();
    }
  }

  static final class Ordinary {
    private Ordinary() {}

    public static void main(String[] arguments) {
      Duration second = Duration.ofSeconds(1);
      List.of(
              member(),
              member().timing(Timing.LOCAL),
              member().stretchUpTo(Duration.ofMillis(500)),
              withHeartbeat(400),
              withHeartbeat(50).timing(Timing.LOCAL),
              withHeartbeat(125).lease(second),
              withHeartbeat(50).electionTimeout(Duration.ofMillis(300), second),
              withHeartbeat(250)
                  .lease(Duration.ofSeconds(5))
                  .electionTimeout(Duration.ofSeconds(5), Duration.ofSeconds(6)))
          .forEach(builder -> builder.start().close());
    }
  }
}
