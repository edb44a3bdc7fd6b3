/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.internal.log.Loggers;
import io.github.election4j.testkit.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Logging after SIGTERM")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
class ShutdownLogTest {

  private static final String HAND_OVER = "This member is ending its leadership";
  private static final String OVERRUN = "A task is still running";

  /** The last line of the close, which is logged only when the close timeout has passed. */
  private static final String LEFT_BEHIND =
      "the following are still running after the close-timeout";

  private static final String OF_TRANSPORT = "the first line of the transport";
  private static final String OF_APPLICATION = "a line of the application";
  private static final String READY = "ready";
  private static final String CONSOLE = "handlers=java.util.logging.ConsoleHandler";

  private enum Hook {
    OF_LIBRARY,
    OWN,
    OWN_WITH_BLOCKED_LOGGER
  }

  @TempDir Path folder;

  @Test
  @Tag("real-time")
  @DisplayName(
      "After SIGTERM, each line is logged exactly once while the library's shutdown hook closes"
          + " the member")
  void hookOfTheLibrary() throws Exception {
    List<String> lines = terminate(Hook.OF_LIBRARY, logging(CONSOLE));
    assertCount(1, "This member was closed", lines);
    assertCount(1, HAND_OVER, lines);
    assertCount(1, OVERRUN, lines);
    assertCount(1, "raise task-grace (--grace)", lines);
    assertCount(1, "raise close-timeout (with a program, --grace)", lines);
    assertCount(1, LEFT_BEHIND, lines);
  }

  @Test
  @Tag("real-time")
  @DisplayName(
      "After SIGTERM, closing a member from the application's own shutdown hook is logged without"
          + " changing the application's loggers")
  void ownHook() throws Exception {
    List<String> lines = terminate(Hook.OWN, logging(CONSOLE));
    assertCount(1, HAND_OVER, lines);
    assertCount(1, OVERRUN, lines);
    assertCount(1, LEFT_BEHIND, lines);
    assertCount(1, OF_TRANSPORT, lines);
    assertCount(0, OF_APPLICATION, lines);
  }

