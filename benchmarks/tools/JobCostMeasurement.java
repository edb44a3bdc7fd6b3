/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.Election;
import io.github.election4j.Schedule;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the CPU time of the whole process for each run of an empty poller, beside idle jobs. A
 * sole replica and the JDK's scheduler take turns, so that both meet the same noise.
 */
public final class JobCostMeasurement {

  private static final int ROUNDS = 5;
  private static final int RUNS = 4_000;
  private static final Duration DELAY = Duration.ofMillis(1);
  private static final Duration IDLE = Duration.ofDays(365);

  private final Semaphore runs = new Semaphore(0);

  private JobCostMeasurement() {}

  public static void main(String[] arguments) throws Exception {
    System.out.println("| Idle jobs | Election4j | JDK's scheduler | Ratio |");
    for (int idle : new int[] {10, 9_990}) {
      double[] ours = new double[ROUNDS];
      double[] theirs = new double[ROUNDS];
      for (int round = 0; round < ROUNDS; round++) {
        ours[round] = new JobCostMeasurement().withElection(idle);
        theirs[round] = new JobCostMeasurement().withExecutor(idle);
      }
      System.out.printf(
          "| %d | %.0f us | %.0f us | %.1f |%n",
          idle, median(ours), median(theirs), median(ours) / median(theirs));
    }
  }

  private double withElection(int idle) throws InterruptedException {
    try (Election election = Election.builder().replicas("127.0.0.1:21391").start()) {
      for (int job = 0; job < idle; job++) {
        election.schedule("idle-" + job, Schedule.every(IDLE), run -> {});
      }
      election.schedule("poller", Schedule.fixedDelay(DELAY), run -> runs.release());
      return microsPerRun();
    }
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The tasks throw nothing.
  private double withExecutor(int idle) throws InterruptedException {
    ScheduledExecutorService executor = Executors.newScheduledThreadPool(2);
    try {
      for (int job = 0; job < idle; job++) {
        executor.schedule(() -> {}, IDLE.toDays(), TimeUnit.DAYS);
      }
      executor.scheduleWithFixedDelay(runs::release, 0, DELAY.toNanos(), TimeUnit.NANOSECONDS);
      return microsPerRun();
    } finally {
      executor.shutdownNow();
    }
  }

  private double microsPerRun() throws InterruptedException {
    awaitRuns();
    Duration before = cpuTime();
    int counted = awaitRuns();
    return cpuTime().minus(before).toNanos() / 1e3 / counted;
  }

  /** Polls rarely, because a thread that woke at each run would add to the cost. */
  private int awaitRuns() throws InterruptedException {
    while (runs.availablePermits() < RUNS) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
    }
    return runs.drainPermits();
  }

  private static Duration cpuTime() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
  }

  private static double median(double[] values) {
    return Arrays.stream(values).sorted().toArray()[values.length / 2];
  }
}
