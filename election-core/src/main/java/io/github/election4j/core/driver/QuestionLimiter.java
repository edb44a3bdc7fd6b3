/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;

/**
 * Limits the questions for service addresses that a process has in flight. A process with thousands
 * of groups learns all their leaders at once. Without a limit it would start a worker for each
 * question, and could exceed a peer's limit on requests, which also applies to votes and
 * heartbeats. Thread-safe, and never blocks.
 */
public final class QuestionLimiter {

  /** Far below the 256 requests that the socket transport allows on a connection. */
  static final int MAX_IN_FLIGHT = 16;

  private final Semaphore permits = new Semaphore(MAX_IN_FLIGHT);
  private final Queue<Question> waiting = new ConcurrentLinkedQueue<>();

  interface Question {

    /**
     * Begins to send, on any thread and without blocking. Returns false if the question is no
     * longer needed. Otherwise the question must call {@link #onEnded} once.
     */
    boolean trySend();
  }

  QuestionLimiter() {}

  void submit(Question question) {
    waiting.add(question);
    sendWaiting();
  }

  /** Call when a question that was sent has been answered or has failed. */
  void onEnded() {
    permits.release();
    sendWaiting();
  }

  private void sendWaiting() {
    while (!waiting.isEmpty() && permits.tryAcquire()) {
      Question next = waiting.poll();
      if (next == null || !next.trySend()) {
        permits.release();
      }
    }
  }
}
