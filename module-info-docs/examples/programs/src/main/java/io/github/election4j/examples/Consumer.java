/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.github.election4j.Leadership;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.ObjLongConsumer;

/**
 * Processes messages while this member leads. On SIGTERM it finishes the current message, and
 * another member continues at once.
 *
 * @param messages the messages to process
 * @param work takes a message and the term, to send it as a fencing token with each write
 */
record Consumer(BlockingQueue<String> messages, ObjLongConsumer<String> work) {

  /** Reads messages from standard input instead of a broker. */
  public static void main(String... words) throws InterruptedException {
    BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    Thread.ofPlatform().daemon().start(() -> in.lines().forEach(messages::add));
    Election election = Members.member(words).stateDirectory(Path.of("state")).start();
    new Consumer(messages, (text, term) -> System.out.println(text + ", in term " + term))
        .consumeOn(election);
    // This throws if the member fails, so the process exits and its supervisor can restart it.
    election.awaitStop();
  }

  /** Each message is one run of a job, so a hand-over does not interrupt the work on it. */
  void consumeOn(Election election) {
    election.whileLeader(leadership -> {
      while (leadership.isValid()) {
        election.runJobIfLeader("consumer", this::consumeNext);
      }
    });
  }

  /** The wait for a message is short, because a hand-over waits for this run. */
  private void consumeNext(Leadership leadership) throws InterruptedException {
    String message = messages.poll(100, TimeUnit.MILLISECONDS);
    if (message != null) {
      work.accept(message, leadership.term());
    }
  }
}
