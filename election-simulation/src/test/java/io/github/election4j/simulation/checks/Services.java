/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.driver.WiredDriver;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.SimulatedPlatform;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.jobs.SimulatedEnvelopes;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Speaker;
import io.github.election4j.wire.Envelope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Gives the processes of a run service addresses, carries their questions, and checks {@link
 * Invariant#ADDRESS_IS_THE_LEADERS} and {@link Invariant#ADDRESS_IS_LEARNED}. Each process has an
 * address of its own, so a restart changes it. Every fifth process has none.
 */
public final class Services {

  private static final int WITHOUT_ADDRESS_EVERY = 5;

  /** A failed question waits up to 10 s on a slow clock, and can be lost again. */
  private static final long LEARNED_WITHIN_NANOS = 120 * Nanos.SECOND;

  private final Timeline timeline;
  private final Map<String, Service> byAddress = new HashMap<>();
  private final List<Service> processes = new ArrayList<>();

  public Services(Timeline timeline) {
    this.timeline = timeline;
  }

  public Service newProcess(SimulatedPlatform platform) {
    int number = processes.size() + 1;
    Service process =
        new Service(
            platform,
            Optional.of("http://process-" + number)
                .filter(address -> number % WITHOUT_ADDRESS_EVERY != 0));
    processes.add(process);
    process.address.ifPresent(address -> byAddress.put(address, process));
    return process;
  }

  /** Counts the processes that have returned a leader's address while they had no vote. */
  public long informedNonVoters() {
    return processes.stream().filter(process -> process.wasInformedWithoutVote).count();
  }

  /** Counts the processes that have returned the addresses of leaders of several clusters. */
  public long informedInSeveralClusters() {
    return processes.stream().filter(process -> process.origins.size() > 1).count();
  }

  /** Counts the processes that have returned a leader's address after their own id had changed. */
  public long informedAfterMove() {
    return processes.stream().filter(process -> process.wasInformedAfterMove).count();
  }

  /** Checks {@link Invariant#ADDRESS_IS_LEARNED}. Call when the faults have stopped. */
  public void awaitLearned() {
    long end = timeline.now() + LEARNED_WITHIN_NANOS;
    while (!processes.stream().allMatch(Service::hasLearned)) {
      if (timeline.now() > end) {
        List<Service> ignorant = processes.stream().filter(each -> !each.hasLearned()).toList();
        throw new Violation(Invariant.ADDRESS_IS_LEARNED, ignorant + " have not learned it");
      }
      timeline.runUntil(timeline.now() + 100 * Nanos.MILLISECOND);
    }
  }

  /** The service of one process. */
  public final class Service {

    private final SimulatedPlatform platform;
    private final Optional<String> address;
    private final Set<Long> origins = new HashSet<>();
    private WiredDriver wired;
    private String firstId;
    private boolean wasInformedWithoutVote;
    private boolean wasInformedAfterMove;

    private Service(SimulatedPlatform platform, Optional<String> address) {
      this.platform = platform;
      this.address = address;
    }

    public Optional<String> address() {
      return address;
    }

    /** Call before the driver starts. */
    public void attach(WiredDriver driver) {
      wired = driver;
      firstId = id();
    }

    private String id() {
      return wired.monitor().self().id();
    }

    /**
     * Implements {@code Transport.exchange} for this process.
     *
     * @param callee returns the process that is at the leader's address when the question arrives
     */
    @SuppressWarnings("FutureReturnValueIgnored") // The caller's timeout follows each failure.
    public CompletableFuture<Envelope> exchange(
        Member leader,
        Envelope question,
        Duration timeout,
        SimulatedEnvelopes.Route route,
        Supplier<Optional<Service>> callee) {
      if (address.isEmpty() || leader.id().equals(id())) {
        fail(Invariant.ADDRESS_IS_LEARNED, "must not ask " + leader.id());
      }
      CompletableFuture<Envelope> result = new CompletableFuture<>();
      platform.runAfter(
          timeout.toNanos(), () -> result.completeExceptionally(new TimeoutException()));
      Consumer<Envelope> onReply =
          reply -> {
            result.complete(reply);
            check();
          };
      route.there(() ->
          callee
              .get()
              .ifPresent(process ->
                  process.answer(
                      question,
                      reply -> route.back(() -> platform.run(() -> onReply.accept(reply))))));
      return result;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // A refusal ends in the caller's timeout.
    private void answer(Envelope question, Consumer<Envelope> sender) {
      RequestHandler.Origin origin =
          new RequestHandler.Origin("", false, new Speaker.Greeted(question.sender()));
      platform.run(() -> wired.handler().exchange(question, origin).thenAccept(sender));
    }

    /** Checks {@link Invariant#ADDRESS_IS_THE_LEADERS}. Call after each step of the process. */
    public void check() {
      NodeView view = wired.view().current();
      Optional<String> shown = wired.driver().leaderServiceAddress();
      if (shown.isEmpty()) {
        return;
      }
      Service owner = byAddress.get(shown.get());
      if (address.isEmpty() || owner == null || !owner.isLeaderIn(view)) {
        fail(Invariant.ADDRESS_IS_THE_LEADERS, "returns the address of " + owner);
      }
      origins.add(view.cluster().configuration().origin());
      wasInformedWithoutVote |= view.role() == Role.OBSERVER;
      wasInformedAfterMove |= !id().equals(firstId);
    }

    private boolean isLeaderIn(NodeView view) {
      return view.leader().filter(leader -> leader.id().equals(id())).isPresent();
    }

    private void fail(Invariant invariant, String finding) {
      timeline.fail(new Violation(invariant, this + ", " + finding));
    }

    /** Whether it returns the address of the running process that it follows, if there is one. */
    private boolean hasLearned() {
      NodeView view = wired.view().current();
      return platform.isKilled()
          || address.isEmpty()
          || processes.stream()
              .filter(other -> !other.platform.isKilled() && other.isLeaderIn(view))
              .allMatch(leader -> leader.address.equals(wired.driver().leaderServiceAddress()));
    }

    @Override
    public String toString() {
      return "%s at %s with the leader %s"
          .formatted(id(), address, wired.view().current().leader());
    }
  }
}
