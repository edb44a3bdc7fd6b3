/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.SECOND;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Runs seeds from the command line, and ends with status 1 at the first violation. */
final class SeedRunner {

  private static final String USAGE =
      "expected: fresh SECONDS | replicas SECONDS | replay FIRST_SEED [COUNT]";

  private final ByteSimulation simulation = new ByteSimulation();
  private long seeds;
  private long nanos;
  private long leaderships;
  private long resumptions;

  public static void main(String[] arguments) {
    if (arguments.length < 2) {
      throw new IllegalArgumentException(USAGE);
    }
    long number = Long.parseLong(arguments[1]);
    SeedRunner runner = new SeedRunner();
    Optional<SeedOutcome> failed =
        switch (arguments[0]) {
          case "fresh" -> runner.runFresh(Duration.ofSeconds(number), false);
          case "replicas" -> runner.runFresh(Duration.ofSeconds(number), true);
          case "replay" ->
              runner.replay(
                  number,
                  arguments.length > 2 ? Long.parseLong(arguments[2]) : 1,
                  outcome -> System.out.println(outcome.digestLine()));
          default -> throw new IllegalArgumentException(USAGE);
        };
    System.out.println(runner.summary());
    if (failed.isPresent()) {
      System.out.println(
          failed.get().describe() + ", or with the arguments: replay " + failed.get().seed());
      Optional.ofNullable(failed.get().violation().orElseThrow().getCause())
          .ifPresent(cause -> cause.printStackTrace(System.out));
      System.exit(1);
    }
  }

  /** Runs seeds from a random start for a time, and returns the first that fails. */
  Optional<SeedOutcome> runFresh(Duration time, boolean replicas) {
    long end = System.nanoTime() + time.toNanos();
    long first = new SplittableRandom().nextLong(1L << 48) - (replicas ? 1L << 49 : 0);
    return run(
        LongStream.iterate(first, seed -> System.nanoTime() - end < 0, seed -> seed + 1),
        outcome -> {});
  }

  /** Runs consecutive seeds, and returns the first that fails. */
  Optional<SeedOutcome> replay(long first, long count, Consumer<SeedOutcome> listener) {
    return run(LongStream.range(first, first + count), listener);
  }

  private Optional<SeedOutcome> run(LongStream chosen, Consumer<SeedOutcome> listener) {
    for (long seed : (Iterable<Long>) chosen::iterator) {
      SeedOutcome outcome = simulation.apply(seed);
      seeds++;
      nanos += outcome.nanos();
      leaderships += outcome.leaderships();
      resumptions += outcome.resumptions();
      listener.accept(outcome);
      if (outcome.violation().isPresent()) {
        return Optional.of(outcome);
      }
    }
    return Optional.empty();
  }

  String summary() {
    return String.format(
        Locale.ROOT,
        "%d seeds, %.2f simulated hours, %d leaderships, %d resumptions",
        seeds,
        nanos / (3_600.0 * SECOND),
        leaderships,
        resumptions);
  }
}
