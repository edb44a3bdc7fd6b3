/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.Schedule;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The exit of a process that has the default shutdown hook")
@Tag("thorough")
class ProcessExitTest {

  private static final int STATUS = 7;

  /** Returns the steps that the process has printed. A process that waits for its grace fails. */
  private List<String> run(Story story) throws Exception {
    return OtherJvm.steps(OtherJvm.run(Program.class, STATUS, story.name()));
  }

  @ParameterizedTest
  @EnumSource(names = {"IN_TASK", "IN_CALL", "IN_LISTENER", "IN_LISTENER_AT_SHUTDOWN"})
  @DisplayName("System.exit in the application's code is prompt, but another job may finish")
  void prompt(Story story) throws Exception {
    assertEquals(List.of("> report finished"), run(story));
  }

  @Test
  @DisplayName("A job that calls System.exit counts as a crash for the next leader")
  void countsAsCrash() throws Exception {
    assertEquals(List.of("> UNKNOWN"), run(Story.IN_JOB));
  }

  @Test
  @DisplayName("The hook closes several groups side by side, and lets their jobs finish")
  void severalGroups() throws Exception {
    assertEquals(List.of("> report finished", "> report finished"), run(Story.TWO_GROUPS));
  }

  @Test
  @DisplayName("An application's own hook can use and start members that have no hook")
  void ownHook() throws Exception {
    assertEquals(
        List.of("> ran", "> started", "> set hand-over-on-shutdown to false"), run(Story.OWN_HOOK));
  }

  enum Story {
    IN_JOB,
    IN_TASK,
    IN_CALL,
    IN_LISTENER,
    IN_LISTENER_AT_SHUTDOWN,
    TWO_GROUPS,
    OWN_HOOK
  }

  static final class Program {

    private static final Duration CENTURY = Duration.ofDays(36_500);

    private Program() {}

    private static ElectionBuilder member(String group) {
      return Election.builder("a")
          .member("a", "a")
          .group(group)
          .timing(Clusters.QUICK.timing())
          .taskGrace(Duration.ofMinutes(10))
          .transport(new HangingTransport())
          .rehearse(false);
    }

    private static Election leader(ElectionBuilder builder) {
      Election election = builder.volatileVotes().start();
      Await.until("it leads", election::isLeader);
      return election;
    }

    /** Starts a job that finishes only when none of the {@code all} members leads any longer. */
    private static void startReport(Election election, List<Election> all) throws Exception {
      CountDownLatch started = new CountDownLatch(1);
      election.schedule(
          "report",
          Schedule.fixedDelay(CENTURY),
          run -> {
            started.countDown();
            Await.until("the shutdown", () -> all.stream().noneMatch(Election::isLeader));
            // Long enough for the hook to find the thread that is in System.exit.
            new CountDownLatch(1).await(200, TimeUnit.MILLISECONDS);
            System.out.println("> report finished");
          });
      started.await();
    }

    public static void main(String[] arguments) throws Exception {
      switch (Story.valueOf(arguments[0])) {
        case IN_JOB -> exitInJob();
        case TWO_GROUPS -> {
          List<Election> all = List.of(leader(member("one")), leader(member("two")));
          startReport(all.get(0), all);
          startReport(all.get(1), all);
          System.exit(STATUS);
        }
        case OWN_HOOK -> {
          Election election = leader(member("one").handOverOnShutdown(false));
          Runtime.getRuntime().addShutdownHook(new Thread(new FutureTask<>(() -> use(election))));
          System.exit(STATUS);
        }
        default -> exitBesideReport(Story.valueOf(arguments[0]));
      }
      new CountDownLatch(1).await();
    }

    private static void exitBesideReport(Story story) throws Exception {
      Election election = leader(member("one"));
      startReport(election, List.of(election));
      switch (story) {
        case IN_TASK -> election.whileLeader(leadership -> System.exit(STATUS));
        case IN_CALL -> election.runJobIfLeader("exit", job -> System.exit(STATUS));
        default -> election.addListener((at, event) -> System.exit(STATUS));
      }
      if (story == Story.IN_LISTENER) {
        election.eligible(false);
      } else if (story == Story.IN_LISTENER_AT_SHUTDOWN) {
        System.exit(STATUS);
      }
    }

    /** Only the first leader has the hook, so the other two members outlive it. */
    private static void exitInJob() {
      InMemoryCluster cluster =
          InMemoryCluster.builder()
              .member("a")
              .member("b")
              .member("c")
              .each((id, builder) ->
                  builder
                      .taskGrace(Duration.ofMinutes(10))
                      .handOverOnShutdown(id.equals("a"))
                      .eligible(id.equals("a")))
              .start();
      Election next = cluster.member("b");
      Schedule once = Schedule.every(CENTURY).atLeastOnceWithin(CENTURY);
      // The next leader does not repeat the run, because the first leader's process still exists.
      Supplier<Optional<?>> outcome = () -> next.jobs().getFirst().lastOutcome();
      Runnable takeOver =
          () -> {
            next.eligible(true);
            Await.until("the run has an outcome", () -> outcome.get().isPresent());
            System.out.println("> " + outcome.get().orElseThrow());
          };
      Runtime.getRuntime().addShutdownHook(new Thread(takeOver));
      next.schedule("exit", once, run -> {});
      cluster.member("a").schedule("exit", once, run -> System.exit(STATUS));
    }

    private static boolean use(Election election) throws Exception {
      election.runJobIfLeader("last", job -> System.out.println("> ran"));
      member("two").volatileVotes().handOverOnShutdown(false).start().close();
      System.out.println("> started");
      try {
        member("three").volatileVotes().start().close();
      } catch (ElectionException refused) {
        System.out.println("> " + refused.getMessage().replaceFirst(".*, ", ""));
      }
      return true;
    }
  }
}
