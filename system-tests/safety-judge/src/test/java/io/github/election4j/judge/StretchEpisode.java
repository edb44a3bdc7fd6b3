/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.IOException;
import java.time.Duration;

/**
 * Makes a leader stretch its times, and makes its lease depend on one follower while it asks for
 * the longer promise. Then that follower or the leader restarts, and has only its disk to tell it
 * of the promise.
 */
final class StretchEpisode {

  /** The library ignores delays for this long after a start. */
  private static final Duration START_UP = Duration.ofSeconds(3);

  private static final int MAX_PAUSES = 4;

  private StretchEpisode() {}

  static void run(EpisodeContext context) throws IOException {
    Faults faults = context.faults();
    Time.pass(START_UP);
    int leader = context.chooseLeader(host -> true);
    int pivot = context.voters(host -> host != leader).getFirst();
    // Voters that are cut off first keep their short times, and campaign within the longer lease.
    boolean partitionsFirst = !context.oneIn(4);
    if (partitionsFirst) {
      context.partitionAround(leader, pivot);
    }
    for (int pauses = context.random().nextInt(1, MAX_PAUSES + 1); pauses > 0; pauses--) {
      Time.pass(context.configuredTimeouts(1, 2));
      if (pauses == 1 && context.oneIn(3)) {
        faults.slowDisk(context.oneIn(2) ? leader : pivot, context.configuredTimeouts(1, 8));
      }
      // Long enough for a near miss, and short enough to keep the lease.
      Duration pause = context.promises(leader, 0.3, 0.5);
      faults.pause(leader);
      Time.pass(pause);
      faults.resume(leader);
    }
    Time.pass(context.configuredTimeouts(0, 2));
    if (!partitionsFirst) {
      context.partitionAround(leader, pivot);
    }
    Time.pass(context.configuredTimeouts(0, 1));
    context.cut(leader, pivot);
    if (!context.oneIn(5)) {
      int restarted = context.oneIn(4) ? leader : pivot;
      faults.kill(restarted);
      faults.restart(restarted);
    }
    context.pass(2, 3);
  }
}
