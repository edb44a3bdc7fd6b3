/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.ElectionImage.Result;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs only commands that appear in the manual. Each machine in the manual is simulated by a local
 * port and a directory. The members use {@code --timing wide}, so that leases do not expire on a
 * busy machine.
 */
@DisplayName("The life cycle of a cluster with 100 election groups")
@Tag("thorough")
class ShardsLifeProcessTest {

  private static final String RUN =
      "election run --id a --state /var/lib/app/election --groups shards.txt --yield-after 10s"
          + " --first-term-from-clock";
  private static final String JOIN =
      "election run --id d --joining --member d=10.0.0.4:7400 --state /var/lib/app/election"
          + " --groups shards.txt --yield-after 10s";
  private static final String GATE = "election status --all --groups shards.txt";
  private static final String LIST = "election members list --groups shards.txt";
  private static final String SPREAD = "election members spread --groups shards.txt";
  private static final String READMIT =
      "election members replace c c=10.0.0.3:7400 --member a=10.0.0.1:7400";
  private static final String REPLACE =
      "election members replace c d=10.0.0.4:7400 --groups shards.txt";
  private static final String RETIRE =
      "election retire --state /var/lib/app/election --all-except --groups shards.txt";

  private static final Path MANUAL = Path.of("..", "module-info-docs");
  private static final Pattern ADDRESS = Pattern.compile("10\\.0\\.0\\.(\\d):7400");
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final Map<String, ElectionImage> running = new TreeMap<>();

  @TempDir private Path folder;
  private List<Integer> ports;
  private List<String> machines = List.of("a", "b", "c");

  @AfterEach
  void endMembers() {
    running.values().forEach(ElectionImage::close);
  }

  @Test
  @DisplayName("Every command that ShardsLifeProcessTest runs appears in the manual")
  void commandsAreInTheManual() throws IOException {
    String page = Files.readString(MANUAL.resolve("guide/many-elections.md"));
    for (String command : List.of(RUN, JOIN, GATE, LIST, SPREAD, REPLACE, RETIRE)) {
      assertTrue(page.contains(command), command);
    }
    assertTrue(Files.readString(MANUAL.resolve("guide/persistent-members.md")).contains(READMIT));
  }

  @Test
  @Timeout(value = 20, unit = TimeUnit.MINUTES)
  @DisplayName(
      "A cluster with 100 groups has a leader in every group after restarts, a lost disk, a"
          + " replaced machine, and added or removed groups")
  void life() throws Exception {
    ports = FreePorts.next(4);
    writeGroups("shards.txt", 0, 100);
    for (String id : machines) {
      start(id, RUN);
    }
    repeat(GATE);

    for (String id : machines) {
      stop(id);
      start(id, RUN);
      repeat(GATE);
    }

    running.remove("c").close();
    delete(folder.resolve("c"));
    start("c", RUN);
    repeat(LIST + " --member c=10.0.0.3:7400");
    assertNotEquals(0, run("a", GATE).status(), "the gate is closed while c has no vote");
    repeat(READMIT + " --groups shards.txt");
    repeat(GATE);

    start("d", JOIN);
    repeat(REPLACE);
    stop("c");
    machines = List.of("a", "b", "d");
    repeat(GATE);

    writeGroups("old.txt", 0, 100);
    writeGroups("shards.txt", 0, 120);
    for (String id : machines) {
      stop(id);
      start(id, RUN);
      repeat(GATE.replace("shards.txt", "old.txt"));
    }
    repeat(SPREAD);
    repeat(GATE);

    List<String> remaining = writeGroups("shards.txt", 20, 120);
    for (String id : machines) {
      stop(id);
      Result retired = run(id, RETIRE);
      assertEquals(0, retired.status(), retired::toString);
      assertEquals(Set.copyOf(remaining), Set.copyOf(Election.groupsOnRecord(folder.resolve(id))));
      start(id, RUN);
      repeat(GATE);
    }

    repeatUntil(LIST, list -> list.status() == 0 && eachLeadsAFifth(list.output()));
  }

  private boolean eachLeadsAFifth(List<String> table) {
    List<String[]> rows = table.stream().skip(1).map(row -> row.split(" +")).toList();
    return rows.stream().map(cells -> cells[0]).toList().equals(machines)
        && rows.stream().allMatch(cells -> Integer.parseInt(cells[cells.length - 1]) >= 20);
  }

  private List<String> writeGroups(String file, int from, int to) throws IOException {
    List<String> groups = IntStream.range(from, to).mapToObj(number -> "shard-" + number).toList();
    Files.write(folder.resolve(file), groups);
    return groups;
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  private void start(String id, String command) throws IOException {
    running.put(id, launch(id, command.replace("--id a", "--id " + id) + " --timing wide"));
  }

  private void stop(String id) throws Exception {
    try (ElectionImage member = running.remove(id)) {
      member.process().toHandle().destroy();
      assertEquals(0, member.awaitEnd().status());
    }
  }

  /**
   * Repeats a command until it succeeds, as the manual advises for {@code status --all} and for an
   * interrupted membership change.
   */
  private void repeat(String command) throws Exception {
    repeatUntil(command, result -> result.status() == 0);
  }

  private void repeatUntil(String command, Predicate<Result> wanted) throws Exception {
    long start = System.nanoTime();
    while (true) {
      Result result = run("a", command);
      if (wanted.test(result)) {
        return;
      }
      assertTrue(System.nanoTime() - start < TIMEOUT.toNanos(), () -> command + ": " + result);
    }
  }

  private Result run(String id, String command) throws Exception {
    try (ElectionImage process = launch(id, command)) {
      // Wait here first, because a membership change prints nothing for a long time, and awaitEnd()
      // would treat the silence as a hang.
      assertTrue(process.process().waitFor(TIMEOUT), command);
      return process.awaitEnd();
    }
  }

  /**
   * Starts a command with the state directory of member {@code id}, as if the command ran on that
   * member's machine.
   */
  private ElectionImage launch(String id, String command) throws IOException {
    List<String> words = new ArrayList<>();
    for (String word : local(command).split(" ")) {
      words.add(word.equals("/var/lib/app/election") ? id : word);
    }
    ProcessBuilder builder =
        new ProcessBuilder(ElectionImage.words(words.subList(1, words.size())));
    String members =
        machines.stream()
            .map(machine -> "%s=10.0.0.%d:7400".formatted(machine, machine.charAt(0) - 'a' + 1))
            .collect(Collectors.joining(","));
    builder.environment().put("ELECTION_MEMBERS", local(members));
    return ElectionImage.start(builder.directory(folder.toFile()));
  }

  private String local(String text) {
    return ADDRESS
        .matcher(text)
        .replaceAll(machine -> "127.0.0.1:" + ports.get(Integer.parseInt(machine.group(1)) - 1));
  }
}
