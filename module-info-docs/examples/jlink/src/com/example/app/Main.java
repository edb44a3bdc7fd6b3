/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import io.github.election4j.Election;
import io.github.election4j.Leader;
import java.nio.file.Path;
import java.time.Duration;

/** A cluster of one member, which shows that an image works. */
public final class Main {

  public static void main(String[] args) throws Exception {
    try (Election election =
        Election.builder("a")
            .member("a", "127.0.0.1:7400")
            .transport(System.getProperty("transport", "socket"))
            .stateDirectory(Path.of("state"))
            .start()) {
      Leader leader = election.awaitLeader(Duration.ofSeconds(10));
      System.out.println(leader.id() + " leads");
    }
  }
}
