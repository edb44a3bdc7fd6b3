/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.HttpExchange;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/** A process of {@link StandbyService}, or of another program that takes its HTTP address. */
final class ServiceProcess implements AutoCloseable {

  /** A line of the process's input. */
  enum Command {
    /** Makes each later job and held request wait. */
    HOLD,
    RELEASE
  }

  final String id;
  final URI address;

  private final Process process;
  private final Path log;

  /** {@code main} is the name of a class, or the path of a source file. */
  ServiceProcess(String main, String id, URI address, Map<String, String> variables, Path folder)
      throws IOException {
    this.id = id;
    this.address = address;
    log = Files.createTempFile(folder, id, ".log");
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:VMOptionsFile=../../../.mvn/quick.options",
            "-cp",
            "target/test-classes" + File.pathSeparator + System.getProperty("jdk.module.path"),
            main,
            address.toString());
    builder.environment().keySet().removeIf(name -> name.startsWith("ELECTION_"));
    // The class path also has the example transports.
    builder.environment().put("ELECTION_TRANSPORT", "socket");
    builder.environment().putAll(variables);
    process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  static URI freeAddress() {
    return URI.create("http://" + FreePorts.nextAddress());
  }

  void send(Command command) throws IOException {
    process.outputWriter().append(command + "\n").flush();
  }

  void signal(String name) throws IOException, InterruptedException {
    assertEquals(
        0, new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()).start().waitFor());
  }

  void awaitExit() {
    Await.until("the process has ended", () -> !process.isAlive(), this::toString);
  }

  /** Returns the lines of the output that begin with {@code prefix}. */
  Stream<String> lines(String prefix) {
    return toString().lines().filter(line -> line.startsWith(prefix));
  }

  long count(String prefix) {
    return lines(prefix).count();
  }

  long openStores() {
    return count("loaded") - count("closed");
  }

  /** Kills the process with SIGKILL. */
  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  /** Returns the output so far. */
  @Override
  public String toString() {
    try {
      return Files.readString(log);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The example with a {@link RecordingStore}, which refuses a client without {@link #TOKEN}. */
  static final class Recorded {

    static final String TOKEN = "Bearer secret";

    private static volatile CountDownLatch gate = new CountDownLatch(0);

    private Recorded() {}

    public static void main(String[] words) throws IOException, InterruptedException {
      Thread.ofPlatform().daemon().start(Recorded::readCommands);
      StandbyService.serve(
          URI.create(words[0]),
          term -> new RecordingStore(term, System.out::println, () -> gate),
          new TokenCheck());
    }

    private static final class TokenCheck extends Filter {

      @Override
      public void doFilter(HttpExchange http, Chain chain) throws IOException {
        if (TOKEN.equals(http.getRequestHeaders().getFirst("Authorization"))) {
          chain.doFilter(http);
        } else {
          http.sendResponseHeaders(401, -1);
        }
      }

      @Override
      public String description() {
        return "checks the token";
      }
    }

    private static void readCommands() {
      new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))
          .lines()
          .map(Command::valueOf)
          .forEach(command -> {
            gate.countDown();
            gate = new CountDownLatch(command == Command.HOLD ? 1 : 0);
          });
      // The input ends if the test's JVM is killed.
      Runtime.getRuntime().halt(1);
    }
  }
}
