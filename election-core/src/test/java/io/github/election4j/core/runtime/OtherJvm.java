/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;

/** A process that runs a class of these tests with the library and its tests on the class path. */
public final class OtherJvm {

  private static final Path QUICK = Path.of("..", ".mvn", "quick.options");

  private OtherJvm() {}

  static Process start(Class<?> main, List<String> options, String... arguments)
      throws IOException {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.add("-XX:VMOptionsFile=" + QUICK);
    words.addAll(options);
    words.add("-cp");
    words.add(String.join(File.pathSeparator, classPath(main)));
    words.add(main.getName());
    words.addAll(List.of(arguments));
    return new ProcessBuilder(words).redirectErrorStream(true).start();
  }

  /** Runs a program that prints little, and returns its lines. It must exit with {@code status}. */
  static List<String> run(Class<?> main, int status, String... arguments) throws Exception {
    Process process = start(main, List.of(), arguments);
    try {
      assertTrue(process.waitFor(Await.TIMEOUT), "it has not exited");
      List<String> lines = process.inputReader().lines().toList();
      assertEquals(status, process.exitValue(), lines::toString);
      return lines;
    } finally {
      process.destroyForcibly();
    }
  }

  /** Returns the lines that a program has marked as its steps, without those of the log. */
  static List<String> steps(List<String> lines) {
    return lines.stream().filter(line -> line.startsWith("> ")).toList();
  }

  static List<String> classPath(Class<?> main) {
    return Stream.of(
            main,
            ElectionMachine.class,
            Election.class,
            InMemoryNetwork.class,
            Await.class,
            DisplayName.class)
        .map(OtherJvm::place)
        .toList();
  }

  /** Returns the folder or jar that contains a class. */
  public static String place(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()))
        .toString();
  }
}
