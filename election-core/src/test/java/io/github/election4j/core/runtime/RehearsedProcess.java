/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import io.github.election4j.testkit.Await;
import java.util.concurrent.CountDownLatch;

/**
 * A process with one member, whose peers are played. Two classes are loaded as marks, when the
 * leader dies and when the member has gained the leadership, so that a log of loaded classes tells
 * what was loaded between.
 */
final class RehearsedProcess {

  private RehearsedProcess() {}

  static final class Loss {
    static void mark() {}
  }

  static final class Gain {
    static void mark() {}
  }

  public static void main(String[] arguments) throws Exception {
    boolean rehearse = Boolean.parseBoolean(arguments[0]);
    PlayedPeers network = new PlayedPeers();
    CountDownLatch gained = new CountDownLatch(1);
    Election election =
        network
            .member()
            .rehearse(rehearse)
            .listener((at, event) -> {
              if (event instanceof ElectionEvent.LeadershipGained) {
                Gain.mark();
                gained.countDown();
              }
            })
            .start();
    election.whileLeader(leadership -> new CountDownLatch(1).await());
    if (!network.lead()) {
      throw new IllegalStateException("the member refuses the leader that is played");
    }
    if (rehearse) {
      Await.until("the process has rehearsed", RehearsedProcess::rehearses);
      Await.until("nothing is left of it", () -> !rehearses());
    }
    Loss.mark();
    network.die();
    gained.await();
    System.out.println("gained, rehearses " + rehearses());
    election.close();
  }

  private static boolean rehearses() {
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(thread -> thread.getName().startsWith("election-rehearsal"));
  }
}
