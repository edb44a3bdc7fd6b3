/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.core.log.LogLevel;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.schedule.JobEvent;
import io.github.election4j.spi.Evidence;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Observes one driver, to maintain counters, health and the log. A listener does not influence the
 * election, and none of its methods may block. Methods are called in the driver's executor unless
 * they state otherwise.
 */
public interface GroupListener {

  /**
   * Called when the state machine has processed {@code input} at {@code nowNanos}, before any of
   * the {@code effects} is executed.
   */
  default void onStep(Input input, long nowNanos, List<Effect> effects) {}

  /** All effects of the latest {@link #onStep} have been executed. */
  default void onStepEnded() {}

  /** The driver is about to execute an effect. */
  void onEffect(Effect effect);

  /** Called when a new view of the state machine has become visible to readers. */
  void onPublished(NodeView view);

  /** An event is about to be dispatched to the application. */
  void onEvent(ElectionEvent event, Cause cause);

  /**
   * Called for a warning, before {@link #onEvent}. The log uses {@code topic} to recognise and
   * count repeated warnings.
   */
  default void onWarning(String topic, ElectionEvent.Warning warning) {}

  /** Called, on any thread, when the write for the latest {@link Effect.Persist} has ended. */
  void onWriteEnded(boolean durable, long tookNanos);

  /**
   * Called when this process has run late. If it {@code lostLease} meanwhile, {@code nanos}
   * estimates the whole pause. Otherwise {@code nanos} is the lateness of a timer.
   */
  void onPause(long nanos, boolean lostLease);

  /**
   * Called when this leader has tried to resume a lease that had expired in a pause of about {@code
   * pauseNanos}. {@code resumed} is the verdict.
   */
  default void onResumptionEnded(long pauseNanos, boolean resumed) {}

  /**
   * Called when the reasons for which the member may not lead have changed. {@code reasons} is
   * empty if the member is eligible.
   */
  default void onEligibilityChanged(Set<Eligibility.Reason> reasons) {}

  /**
   * Called when this member's promise length and timeouts have changed, either because of its own
   * delays or because it has adopted its leader's values.
   */
  default void onTimesChanged(TimesInForce inForce) {}

  /**
   * Called when the promise length and timeouts with which this process leads and campaigns have
   * changed. {@code longest} is the longest recent delay, which determines the new values. Only the
   * first election that notices the change calls this method.
   */
  default void onStretched(TimesInForce before, TimesInForce after, Delay longest) {}

  /** Logs a message about a task or job. Called on any thread. */
  default void onWorkLog(
      LogLevel level, long term, String topic, String text, Optional<Throwable> cause) {}

  /** Increments {@code counter}. Called on any thread. */
  default void count(Counter counter) {}

  /** Called once a second while the member runs, on the timer thread and outside the executor. */
  void onTick();

  /**
   * Called when the set of peers has changed. {@code peers} has the ids of all peers whose
   * addresses the driver now keeps, including removed members.
   */
  void onPeersChanged(Collection<String> peers);

  /** Returns the listener for peer {@code id}, which was in the latest {@link #onPeersChanged}. */
  PeerListener peer(String id);

  /**
   * Called when a request that arrived at {@code receivedNanos} has been answered, even if the
   * sender is unknown.
   */
  void onRequestAnswered(PeerRequest request, String origin, Verdict verdict, long receivedNanos);

  /**
   * Called, on any thread, when a request was refused because its sender field does not match the
   * caller on the connection.
   */
  void onSpeakerRefused(PeerRequest request, String origin);

  /** Called, on any thread, when the transport has evidence that a peer's process has ended. */
  void onEvidence(String peer, Evidence evidence);

  /** Called when this replica has moved to another address, which also changes its member id. */
  default void onMoved(Member self) {}

  /** Called on the worker of the jobs. */
  default void onJobEvent(JobEvent event) {}
}
