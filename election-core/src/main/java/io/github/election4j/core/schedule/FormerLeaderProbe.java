/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.schedule;

import io.github.election4j.core.schedule.FormerLeaders.Reply;
import java.time.Duration;
import java.util.Optional;

/**
 * Finds out which jobs one former leader is running, and for how long it has been silent. {@link
 * OldRuns} decides what follows from that. An instance lasts for one leadership. Not thread-safe.
 */
final class FormerLeaderProbe {

  /**
   * The time between two questions. Each group asks for itself, so a shorter time would let a
   * process with hundreds of groups delay its own heartbeats. An open question counts as unanswered
   * after each such time, even if the settings give it a longer timeout. A late answer still
   * counts.
   */
  private static final long INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  private final FormerLeaders leaders;
  private final long term;

  /** According to the latest answer. */
  private RunningJobs running = RunningJobs.ANY;

  /** True from the sending of a question until its {@link #reply} has been processed. */
  private boolean isAsking;

  private Optional<Reply> reply = Optional.empty();
  private long nextQuestionNanos;
  private long silenceCheckNanos;
  private long answeredNanos;
  private long silenceNanos;

  /** Creates the probe for the leader of {@code term}. Silence counts from {@code gainedNanos}. */
  FormerLeaderProbe(FormerLeaders leaders, long term, long gainedNanos) {
    this.leaders = leaders;
    this.term = term;
    nextQuestionNanos = gainedNanos;
    answeredNanos = gainedNanos;
  }

  /** Returns true unless the latest answer rules out that the member is running {@code job}. */
  boolean mayBeRunning(String job) {
    return running.mayInclude(job);
  }

  /** Returns when the member last answered, or else when this leadership began. */
  long answeredNanos() {
    return answeredNanos;
  }

  /**
   * Returns how long the member had been silent when a question was last unanswered. The time since
   * then does not count yet, because a member that is not asked cannot answer.
   */
  long silenceNanos() {
    return silenceNanos;
  }

  /** Sends a question if one is due. Returns the nanoseconds until the next {@link #update}. */
  long askIfDue(long nowNanos) {
    if (isAsking) {
      return silenceCheckNanos - nowNanos;
    }
    if (nextQuestionNanos - nowNanos > 0) {
      return nextQuestionNanos - nowNanos;
    }
    nextQuestionNanos = nowNanos + INTERVAL_NANOS;
    isAsking = true;
    silenceCheckNanos = nextQuestionNanos;
    leaders.ask(term, received -> reply = Optional.of(received));
    return INTERVAL_NANOS;
  }

  /** Processes a reply or an overdue question. Returns false if there was neither. */
  boolean update(long nowNanos) {
    if (reply.isPresent()) {
      onReply(reply.get(), nowNanos);
      reply = Optional.empty();
      isAsking = false;
      return true;
    }
    if (isAsking && nowNanos - silenceCheckNanos >= 0) {
      onReply(new Reply.Silent(), nowNanos);
      silenceCheckNanos = nowNanos + INTERVAL_NANOS;
      return true;
    }
    return false;
  }

  private void onReply(Reply received, long nowNanos) {
    switch (received) {
      case Reply.Answered answered -> {
        running = answered.jobs();
        answeredNanos = nowNanos;
        silenceNanos = 0;
      }
      case Reply.Silent _ -> silenceNanos = nowNanos - answeredNanos;
    }
  }
}