  @Test
  @Tag("real-time")
  @DisplayName("After SIGTERM, the configured log levels still apply")
  void levels() throws Exception {
    List<String> lines =
        terminate(
            Hook.OWN,
            logging(CONSOLE, Loggers.CORE + ".level=WARNING", Loggers.SOCKET + ".level=OFF"));
    assertCount(0, HAND_OVER, lines);
    assertCount(1, OVERRUN, lines);
    assertCount(1, LEFT_BEHIND, lines);
    assertCount(0, OF_TRANSPORT, lines);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "After SIGTERM, log lines go to standard error if the JDK has already closed the log file")
  void closedFile() throws Exception {
    String file = "java.util.logging.FileHandler.pattern=" + folder.resolve("log");
    assertCount(
        1, HAND_OVER, terminate(Hook.OWN, logging("handlers=java.util.logging.FileHandler", file)));
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "After SIGTERM, a logger with a file handler and a console handler writes each line to the"
          + " console once")
  void closedFileAndConsole() throws Exception {
    String file = "java.util.logging.FileHandler.pattern=" + folder.resolve("log");
    assertCount(
        1,
        HAND_OVER,
        terminate(Hook.OWN, logging(CONSOLE + ",java.util.logging.FileHandler", file)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("thorough")
  @DisplayName(
      "After SIGTERM, a StreamHandler subclass neither loses nor duplicates a log line, whether or"
          + " not the handler closes its stream")
  void streamHandler(boolean closes) throws Exception {
    assertCount(1, HAND_OVER, terminate(Hook.OWN, logging(CONSOLE), "-Dcloses=" + closes));
  }

  @Test
  @Tag("real-time")
  @DisplayName(
      "After SIGTERM, closing the member is logged even in a runtime without the java.logging"
          + " module")
  void withoutJavaLogging() throws Exception {
    List<String> lines = terminate(Hook.OF_LIBRARY, "--limit-modules=java.base");
    assertCount(1, HAND_OVER, lines);
    assertCount(1, OVERRUN, lines);
    assertCount(1, LEFT_BEHIND, lines);
  }

  @Test
  @Tag("thorough")
  @DisplayName("After SIGTERM, a logger that blocks prevents neither the hand-over nor the exit")
  void blockedLogger() throws Exception {
    List<String> lines = terminate(Hook.OWN_WITH_BLOCKED_LOGGER, logging(CONSOLE));
    assertCount(0, HAND_OVER, lines);
    assertCount(1, "event LeadershipLost", lines);
    assertCount(1, "event Stopped", lines);
  }

  /** Returns the option of the JVM that configures {@code java.util.logging}. */
  private String logging(String... properties) throws IOException {
    List<String> all = new ArrayList<>(List.of(properties));
    all.add("application.level=FINE");
    return "-Djava.util.logging.config.file=" + Files.write(folder.resolve("properties"), all);
  }

  /** Returns the output of a leader from the signal to its exit. */
  private static List<String> terminate(Hook hook, String... options) throws Exception {
    Process process = OtherJvm.start(Program.class, List.of(options), hook.name());
    try (BufferedReader output = process.inputReader()) {
      assertTrue(output.lines().anyMatch(line -> line.endsWith(READY)));
      // destroy() of the process itself would close its output, too.
      assertTrue(process.toHandle().destroy());
      assertTrue(process.waitFor(Await.TIMEOUT));
      return output.lines().toList();
    } finally {
      process.destroyForcibly();
    }
  }

  private static void assertCount(int expected, String text, List<String> lines) {
    long count = lines.stream().filter(line -> line.contains(text)).count();
    assertEquals(expected, count, () -> text + " in:\n" + String.join("\n", lines));
  }

  /** A leader whose task and listener never return, so that the close uses all of its time. */
  static final class Program {

    private static volatile boolean blocked;

    private Program() {}

    public static void main(String[] arguments) throws InterruptedException {
      Hook hook = Hook.valueOf(arguments[0]);
      System.setErr(new PrintStream(new BlockableOutput(), true));
      if (System.getProperty("closes") != null) {
        OwnHandler.install();
      }
      Election election =
          ShutdownHookTest.ShutdownProcess.member()
              .handOverOnShutdown(hook == Hook.OF_LIBRARY)
              .taskGrace(Duration.ofMillis(100))
              .closeTimeout(Duration.ofSeconds(2))
              .listener((at, event) -> print(event))
              .start();
      if (hook != Hook.OF_LIBRARY) {
        Logger own = System.getLogger("application");
        Runtime.getRuntime().addShutdownHook(new Thread(() -> closeLate(election, own, hook)));
      }
      CountDownLatch leads = new CountDownLatch(1);
      election.whileLeader(leadership -> {
        leads.countDown();
        blockForEver();
      });
      leads.await();
      MemberLog.flush(Await.TIMEOUT);
      System.out.println(READY);
      blockForEver();
    }

    private static void print(ElectionEvent event) {
      System.out.println("event " + event.getClass().getSimpleName());
      if (event instanceof ElectionEvent.Stopped) {
        blockForEver();
      }
    }

    private static void closeLate(Election election, Logger own, Hook hook) {
      Await.until("the JDK has reset its loggers", () -> !own.isLoggable(Level.DEBUG));
      own.log(Level.WARNING, OF_APPLICATION);
      Loggers.get(Loggers.SOCKET).log(Level.WARNING, OF_TRANSPORT);
      blocked = hook == Hook.OWN_WITH_BLOCKED_LOGGER;
      election.close();
    }

    private static void blockForEver() {
      new Semaphore(0).acquireUninterruptibly();
    }

    /** Loaded only on demand, because one test runs without {@code java.logging}. */
    private static final class OwnHandler extends java.util.logging.StreamHandler {
      private OwnHandler() {
        super(new BlockableOutput(), new java.util.logging.SimpleFormatter());
      }

      static void install() {
        java.util.logging.Logger root = java.util.logging.Logger.getLogger("");
        root.removeHandler(root.getHandlers()[0]);
        root.addHandler(new OwnHandler());
      }

      @Override
      @SuppressWarnings("UnsynchronizedOverridesSynchronized") // Only super.close needs the lock.
      public void close() {
        if (Boolean.getBoolean("closes")) {
          super.close();
        }
      }
    }

    /** Passes whole writes to standard output, so that events cannot split a line. */
    private static final class BlockableOutput extends OutputStream {

      @Override
      public void write(int value) {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) {
        if (blocked) {
          blockForEver();
        }
        System.out.write(bytes, offset, length);
      }
    }
  }
}
