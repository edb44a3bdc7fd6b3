/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.io.BufferedReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("The log of a process with many groups")
@Tag("thorough")
class ManyGroupsLogTest {

  private static final int GROUPS = 100;

  @Test
  @DisplayName(
      "A process with many groups logs less than one line per group while it starts, fails to reach"
          + " its peers, and closes")
  void deadPeer() throws Exception {
    Process process =
        OtherJvm.start(
            ManyGroups.class,
            List.of(
                "-Duser.language=en",
                "-Djava.util.logging.SimpleFormatter.format=%4$s %5$s%6$s%n"));
    try (BufferedReader output = process.inputReader()) {
      List<String> lines = output.lines().toList();
      String all = String.join("\n", lines);
      assertEquals(0, process.waitFor(), all);
      // Without the counts each election logs at least one line.
      assertTrue(lines.size() < GROUPS, all);
      for (String line : List.of("Waiting for 2 of 3 members", "'a' is the leader")) {
        assertTrue(all.contains("more in other groups (listed at DEBUG), like: " + line), all);
      }
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  @DisplayName(
      "A process with many groups merges their warnings about outdated bootstrap options into a few"
          + " lines")
  void outgrownFounder() throws Exception {
    List<String> lines = linesUntilCount("bootstrap a second cluster");

    assertTrue(lines.size() < GROUPS / 10, lines::toString);
    assertTrue(lines.getLast().contains("more in other groups"), lines::toString);
  }

  @Test
  @DisplayName(
      "A witness that syncMembers lets lead in many groups warns in a few lines, and their count"
          + " advises no common command if its addresses differ")
  void promotedWitness() throws Exception {
    List<String> lines = linesUntilCount("so it never leads");

    assertTrue(lines.size() < GROUPS / 10, lines::toString);
    assertTrue(lines.getFirst().contains(" --priority 0 --group g"), lines::toString);
    assertTrue(lines.getLast().contains("each group needs its own command"), lines::toString);
    assertFalse(lines.getLast().contains("--groups"), lines::toString);
  }

  /**
   * Returns the lines of {@link OutgrownGroups} with {@code text}, up to the first count of them.
   */
  private static List<String> linesUntilCount(String text) throws Exception {
    Process process = OtherJvm.start(OutgrownGroups.class, List.of());
    try (BufferedReader output = process.inputReader()) {
      List<String> lines = new ArrayList<>();
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.contains(text)) {
          lines.add(line);
          if (line.contains("more in other groups")) {
            break;
          }
        }
      }
      return lines;
    } finally {
      process.destroyForcibly();
    }
  }

  /**
   * Adds a member that was started with priority 0 to each group of a sole founder, as an ordinary
   * voter. Runs for a minute unless it is killed.
   */
  static final class OutgrownGroups {

    private OutgrownGroups() {}

    public static void main(String[] arguments) throws Exception {
      try (InMemoryNetwork network = new InMemoryNetwork()) {
        Map<String, Election> founders = new LinkedHashMap<>();
        for (int index = 0; index < GROUPS; index++) {
          String group = "g" + index;
          founders.put(group, ManyGroups.member(network, group).start());
          Clusters.builder("b", Clusters.settings(100, 400, 500, 400))
              .group(group)
              .joining("b-" + group)
              .priority(0)
              .transport(network.transport())
              .volatileVotes()
              .rehearse(false)
              .start();
        }
        founders.forEach((group, founder) ->
            founder.syncMembers(
                () -> List.of(Member.of("a", group), Member.of("b", "b-" + group)),
                Duration.ofMillis(200)));
        new CountDownLatch(1).await(1, TimeUnit.MINUTES);
      }
      System.exit(1);
    }
  }

  /**
   * Starts groups that lead alone and groups whose peers are dead, and closes them when the latter
   * have logged what they wait for.
   */
  static final class ManyGroups {

    private ManyGroups() {}

    public static void main(String[] arguments) {
      List<Election> elections = new ArrayList<>();
      try (InMemoryNetwork network = new InMemoryNetwork()) {
        for (int index = 0; index < GROUPS; index++) {
          String group = "g" + index;
          elections.add(member(network, "alone-" + group).start());
          elections.add(member(network, group).member("b", "b").member("c", "c").start());
        }
        Await.until(
            "the last group has reported its wait",
            () ->
                elections.getLast().status().counters().leaderships().absence().now().toSeconds()
                    >= 5);
        elections.forEach(Election::close);
      }
    }

    private static ElectionBuilder member(InMemoryNetwork network, String group) {
      return Clusters.builder("a", Clusters.settings(100, 400, 500, 400))
          .group(group)
          .member("a", group)
          .transport(network.transport())
          .volatileVotes()
          .rehearse(false);
    }
  }
}
