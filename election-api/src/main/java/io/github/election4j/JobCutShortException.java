/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

/**
 * Thrown by {@link Election#runJobIfLeader} if the job was interrupted, usually because the
 * leadership has ended, so that its work may be incomplete. A job that ignored the interrupt may
 * instead have committed all its work. The exception is unchecked, so that a framework such as
 * Spring rolls back an enclosing transaction. If the job threw an exception, {@link #getCause()}
 * returns that exception.
 *
 * <p>A job counts as <em>interrupted</em> if:
 *
 * <ul>
 *   <li>the library has interrupted its thread;
 *   <li>it ends after the lease has ended;
 *   <li>{@link Leadership#isValid()} has returned false to it, or {@link Leadership#remaining()}
 *       zero, so that it has presumably stopped early. {@link Election#isLeader()} has no such
 *       effect;
 *   <li>it throws {@link InterruptedException} during a hand-over.
 * </ul>
 *
 * <p>Such a job is logged and counted in {@link Election#runsCutShort()}. It is not a failure,
 * unless it throws an {@link Error}.
 *
 * <p>{@code runJobIfLeader} clears the library's interrupt, unless that interrupt is also meant for
 * an enclosing task or job. The library never interrupts the thread for a job whose call has
 * returned. An interrupt from another source is preserved, unless it arrives after the library's.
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
