/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.random.RandomGenerator;

/** How far the times of a host's members may stretch. A build without stretching keeps them. */
enum Stretching {
  /** Up to {@link #CEILING}, and without any setting if the round has the default times. */
  FULL,
  /** Up to three times the configured timeout, which no doubling reaches exactly. */
  LOW,
  /** Not at all. */
  FIXED;

  /** The library's default ceiling of the shortest election timeout. */
  static final Duration CEILING = Duration.ofSeconds(2);

  private static final Duration SAMPLE_INTERVAL = Duration.ofMillis(20);

  private static final boolean IS_IN_LIBRARY =
      Arrays.stream(ElectionBuilder.class.getMethods())
          .anyMatch(method -> method.getName().equals("stretchUpTo"));

  static Stretching draw(RandomGenerator random) {
    return switch (random.nextInt(6)) {
      case 0 -> FIXED;
      case 1 -> LOW;
      default -> FULL;
    };
  }

  ElectionBuilder configure(ElectionBuilder builder, Topology topology) {
    if (this == FULL && topology.fast()) {
      return builder;
    }
    builder.timing(topology.timing());
    return this == FIXED || !IS_IN_LIBRARY
        ? builder
        : builder.stretchUpTo(this == FULL ? CEILING : topology.timeouts(3));
  }

  /** Starts a thread that sends a {@link Report.Timeout} whenever its value changes. */
  static void startReporting(List<Election> elections) {
    if (IS_IN_LIBRARY) {
      Thread.ofPlatform().daemon().name("timeouts").start(() -> reportForever(elections));
    }
  }

  private static void reportForever(List<Election> elections) {
    long reported = 0;
    while (true) {
      long longest = 0;
      for (Election election : elections) {
        longest = Math.max(longest, election.timing().minElectionTimeout().toNanos());
      }
      if (longest != reported) {
        new Report.Timeout(longest).send();
        reported = longest;
      }
      Time.pass(SAMPLE_INTERVAL);
    }
  }
}
