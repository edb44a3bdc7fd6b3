/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.postgresql;

import io.github.election4j.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Three processes of the example. A worker's number is the application name of its sessions. */
final class Cluster implements AutoCloseable {

  enum Kind {
    DISKS,
    REPLICAS
  }

  static final int SIZE = 3;
  private static final String CLASS_PATH = System.getProperty("java.class.path");
  private static final Pattern FOLLOWER = Pattern.compile("\"role\":\"follower\"");

  private final Kind kind;
  private final Path folder;
  private final IntFunction<String> urlOfWorker;
  private final String classPath;
  private final List<String> addresses = new ArrayList<>();
  private final Process[] workers = new Process[SIZE];
  private final List<Process> started = new ArrayList<>();

  /** Classes in {@code folder/classes} replace those of the example. */
  Cluster(Kind kind, Path folder, IntFunction<String> urlOfWorker) throws IOException {
    this.kind = kind;
    this.folder = folder;
    this.urlOfWorker = urlOfWorker;
    // The command's jar would replace the example's logger.
    classPath =
        Stream.concat(
                Stream.of(folder.resolve("classes").toString()),
                Stream.of(CLASS_PATH.split(File.pathSeparator))
                    .filter(entry -> !entry.contains("election-cli")))
            .collect(Collectors.joining(File.pathSeparator));
    for (int worker = 0; worker < SIZE; worker++) {
      addresses.add(FreePorts.nextAddress());
    }
  }

  void startAll() {
    for (int worker = 0; worker < SIZE; worker++) {
      start(worker);
    }
  }

  void start(int worker) {
    List<String> words = java(classPath);
    if (kind == Kind.DISKS) {
      words.add("-Delection.id=" + id(worker));
      words.add("-Delection.member=" + String.join(",", members()));
      words.add("-Delection.state=" + state(worker));
    } else {
      words.add("-Delection.replicas=" + String.join(",", addresses));
      words.add("-Delection.replica-address=" + addresses.get(worker));
    }
    words.add(Worker.class.getName());
    ProcessBuilder program = new ProcessBuilder(words);
    program.environment().put("JDBC_URL", urlOfWorker.apply(worker) + "&ApplicationName=" + worker);
    workers[worker] = Programs.start(program, log(worker));
    started.add(workers[worker]);
  }

  Process process(int worker) {
    return workers[worker];
  }

  Path state(int worker) {
    return folder.resolve("state" + worker);
  }

  /** Whether all three vote and one leads, so that the cluster survives the loss of any one. */
  boolean isComplete() {
    return Programs.exitStatus(command("status", "--all", "--json")) == 0
        && FOLLOWER.matcher(lastAnswer()).results().count() == SIZE - 1;
  }

  boolean isActive(int worker) {
    Programs.exitStatus(command("status", "--json"));
    return Pattern.compile("\"id\":\"" + Pattern.quote(id(worker)) + "\"[^{]*\"active\":true")
        .matcher(lastAnswer())
        .find();
  }

  /** Starts the command {@code election} for this cluster. */
  Process command(String... arguments) {
    List<String> words = java(CLASS_PATH);
    words.add("io.github.election4j.cli.Main");
    words.addAll(List.of(arguments));
    if (kind == Kind.DISKS) {
      members().forEach(member -> words.addAll(List.of("--member", member)));
    } else {
      words.addAll(List.of("--replicas", String.join(",", addresses)));
    }
    Process command =
        Programs.start(new ProcessBuilder(words), folder.resolve("answer" + started.size()));
    started.add(command);
    return command;
  }

  private String lastAnswer() {
    return Programs.read(folder.resolve("answer" + (started.size() - 1)));
  }

  /** The output of all workers, including that of their earlier processes. */
  String output() {
    StringBuilder output = new StringBuilder();
    for (int worker = 0; worker < SIZE; worker++) {
      output.append("\nworker ").append(worker).append(":\n").append(Programs.read(log(worker)));
    }
    return output.toString();
  }

  private Path log(int worker) {
    return folder.resolve("log" + worker);
  }

  private String id(int worker) {
    return kind == Kind.DISKS ? "worker" + worker : addresses.get(worker);
  }

  private List<String> members() {
    return Stream.of(0, 1, 2).map(worker -> id(worker) + "=" + addresses.get(worker)).toList();
  }

  private static List<String> java(String classPath) {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return new ArrayList<>(
        List.of(java, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m", "-cp", classPath));
  }

  @Override
  public void close() {
    started.forEach(Process::destroyForcibly);
    started.forEach(Programs::exitStatus);
  }
}
