/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import io.github.election4j.simulation.bytes.ByteSimulation;
import io.github.election4j.simulation.jobs.JobStory;
import io.github.election4j.simulation.messages.RunId;
import io.github.election4j.simulation.messages.SimulatedRun;
import java.util.function.LongUnaryOperator;

/**
 * Prints the digests of the first seeds of a simulation. A change that must not alter any behaviour
 * leaves this output equal.
 */
final class Digests {

  private static final String USAGE = "expected: messages|bytes|jobs COUNT";

  private Digests() {}

  public static void main(String[] arguments) {
    if (arguments.length != 2) {
      throw new IllegalArgumentException(USAGE);
    }
    LongUnaryOperator simulation =
        switch (arguments[0]) {
          case "messages" -> seed -> new SimulatedRun(RunId.of(seed)).runForDigest();
          case "bytes" -> seed -> new ByteSimulation().apply(seed).digest();
          case "jobs" -> seed -> new JobStory(seed).runForDigest();
          default -> throw new IllegalArgumentException(USAGE);
        };
    for (long seed = 1; seed <= Long.parseLong(arguments[1]); seed++) {
      System.out.println(seed + " " + Long.toHexString(simulation.applyAsLong(seed)));
    }
  }
}
