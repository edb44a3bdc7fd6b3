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
   * Queues an event and returns at once. {@code Stopped} is the last one.
   *
   * @param beforeListener runs on the thread of each listener before that gets the event; may block
   */
  void dispatch(Instant at, ElectionEvent event, Runnable beforeListener);
}
