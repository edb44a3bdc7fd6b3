/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Uses a pipe to detect when all of a program's processes have exited. This record holds the write
 * end. The program and its children inherit the read end, but never read from it. When the last of
 * these processes exits, a write fails and {@code ended} completes. A process that closes its
 * inherited descriptors, as sudo does, is not detected.
 */
record InheritedPipe(Path proc, Path name, OutputStream end, CompletableFuture<Boolean> ended) {

  /**
   * The file descriptor of the read end. This is the highest number that every shell can redirect.
   * A script that reuses the number, as with {@code exec 9> lock}, closes its read end.
   */
  static final int DESCRIPTOR = 9;

  /**
   * Opens a second write end of the pipe to the process's standard input. Java closes the original
   * write end when the process exits, even though child processes may still be running.
   */
  static Optional<InheritedPipe> of(Process process, Path proc) {
    Optional<Path> name = linkOf(descriptors(proc, process.pid()).resolve("0"));
    try (Stream<Path> own = Files.list(descriptors(proc, ProcessHandle.current().pid()))) {
      for (Path descriptor : own.toList()) {
        if (name.isPresent() && linkOf(descriptor).equals(name)) {
          OutputStream end = new FileOutputStream(descriptor.toFile());
          return Optional.of(new InheritedPipe(proc, name.get(), end, new CompletableFuture<>()));
        }
      }
    } catch (IOException | UncheckedIOException notShown) {
      // If /proc cannot be read, continue without a pipe.
    }
    return Optional.empty();
  }

  /**
   * Starts the thread that watches the pipe. Call this method after the waiting shell in {@link
   * GatedProgram} has been released or killed.
   */
  void watch() {
    Thread.ofPlatform().daemon().name("inherited-pipe").start(this::fill);
  }

  /**
   * Writes until the pipe is full. The next write then blocks, and fails when the last read end is
   * closed.
   */
  private void fill() {
    byte[] block = new byte[4_096];
    try (end) {
      while (true) {
        end.write(block);
      }
    } catch (IOException nobodyReads) {
      ended.complete(true);
    }
  }

  /**
   * Returns whether {@code process} holds the read end. The current process is excluded, because it
   * may use the same descriptor number.
   */
  boolean isHeldBy(ProcessHandle process) {
    Path descriptor = descriptors(proc, process.pid()).resolve(Integer.toString(DESCRIPTOR));
    return !process.equals(ProcessHandle.current()) && linkOf(descriptor).equals(Optional.of(name));
  }

  private static Path descriptors(Path proc, long pid) {
    return proc.resolve(pid + "/fd");
  }

  private static Optional<Path> linkOf(Path descriptor) {
    try {
      return Optional.of(Files.readSymbolicLink(descriptor));
    } catch (IOException | UnsupportedOperationException notShown) {
      return Optional.empty();
    }
  }
}
