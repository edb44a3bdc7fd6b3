/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The Linux cgroup of a supervised program")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs control groups")
class ControlGroupTest {

  /**
   * Returns a {@code ControlGroup} that is backed by an ordinary folder. The folder has the files
   * of a cgroup, but none of the kernel's behaviour.
   */
  @TempDir private Path folder;

  private ControlGroup group() throws IOException {
    write("cgroup.procs", "");
    write("cgroup.kill", "");
    return new ControlGroup(folder);
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), text);
  }

  @Test
  @DisplayName(
      "ControlGroup.isEmpty() returns true for an unpopulated or deleted cgroup, and false if the"
          + " cgroup's state cannot be read")
  void empty() throws Exception {
    ControlGroup group = group();
    write("cgroup.events", "populated 1\nfrozen 0\n");
    assertFalse(group.isEmpty());
    write("cgroup.events", "populated 0\nfrozen 0\n");
    assertTrue(group.isEmpty());
    Files.delete(folder.resolve("cgroup.events"));
    Files.createDirectory(folder.resolve("cgroup.events"));
    assertFalse(group.isEmpty(), "a group whose processes are not shown is not empty");
    assertTrue(new ControlGroup(folder.resolve("gone")).isEmpty());
  }

  @Test
  @DisplayName(
      "ControlGroup.processes() includes the processes of nested cgroups, and omits the processes"
          + " of other PID namespaces")
  void processes() throws Exception {
    ControlGroup group = group();
    write("cgroup.procs", "0\n12\n");
    Files.createDirectory(folder.resolve("below"));
    write("below/cgroup.procs", "13\n");
    assertEquals(List.of(13L, 12L), group.processes());
  }

  @Test
  @DisplayName(
      "If a newly created directory is not a usable cgroup, ControlGroup.makeBelow() removes"
          + " the directory and returns an empty result")
  void incomplete() throws Exception {
    assertEquals(Optional.empty(), ControlGroup.makeBelow(folder));
    try (var left = Files.list(folder)) {
      assertEquals(List.of(), left.toList());
    }
    assertEquals(Optional.empty(), ControlGroup.makeBelow(folder.resolve("absent")));
  }

  @Test
  @DisplayName(
      "ControlGroup.take() adds a process to the cgroup, and returns false if cgroup.procs cannot"
          + " be written")
  void takesNobody() throws Exception {
    ControlGroup group = group();
    assertTrue(group.take(7));
    assertEquals("7", Files.readString(folder.resolve("cgroup.procs")));
    Files.delete(folder.resolve("cgroup.procs"));
    assertFalse(group.take(7));
  }

  @Test
  @DisplayName(
      "On a real cgroup, ControlGroup.kill() kills an added process together with that"
          + " process's child")
  void real() throws Exception {
    Optional<ControlGroup> made = ControlGroup.make();
    Assumptions.assumeTrue(made.isPresent(), "no control group can be made here");
    ControlGroup group = made.orElseThrow();
    try {
      assertTrue(group.isEmpty());
      Process process =
          new ProcessBuilder("sh", "-c", "read line; sleep 1001 & exec sleep 1001").start();
      assertTrue(group.take(process.pid()));
      process.outputWriter().append("go\n").flush();
      Await.until("two processes are in it", () -> group.processes().size() == 2);
      assertFalse(group.isEmpty());
      group.kill();
      Await.until("it is empty", group::isEmpty);
      assertEquals(137, process.waitFor());
    } finally {
      group.kill();
      Await.until("it is gone", () -> isGone(group));
    }
  }

  private static boolean isGone(ControlGroup group) {
    group.delete();
    return !Files.exists(Path.of(group.name()));
  }
}
