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
 * A queue of lines for a stream that may be read slowly or not at all. A full pipe blocks only the
 * queue's own platform thread, so adding a line never blocks. Lines are lost if the reader has
 * closed the stream. Thread-safe.
 */
public final class LineQueue {

  /**
   * The queue length at which {@link #offer} starts to drop lines. {@link #print} never drops
   * lines, so the queue can grow beyond this length.
   */
  static final int CAPACITY = 1_024;

  private final OutputStream stream;

  /** Guards the fields below. Never held during a write to the stream. */
  private final ReentrantLock lock = new ReentrantLock();

  private final Condition changed = lock.newCondition();
  private final Deque<Entry> waiting = new ArrayDeque<>();
  private boolean writing;
  private long writingSinceNanos;

  /**
   * A queued line, or a placeholder for dropped lines. The placeholder's text is computed from
   * {@code missing}, the number of dropped lines.
   */
  private static final class Entry {
    private final LongFunction<String> text;
    private long missing;

    Entry(LongFunction<String> text) {
      this.text = text;
    }
  }

  /**
   * Creates a queue and starts its writer thread. The stream must be unbuffered, and only this
   * queue may write to it.
   */
  public LineQueue(String name, OutputStream stream) {
    this.stream = stream;
    // Start the thread eagerly, because the system may have run out of threads by the time the
    // first line is added.
    Thread.ofPlatform().daemon().name(name).start(this::writeAll);
  }

  /**
   * Adds text that is never dropped, even if the queue is full. If the text has several lines, they
   * are written together.
   */
  public void print(String line) {
    add(line, Optional.empty());
  }

  /**
   * Adds a line, or drops it if the queue is full. Consecutive dropped lines are replaced by a
   * single notice, which {@code dropNotice} creates from the number of dropped lines.
   */
  public void offer(String line, LongFunction<String> dropNotice) {
    add(line, Optional.of(dropNotice));
  }

  private void add(String line, Optional<LongFunction<String>> dropNotice) {
    // Sanitize the text: it may come from an unknown client, and may be shown on a terminal.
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

  /**
   * Waits until all lines have been written, and returns false on timeout. If a write is already
   * blocked, the timeout is measured from the start of that write.
   */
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
        // Keep the thread running, because writing the next line may succeed, for example once
        // memory has been freed.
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
