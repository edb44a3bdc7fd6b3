/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Overlapping faults of all kinds, at seeded hosts and times. */
final class RandomEpisode {

  private static final int MIN_FAULTS = 5;
  private static final int MAX_FAULTS = 10;
  private static final int MAX_STEPS = 40;

  private enum Action {
    DELAY,
    STALL,
    DROP,
    RESET,
    ISOLATE,
    RECONNECT,
    KILL,
    CLOSE,
    PAUSE,
    HOLD,
    SLOW_DISK,
    RESIGN,
    TRANSFER
  }

  private RandomEpisode() {}

  static void run(EpisodeContext context) throws IOException, InterruptedException {
    int leader = context.chooseLeader(host -> true);
    int count = context.random().nextInt(MIN_FAULTS, MAX_FAULTS + 1);
    // At most one replacement: a second lost disk before the first change could cost the quorum.
    int replaceAt = context.oneIn(4) ? context.random().nextInt(count) : -1;
    for (int i = 0; i < count; i++) {
      int host = context.oneIn(3) ? leader : context.random().nextInt(context.topology().voters());
      if (i == replaceAt) {
        MembershipEpisodes.replaceMember(context, host);
      } else {
        inject(context, context.pick(Action.values()), host);
      }
      Time.pass(length(context, 0, context.oneIn(2) ? 0.3 : 2.5));
    }
    context.pass(1, 2);
  }

  /** Some times ignore the stretching, to fit the members whose times have stayed short. */
  private static Duration length(EpisodeContext context, double min, double max) {
    return context.oneIn(3) ? context.configuredTimeouts(min, max) : context.timeouts(min, max);
  }

  private static void inject(EpisodeContext context, Action action, int host)
      throws IOException, InterruptedException {
    Faults faults = context.faults();
    List<Integer> others = context.voters(other -> other != host);
    switch (action) {
      case DELAY -> faults.delay(host, others.getFirst(), length(context, 0.05, 0.8));
      case STALL -> faults.stall(host, others.getFirst());
      case DROP -> faults.drop(host, others.getFirst());
      case RESET -> faults.reset(host, others.getFirst());
      case ISOLATE -> others.forEach(other -> context.cut(host, other));
      case RECONNECT -> others.forEach(other -> faults.restore(host, other));
      case KILL -> {
        faults.kill(host);
        Time.pass(length(context, 0, 1));
        faults.restart(host);
      }
      case CLOSE -> {
        faults.shutDown(host);
        faults.restart(host);
      }
      case PAUSE -> {
        faults.pause(host);
        Time.pass(length(context, 0.2, 3));
        faults.resume(host);
      }
      case HOLD -> hold(context, host, others.getFirst());
      case SLOW_DISK -> faults.slowDisk(host, length(context, 0.1, 4));
      case RESIGN -> faults.resign(host);
      case TRANSFER -> faults.transferTo(host);
    }
  }

  /** Holds a thread at any {@link HoldPoint}, and breaks a link of its host meanwhile. */
  private static void hold(EpisodeContext context, int host, int peer) throws InterruptedException {
    Faults faults = context.faults();
    HoldPoint point = context.pick(HoldPoint.values());
    int steps = context.random().nextInt(1, MAX_STEPS + 1);
    Duration duration = length(context, 0.3, 2.5);
    // A reset makes the members send plain requests again, so that each point can be reached.
    if (faults.hold(host, point, steps, () -> faults.reset(host, peer), context.timeouts(2))) {
      faults.drop(host, peer);
      Time.pass(duration);
      faults.release(host);
    }
  }
}
