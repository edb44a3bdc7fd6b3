/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionEvent;
import io.github.election4j.core.driver.context.GroupListener;
import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.internal.work.LeaderWork;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Starts and ends leaderships for the application, in a fixed order. At a gain the view is
 * published, then the tasks start, then listeners get the event. At a loss the view is published,
 * then the tasks are interrupted, except jobs that may finish, then listeners get the event.
 * Nothing waits for a task or a listener.
 *
 * <p>Exactly one loss follows each gain, also if the member ends without its machine. Confined to
 * the executor.
 */
final class LeadershipLifecycle {

  private final PublishedView view;
  private final LeaderWork work;
  private final EventSink sink;
  private final GroupListener listener;
  private final Clock clock;

  /** The term of the leadership whose gain was announced and whose loss was not. */
  private OptionalLong gainedTerm = OptionalLong.empty();

  private Instant latestEvent = Instant.EPOCH;
  private boolean stopped;

  LeadershipLifecycle(
      PublishedView view, LeaderWork work, EventSink sink, GroupListener listener, Clock clock) {
    this.view = view;
    this.work = work;
    this.sink = sink;
    this.listener = listener;
    this.clock = clock;
  }

  /** Stops the tasks as soon as readers see the loss, before any other effect of the step. */
  void publish(NodeView next) {
    if (view.publish(next)) {
      work.onLeaseChanged();
    }
  }

  /** Announces an event of a step that began at {@code stepNanos} with the lease {@code before}. */
  void announce(Effect.Announce effect, Lease before, long stepNanos) {
    announce(timeOf(effect.event(), before, stepNanos), effect);
  }

  /** Announces an event that happens now, outside of the machine. */
  void announce(ElectionEvent event) {
    announce(clock.wallTime(), new Effect.Announce(event));
  }

  /** Announces a warning that arises now, outside of the machine. */
  void warn(String topic, String message) {
    ElectionEvent warning = new ElectionEvent.Warning(view.current().term(), message);
    announce(clock.wallTime(), new Effect.Announce(warning, Cause.NONE, topic));
  }

  /**
   * An event has the time of its step, however late it is announced, so that no gain looks later
   * than its loss. A lease that has expired during a pause of the process was lost at its end.
   */
  private Instant timeOf(ElectionEvent event, Lease before, long stepNanos) {
    boolean expired =
        event instanceof ElectionEvent.LeadershipLost
            && before.held()
            && before.untilNanos() - stepNanos < 0;
    Instant time = clock.instantOf(expired ? before.untilNanos() : stepNanos);
    // Conversions to wall time differ by microseconds. Consecutive events keep their order.
    boolean imprecise =
        time.isBefore(latestEvent) && time.plusNanos(Clock.MAX_READING_NANOS).isAfter(latestEvent);
    latestEvent = imprecise ? latestEvent : time;
    return latestEvent;
  }

  private void announce(Instant at, Effect.Announce effect) {
    if (stopped) {
      return;
    }
    ElectionEvent event = effect.event();
    Cause cause = effect.cause();
    switch (event) {
      case ElectionEvent.LeadershipGained gained -> {
        lose(at, Cause.OVERTAKEN, "another leadership began");
        gainedTerm = OptionalLong.of(gained.term());
        work.onLeadershipGained(view.leadership(gained.term()));
        dispatch(at, gained, cause, () -> {});
      }
      case ElectionEvent.LeadershipLost lost -> lose(at, cause, lost.reason());
      case ElectionEvent.Stopped last -> {
        Optional<String> failure = last.failure();
        lose(
            at, failure.isPresent() ? Cause.FAILED : Cause.CLOSED, failure.orElse("it was closed"));
        stopped = true;
        work.close();
        dispatch(at, last, cause, () -> {});
      }
      case ElectionEvent.Warning warning -> {
        listener.onWarning(effect.topic(), warning);
        dispatch(at, warning, cause, () -> {});
      }
      default -> dispatch(at, event, cause, () -> {});
    }
  }

  private void lose(Instant at, Cause cause, String reason) {
    if (gainedTerm.isPresent()) {
      long term = gainedTerm.getAsLong();
      gainedTerm = OptionalLong.empty();
      work.onLeaseChanged();
      // Interrupts are delivered by another thread, so each listener first waits for them.
      dispatch(
          at,
          new ElectionEvent.LeadershipLost(term, reason),
          cause,
          () -> work.awaitInterrupts(term));
    }
  }

  private void dispatch(Instant at, ElectionEvent event, Cause cause, Runnable beforeListener) {
    listener.onEvent(event, cause);
    sink.dispatch(at, event, beforeListener);
  }
}
