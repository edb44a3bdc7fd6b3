/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.testkit;

import java.util.Arrays;
import java.util.NoSuchElementException;
import java.util.Optional;

/** True time, in nanoseconds from 0, which no node sees: it jumps between occurrences. */
public final class Timeline {

  private static final int MOST_AT_AN_INSTANT = 50_000;

  private final EventQueue queue = new EventQueue();
  private long now;
  private long happened;
  private int atThisInstant;

  /** Where the innermost {@link #runUntil} stops. */
  private long horizon;

  private Optional<RuntimeException> failure = Optional.empty();

  public long now() {
    return now;
  }

  /** When the next occurrence is due; {@link Long#MAX_VALUE} if nothing is planned. */
  public long nextTime() {
    return queue.nextTime();
  }

  public long happened() {
    return happened;
  }

  /** Plans an occurrence; one of the past happens at once, after those that are due. */
  public void at(long time, Runnable occurrence) {
    queue.add(Math.max(now, time), occurrence);
  }

  public void after(long delay, Runnable occurrence) {
    at(now + delay, occurrence);
  }

  private void advance(long next) {
    atThisInstant = next == now ? atThisInstant + 1 : 0;
    if (atThisInstant > MOST_AT_AN_INSTANT) {
      throw new Violation(
          Invariant.TIME_GOES_ON, "%d things happened at %d ns".formatted(atThisInstant, now));
    }
    now = next;
  }

  /**
   * Lets everything happen that is due until a moment, that moment included, and stops there. An
   * occurrence may call it to be paused half way; the outer call may then return later than asked.
   */
  public void runUntil(long time) {
    long outer = horizon;
    horizon = time;
    throwFailure();
    while (queue.nextTime() <= time) {
      advance(queue.nextTime());
      happened++;
      queue.poll().run();
      throwFailure();
    }
    now = Math.max(now, time);
    horizon = outer;
  }

  /**
   * Stops the calling occurrence for a while, and lets the others happen. It goes on earlier if the
   * {@link #runUntil} that runs it ends earlier, so that call does not return late.
   */
  public void stall(long nanos) {
    runUntil(Math.min(now + nanos, horizon));
  }

  /** Ends the run after the present occurrence, for callers whose exceptions would be caught. */
  public void fail(RuntimeException reason) {
    failure = failure.or(() -> Optional.of(reason));
  }

  private void throwFailure() {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  /**
   * What is still to happen, ordered by time, and at the same time by the order of adding: a binary
   * heap in three arrays, so that adding and taking allocate nothing.
   */
  static final class EventQueue {

    private long[] times = new long[256];
    private long[] sequences = new long[256];
    private Runnable[] occurrences = new Runnable[256];
    private int size;
    private long nextSequence;

    void add(long time, Runnable occurrence) {
      if (size == times.length) {
        grow();
      }
      long sequence = nextSequence++;
      int hole = size++;
      while (hole > 0) {
        int parent = (hole - 1) >>> 1;
        if (isBefore(times[parent], sequences[parent], time, sequence)) {
          break;
        }
        move(parent, hole);
        hole = parent;
      }
      put(hole, time, sequence, occurrence);
    }

    boolean isEmpty() {
      return size == 0;
    }

    /** When the next one happens; {@link Long#MAX_VALUE} if nothing will. */
    long nextTime() {
      return size == 0 ? Long.MAX_VALUE : times[0];
    }

    Runnable poll() {
      if (size == 0) {
        throw new NoSuchElementException("the event queue is empty");
      }
      Runnable first = occurrences[0];
      size--;
      long time = times[size];
      long sequence = sequences[size];
      Runnable last = occurrences[size];
      occurrences[size] = null;
      if (size > 0) {
        sink(time, sequence, last);
      }
      return first;
    }

    private void sink(long time, long sequence, Runnable occurrence) {
      int hole = 0;
      int child = 1;
      while (child < size) {
        int right = child + 1;
        if (right < size
            && isBefore(times[right], sequences[right], times[child], sequences[child])) {
          child = right;
        }
        if (isBefore(time, sequence, times[child], sequences[child])) {
          break;
        }
        move(child, hole);
        hole = child;
        child = 2 * hole + 1;
      }
      put(hole, time, sequence, occurrence);
    }

    private static boolean isBefore(long time, long sequence, long otherTime, long otherSequence) {
      return time < otherTime || (time == otherTime && sequence < otherSequence);
    }

    private void move(int from, int to) {
      put(to, times[from], sequences[from], occurrences[from]);
    }

    private void put(int slot, long time, long sequence, Runnable occurrence) {
      times[slot] = time;
      sequences[slot] = sequence;
      occurrences[slot] = occurrence;
    }

    private void grow() {
      int capacity = times.length * 2;
      times = Arrays.copyOf(times, capacity);
      sequences = Arrays.copyOf(sequences, capacity);
      occurrences = Arrays.copyOf(occurrences, capacity);
    }
  }
}
