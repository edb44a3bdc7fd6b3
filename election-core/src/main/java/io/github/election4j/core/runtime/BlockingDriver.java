/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.NotLeaderException;
import io.github.election4j.Registration;
import io.github.election4j.Role;
import io.github.election4j.core.driver.GroupDriver;
import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.Deadline;
import io.github.election4j.core.platform.Platform;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Lets a thread wait for a driver, which itself never blocks. Not for use within a step. */
final class BlockingDriver {

  private final Supplier<String> self;
  private final GroupDriver driver;
  private final PublishedView view;
  private final Platform platform;

  BlockingDriver(Supplier<String> self, GroupDriver driver, PublishedView view, Platform platform) {
    this.self = self;
    this.driver = driver;
    this.view = view;
    this.platform = platform;
  }

  /** See {@link GroupDriver#start}. Not interruptible. */
  void start(boolean eligible) {
    driver.start(eligible).join();
  }

  /** Returns after the step, or when the member has ended. Not interruptible. */
  void submit(Input input) {
    driver.submitAsync(input).join();
  }

  /**
   * Gives the machine a command, and waits for its outcome. See {@link GroupDriver#ask}.
   *
   * @throws IllegalStateException if the member ends first
   */
  @SuppressWarnings("FutureReturnValueIgnored") // The wake-up cannot fail.
  <T extends Effect> T ask(Class<T> outcomeType, Supplier<Input> command, Deadline deadline)
      throws InterruptedException, TimeoutException {
    CompletableFuture<T> outcome = driver.ask(outcomeType, command);
    CompletableFuture<?> over = CompletableFuture.anyOf(outcome, driver.ended());
    over.whenComplete((result, failure) -> view.notifyWatchers());
    if (awaitView(any -> over.isDone(), deadline).isEmpty()) {
      throw new TimeoutException();
    }
    if (!outcome.isDone()) {
      throw endedException();
    }
    if (outcome.isCompletedExceptionally()) {
      throw (RuntimeException) outcome.exceptionNow();
    }
    return outcome.join();
  }

  /** Waits for a view that is {@code wanted}. Empty if none came before the deadline. */
  Optional<NodeView> awaitView(Predicate<NodeView> wanted, Deadline deadline)
      throws InterruptedException {
    Thread waiter = Thread.currentThread();
    Registration watch = view.watch(() -> platform.unpark(waiter));
    try {
      while (true) {
        if (Thread.interrupted()) {
          throw new InterruptedException("interrupted while waiting for the election");
        }
        NodeView current = view.current();
        if (wanted.test(current)) {
          return Optional.of(current);
        }
        if (deadline.hasPassed()) {
          return Optional.empty();
        }
        platform.park(deadline.remainingNanos());
      }
    } finally {
      watch.close();
    }
  }

  /**
   * Waits for {@link GroupDriver#inactive}, or until every promise to this member has expired. Not
   * interruptible, because the caller closes the port next.
   *
   * @param failure what the caller has submitted. If no step processes it within a lease, this
   *     method ends the member with it
   */
  void awaitInactive(String failure) {
    if (!view.current().isEnded()
        && !awaitUninterruptibly(driver.ended(), Deadline.after(platform, driver.leaseLeft()))) {
      driver.abandonAsFailed(failure);
    }
    // Safety: leaseLeft is read again after the end, because a step that was queued ahead of the
    // failure may have renewed the lease.
    awaitUninterruptibly(driver.inactive(), Deadline.after(platform, driver.leaseLeft()));
  }

  /** Returns whether {@code done} has completed in time. An interrupt is kept for the caller. */
  static boolean awaitUninterruptibly(CompletableFuture<?> done, Deadline deadline) {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          done.get(deadline.remainingNanos(), TimeUnit.NANOSECONDS);
          return true;
        } catch (InterruptedException later) {
          interrupted = true;
        } catch (ExecutionException | TimeoutException notDone) {
          return false;
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Returns the view, or throws if the member has ended. */
  NodeView requireRunning() {
    NodeView current = view.current();
    if (current.isEnded()) {
      throw endedException();
    }
    return current;
  }

  /** Returns the view, or throws if the member's role is not leader. */
  NodeView requireLeader() {
    NodeView current = requireRunning();
    if (current.role() == Role.LEADER) {
      return current;
    }
    String advice =
        current
            .leader()
            .map(known ->
                "ask the leader, '%s' at %s (term %d)"
                    .formatted(known.id(), known.address(), known.term()))
            .orElse("no leader is known at the moment; try again later");
    throw new NotLeaderException(
        "member '%s' does not lead; its role is %s: %s"
            .formatted(self.get(), current.role(), advice),
        current.leader());
  }

  /** The exception for a call on a member that has ended. */
  IllegalStateException endedException() {
    return new IllegalStateException(endedMessage());
  }

  String endedMessage() {
    return view.current()
        .cluster()
        .failure()
        .map(reason -> "member '%s' has failed: %s".formatted(self.get(), reason))
        .orElse("member '%s' is closed".formatted(self.get()));
  }
}
