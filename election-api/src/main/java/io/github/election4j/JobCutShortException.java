/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

/**
 * Thrown by {@link Election#runJobIfLeader} if the job counts as interrupted, as that method
 * defines. The usual cause is the end of the leadership, and the job's work may be incomplete. A
 * job that ignored the interrupt may instead have committed all its work. The exception is
 * unchecked, so that a framework such as Spring rolls back an enclosing transaction. If the job
 * threw an exception, {@link #getCause()} returns that exception. If the job passes on the {@code
 * JobCutShortException} of a nested call, the outer call throws that same exception.
 *
 * @since 0.1
 */
public final class JobCutShortException extends ElectionException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates an exception without a cause; {@link #initCause} can set the cause later.
   *
   * @param message the job's name, the term, and the reason why the job was stopped
   */
  public JobCutShortException(String message) {
    super(message);
  }
}
