/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.cli.testkit.BlockedMember;
import io.github.election4j.cli.testkit.ElectionImage;
import io.github.election4j.cli.testkit.FullPipe;
import io.github.election4j.cli.testkit.FullPipe.Unread;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs three processes on one processor. The timeouts of the {@code local} timing preset are
 * multiplied by {@code blocked.scale}, so that the leader keeps its lease on a busy machine. Use
 * {@code -Dblocked.scale=1 -Dblocked.seconds=60} to test the unscaled timeouts.
 */
@DisplayName("Members whose task, listener, virtual threads, log and output are blocked")
@Tag("real-time")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU env, sh and signals")
class BlockedMemberProcessTest {

  private static final int SCALE = Integer.getInteger("blocked.scale", 10);
  private static final int SECONDS = Integer.getInteger("blocked.seconds", 3);

  @TempDir private Path folder;
  private final Map<String, Process> members = new LinkedHashMap<>();

  @AfterEach
  void killAll() throws InterruptedException {
    for (Process member : members.values()) {
      member.destroyForcibly().waitFor();
    }
  }

  @Test
  @DisplayName(
      "A leader stays active even if its task, listener, virtual threads and output are all"
          + " blocked, and a failover still works")
  void leadsOn() throws Exception {
    startAll();
    Await.until("all are blocked", () -> ids().stream().allMatch(id -> notes(id).size() > 1));
    for (String id : ids()) {
      assertEquals("virtual threads are stuck", notes(id).get(0));
    }
    String leader = awaitLeaderThatLeadsOn();

    Process killed = members.remove(leader);
    long start = System.nanoTime();
    killed.destroyForcibly().waitFor();
    Await.until("another one is active", () -> active().size() == 1);
    System.out.printf(
        "All blocked for %d s without a change; %d ms after a kill another one was active%n",
        SECONDS, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start));
  }

  private String awaitLeaderThatLeadsOn() {
    Await.until(
        "one is active, and all have its term",
        () -> active().size() == 1 && ids().stream().map(this::term).distinct().count() == 1,
        this::states);
    String before = states();
    Await.holdsFor(
        Duration.ofSeconds(SECONDS),
        "nothing changes",
        () -> states().equals(before),
        this::states);
    return active().getFirst();
  }

  private String term(String id) {
    return notes(id).getLast().replaceFirst(".* ", "");
  }

  private List<String> ids() {
    return List.copyOf(members.keySet());
  }

  private void startAll() throws Exception {
    Path fifo = folder.resolve("nobody-writes");
    assertEquals(0, new ProcessBuilder("mkfifo", fifo.toString()).start().waitFor());
    List<Integer> ports = FreePorts.next(3);
    List<String> all =
        List.of(
            "a=127.0.0.1:" + ports.get(0),
            "b=127.0.0.1:" + ports.get(1),
            "c=127.0.0.1:" + ports.get(2));
    for (String id : List.of("a", "b", "c")) {
      List<String> words = new ArrayList<>();
      words.add(ElectionImage.image().resolve("bin/java").toString());
      // Use one carrier thread for virtual threads, as in a small container. More carrier threads
      // would add nothing, because the test would block them all.
      words.add("-Djdk.virtualThreadScheduler.parallelism=1");
      words.add("-Djdk.virtualThreadScheduler.maxPoolSize=1");
      words.addAll(List.of("-cp", testClasses(), BlockedMember.class.getName(), id));
      words.addAll(List.of(fifo.toString(), note(id).toString()));
      words.addAll(List.of(folder.resolve(id).toString(), Integer.toString(SCALE)));
      words.addAll(all);
      members.put(id, FullPipe.process(folder.resolve("pipe-" + id), Unread.BOTH, words).start());
    }
  }

  private static String testClasses() throws Exception {
    return Path.of(BlockedMember.class.getProtectionDomain().getCodeSource().getLocation().toURI())
        .toString();
  }

  private Path note(String id) {
    return folder.resolve("note-" + id);
  }

  /** Returns the lines of the file in which the member records its state. */
  private List<String> notes(String id) {
    try {
      return Files.exists(note(id)) ? Files.readAllLines(note(id)) : List.of();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private String states() {
    return ids().stream().map(id -> id + notes(id)).toList().toString();
  }

  private List<String> active() {
    return ids().stream()
        .filter(id -> notes(id).size() > 1 && notes(id).getLast().startsWith("active "))
        .toList();
  }
}
