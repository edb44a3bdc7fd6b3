/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import java.time.Instant;

/**
 * A monitoring plug-in: receives one member's observations in order to record, measure or display
 * them. This interface is unrelated to {@link io.github.election4j.Role#OBSERVER}, a member without
 * a vote. Created by an {@link ElectionObserverProvider}.
 *
 * <p>A plug-in has its own platform thread. All of the plug-in's methods are called on that thread,
 * one at a time, in the order of the observations. A plug-in may block. Later observations for that
 * plug-in then wait, and so does {@link io.github.election4j.Election#close()}, up to its time
 * limit. If too many observations are queued, some are {@linkplain Observation.LeftOut dropped}. If
 * a plug-in throws, the exception is logged and delivery continues with the next observation. A
 * plug-in never delays an election.
 *
 * <p>To save threads in a process with many {@code Election} instances, a provider can run its
 * plug-ins on {@linkplain ElectionObserverProvider#needsOwnThread shared threads} instead.
 *
 * @since 0.1
 */
public interface ElectionObserver extends AutoCloseable {

  /**
   * Receives an observation.
   *
   * @param at the wall-clock time of the observation
   * @param observation the observation; not null
   * @throws Exception if the plug-in fails; the exception is logged
   */
  void observe(Instant at, Observation observation) throws Exception;

  /**
   * Releases the plug-in's resources after the member was closed. This is the last call. If the
   * member fails, the plug-in stays open until the application closes the member. {@link
   * io.github.election4j.Election#close()} normally waits for this method to return, but not beyond
   * the time limit of the whole close. The default implementation does nothing.
   */
  @Override
  default void close() {}
}
