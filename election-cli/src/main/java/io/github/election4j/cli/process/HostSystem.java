/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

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
