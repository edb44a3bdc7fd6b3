/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.app;

import io.github.election4j.ElectionEvent;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.spi.ElectionObserver;
import io.github.election4j.spi.Observation;
import java.time.Instant;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * The queue and the loop of one listener or observer. When the queue is full, observations are
 * dropped, and one {@link Observation.LeftOut} in their place says how many. Gains, losses and the
 * end of the member are never dropped.
 */
final class Subscriber {

  /** The length of the queue from which on observations are dropped. */
  static final int MAX_QUEUED = 1_024;

  private static final String NOT_DELIVERED_TOPIC = "event not delivered";

  private final String name;

  /** Built in advance, because an error while building it would end the subscription. */
  private final String notDeliveredLine;

  private final Callable<ElectionObserver> factory;
  private final MemberLog log;

  /**
   * A queue without a lock, so that a step never waits for the subscriber's thread. It is not a
   * {@code LinkedTransferQueue}, whose {@code take} swallows a later element if parking throws.
   */
  private final Queue<Consumer<ElectionObserver>> queue = new ConcurrentLinkedQueue<>();

  /**
   * Set during {@link #awaitElement}, so that an element does not unpark the application's code.
   */
  private volatile boolean waiting;

  /** The number dropped since the latest notice, and the term and the time of the last of them. */
  private final AtomicLong dropped = new AtomicLong();

  private volatile long droppedTerm;
  private volatile Instant droppedAt = Instant.EPOCH;
  private volatile boolean ended;

  /** Runs for each element that is queued. */
  private volatile Runnable onQueued = () -> {};

  // Used by step() alone, whose calls never overlap.
  private Optional<ElectionObserver> open = Optional.empty();
  private boolean closed;

  /** {@code factory} is code of the application, so the first {@link #step} calls it. */
  Subscriber(String name, Callable<ElectionObserver> factory, MemberLog log) {
    this.name = name;
    this.notDeliveredLine = "Could not deliver an event to " + name;
    this.factory = factory;
    this.log = log;
  }

  /** The body of the subscriber's own thread. */
  void run() {
    Thread thread = Thread.currentThread();
    onQueued =
        () -> {
          if (waiting) {
            LockSupport.unpark(thread);
          }
        };
    while (step()) {
      awaitElement();
    }
  }

  private void awaitElement() {
    // Set before the queue is read: either this thread sees the element, or onQueued sees the flag.
    waiting = true;
    while (queue.isEmpty()) {
      try {
        // The application's code may have left an interrupt, which would end each park at once.
        Thread.interrupted();
        LockSupport.park(this);
      } catch (OutOfMemoryError noMemory) {
        // A virtual thread may need memory to park. The subscription must outlast that.
      }
    }
    waiting = false;
  }

  /** Runs without a thread of its own: one step for the factory, and one for each element. */
  void runOnDemand(ElectionThreads threads, String purpose) {
    onQueued = threads.onDemand(purpose, this::step);
    onQueued.run();
  }

  /** Creates the observer, or delivers one element. Returns false when the subscriber has ended. */
  private boolean step() {
    try {
      if (open.isPresent()) {
        deliverNext(open.get());
      } else if (!closed) {
        open = Optional.of(factory.call());
      }
      if (ended && !closed) {
        closed = true;
        ElectionObserver observer = open.orElseThrow();
        open = Optional.empty();
        observer.close();
      }
    } catch (Throwable failure) {
      String action = closed ? "close" : "start";
      ended = true;
      closed = true;
      log.warning(
          "plug-in could not " + action + ": " + name,
          "Monitoring plug-in %s could not %s: %s".formatted(name, action, failure.getMessage()),
          failure);
    }
    return !closed;
  }

  private void deliverNext(ElectionObserver observer) {
    try {
      queue.remove().accept(observer);
      if (queue.isEmpty()) {
        enqueueDropNotice();
      }
    } catch (Throwable noMemory) {
      log.tryWarning(NOT_DELIVERED_TOPIC, notDeliveredLine, noMemory);
    }
  }

  /** Queues an observation without blocking. Returns false if it is dropped. */
  boolean offer(Instant at, Observation observation, Runnable before) {
    if (queue.size() >= MAX_QUEUED && mayBeDropped(observation)) {
      droppedTerm = observation.term();
      droppedAt = at;
      dropped.incrementAndGet();
      return false;
    }
    enqueueDropNotice();
    enqueue(at, observation, before);
    return true;
  }

  private static boolean mayBeDropped(Observation observation) {
    return !(observation instanceof Observation.Happened happened)
        || !(happened.event() instanceof ElectionEvent.LeadershipGained
            || happened.event() instanceof ElectionEvent.LeadershipLost
            || happened.event() instanceof ElectionEvent.Stopped);
  }

  private void enqueueDropNotice() {
    long count = dropped.getAndSet(0);
    if (count > 0) {
      enqueue(droppedAt, new Observation.LeftOut(droppedTerm, count), () -> {});
    }
  }

  private void enqueue(Instant at, Observation observation, Runnable before) {
    if (!ended) {
      queue.add(observer -> deliver(observer, at, observation, before));
      onQueued.run();
    }
  }

  private void deliver(
      ElectionObserver observer, Instant at, Observation observation, Runnable before) {
    try {
      before.run();
      observer.observe(at, observation);
    } catch (Throwable failure) {
      Object event = observation instanceof Observation.Happened it ? it.event() : observation;
      log.warning(
          "exception in a subscriber: " + failure.getClass().getName(),
          "Exception in %s at event %s".formatted(name, event),
          failure);
    }
  }

  int queued() {
    return queue.size();
  }

  /** Ends the loop after the observations that are queued. */
  void finish() {
    enqueueDropNotice();
    queue.add(observer -> ended = true);
    onQueued.run();
  }

  /** Ends the loop after the present observation. */
  void cancel() {
    ended = true;
    finish();
  }
}
