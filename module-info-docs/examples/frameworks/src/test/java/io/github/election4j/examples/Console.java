/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/** The side of an application that faces {@link RecipeContract}: standard input and output. */
final class Console {

  static final String JOB_BEGINS = "the job begins";
  static final String JOB_ENDS = "the job ends";
  static final String BEAN_DESTROYED = "the job's bean is destroyed";

  private static final CountDownLatch mayFinish = new CountDownLatch(1);

  private Console() {}

  /** Any input lets the job finish. Its end halts the JVM, so a killed test leaves no process. */
  static void listen() {
    Thread.ofPlatform().daemon().start(Console::readInput);
  }

  private static void readInput() {
    try {
      while (System.in.read() >= 0) {
        mayFinish.countDown();
      }
    } catch (IOException closed) {
      closed.printStackTrace();
    }
    Runtime.getRuntime().halt(1);
  }

  static void started(Election election) {
    System.out.println("started: eligible=" + election.isEligible());
  }

  static void runJob() throws InterruptedException {
    System.out.println(JOB_BEGINS);
    mayFinish.await();
    System.out.println(JOB_ENDS);
  }
}
