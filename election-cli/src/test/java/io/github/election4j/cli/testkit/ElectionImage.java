/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A process that runs the {@code election} command from the built jlink image. {@link #close} kills
 * the process.
 */
public final class ElectionImage implements AutoCloseable {

  /**
   * The timeout for all waits. The value is far longer than any step takes, so the timeout expires
   * only if something hangs.
   */
  public static final long TIMEOUT_SECONDS = 60;

  /**
   * Timing options that let a busy machine elect a leader. A pause of one second still ends the
   * lease, so a test that requires a stable leader must use {@link StallProof#OPTIONS}.
   */
  public static final List<String> SLOW_TIMING =
      List.of(
          "--timing",
          "local",
          "--heartbeat",
          "200ms",
          "--election-timeout",
          "1s..2s",
          "--lease",
          "1s");

  private final Process process;
  private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();
  private final List<String> taken = new ArrayList<>();
  private final CompletableFuture<String> messages = new CompletableFuture<>();

  /**
   * The result of a process that has exited.
   *
   * @param status its exit status
   * @param output the lines of its standard output
   * @param messages the lines of its standard error
   */
  public record Result(int status, List<String> output, List<String> messages) {

    /**
     * Returns the command's own messages on standard error, without the events and the library's
     * log.
     */
    public List<String> notices() {
      return messages.stream().filter(line -> line.startsWith("election ")).toList();
    }
  }

  private ElectionImage(Process process) {
    this.process = process;
    Thread.ofVirtual().start(this::readMessages);
    Thread.ofVirtual().start(this::readOutput);
  }

  private void readMessages() {
    try {
      byte[] bytes = process.getErrorStream().readAllBytes();
      messages.complete(new String(bytes, StandardCharsets.UTF_8));
    } catch (IOException cut) {
      messages.complete("(cut off: " + cut + ")");
    }
  }

  private void readOutput() {
    try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
      reader.lines().map(Optional::of).forEach(lines::add);
    } catch (IOException | UncheckedIOException cut) {
      // The process was killed.
    } finally {
      lines.add(Optional.empty());
    }
  }

  /** Returns the directory of the image that the build has created. */
  public static Path image() {
    Path image = Path.of(System.getProperty("election.image", "target/image")).toAbsolutePath();
    assertTrue(Files.isDirectory(image), () -> "expected the image that the build makes: " + image);
    return image;
  }

  /**
   * Returns the complete command line, including a prefix that restores the default handling of
   * SIGINT. The prefix is needed because a process that a shell starts in the background ignores
   * SIGINT, and so do that process's descendants, including a build's tests.
   */
  public static List<String> words(List<String> arguments) {
    List<String> words = new ArrayList<>(List.of("env", "--default-signal=INT"));
    words.add(image().resolve("bin/election").toString());
    words.addAll(arguments);
    if (!arguments.isEmpty() && arguments.getFirst().equals("run")) {
      // Skip the JVM warm-up. These processes run for only a few seconds, and the warm-up uses as
      // much processor time as the start-up.
      words.add(words.indexOf("run") + 1, "--no-rehearsal");
    }
    return words;
  }

  public static ElectionImage start(String... arguments) throws IOException {
    return start(new ProcessBuilder(words(List.of(arguments))));
  }

  public static ElectionImage start(ProcessBuilder builder) throws IOException {
    return new ElectionImage(builder.start());
  }

  /** Runs a command and waits until it exits. */
  public static Result run(String... arguments) throws Exception {
    try (ElectionImage command = start(arguments)) {
      return command.awaitEnd();
    }
  }

  public Process process() {
    return process;
  }

  /** Reads lines of standard output until a line matches {@code wanted}, and returns that line. */
  public String awaitLine(Predicate<String> wanted) throws Exception {
    Optional<String> line = next();
    while (line.isPresent()) {
      if (wanted.test(line.get())) {
        return line.get();
      }
      line = next();
    }
    return fail(
        "the process ended without the line: "
            + taken
            + messages.get(TIMEOUT_SECONDS, TimeUnit.SECONDS));
  }

  public Result awaitEnd() throws Exception {
    while (next().isPresent()) {
      // next() collects the remaining lines.
    }
    assertTrue(process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS), "the process goes on");
    return new Result(
        process.exitValue(),
        taken,
        messages.get(TIMEOUT_SECONDS, TimeUnit.SECONDS).lines().toList());
  }

  private Optional<String> next() throws InterruptedException {
    Optional<String> line = lines.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    assertNotNull(line, () -> "the process is silent after " + taken);
    line.ifPresent(taken::add);
    return line;
  }

  /**
   * Sends a signal with the shell's {@code kill}, because Java has no method for most signals. A
   * negative {@code pid} denotes a process group.
   */
  public static void signal(String name, long pid) throws Exception {
    Process kill =
        new ProcessBuilder("sh", "-c", "kill -s " + name + " -- " + pid).inheritIO().start();
    assertEquals(0, kill.waitFor(), "kill -" + name);
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
  }
}
