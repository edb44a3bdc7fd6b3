/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionException;
import io.github.election4j.Role;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.testkit.Await;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The exit of a process while one of its members starts")
@Tag("thorough")
class ExitDuringStartTest {

  private static final int STATUS = 7;

  /** Returns the steps that the process has printed, which include the failure of any member. */
  private static List<String> run(Story story) throws Exception {
    return OtherJvm.steps(OtherJvm.run(Program.class, STATUS, story.name()));
  }

  @Test
  @DisplayName("The hook waits for a start that has added it, and then closes the member")
  void afterHook() throws Exception {
    assertEquals(List.of("> closed", "> earlier CLOSED"), run(Story.AFTER_HOOK));
  }

  @Test
  @DisplayName("A start that can no longer add the hook is refused, and its member does not fail")
  void beforeHook() throws Exception {
    assertEquals(List.of("> refused", "> earlier CLOSED"), run(Story.BEFORE_HOOK));
  }

  @ParameterizedTest
  @EnumSource(names = {"BLOCKED_EARLY", "BLOCKED_IN_SERVE", "EXIT_IN_SERVE"})
  @DisplayName("Starts that never end keep neither the JVM alive nor another member open")
  void endless(Story story) throws Exception {
    assertEquals(List.of("> earlier CLOSED"), run(story));
  }

  enum Story {
    AFTER_HOOK,
    BEFORE_HOOK,
    BLOCKED_EARLY,
    BLOCKED_IN_SERVE,
    EXIT_IN_SERVE
  }

  static final class Program {

    /** How long the hook waits for the starts. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(2);

    /** So many that the test times out if the hook waits for each start in turn. */
    private static final int BLOCKED_STARTS = (int) Await.TIMEOUT.dividedBy(START_TIMEOUT) + 1;

    private static final HostRegistry HOSTS = new HostRegistry(SystemPlatform.INSTANCE);

    private static final Election EARLIER = start("earlier", new HangingTransport());
    private static final Thread HOOK = HOSTS.shutdownHook.thread.orElseThrow();

    private Program() {}

    public static void main(String[] arguments) throws InterruptedException {
      CompletableFuture<Void> storyEnded = new CompletableFuture<>();
      Runnable report =
          () -> {
            storyEnded.join();
            ShutdownHookTest.awaitEnd(HOOK);
            System.out.println("> earlier " + EARLIER.status().role());
          };
      Runtime.getRuntime().addShutdownHook(new Thread(report));
      try {
        play(Story.valueOf(arguments[0]));
      } finally {
        storyEnded.complete(null);
      }
    }

    private static void play(Story story) throws InterruptedException {
      switch (story) {
        case AFTER_HOOK -> exitBeforeMachineStarts();
        case BEFORE_HOOK -> startDuringExit();
        case BLOCKED_EARLY, BLOCKED_IN_SERVE -> exitBesideBlockedStarts(story);
        case EXIT_IN_SERVE -> {
          HangingTransport transport = new HangingTransport().onServe(() -> System.exit(STATUS));
          Thread.ofPlatform().start(() -> start("late", transport));
        }
      }
    }

    private static void exitBeforeMachineStarts() {
      Runnable exitAndLinger =
          () -> {
            if (HOOK.getState() == Thread.State.NEW) {
              beginExit();
              // Gives a hook that does not wait for the start the time to close the member.
              Await.holdsFor(
                  Duration.ofMillis(500), "the start lingers", () -> true, HOOK::getState);
            }
          };
      long sinceNanos = System.nanoTime();
      Election late = start("late", new HangingTransport().onPeers(exitAndLinger));
      boolean wasStalled = System.nanoTime() - sinceNanos >= START_TIMEOUT.toNanos();
      ShutdownHookTest.awaitEnd(HOOK);
      // After a stall of the machine, the hook may have stopped waiting for the start.
      Role role = late.status().role();
      System.out.println(role == Role.CLOSED || wasStalled ? "> closed" : "> " + role);
    }

    private static void startDuringExit() {
      beginExit();
      try {
        start("late", new HangingTransport());
      } catch (ElectionException refused) {
        System.out.println("> refused");
      }
    }

    private static void exitBesideBlockedStarts(Story story) throws InterruptedException {
      CountDownLatch blocked = new CountDownLatch(BLOCKED_STARTS);
      Runnable block =
          () -> {
            blocked.countDown();
            new CompletableFuture<Void>().join();
          };
      for (int number = 0; number < BLOCKED_STARTS; number++) {
        String group = "late" + number;
        HangingTransport transport =
            story == Story.BLOCKED_EARLY
                ? new HangingTransport().onPeers(block)
                : new HangingTransport().onServe(block);
        Thread.ofPlatform().start(() -> start(group, transport));
      }
      blocked.await();
      beginExit();
    }

    /** Begins the JVM's shutdown, and returns when the library's hook has started. */
    private static void beginExit() {
      Thread.ofPlatform().start(() -> System.exit(STATUS));
      Await.until("the hook has started", () -> HOOK.getState() != Thread.State.NEW);
    }

    private static void printFailure(Instant at, ElectionEvent event) {
      if (event instanceof ElectionEvent.Stopped stopped) {
        stopped.failure().ifPresent(failure -> System.out.println("> " + failure));
      }
    }

    /** The member never leads, because its peer is silent. */
    private static Election start(String group, HangingTransport transport) {
      return Election.builder("a")
          .member("a", "a")
          .member("b", "b")
          .group(group)
          .listener(Program::printFailure)
          .closeTimeout(Await.TIMEOUT)
          .transport(transport)
          .volatileVotes()
          .rehearse(false)
          .engine(new CoreElectionEngine(HOSTS))
          .start();
    }
  }
}
