/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.core.driver.VirtualTasks.Job;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Effect.HandOverEnded;
import io.github.election4j.core.machine.Effect.HandOverOutcome;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.platform.Deadline;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.core.testkit.TestSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Closing a leader")
@SuppressWarnings("FutureReturnValueIgnored") // The tests let time pass instead.
class CloseSequenceTest {

  private static final List<Member> MEMBERS =
      Stream.of("a", "b", "c").map(id -> Member.of(id, id)).toList();

  private VirtualCluster cluster;
  private final Job job = new Job();
  private final List<String> steps = new ArrayList<>();

  @BeforeEach
  void electA() {
    cluster = VirtualCluster.of(MEMBERS, TestPlan.local());
    cluster.members().forEach(member -> member.start(member.id().equals("a")));
    job.endsAfterInterrupt = Duration.ofMillis(500);
    member("a").register(job, Optional.empty());
    pass(Duration.ofSeconds(3));
    cluster.members().forEach(member -> member.driver.setEligible(true));
    pass(Duration.ofSeconds(1));
    assertTrue(job.running);
  }

  private VirtualMember member(String id) {
    return cluster.member(id);
  }

  private void pass(Duration time) {
    cluster.pass(time);
  }

  private void close() {
    VirtualMember a = member("a");
    a.driver.ended().thenRun(() -> note("machine"));
    CloseSequence.begin(a.driver, a.view, a.platform, MemberLog.withoutMember())
        .finish(TestSettings.LOCAL.handOver().closeTimeout(), this::await, () -> note("port"));
    pass(Duration.ofSeconds(10));
  }

  private void note(String step) {
    steps.add(step + (job.running ? " beside the task" : " after the task"));
  }

  private void await(CompletableFuture<?> done, Deadline deadline, Runnable next) {
    CompletableFuture<Void> late = new CompletableFuture<>();
    cluster.timeline().after(deadline.remainingNanos(), () -> late.complete(null));
    CompletableFuture.anyOf(done, late).thenRun(() -> cluster.timeline().after(1, next));
  }

  @Test
  @DisplayName(
      "A closing leader waits for its task to finish, then stops the state machine, and then closes"
          + " the port")
  void order() {
    close();

    assertEquals(List.of("machine after the task", "port after the task"), steps);
    assertEquals(1, member("b").leaderships + member("c").leaderships);
  }

  @Test
  @DisplayName(
      "A closing leader waits for its task to finish, even if a pending leadership transfer fails"
          + " during the close")
  void refusedTransfer() {
    // The transfer waits for the write of a new configuration, which c then does not confirm.
    VirtualMember a = member("a");
    a.fsync = Duration.ofMillis(30);
    member("c").latency = Duration.ofMinutes(1);
    a.driver.submit(
        new Input.MembersProposed(MEMBERS.stream().map(each -> each.withPriority(2)).toList()));
    CompletableFuture<HandOverEnded> transfer =
        a.driver.ask(HandOverEnded.class, () -> new Input.ResignRequested(Optional.of("c")));
    pass(Duration.ofMillis(1));
    assertFalse(transfer.isDone());

    close();

    assertEquals(HandOverOutcome.NO_SUCCESSOR, transfer.join().outcome());
    assertEquals(List.of("machine after the task", "port after the task"), steps);
  }

  @Test
  @DisplayName("A closing leader does not wait forever for a task that ignores its interrupt")
  void hangingTask() {
    job.endsAfterInterrupt = Duration.ofHours(1);

    close();

    assertEquals(List.of("machine beside the task", "port beside the task"), steps);
    assertEquals(1, member("a").leaderships);
  }
}
