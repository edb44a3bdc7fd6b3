/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import io.github.election4j.examples.postgresql.Programs;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** One JVM that runs a service, usually {@link DatabaseService} with the manual's properties. */
record Replica(int number, Process process, Path logFile) {
  private static final Path GUIDE = Path.of("../../module-info-docs/guide");

  /** Starts a replica. The system properties in {@code options} override those of the manual. */
  static Replica start(int number, String url, List<String> options, Path logs) throws IOException {
    List<String> properties = new ArrayList<>(firstProperties("nightly-job.md"));
    properties.addAll(firstProperties("database-jobs.md"));
    properties.addAll(options);
    return start(DatabaseService.class, number, url, properties, logs);
  }

  /** Starts a replica of any service, without the properties of the manual. */
  static Replica start(Class<?> service, int number, String url, List<String> options, Path logs)
      throws IOException {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.add("-XX:VMOptionsFile=../../.mvn/quick.options");
    words.addAll(options);
    words.add("-Dspring.datasource.url=" + url + "&ApplicationName=" + number);
    words.addAll(List.of("-cp", System.getProperty("java.class.path"), service.getName()));
    Path logFile = Files.writeString(logs.resolve(number + ".log"), "");
    return new Replica(number, Programs.start(new ProcessBuilder(words), logFile), logFile);
  }

  /** Returns the page's first block of properties as options of the JVM. */
  private static List<String> firstProperties(String page) throws IOException {
    return Files.readAllLines(GUIDE.resolve(page)).stream()
        .dropWhile(line -> !line.equals("```properties"))
        .takeWhile(line -> !line.equals("```"))
        .filter(line -> line.contains(" = "))
        .map(line -> "-D" + line.replace(" = ", "="))
        .toList();
  }

  void signal(String name) throws IOException {
    Programs.signal(process, name);
  }

  void kill() {
    Programs.exitStatus(process.destroyForcibly());
  }

  void awaitLog(String text) {
    Await.until(logFile + " has \"" + text + "\"", () -> log().contains(text), this::log);
  }

  /** Waits until a run of the job has ended, and returns its outcome. */
  String awaitEnd(String job) {
    String end = "Job '" + job + "' has ended";
    awaitLog(end);
    return Pattern.compile(end + ".*: (\\w+)")
        .matcher(log())
        .results()
        .findFirst()
        .orElseThrow()
        .group(1);
  }

  boolean hasWaitedForOldRun() {
    return log().contains("is waiting for its previous run");
  }

  String log() {
    return Programs.read(logFile);
  }
}
