/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.web;

import io.github.election4j.Election;
import io.github.election4j.ElectionStatus;
import io.github.election4j.Member;
import io.github.election4j.ScheduledRun;
import io.github.election4j.spring.LeaderScheduled;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/**
 * A service with the transport and one job. If the file {@code hold} exists in the working
 * directory, a run lasts until long after the hand-over has begun.
 */
@SpringBootApplication
public class WebService {

  public static void main(String[] arguments) throws IOException {
    Election election = SpringApplication.run(WebService.class, arguments).getBean(Election.class);
    // Each byte of the input asks for the state. The input ends if the test's JVM is killed.
    while (System.in.read() >= 0) {
      ElectionStatus status = election.status();
      long voters = status.members().stream().filter(Member::voter).count();
      System.err.println(
          election.health().ready()
              ? (election.isLeader() ? "leads " : "follows ") + voters
              : "waits");
    }
    Runtime.getRuntime().halt(1);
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
}
