/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

import io.github.election4j.Election;
import io.github.election4j.Leader;

/** A member with a service address. It prints each change of the leader or of its address. */
public final class Serving {

  private Serving() {}

  public static void main(String[] arguments) throws InterruptedException {
    Election election =
        Election.builderFrom(System.getenv(), "election").handOverOnShutdown(true).start();
    String last = "";
    while (true) {
      String leader = election.leader().map(Leader::id).orElse("none");
      String line =
          "leader=" + leader + " address=" + election.leaderServiceAddress().orElse("none");
      if (!line.equals(last)) {
        System.out.println(line);
      }
      last = line;
      Thread.sleep(50);
    }
  }
}
