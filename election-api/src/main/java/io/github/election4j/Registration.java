/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

/**
 * A handle for a task, job, listener or supplier that is registered with an {@link Election}.
 * Closing the handle ends the registration.
 *
 * @since 0.1
 */
public interface Registration extends AutoCloseable {

  /**
   * Ends the registration. Does not wait for the registered code to end. Idempotent; never throws.
   * May be called from any thread, from the registered code itself, and after the {@code Election}
   * has been closed.
   */
  @Override
  void close();
}
