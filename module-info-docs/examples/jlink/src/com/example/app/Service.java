/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.app;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent.LeaderElected;
import java.nio.file.Path;

/** One of the three members that {@code failover.sh} starts. Its argument is its id. */
public final class Service {

  public static void main(String[] args) throws Exception {
    String id = args[0];
    Election election =
        Election.builder(id)
            .member("a", "127.0.0.1:7400")
            .member("b", "127.0.0.1:7401")
            .member("c", "127.0.0.1:7402")
            .minimumFounders(2) // The script starts a last. Omit this in a real service.
            .priority(id.equals("c") ? 0 : 1)
            .stateDirectory(Path.of("state", id))
            .listener((at, event) -> {
              if (event instanceof LeaderElected elected) {
                elected.leader().ifPresent(leader -> System.out.println(leader.id() + " leads"));
              }
            })
            .start();
    election.whileLeader(leadership -> System.out.println(id + " works"));
    election.awaitStop();
  }
}
