/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import io.github.election4j.wire.PlainText;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongFunction;

/**
 * Lines for a stream that may be read slowly or not at all. A full pipe blocks only the queue's own
 * platform thread. Thread-safe; adding a line never waits. Lines without a reader are lost.
 */
public final class LineQueue {

  /** The most waiting lines, not counting the ones that are never dropped. */
  static final int CAPACITY = 1_024;

  private final OutputStream stream;

  /** Guards the fields below. Never held during a write to the stream. */
  private final ReentrantLock lock = new ReentrantLock();

  private final Condition changed = lock.newCondition();
  private final Deque<Entry> waiting = new ArrayDeque<>();
  private boolean writing;
  private long writingSinceNanos;

  /** A line, or a gap for dropped lines, whose text has their number. */
  private static final class Entry {
    private final LongFunction<String> text;
    private long missing;

    Entry(LongFunction<String> text) {
      this.text = text;
    }
  }

  /** The stream must be unbuffered, and only this queue may write to it. */
  public LineQueue(String name, OutputStream stream) {
    this.stream = stream;
    // Not with the first line, because then it may be impossible to start a thread.
    Thread.ofPlatform().daemon().name(name).start(this::writeAll);
  }

  /** Adds text that is never dropped. It may have several lines, which stay together. */
  public void print(String line) {
    add(line, Optional.empty());
  }

  /** Drops the line if too many wait. One line, made from their number, replaces dropped lines. */
  public void offer(String line, LongFunction<String> dropNotice) {
    add(line, Optional.of(dropNotice));
  }

  private void add(String line, Optional<LongFunction<String>> dropNotice) {
    // The text may come from an unknown client, and the reader may be a terminal.
    String text = PlainText.lines(line);
    lock.lock();
    try {
      if (dropNotice.isEmpty() || waiting.size() < CAPACITY) {
        waiting.add(new Entry(none -> text));
        changed.signalAll();
      } else {
        if (waiting.getLast().missing == 0) {
          waiting.add(new Entry(dropNotice.get()));
        }
        waiting.getLast().missing++;
      }
    } finally {
      lock.unlock();
    }
  }

  /** Whether all lines are written in time. Does not wait for a write that has hung for longer. */
  public boolean awaitWritten(Duration timeout) throws InterruptedException {
    long start = System.nanoTime();
    lock.lock();
    try {
      while (writing || !waiting.isEmpty()) {
        long since = writing && writingSinceNanos - start < 0 ? writingSinceNanos : start;
        long left = timeout.toNanos() - (System.nanoTime() - since);
        if (left <= 0) {
          return false;
        }
        changed.await(left, TimeUnit.NANOSECONDS);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  private void writeAll() {
    while (true) {
      Entry next = take();
      try {
        stream.write((next.text.apply(next.missing) + "\n").getBytes(StandardCharsets.UTF_8));
        stream.flush();
      } catch (IOException | RuntimeException | Error lineIsLost) {
        // The thread must survive: the next line may succeed, for example with more free memory.
      }
    }
  }

  private Entry take() {
    lock.lock();
    try {
      writing = false;
      changed.signalAll();
      while (waiting.isEmpty()) {
        changed.awaitUninterruptibly();
      }
      writing = true;
      writingSinceNanos = System.nanoTime();
      return waiting.remove();
    } finally {
      lock.unlock();
    }
  }
}
