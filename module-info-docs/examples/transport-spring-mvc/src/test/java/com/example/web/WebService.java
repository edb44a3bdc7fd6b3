/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.web;

import io.github.election4j.Election;
import io.github.election4j.ElectionStatus;
import io.github.election4j.JobStatus;
import io.github.election4j.Member;
import io.github.election4j.ScheduledRun;
import io.github.election4j.spring.LeaderScheduled;
import io.github.election4j.testkit.Await;
import java.io.File;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/**
 * A service with the transport and three jobs. If the file {@code hold} exists in the working
 * directory, a run lasts until long after the hand-over has begun.
 */
@SpringBootApplication
@RestController
public class WebService {

  /** A route that never answers. The example permits this path without a login. */
  static final String SLOW = "/actuator/health/slow";

  private final AtomicInteger waiting = new AtomicInteger();

  public static void main(String[] arguments) throws IOException {
    Election election = SpringApplication.run(WebService.class, arguments).getBean(Election.class);
    // Each byte of the input asks for the state. The input ends if the test's JVM is killed.
    while (System.in.read() >= 0) {
      ElectionStatus status = election.status();
      if (election.jobs().stream().anyMatch(WebService::isReportRunning)) {
        System.out.println("> " + ProcessHandle.current().pid() + " knows of the report");
      }
      long voters = status.members().stream().filter(Member::voter).count();
      System.err.println(
          election.health().ready()
              ? (election.isLeader() ? "leads " : "follows ") + voters
              : "waits");
    }
    Runtime.getRuntime().halt(1);
  }

  private static boolean isReportRunning(JobStatus job) {
    return job.name().equals("report") && job.running().isPresent();
  }

  /** Each leader runs this job once. The run that finds the file {@code hang} never ends. */
  @LeaderScheduled(name = "report", fixedDelay = 86_400_000)
  void report() throws IOException, InterruptedException {
    if (Files.deleteIfExists(Path.of("hang"))) {
      new CountDownLatch(1).await();
    }
    System.out.println("> reported");
  }

  @LeaderScheduled(fixedDelay = 100)
  void work(ScheduledRun run) {
    if (Files.exists(Path.of("hold"))) {
      System.out.println("> began");
      Await.until("the hand-over has begun", run::isHandingOver);
      // The run outlasts two leases, so the closing followers must still answer heartbeats.
      long start = System.nanoTime();
      Await.until("two leases have passed", () -> System.nanoTime() - start > 8e9);
      System.out.println("> ended, valid " + run.isValid());
    }
  }

  /** Computes, without ever blocking, for as long as the file {@code compute} exists. */
  @LeaderScheduled(fixedDelay = 100)
  void compute(ScheduledRun run) {
    File flag = new File("compute");
    if (flag.exists()) {
      System.out.println("> computes");
      while (flag.exists() && run.isValid()) {
        BigInteger.ONE.shiftLeft(2_048).nextProbablePrime();
      }
      System.out.println("> computed, valid " + run.isValid());
    }
  }

  @GetMapping(SLOW)
  void slow() throws InterruptedException {
    System.out.println("> waiting: " + waiting.incrementAndGet());
    new CountDownLatch(1).await();
  }
}
