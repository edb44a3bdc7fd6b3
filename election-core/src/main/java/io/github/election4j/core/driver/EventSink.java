/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.ElectionEvent;
import java.time.Instant;

/** Carries the events of an election to the application. */
@FunctionalInterface
public interface EventSink {

  /**
   * Queues an event and returns immediately. {@code Stopped} is the last event of an election.
   *
   * @param beforeListener runs on each listener's thread before the listener receives the event;
   *     may block
   */
  void dispatch(Instant at, ElectionEvent event, Runnable beforeListener);
}
