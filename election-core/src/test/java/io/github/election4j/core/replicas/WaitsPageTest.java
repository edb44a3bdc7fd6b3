/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.internal.engine.ReplicaList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The table of waiting times in the manual")
class WaitsPageTest {

  private static final Path PAGE = Path.of("..", "module-info-docs", "reference/settings.md");
  private static final Pattern SECONDS = Pattern.compile("([\\d.]+) s\\b");

  private final ElectionBuilder defaults = Election.builder("a");
  private final MachineSettings machine =
      TestPlan.of(defaults.settings()).stretchUpTo(defaults.stretchUpTo()).machineSettings();

  @Test
  @DisplayName(
      "The waiting times that the manual lists for a bootstrap match the defaults in the code")
  void bootstrap() throws IOException {
    Times current = replica(Duration.ZERO);
    Times stale = replica(ReplicaList.of(List::of).staleness());

    assertEquals(current.bootstrapWaitNanos(), statedNanos("Bootstrap delay").get(0));
    assertEquals(stale.bootstrapWaitNanos(), statedNanos("Bootstrap delay").get(1));
    assertEquals(List.of(stale.leaseWaitNanos()), statedNanos("Lease wait"));
    assertEquals(List.of(machine.contactWaitNanos()), statedNanos("Contact wait"));
  }

  @Test
  @DisplayName(
      "The waiting times that the manual lists for closing a replica match the defaults in the"
          + " code")
  void close() throws IOException {
    long leaveNanos = machine.longestFailoverNanos();
    long closeNanos = defaults.settings().handOver().closeTimeout().toNanos();

    assertEquals(List.of(leaveNanos), statedNanos("Leave wait"));
    assertEquals(closeNanos + leaveNanos, statedNanos("Shutdown time").getFirst());
  }

  private Times replica(Duration staleness) {
    return new Times(staleness.toNanos(), machine);
  }

  /** The times in the last column of a row. */
  private static List<Long> statedNanos(String name) throws IOException {
    return Files.readAllLines(PAGE).stream()
        .filter(line -> line.startsWith("| " + name + " |"))
        .flatMap(row -> SECONDS.matcher(row.substring(row.lastIndexOf(" | "))).results())
        .map(time -> Math.round(Double.parseDouble(time.group(1)) * 1e9))
        .toList();
  }
}
