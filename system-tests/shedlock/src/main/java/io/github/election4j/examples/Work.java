/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import java.time.Instant;
import java.util.concurrent.atomic.AtomicLong;

/** Stands for the work of a job, and prints the lines from which service.py learns of each run. */
final class Work {

  private static final AtomicLong runs = new AtomicLong();

  private Work() {}

  static void report() throws InterruptedException {
    run("report", 12_000);
  }

  static void cleanUp() throws InterruptedException {
    run("cleanup", 100);
  }

  static void poll() throws InterruptedException {
    run("poller", 30);
  }

  private static void run(String job, long millis) throws InterruptedException {
    long number = runs.incrementAndGet();
    print(job, number, "begins");
    try {
      Thread.sleep(millis);
    } catch (InterruptedException e) {
      print(job, number, "aborts");
      throw e;
    }
    print(job, number, "finishes");
  }

  private static void print(String job, long number, String event) {
    System.out.println(
        "run " + number + " of " + job + " " + event + " at " + Instant.now().toEpochMilli());
  }
}
