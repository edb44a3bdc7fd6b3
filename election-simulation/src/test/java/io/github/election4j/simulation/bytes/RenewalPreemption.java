/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import io.github.election4j.core.driver.context.PublishedView;
import java.util.concurrent.Executor;

/**
 * Delivers replies to a member, and sometimes preempts a leader's thread within the delivery until
 * just after the end of its lease. The renewal is then published late but is still valid, which a
 * {@link HostFault#PREEMPT} at a random time and of a random length almost never achieves.
 *
 * @param onStop runs when the thread has stopped
 */
record RenewalPreemption(
    RunContext run, ProcessParts parts, PublishedView view, String name, Runnable onStop)
    implements Executor {

  private static final int ONE_IN = 30;

  /** A delivery reads the time of its renewal within so many readings of the clock. */
  private static final int READS = 6;

  private static final long MAX_NANOS = 400 * MILLISECOND;

  @Override
  public void execute(Runnable delivery) {
    long leftNanos = view.current().remainingNanos(parts.process().nanoTime());
    if (leftNanos == 0
        || leftNanos > MAX_NANOS
        || run.now() >= Plan.FAULTS_END_NANOS
        || !run.plan().faults().contains(HostFault.PREEMPT)
        || !run.dice().oneIn(ONE_IN)) {
      delivery.run();
      return;
    }
    long endNanos = parts.process().trueTimeOf(view.current().lease().untilNanos());
    long nanos = endNanos - run.now() + run.dice().millis(0, 10);
    Runnable stopped =
        () -> {
          run.trace().add(name, "is preempted in a reply for %d ms".formatted(nanos / MILLISECOND));
          onStop.run();
        };
    Preemption.Target target =
        new Preemption.Target(parts.sockets().latestLoop().orElseThrow(), nanos, stopped);
    run.preemption().during(target, run.dice().below(READS), delivery);
  }
}
