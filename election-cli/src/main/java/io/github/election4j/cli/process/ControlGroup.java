/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Linux control group (version 2) that contains all processes started by a program. The kernel
 * reports whether the group is empty, and can kill all processes in the group at once, including
 * those owned by other users. Creating a control group requires permission, which systemd's {@code
 * Delegate=yes} grants, for example.
 */
public record ControlGroup(Path folder) {

  private static final String VERSION_2 = "0::";
  private static final String PROCESSES = "cgroup.procs";
  private static final String KILL = "cgroup.kill";

  static Optional<ControlGroup> with(long pid) {
    Optional<ControlGroup> made = make();
    if (made.isPresent() && !made.get().take(pid)) {
      made.get().delete();
      return Optional.empty();
    }
    return made;
  }

  public static Optional<ControlGroup> make() {
    Optional<Path> self = HostSystem.CURRENT.proc("self");
    if (self.isEmpty()) {
      return Optional.empty();
    }
    try {
      return place(
              Files.readAllLines(self.get().resolve("cgroup")),
              Files.readAllLines(self.get().resolve("mountinfo")))
          .flatMap(ControlGroup::makeBelow);
    } catch (IOException notShown) {
      return Optional.empty();
    }
  }

  /**
   * Returns the directory of this process's control group. The cgroup hierarchy may be mounted in
   * several places.
   */
  static Optional<Path> place(List<String> groups, List<String> mounts) {
    return groups.stream()
        .filter(line -> line.startsWith(VERSION_2))
        .map(line -> line.substring(VERSION_2.length()))
        // Skip a path that contains "/..", because it denotes a group outside the cgroup namespace
        // of this process.
        .filter(name -> !name.contains("/.."))
        .flatMap(name -> mounts.stream().flatMap(mount -> placeIn(mount, name).stream()))
        .findFirst();
  }

  private static Optional<Path> placeIn(String mount, String name) {
    if (!mount.contains(" - cgroup2 ")) {
      return Optional.empty();
    }
    // In a line of mountinfo, the fourth field is the mounted directory, and the fifth field is the
    // mount point.
    String[] words = mount.split(" ", -1);
    Path root = Path.of(words[3]);
    Path group = Path.of(name);
    return group.startsWith(root)
        ? Optional.of(Path.of(words[4]).resolve(root.relativize(group)))
        : Optional.empty();
  }

  static Optional<ControlGroup> makeBelow(Path parent) {
    try {
      ControlGroup group = new ControlGroup(Files.createTempDirectory(parent, "election-"));
      if (Files.isWritable(group.folder.resolve(KILL))) {
        return Optional.of(group);
      }
      group.delete();
    } catch (IOException notAllowed) {
      // Continue without a control group, just as when cgroup.kill is not writable.
    }
    return Optional.empty();
  }

  public static Optional<ControlGroup> named(String name) {
    return name.isEmpty() ? Optional.empty() : Optional.of(new ControlGroup(Path.of(name)));
  }

  public String name() {
    return folder.toString();
  }

  /**
   * Moves a process into the group, so that any children that the process starts later also belong
   * to the group. Returns false if the move is not permitted.
   */
  boolean take(long pid) {
    return write(PROCESSES, Long.toString(pid));
  }

  /** Returns true only if the group and all its subgroups are known to be empty. */
  boolean isEmpty() {
    try {
      return Files.readAllLines(folder.resolve("cgroup.events")).contains("populated 0");
    } catch (NoSuchFileException deleted) {
      // The group was deleted, which the kernel allows only if the group is empty.
      return true;
    } catch (IOException notShown) {
      return false;
    }
  }

  void terminate() {
    List<String> all = processes().stream().map(pid -> Long.toString(pid)).toList();
    if (!all.isEmpty()) {
      ProgramProcesses.signal(HostSystem.CURRENT, "TERM", all);
    }
  }

  void kill() {
    write(KILL, "1");
  }

  private boolean write(String file, String text) {
    try {
      Files.writeString(folder.resolve(file), text, StandardOpenOption.WRITE);
      return true;
    } catch (IOException notAllowed) {
      return false;
    }
  }

  /**
   * Returns the ids of the processes in the group and its subgroups. Processes in another PID
   * namespace are listed with the id 0, and are omitted.
   */
  List<Long> processes() {
    return groups().stream()
        .flatMap(group -> lines(group.resolve(PROCESSES)).stream())
        .map(Long::valueOf)
        .filter(pid -> pid > 0)
        .toList();
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException gone) {
      return List.of();
    }
  }

  /**
   * Returns the directories of the group and of any subgroups that the program has created, with
   * children before their parents.
   */
  private List<Path> groups() {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.filter(Files::isDirectory).sorted(Comparator.reverseOrder()).toList();
    } catch (IOException | UncheckedIOException gone) {
      return List.of();
    }
  }

  public void delete() {
    for (Path group : groups()) {
      try {
        Files.deleteIfExists(group);
      } catch (IOException inUse) {
        // Give up, leaving the control group behind as an empty directory until the next reboot.
        return;
      }
    }
  }
}
