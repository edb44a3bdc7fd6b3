/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionEvent;
import io.github.election4j.core.driver.context.GroupListener;
import io.github.election4j.core.driver.context.LeaseReader;
import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.work.LeaderWork;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Starts and ends leaderships for the application, in a fixed order. When the member gains the
 * leadership, this class publishes the view, starts the tasks, and then notifies the listeners.
 * When the member loses the leadership, this class publishes the view, interrupts the tasks (except
 * jobs that are allowed to finish), and then notifies the listeners. It never waits for a task or a
 * listener.
 *
 * <p>Each {@code LeadershipGained} event is followed by exactly one {@code LeadershipLost} event,
 * even if the member is stopped by force. Confined to the driver's executor.
 */
final class LeadershipLifecycle {

  private final LeaseReader lease;
  private final PublishedView view;
  private final LeaderWork work;
  private final EventSink sink;
  private final GroupListener listener;
  private final Clock clock;

  /** The term of the last {@code LeadershipGained} event, until {@code LeadershipLost} follows. */
  private OptionalLong gainedTerm = OptionalLong.empty();

  private Instant latestEvent = Instant.EPOCH;
  private boolean stopped;

  LeadershipLifecycle(
      LeaseReader lease, LeaderWork work, EventSink sink, GroupListener listener, Clock clock) {
    this.lease = lease;
    view = lease.view();
    this.work = work;
    this.sink = sink;
    this.listener = listener;
    this.clock = clock;
  }

  /**
   * Publishes a view. If the view ends the lease, the tasks are stopped immediately, before the
   * driver executes any other effect of the step.
   */
  void publish(NodeView next) {
    if (view.publish(next)) {
      work.onLeaseChanged();
    }
  }

  /**
   * Announces an event that the state machine has emitted. {@code stepNanos} is the time at which
   * the step began, and {@code before} is the lease at that time.
   */
  void announce(Effect.Announce effect, Lease before, long stepNanos) {
    announce(timeOf(effect.event(), before, stepNanos), effect);
  }

  /** Announces an event that does not come from the state machine, with the current time. */
  void announce(ElectionEvent event) {
    announce(clock.wallTime(), new Effect.Announce(event));
  }

  /** Announces a warning that does not come from the state machine, with the current time. */
  void warn(String topic, String message) {
    ElectionEvent warning = new ElectionEvent.Warning(view.current().term(), message);
    announce(clock.wallTime(), new Effect.Announce(warning, Cause.NONE, topic));
  }

  /**
   * Returns the timestamp of an event. This is normally the time of the step that emitted the
   * event, however late the event is announced, so that {@code LeadershipGained} never appears
   * later than the matching {@code LeadershipLost}. If the lease expired before the step, for
   * example during a pause of the process, {@code LeadershipLost} gets the time of the expiry.
   */
  private Instant timeOf(ElectionEvent event, Lease before, long stepNanos) {
    boolean expired =
        event instanceof ElectionEvent.LeadershipLost
            && before.held()
            && before.untilNanos() - stepNanos < 0;
    Instant time = clock.instantOf(expired ? before.untilNanos() : stepNanos);
    // Converting nanoTime to wall time is imprecise by some microseconds. Do not let this error
    // give an event an earlier timestamp than the preceding event.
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
        work.onLeadershipGained(lease.leadership(gained.term()));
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
      // Another thread interrupts the tasks, so each listener waits until the interrupts have been
      // delivered before it receives LeadershipLost.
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
