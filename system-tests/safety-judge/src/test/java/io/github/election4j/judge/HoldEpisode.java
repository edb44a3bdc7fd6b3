/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.IOException;

/**
 * Holds one thread of a follower while it ends a repetition, and makes the leader's lease depend on
 * that follower for longer than its promise. The episode tries several consecutive lines, because a
 * race is usually open at only one.
 */
final class HoldEpisode {

  private static final int LINES = 3;
  private static final int MAX_FIRST_STEP = 12;

  private HoldEpisode() {}

  static void run(EpisodeContext context) throws IOException, InterruptedException {
    int firstStep = context.oneIn(4) ? context.random().nextInt(2, MAX_FIRST_STEP + 1) : 1;
    for (int line = 0; line < LINES; line++) {
      holdAt(context, firstStep + line);
      context.recover();
    }
  }

  private static void holdAt(EpisodeContext context, int steps) throws InterruptedException {
    Faults faults = context.faults();
    int leader = context.chooseLeader(host -> true);
    int follower = context.voters(host -> host != leader).getFirst();
    // Without heartbeats the follower's election timer ends the repetition.
    Runnable trigger = () -> faults.stall(leader, follower);
    if (!faults.hold(follower, HoldPoint.END_REPETITION, steps, trigger, context.timeouts(4))) {
      return;
    }
    faults.restore(leader, follower);
    context.partitionAround(leader, follower);
    context.pass(1.2, 2.4);
    // The leader must not learn what the released thread tells it.
    context.cut(leader, follower);
    faults.release(follower);
    context.pass(1, 1.5);
  }
}
