/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.replicas;

import io.github.election4j.core.testkit.Timeline;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The addresses that the applications of one platform share. */
final class AddressPool {

  private static final int NOBODY = -1;

  private final ReplicaPlan plan;
  private final Timeline timeline;
  private final boolean[] taken;
  private final int[] lastHolder;

  /** When each application has last released each address. */
  private final long[][] releasedAt;

  AddressPool(ReplicaPlan plan, Timeline timeline) {
    this.plan = plan;
    this.timeline = timeline;
    taken = new boolean[plan.hosts()];
    lastHolder = new int[plan.hosts()];
    Arrays.fill(lastHolder, NOBODY);
    releasedAt = new long[plan.applications()][plan.hosts()];
    Arrays.stream(releasedAt).forEach(times -> Arrays.fill(times, Long.MIN_VALUE));
  }

  /**
   * An address passes to the other application at once. It returns only after the staleness, as the
   * design assumes, unless the plan breaks that assumption. A list of pods does not need it.
   */
  List<Integer> freeFor(int application) {
    return IntStream.range(0, plan.hosts())
        .filter(host -> !taken[host])
        .filter(host ->
            lastHolder[host] == application
                || plan.listsPods()
                || plan.has(ReplicaPlan.Quirk.ADDRESSES_RETURN)
                || releasedAt[application][host] < timeline.now() - plan.stalenessNanos())
        .boxed()
        .toList();
  }

  boolean isExhausted() {
    return IntStream.range(0, plan.hosts()).allMatch(host -> taken[host]);
  }

  void take(int host, int application) {
    taken[host] = true;
    lastHolder[host] = application;
  }

  void release(int host) {
    taken[host] = false;
    releasedAt[lastHolder[host]][host] = timeline.now();
  }
}
