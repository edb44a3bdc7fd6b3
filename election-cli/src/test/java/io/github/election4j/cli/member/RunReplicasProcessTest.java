/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisplayName("election run --replicas")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class RunReplicasProcessTest {

  private static ElectionImage start(String list) throws IOException {
    List<String> words = new ArrayList<>(List.of("run", "--replicas", list, "--json"));
    words.addAll(ElectionImage.SLOW_TIMING);
    words.addAll(
        List.of("--", "sh", "-c", "echo runs $ELECTION_ID $ELECTION_TERM; exec sleep 1000"));
    return ElectionImage.start(words.toArray(String[]::new));
  }

  private static String[] awaitProgram(ElectionImage replica) throws Exception {
    return replica.awaitLine(line -> line.startsWith("runs ")).split(" ", -1);
  }

  @Test
  @DisplayName(
      "With two replicas, the supervised program moves to the other replica when the leader"
          + " receives SIGTERM")
  void leavesGracefully() throws Exception {
    List<String> addresses = List.of(FreePorts.nextAddress(), FreePorts.nextAddress());
    String list = String.join(",", addresses);
    try (ElectionImage first = start(list)) {
      EventLine started = EventLine.fromJson(first.awaitLine(line -> true));
      assertEquals(EventKind.STARTED, started.kind());
      assertEquals(addresses.getFirst(), started.member());
      try (ElectionImage second = start(list)) {
        String[] before = awaitProgram(first);
        assertEquals(addresses.getFirst(), before[1]);

        ElectionImage.signal("TERM", first.process().pid());
        assertEquals(0, first.awaitEnd().status());
        String[] after = awaitProgram(second);
        assertEquals(addresses.getLast(), after[1]);
        assertTrue(Long.parseLong(after[2]) > Long.parseLong(before[2]));

        ElectionImage.signal("TERM", second.process().pid());
        assertEquals(0, second.awaitEnd().status());
      }
    }
  }
}
