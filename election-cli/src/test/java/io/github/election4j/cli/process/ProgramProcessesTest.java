/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.cli.process.ProgramProcesses.Progress;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisplayName("The termination of a supervised program on a system without /proc")
class ProgramProcessesTest {

  private static final long IN_GRACE = -1;
  private static final long LONG_AFTER_KILL = ProgramProcesses.KILL_TIMEOUT.toNanos();

  private final FakeProcess program = new FakeProcess();

  /**
   * Uses {@code HostSystem.WINDOWS}, which has no shell, so that no real signal is sent to the fake
   * process id.
   */
  private final ProgramProcesses processes =
      new ProgramProcesses(
          program.pid(),
          Optional.empty(),
          Optional.empty(),
          HostSystem.WINDOWS,
          pid -> Optional.of(program));

  @Test
  @DisplayName(
      "A supervised program is not reported as ended while its process is alive, even if the"
          + " process's command line is unavailable")
  void hiddenCommand() {
    program.killable = false;
    assertEquals(Progress.ENDING, processes.end(IN_GRACE));
    assertEquals(Progress.STUCK, processes.end(LONG_AFTER_KILL));
    program.alive = false;
    assertEquals(Progress.ENDED, processes.end(LONG_AFTER_KILL));
  }

  @Test
  @DisplayName(
      "A supervised program and its child processes are terminated even if the first attempts to"
          + " list the children fail")
  void listingFailsAtFirst() {
    FakeProcess child = new FakeProcess();
    program.child = Optional.of(child);
    program.failingListings = 2;
    assertEquals(Progress.ENDED, processes.end(IN_GRACE));
    assertFalse(program.alive || child.alive);
  }

  @Test
  @DisplayName(
      "A supervised program is not reported as ended if every attempt to list its child processes"
          + " fails")
  void listingAlwaysFails() {
    program.failingListings = Integer.MAX_VALUE;
    assertEquals(Progress.ENDING, processes.end(IN_GRACE));
    assertFalse(program.alive);
    assertEquals(Progress.STUCK, processes.end(LONG_AFTER_KILL));
    assertWording("program: children unknown", processes.describeRest());
  }

  @Test
  @DisplayName(
      "A program is reported as ended as soon as its pipe closes, even right after a search")
  @EnabledOnOs(value = OS.LINUX, disabledReason = "needs sh")
  void pipeClosesAfterSearch() {
    Path unused = Path.of("unused");
    InheritedPipe pipe =
        new InheritedPipe(
            unused, unused, OutputStream.nullOutputStream(), new CompletableFuture<>());
    // The shell's signals reach no process, because the fake process id exceeds Linux's maximum.
    ProgramProcesses withPipe =
        new ProgramProcesses(
            program.pid(),
            Optional.of(pipe),
            Optional.empty(),
            HostSystem.OTHER_UNIX,
            pid -> Optional.empty());

    assertEquals(Progress.ENDING, withPipe.end(IN_GRACE));
    pipe.ended().complete(true);
    assertEquals(Progress.ENDED, withPipe.end(IN_GRACE));
  }

  /** A process for which the operating system provides no details, such as its command or user. */
  private static final class FakeProcess implements ProcessHandle, ProcessHandle.Info {
    private boolean alive = true;
    private boolean killable = true;
    private int failingListings;
    private Optional<ProcessHandle> child = Optional.empty();

    @Override
    public Stream<ProcessHandle> descendants() {
      if (failingListings-- > 0) {
        throw new RuntimeException("Cannot allocate memory");
      }
      return children();
    }

    @Override
    public Stream<ProcessHandle> children() {
      return child.stream();
    }

    @Override
    public boolean destroy() {
      alive &= !killable;
      return killable;
    }

    @Override
    public boolean destroyForcibly() {
      return destroy();
    }

    @Override
    public boolean isAlive() {
      return alive;
    }

    @Override
    public long pid() {
      return Integer.MAX_VALUE;
    }

    @Override
    public Optional<ProcessHandle> parent() {
      return Optional.empty();
    }

    @Override
    public Info info() {
      return this;
    }

    @Override
    public CompletableFuture<ProcessHandle> onExit() {
      return new CompletableFuture<>();
    }

    @Override
    public boolean supportsNormalTermination() {
      return true;
    }

    @Override
    public int compareTo(ProcessHandle other) {
      return Long.compare(pid(), other.pid());
    }

    @Override
    public Optional<String> command() {
      return Optional.empty();
    }

    @Override
    public Optional<String> commandLine() {
      return Optional.empty();
    }

    @Override
    public Optional<String[]> arguments() {
      return Optional.empty();
    }

    @Override
    public Optional<Instant> startInstant() {
      return Optional.empty();
    }

    @Override
    public Optional<Duration> totalCpuDuration() {
      return Optional.empty();
    }

    @Override
    public Optional<String> user() {
      return Optional.empty();
    }
  }
}
