/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.Election;
import io.github.election4j.LeadershipTask;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("On the leader, a periodic job")
class PeriodicJobTest {

  private Election election;
  private int runs;

  @BeforeEach
  void lead() throws IOException {
    String address;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    election = Election.builder("a").member("a", address).volatileVotes().start();
    Await.until("the member leads", election::isLeader);
  }

  @AfterEach
  void close() {
    election.close();
  }

  @Test
  @DisplayName("runs again when its period is over")
  void repeats() throws Exception {
    PeriodicJob job = new PeriodicJob(election, "report", Duration.ZERO, leadership -> runs++);

    job.runIfDue();
    job.runIfDue();

    assertEquals(2, runs);
  }

  @Test
  @DisplayName("waits for its period, also after a failure")
  void waits() throws Exception {
    LeadershipTask failing =
        leadership -> {
          runs++;
          throw new IOException("on purpose");
        };
    PeriodicJob job = new PeriodicJob(election, "report", Duration.ofHours(1), failing);

    assertThrows(IOException.class, job::runIfDue);
    job.runIfDue();

    assertEquals(1, runs);
  }
}
