/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spring.ElectionAutoConfiguration;
import io.github.election4j.spring.LeaderScheduled;
import io.github.election4j.testkit.FreePorts;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kotlin.coroutines.Continuation;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.core.NestedExceptionUtils;

@DisplayName("A Spring service that does nothing but run jobs")
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class JobServiceTest {

  private static final String CLASS_PATH = System.getProperty("java.class.path");

  private final List<Process> processes = new ArrayList<>();
  @TempDir private Path folder;

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  @DisplayName(
      "An AOT-compiled service runs its job until SIGTERM, and the job commits before the beans"
          + " are destroyed")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void transactionAtSigterm() throws Exception {
    Path classes = compileAheadOfTime();
    assertStepsAroundSigterm(
        JobService.class,
        List.of("> begin", "> AOT true, shutdown false", "> valid true", "> commit", "> destroyed"),
        classes + File.pathSeparator + CLASS_PATH,
        "-Dspring.aot.enabled=true");
  }

  @Test
  @DisplayName(
      "A job's transaction is rolled back if the job is interrupted at the end of the grace period")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void interruptedTransaction() throws Exception {
    assertStepsAroundSigterm(
        JobService.class,
        List.of(
            "> begin", "> AOT false, shutdown false", "> valid true", "> rollback", "> destroyed"),
        CLASS_PATH,
        "-Dendless=true",
        "-Delection.task-grace=2s",
        "-Delection.close-timeout=1m");
  }

  @Test
  @DisplayName("A run with atLeastOnceWithin is repeated if another shutdown hook makes it throw")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void poolClosedByHook() throws IOException {
    for (int start = 0; start < 2; start++) {
      assertStepsAroundSigterm(
          PoolService.class, List.of("> running", "> INTERRUPTED, leads true"), CLASS_PATH);
    }
  }

  @Test
  @DisplayName("A service without spring-tx runs its job")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void withoutTransactions() throws IOException {
    String classPath =
        Stream.of(CLASS_PATH.split(File.pathSeparator))
            .filter(entry -> !entry.contains("spring-tx"))
            .collect(Collectors.joining(File.pathSeparator));
    assertNotEquals(CLASS_PATH, classPath);

    assertStepsAroundSigterm(
        PoolService.class, List.of("> running", "> INTERRUPTED, leads true"), classPath);
  }

  private void assertStepsAroundSigterm(
      Class<?> main, List<String> steps, String classPath, String... options) throws IOException {
    int port = FreePorts.next();
    List<String> arguments = new ArrayList<>(List.of(options));
    arguments.add(main.getName());
    arguments.add("--election.id=a");
    arguments.add("--election.members=a=127.0.0.1:" + port);
    arguments.add("--election.state=" + folder.resolve("state"));
    Process service = java(classPath, arguments.toArray(String[]::new));

    List<String> output = new ArrayList<>();
    BufferedReader lines = service.inputReader();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      output.add(line);
      if (line.startsWith("> AOT") || line.equals("> running")) {
        service.toHandle().destroy();
      }
    }
    assertEquals(
        steps,
        output.stream().filter(line -> line.startsWith("> ")).toList(),
        () -> String.join("\n", output));
  }

  /** Does what the goal process-aot of Spring Boot's Maven plugin does. */
  private Path compileAheadOfTime() throws Exception {
    Path sources = folder.resolve("sources");
    Path classes = folder.resolve("classes");
    Process processor =
        java(
            CLASS_PATH,
            SpringApplicationAotProcessor.class.getName(),
            JobService.class.getName(),
            sources.toString(),
            folder.resolve("resources").toString(),
            classes.toString(),
            "com.example",
            "jobs");
    List<String> output = processor.inputReader().lines().toList();
    assertEquals(0, processor.waitFor(), () -> String.join("\n", output));

    List<String> words = new ArrayList<>(List.of("-proc:none", "-d", classes.toString(), "-cp"));
    words.add(classes + File.pathSeparator + CLASS_PATH);
    try (Stream<Path> files = Files.walk(sources)) {
      files.filter(Files::isRegularFile).forEach(file -> words.add(file.toString()));
    }
    ToolProvider compiler = ToolProvider.findFirst("javac").orElseThrow();
    assertEquals(0, compiler.run(System.out, System.err, words.toArray(String[]::new)));
    return classes;
  }

  private Process java(String classPath, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath));
    command.addAll(List.of(arguments));
    processes.add(new ProcessBuilder(command).redirectErrorStream(true).start());
    return processes.getLast();
  }

  static class Reactive {

    @LeaderScheduled(fixedDelay = 1)
    Publisher<?> work() {
      return null;
    }
  }

  static class Suspending {

    /** The signature that Kotlin compiles a suspend function to. */
    @LeaderScheduled(fixedDelay = 1)
    Object work(Continuation<?> continuation) {
      return null;
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Reactive.class, Suspending.class})
  @DisplayName(
      "A Spring service fails to start if a @LeaderScheduled method is reactive or is a Kotlin"
          + " suspending function")
  void asynchronous(Class<?> jobs) {
    SpringApplicationBuilder application =
        new SpringApplicationBuilder(ElectionAutoConfiguration.class, jobs)
            .web(WebApplicationType.NONE)
            .properties(
                "election.standalone=true",
                "spring.main.banner-mode=off",
                "logging.level.root=off");
    Exception refusal = assertThrows(RuntimeException.class, () -> application.run().close());
    String cause = NestedExceptionUtils.getMostSpecificCause(refusal).getMessage();
    assertTrue(cause.contains("asynchronous result"), cause);
  }
}
