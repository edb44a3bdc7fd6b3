/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Runs clusters of real JVMs over real sockets under seeded faults, and checks that activity never
 * overlaps, that a term has one leader, and that terms never go back. It uses only the library's
 * public API and SPI, so it can judge any build: see {@link Options}.
 *
 * <p>A {@link Round} runs several {@link Episode}s, which inject {@link Faults} into a {@link
 * Cluster} and its {@link Network}. Each process runs {@link MemberMain} and writes {@link
 * Report}s, which {@link SafetyChecker} checks.
 */
final class SafetyJudge {

  private SafetyJudge() {}

  /** Takes {@code [SECONDS [SEED]]}. Exits with 1 after a finding, and 2 after a vacuous run. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Duration duration = Duration.ofSeconds(args.length > 0 ? Long.parseLong(args[0]) : 600);
    long seed = args.length > 1 ? Long.parseLong(args[1]) : freshSeed();
    Summary summary = run(duration, seed, Options.fromSystemProperties());
    summary.findings().forEach(System.out::println);
    if (!summary.findings().isEmpty()) {
      System.exit(1);
    }
    if (summary.isVacuous()) {
      System.out.println("nothing was judged: no leadership or no fault was seen");
      System.exit(2);
    }
  }

  static long freshSeed() {
    return ThreadLocalRandom.current().nextLong(1_000_000_000_000L);
  }

  /** Runs one round, and begins further ones with the next seeds until {@code duration} is over. */
  static Summary run(Duration duration, long firstSeed, Options options)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + duration.toNanos();
    System.out.println(
        "safety judge: %d s from seed %d%s"
            .formatted(duration.toSeconds(), firstSeed, options.format()));
    Summary summary = new Summary();
    long seed = firstSeed;
    do {
      System.out.println(new Round(seed++, options, summary).run());
    } while (System.nanoTime() - deadline < 0
        && (options.keepGoing() || summary.findings().isEmpty()));
    System.out.println(summary);
    return summary;
  }
}
