/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.Schedule;
import io.github.election4j.testkit.Await;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/**
 * A process with the first member of a cluster, in one or more groups. In each group it runs one
 * job, which outlasts its interrupt and even a shutdown, until the test ends that run.
 */
final class OldLeaderProcess implements AutoCloseable {

  static final String JOB = "report";

  private static final Duration CENTURY = Duration.ofDays(36_500);

  /** The job has one tick, which is due at once, and which the next leader repeats. */
  static final Schedule ONCE = Schedule.every(CENTURY).atLeastOnceWithin(CENTURY);

  /** A line of the process's input is a command and a group. */
  enum Command {
    START_RUN,
    END_RUN,
    CLOSE
  }

  /** A line of the process's output is a step and a group. */
  enum Step {
    LISTENING,
    STARTED,
    INTERRUPTED,
    CLOSED
  }

  private final Process process;
  private final Path log;

  OldLeaderProcess(ClusterKind kind, Path folder, List<String> groups) throws IOException {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.add("-XX:VMOptionsFile=../../../.mvn/quick.options");
    words.add("-cp");
    words.add(
        String.join(
            File.pathSeparator, "target/test-classes", System.getProperty("jdk.module.path")));
    words.addAll(List.of(Group.class.getName(), kind.name(), folder.toString()));
    words.addAll(groups);
    log = folder.resolve("log");
    process =
        new ProcessBuilder(words).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  void send(Command command, String group) throws IOException {
    process.outputWriter().append(command + " " + group + "\n").flush();
  }

  void await(Step step, String group) {
    String line = step + " " + group;
    Await.until(
        "the process prints " + line, () -> log().lines().anyMatch(line::equals), this::log);
  }

  void signal(String name) throws IOException, InterruptedException {
    assertEquals(
        0, new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor());
  }

  String log() {
    try {
      return Files.readString(log);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Kills the process with SIGKILL. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  /** The process's member of one group. */
  static final class Group {
    private final String name;
    private final Election election;
    private final CompletableFuture<Void> runEnded = new CompletableFuture<>();

    private Group(ClusterKind kind, Path folder, String name) throws IOException {
      this.name = name;
      // The run exceeds these times in any case, so a stall changes nothing.
      election =
          kind.member(folder, 0)
              .group(name)
              .taskGrace(Duration.ofMillis(100))
              .closeTimeout(Duration.ofSeconds(1))
              .start();
      Runtime.getRuntime().addShutdownHook(new Thread(this::shutDown));
      print(Step.LISTENING);
    }

    public static void main(String[] arguments) throws IOException {
      Map<String, Group> groups = new ConcurrentHashMap<>();
      for (String name : List.of(arguments).subList(2, arguments.length)) {
        groups.put(name, new Group(ClusterKind.valueOf(arguments[0]), Path.of(arguments[1]), name));
      }
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .lines()
          .map(line -> line.split(" "))
          .forEach(words -> groups.get(words[1]).execute(Command.valueOf(words[0])));
      // The input ends if the test's JVM is killed.
      Runtime.getRuntime().halt(1);
    }

    private void execute(Command command) {
      switch (command) {
        case START_RUN -> election.schedule(JOB, ONCE, run -> outlastInterrupt());
        case END_RUN -> runEnded.complete(null);
        case CLOSE -> close();
      }
    }

    private void outlastInterrupt() throws InterruptedException {
      print(Step.STARTED);
      try {
        new CountDownLatch(1).await();
      } finally {
        // Otherwise this member could lead again after a stall, and repeat the run itself.
        election.eligible(false);
        print(Step.INTERRUPTED);
        runEnded.join();
      }
    }

    private void close() {
      election.close();
      print(Step.CLOSED);
    }

    /** Keeps the process alive after the close, as an application's slow shutdown does. */
    private void shutDown() {
      close();
      runEnded.join();
    }

    private void print(Step step) {
      System.out.println(step + " " + name);
    }
  }
}
