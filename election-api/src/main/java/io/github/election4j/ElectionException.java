/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

/**
 * Thrown if an {@link Election} operation fails. The message states what was wrong and, where
 * possible, what to do.
 *
 * @since 0.1
 */
public class ElectionException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception with a message.
   *
   * @param message what went wrong and what to do
   */
  public ElectionException(String message) {
    super(message);
  }

  /**
   * Creates an exception with a message and a cause.
   *
   * @param message what went wrong and what to do
   * @param cause the cause
   */
  public ElectionException(String message, Throwable cause) {
    super(message, cause);
  }
}
