/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.log.Log;
import java.io.BufferedReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The socket transport, in cases that need the options or the log of a whole JVM")
class OwnProcessTest {

  private static String outputOf(Class<?> program, String... options) throws Exception {
    Member self = Member.of("a", FreePorts.nextAddress());
    Process process = PeerProcess.start(program, List.of(options), self, self);
    try (BufferedReader output = process.inputReader()) {
      assertTrue(process.waitFor(Await.TIMEOUT), "it has not ended");
      return String.join("\n", output.lines().toList());
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  @EnabledIf(
      value = "io.github.election4j.testkit.FreePorts#hasIpv6",
      disabledReason = "needs the address ::1")
  @DisplayName("findLeader() asks the IPv6 address of a dual-stack name too")
  void dualStack(@TempDir Path folder) throws Exception {
    Path hosts = Files.write(folder.resolve("hosts"), List.of("127.0.0.1 dual", "::1 dual"));

    String asked = outputOf(DualStack.class, "-Djdk.net.hosts.file=" + hosts);

    assertTrue(asked.contains("127.0.0.1:") && asked.contains("[0:0:0:0:0:0:0:1]:"), asked);
  }

  @Test
  @DisplayName("The members' names are resolved while a virtual thread occupies the only carrier")
  void starved() throws Exception {
    assertEquals("1", outputOf(Starved.class, "-Djdk.virtualThreadScheduler.parallelism=1"));
  }

  @Test
  @DisplayName("Only a reconnect pause above half a second causes a warning")
  void longPause() throws Exception {
    String output = outputOf(Pauses.class);

    assertTrue(output.matches("(?s)usual\nlong\n.*can form a second cluster.*"), output);
  }

  static final class DualStack {
    private DualStack() {}

    /** Searches until a search has lasted long enough to look the name up. */
    public static void main(String[] arguments) throws InterruptedException {
      String replicas = arguments[1].replaceFirst(".*:", "dual:");
      String asked = "";
      while (!asked.contains("127.0.0.1:")) {
        try {
          SocketTransport.findLeader("default", replicas, Duration.ofMillis(200));
        } catch (TimeoutException nobodyListens) {
          asked = nobodyListens.getMessage();
        }
      }
      System.out.println(asked);
    }
  }

  static final class Starved {
    private Starved() {}

    public static void main(String[] arguments) throws InterruptedException {
      CountDownLatch computing = new CountDownLatch(1);
      CompletableFuture<Void> never = new CompletableFuture<>();
      Thread.startVirtualThread(() -> {
        computing.countDown();
        while (!never.isDone()) {
          Thread.onSpinWait();
        }
      });
      computing.await();
      System.out.println(new SocketTransport().destinations(List.of("localhost:7400")).size());
    }
  }

  static final class Pauses {
    private Pauses() {}

    public static void main(String[] arguments) throws InterruptedException {
      System.setErr(System.out);
      pauseUpTo("usual", 500);
      pauseUpTo("long", 501);
    }

    private static void pauseUpTo(String name, long millis) throws InterruptedException {
      System.out.println(name);
      SocketTransport.builder().reconnectPause(Duration.ofMillis(20), Duration.ofMillis(millis));
      Log.SHARED.flush(Duration.ofMinutes(1));
    }
  }
}
