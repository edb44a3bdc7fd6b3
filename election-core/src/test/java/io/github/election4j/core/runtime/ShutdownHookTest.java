/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.OnFailure;
import io.github.election4j.Schedule;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.testkit.Await;
import java.io.BufferedReader;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

@DisplayName("The shutdown hook")
class ShutdownHookTest {

  private final HostRegistry hosts = new HostRegistry(SystemPlatform.INSTANCE);

  private Election start() {
    return ShutdownProcess.member().engine(new CoreElectionEngine(hosts)).start();
  }

  @Test
  @DisplayName(
      "On SIGTERM, the shutdown hook gives up the leadership, and the listeners receive all events"
          + " up to Stopped")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs SIGTERM")
  void handsOver() throws Exception {
    Process process = OtherJvm.start(ShutdownProcess.class, List.of());
    try (BufferedReader events = process.inputReader()) {
      for (String event = ""; !event.equals("LeadershipGained"); ) {
        event = String.valueOf(events.readLine());
        assertTrue(process.isAlive(), event);
      }
      // destroy() of the process itself would close its output, too.
      assertTrue(process.toHandle().destroy());
      // What is logged comes between.
      List<String> rest = events.lines().filter(line -> line.matches("\\w+")).toList();
      assertTrue(rest.contains("LeadershipLost"), rest::toString);
      assertEquals("Stopped", rest.getLast());
      assertTrue(process.waitFor(Await.TIMEOUT));
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  @DisplayName(
      "By default, the hook leaves open only a leader that has never had a task or job, and decides"
          + " for each group")
  void leaderWithoutWork() throws Exception {
    assertEquals(
        List.of(
            "> listener leads",
            "> explicit CLOSED",
            "> follower CLOSED",
            "> whileLeader CLOSED",
            "> onFailure CLOSED",
            "> whileLeaderOnce CLOSED",
            "> schedule CLOSED",
            "> runJobIfLeader CLOSED",
            "> cancelled CLOSED"),
        OtherJvm.steps(OtherJvm.run(SeveralGroups.class, 0)));
  }

  @Test
  @DisplayName(
      "All members share one hook, which has no application's class loader and ends with the last")
  void hookIsRemoved() throws Exception {
    FutureTask<Election> start = new FutureTask<>(this::start);
    Thread application = new Thread(start);
    application.setContextClassLoader(new ClassLoader(getClass().getClassLoader()) {});
    application.start();
    Election first = start.get();
    Thread hook = hosts.shutdownHook.thread.orElseThrow();
    Election second = start();

    first.close();
    first.close();
    assertThrows(IllegalArgumentException.class, () -> Runtime.getRuntime().addShutdownHook(hook));
    assertEquals(ShutdownHook.class.getClassLoader(), hook.getContextClassLoader());
    second.close();
    assertEquals(false, Runtime.getRuntime().removeShutdownHook(hook));
  }

  @Test
  @DisplayName(
      "The shutdown hook stays registered while its member closes, so that an exiting process waits"
          + " for the close")
  void hookStaysUntilTheEnd() throws Exception {
    Election election = start();
    Thread hook = hosts.shutdownHook.thread.orElseThrow();
    CountDownLatch leads = new CountDownLatch(1);
    CompletableFuture<Boolean> wasThere = new CompletableFuture<>();
    election.whileLeader(leadership -> {
      leads.countDown();
      try {
        new CountDownLatch(1).await();
      } finally {
        wasThere.complete(Runtime.getRuntime().removeShutdownHook(hook));
      }
    });
    assertTrue(leads.await(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
    election.close();
    assertTrue(wasThere.get(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
  }

  /** Unlike {@link Thread#join}, also waits for a hook that the JVM has not started yet. */
  static void awaitEnd(Thread hook) {
    Await.until("the hook has returned", () -> hook.getState() == Thread.State.TERMINATED);
  }

  /** A process that exits, and prints the state in which the hook has left each member. */
  static final class SeveralGroups {

    private static final HostRegistry HOSTS = new HostRegistry(SystemPlatform.INSTANCE);
    private static final Map<String, Election> MEMBERS = new LinkedHashMap<>();

    private SeveralGroups() {}

    public static void main(String[] arguments) throws Exception {
      start("listener", builder -> builder.listener((at, event) -> {}));
      start("explicit", builder -> builder.handOverOnShutdown(true));
      Election follower = start("follower", builder -> builder.eligible(false));
      start("whileLeader").whileLeader(leadership -> {});
      start("onFailure").whileLeader(leadership -> {}, OnFailure.retry());
      start("whileLeaderOnce").whileLeaderOnce(leadership -> {});
      start("schedule").schedule("job", Schedule.every(Duration.ofDays(36_500)), run -> {});
      start("runJobIfLeader").runJobIfLeader("job", job -> {});
      start("cancelled").whileLeader(leadership -> {}).close();
      for (Election member : MEMBERS.values()) {
        Await.until("it leads", () -> member.equals(follower) || member.isLeader());
      }
      Runtime.getRuntime().addShutdownHook(new Thread(SeveralGroups::print));
      System.exit(0);
    }

    private static Election start(String group) {
      return start(group, UnaryOperator.identity());
    }

    private static Election start(String group, UnaryOperator<ElectionBuilder> settings) {
      ElectionBuilder builder = ShutdownProcess.member().group(group).rehearse(false);
      Election member = settings.apply(builder).engine(new CoreElectionEngine(HOSTS)).start();
      MEMBERS.put(group, member);
      return member;
    }

    private static void print() {
      awaitEnd(HOSTS.shutdownHook.thread.orElseThrow());
      MEMBERS.forEach((group, member) ->
          System.out.println(
              "> " + group + " " + (member.isLeader() ? "leads" : member.status().role())));
    }
  }

  /** A process with one member that hands over when the process is asked to end. */
  static final class ShutdownProcess {

    private ShutdownProcess() {}

    public static void main(String[] arguments) throws InterruptedException {
      Election election =
          member()
              .handOverOnShutdown(true)
              .listener((at, event) -> System.out.println(event.getClass().getSimpleName()))
              .start();
      new CountDownLatch(1).await();
      election.close();
    }

    static ElectionBuilder member() {
      return Election.builder("a")
          .member("a", "a")
          .timing(Clusters.QUICK.timing())
          .closeTimeout(Await.TIMEOUT)
          .transport(new HangingTransport())
          .volatileVotes();
    }
  }
}
