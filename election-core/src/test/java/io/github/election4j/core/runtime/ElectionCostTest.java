/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.platform.Scheduler;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.SimulatedPlatform;
import io.github.election4j.core.testkit.Timeline;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * Each hand-over to another thread waits for a processor, and so delays a failover. The member runs
 * on the test's thread alone, in simulated time, and its scheduler records each hand-over.
 */
@DisplayName("Hand-overs to other threads during a leader election")
class ElectionCostTest {

  private final Timeline timeline = new Timeline();

  /** Throws if the member tries to create a thread. */
  private final Platform simulated =
      new SimulatedPlatform(
          timeline, new NodeClock(0, NodeClock.TRUE_RATE), new SplittableRandom(1));

  /** The requests and the hand-overs, in their order. */
  private final List<String> trace = new ArrayList<>();

  private final class Watched extends PlayedPeers {

    private final Map<String, Sent> latest = new HashMap<>();

    @Override
    void onSent(Sent call) {
      trace.add(call.request().getClass().getSimpleName() + " to " + call.peer());
      latest.put(call.peer(), call);
    }

    void grantLatest(String peer) {
      Sent call = requireNonNull(latest.get(peer));
      call.receiver().replied(call.grant());
    }
  }

  /** Runs a handed-over task at once, because {@code start()} blocks until its task has run. */
  private record Traced(Scheduler timers, List<String> trace) implements Scheduler {

    @Override
    public void execute(Runnable task) {
      trace.add("hand-over to the shared thread");
      task.run();
    }

    @Override
    public void executeBlocking(String name, ClassLoader loader, Runnable task) {
      trace.add("hand-over to " + name);
      task.run();
    }

    @Override
    public void schedule(long delayNanos, Runnable task) {
      timers.schedule(delayNanos, task);
    }

    @Override
    public void scheduleAt(long atNanos, Runnable task) {
      timers.scheduleAt(atNanos, task);
    }

    @Override
    public void everySecond(BooleanSupplier task) {
      timers.everySecond(task);
    }

    @Override
    public void shutdown() {
      timers.shutdown();
    }
  }

  private Platform tracedPlatform() {
    return (Platform)
        Proxy.newProxyInstance(
            Platform.class.getClassLoader(),
            new Class<?>[] {Platform.class},
            (proxy, method, arguments) ->
                method.getName().equals("newScheduler")
                    ? new Traced(simulated.newScheduler(), trace)
                    : method.invoke(simulated, arguments));
  }

  private void assertTraced(String... expected) {
    assertEquals(List.of(expected), trace);
    trace.clear();
  }

  @Test
  @DisplayName(
      "During an election, the timer's thread and the thread that delivers a reply send the next"
          + " requests themselves, without a hand-over to another thread")
  void threadsOfAnElection() throws Exception {
    Watched network = new Watched();
    // The member has no thread and no file, so it needs no close.
    Election election =
        network
            .member()
            .engine(new CoreElectionEngine(new HostRegistry(tracedPlatform())))
            .rehearse(false)
            .start();
    assertTrue(network.lead());
    trace.clear();

    network.reportDeath();
    // The member waits for a fraction of a heartbeat interval, because c has a higher rank.
    timeline.runUntil(timeline.now() + election.timing().heartbeatInterval().toNanos());
    assertTraced("PreVoteRequest to b", "PreVoteRequest to c");

    network.grantLatest("c");
    assertTraced("VoteRequest to b", "VoteRequest to c");

    network.grantLatest("c");
    assertTraced("Heartbeat to b", "Heartbeat to c");
  }
}
