/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Election;
import io.github.election4j.ElectionCounters.Events;
import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionListener;
import io.github.election4j.Registration;
import io.github.election4j.spi.ElectionObserver;
import io.github.election4j.spi.ElectionObserverProvider;
import io.github.election4j.spi.Observation;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The observers and listeners of a member. Each has a thread and a queue of its own, so one that
 * blocks delays only its own news. If it does not keep up, news is left out, and one notice in its
 * place says how much. Changes of leadership and the end are always told.
 */
final class EventDispatcher {

  /** How much news waits for each at most, except for news that is never left out. */
  static final int MAX_QUEUED = 1_024;

  private final ElectionThreads threads;
  private final List<Subscriber> listeners = new CopyOnWriteArrayList<>();
  private final AtomicLong eventsLeftOut = new AtomicLong();
  private volatile List<Subscriber> observers = List.of();
  private volatile boolean stopped;
  private volatile boolean closed;

  EventDispatcher(ElectionThreads threads) {
    this.threads = threads;
  }

  /** Makes the observers, which are told everything from now on. Called once. */
  void startObservers(List<ElectionObserverProvider> providers, Election election) {
    observers =
        providers.stream()
            .map(
                provider ->
                    new Subscriber(
                        provider.getClass().getName(),
                        body -> threads.platform("observer", body),
                        () -> requireNonNull(provider.observe(election), "it made none")))
            .toList();
  }

  /** Adds a listener, which is told of later events; of none after the last. */
  Registration add(ElectionListener listener) {
    if (stopped) {
      return () -> {};
    }
    Subscriber subscriber =
        new Subscriber(
            "listener " + listener,
            body -> threads.user("listener", body),
            () -> (at, observation) -> dispatch(listener, at, observation));
    listeners.add(subscriber);
    if (stopped) {
      // The last event came between the two looks, and may have missed this one.
      subscriber.end();
    }
    return () -> {
      listeners.remove(subscriber);
      subscriber.ended = true;
      subscriber.end();
    };
  }

  private static void dispatch(ElectionListener listener, Instant at, Observation observation)
      throws Exception {
    switch (observation) {
      case Observation.Happened happened -> listener.onEvent(at, happened.event());
      case Observation.LeftOut missed ->
          listener.onEvent(at, new ElectionEvent.EventsLeftOut(missed.term(), missed.count()));
      default -> {}
    }
  }

  /** Whether there are observers: without any, most observations need no words. */
  boolean areThere() {
    return !observers.isEmpty();
  }

  Events counters() {
    return new Events(
        listeners.stream().mapToInt(each -> each.queue.size()).max().orElse(0),
        eventsLeftOut.get());
  }

  /** Tells observers something; returns at once. For any thread. */
  void dispatch(Observation observation) {
    if (areThere()) {
      Instant now = Instant.now();
      observers.forEach(observer -> observer.tell(now, observation, () -> {}));
    }
  }

  /**
   * Tells everybody an event; returns at once. {@code Stopped} is the last one. By one thread at a
   * time. Each listener first runs the action on its own thread.
   */
  void dispatch(Instant at, ElectionEvent event, Runnable beforehand) {
    Observation.Happened happened = new Observation.Happened(event);
    observers.forEach(observer -> observer.tell(at, happened, () -> {}));
    stopped = event instanceof ElectionEvent.Stopped;
    if (closed) {
      close();
    }
    for (Subscriber listener : listeners) {
      if (!listener.tell(at, happened, beforehand)) {
        eventsLeftOut.incrementAndGet();
      }
      if (stopped) {
        listener.end();
      }
    }
  }

  /** Ends the observers after they have been told the end of the member. Idempotent. */
  void close() {
    closed = true;
    if (stopped) {
      observers.forEach(Subscriber::end);
    }
  }

  private static boolean mayBeLeftOut(Observation what) {
    return !(what instanceof Observation.Happened happened)
        || !(happened.event() instanceof ElectionEvent.LeadershipGained
            || happened.event() instanceof ElectionEvent.LeadershipLost
            || happened.event() instanceof ElectionEvent.Stopped);
  }

  private final class Subscriber {

    private final String name;
    private final Callable<ElectionObserver> maker;

    /** One that takes no lock. */
    private final BlockingQueue<Consumer<ElectionObserver>> queue = new LinkedTransferQueue<>();

    /** How much was left out since the last news was queued, and what came last of it. */
    private final AtomicLong leftOut = new AtomicLong();

    private volatile long leftOutTerm;
    private volatile Instant leftOutAt = Instant.EPOCH;
    private volatile boolean ended;

    /** Starts the thread, which makes the observer. */
    Subscriber(String name, Function<Runnable, Thread> threadOf, Callable<ElectionObserver> maker) {
      this.name = name;
      this.maker = maker;
      threads.start(threadOf.apply(this::run));
    }

    private void run() {
      try (ElectionObserver observer = maker.call()) {
        while (!ended) {
          observeNext(observer);
        }
      } catch (Throwable fault) {
        ended = true;
        threads.log.warning(
            "the member is not observed by %s: %s".formatted(name, fault.getMessage()), fault);
      }
    }

    private void observeNext(ElectionObserver observer) {
      try {
        if (queue.isEmpty()) {
          tellOfLeftOut();
        }
        queue.take().accept(observer);
      } catch (InterruptedException leftBehind) {
        // By the user's code. The next news comes all the same.
      } catch (Throwable noMemory) {
        // The next one must still be told.
        threads.log.survived("%s was not told something".formatted(name), noMemory);
      }
    }

    /**
     * Queues news, and returns at once; false if it is left out. The news of one thread is told in
     * its order.
     */
    boolean tell(Instant at, Observation what, Runnable beforehand) {
      if (queue.size() >= MAX_QUEUED && mayBeLeftOut(what)) {
        leftOutTerm = what.term();
        leftOutAt = at;
        leftOut.incrementAndGet();
        return false;
      }
      tellOfLeftOut();
      queue(observer -> observe(observer, at, what, beforehand));
      return true;
    }

    private void tellOfLeftOut() {
      long count = leftOut.getAndSet(0);
      if (count > 0) {
        Instant at = leftOutAt;
        Observation notice = new Observation.LeftOut(leftOutTerm, count);
        queue(observer -> observe(observer, at, notice, () -> {}));
      }
    }

    private void observe(
        ElectionObserver observer, Instant at, Observation what, Runnable beforehand) {
      try {
        beforehand.run();
        observer.observe(at, what);
      } catch (Throwable fault) {
        threads.log.warning("%s failed with event %s".formatted(name, what), fault);
      }
    }

    private void queue(Consumer<ElectionObserver> news) {
      if (!ended) {
        queue.add(news);
      }
    }

    /** Tells the queued news, and then nothing more. */
    void end() {
      tellOfLeftOut();
      queue.add(observer -> ended = true);
    }
  }
}
