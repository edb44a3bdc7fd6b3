/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The kind of operating system. All system paths, such as {@code /bin/sh}, are obtained from this
 * enum.
 */
public enum HostSystem {
  LINUX,
  /** A Unix without Linux's {@code /proc}, such as macOS. */
  OTHER_UNIX,
  WINDOWS;

  public static final HostSystem CURRENT = detect();

  private static final String DEFAULT_PATH = "/usr/bin:/bin";

  private static HostSystem detect() {
    if (File.separatorChar == '\\') {
      return WINDOWS;
    }
    return System.getProperty("os.name").equals("Linux") ? LINUX : OTHER_UNIX;
  }

  /**
   * Returns an absolute Unix path, which need not exist. For security, the result is empty on
   * Windows, where the path would refer to a file on the current drive that any user can create.
   */
  public Optional<Path> unixPath(String path) {
    return this == WINDOWS ? Optional.empty() : Optional.of(Path.of(path));
  }

  /**
   * Returns the path of the shell {@code name} in {@code /bin}, or empty if the shell is not
   * installed.
   */
  Optional<Path> shell(String name) {
    return unixPath("/bin/" + name).filter(Files::isExecutable);
  }

  /** Returns the files that a Unix shell would try to run for {@code program}, in that order. */
  static List<File> candidates(String program) {
    String path = program.contains("/") ? "" : System.getenv().getOrDefault("PATH", DEFAULT_PATH);
    return Stream.of(path.split(":", -1))
        .map(folder -> new File(folder.isEmpty() ? null : folder, program))
        .toList();
  }

  /**
   * Returns a command that runs {@code command} in a new session and process group, or {@code
   * command} itself if the system has no {@code setsid}. The process id stays the same, because
   * {@code setsid} forks only if it leads a process group, which a child of the JVM does not.
   *
   * <p>The supervisor and the program must both be started with this method. If only the program
   * left the member's process group, a signal to that group, as from Ctrl-Z or {@code kill -9 %1},
   * would leave the program running without a supervisor.
   */
  public List<String> inNewSession(List<String> command) {
    Stream<String> setsid =
        candidates("setsid").stream()
            .filter(file -> this != WINDOWS && file.isFile() && file.canExecute())
            .map(File::getAbsolutePath);
    return Stream.concat(setsid.limit(1), command.stream()).toList();
  }

  /**
   * Returns a path under {@code /proc}, or empty on systems other than Linux. The path need not
   * exist.
   */
  Optional<Path> proc(String path) {
    return this == LINUX ? Optional.of(Path.of("/proc", path)) : Optional.empty();
  }

  /** Returns whether a child process can be found after its parent has exited. */
  public boolean findsDetachedChildren() {
    return proc("self/fd").filter(Files::isDirectory).isPresent();
  }
}
