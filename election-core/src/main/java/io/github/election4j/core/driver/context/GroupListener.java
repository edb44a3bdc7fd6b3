/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.internal.work.WorkHost;
import io.github.election4j.spi.Evidence;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Verdict;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Observes one driver, for counters, health and the log. Nothing that it does or returns steers the
 * election. No method may block. They are called within steps, except where it says otherwise.
 */
public interface GroupListener {

  /** The machine has taken an input at {@code nowNanos}. None of its effects is executed yet. */
  default void onStep(Input input, long nowNanos, List<Effect> effects) {}

  /** All effects of the latest {@link #onStep} have been executed. */
  default void onStepEnded() {}

  /** The driver is about to execute an effect. */
  void onEffect(Effect effect);

  /** The machine has published a view, and readers see it. */
  void onPublished(NodeView view);

  /** An event is about to be dispatched to the application. */
  void onEvent(ElectionEvent event, Cause cause);

  /**
   * Precedes {@link #onEvent} for a warning. The log counts repeated lines by their {@code topic}.
   */
  default void onWarning(String topic, ElectionEvent.Warning warning) {}

  /** The write of the latest {@link Effect.Persist} has ended. On any thread. */
  void onWriteEnded(boolean durable, long tookNanos);

  void onTimerLate(long lateNanos);

  /** These are now the reasons for which the member may not lead; none if it is eligible. */
  default void onEligibilityChanged(Set<Eligibility.Reason> reasons) {}

  /** This member has other times in force: its own stretched ones, or those of its leader. */
  default void onTimesChanged(TimesInForce inForce) {}

  /**
   * The times with which this process leads and campaigns have changed, because {@code longest} is
   * now its longest recent delay. Only the first election that notices calls this.
   */
  default void onStretched(TimesInForce before, TimesInForce after, Delay longest) {}

  /** A line about a task or job, for the log. On any thread. */
  default void onWorkLog(
      WorkHost.Level level, long term, String topic, String text, Optional<Throwable> cause) {}

  /** Adds one to a counter. On any thread. */
  default void count(Counter counter) {}

  /** Once a second while the member runs. On the timer's thread, outside of steps. */
  void onTick();

  /** The driver keeps the addresses of these peers from now on. */
  void onPeersChanged(Collection<String> peers);

  /** The listener for one of the peers of the latest {@link #onPeersChanged}. */
  PeerListener peer(String id);

  /**
   * A request that arrived at {@code receivedNanos} was answered, also one of an unknown sender.
   */
  void onRequestAnswered(PeerRequest request, String origin, Verdict verdict, long receivedNanos);

  /** A request was refused because it names another sender than its connection. On any thread. */
  void onSpeakerRefused(PeerRequest request, String origin);

  /** The transport has evidence that a peer is gone. On any thread. */
  void onEvidence(String peer, Evidence evidence);

  /** This replica goes on at another address, and so with another id. */
  default void onMoved(Member self) {}
}
