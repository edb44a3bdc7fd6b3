/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spi;

import io.github.election4j.Election;

/**
 * Creates a monitoring plug-in, an {@link ElectionObserver}, for each member. Whenever a member
 * starts, every provider that {@code ServiceLoader} finds is called once. Installing the module is
 * enough; no setting is needed.
 *
 * <p>Declare an implementation as {@link java.util.ServiceLoader} describes: in its module's {@code
 * provides} clause for the module path, and in {@code META-INF/services} for the class path. If a
 * provider cannot be created or throws an exception, a warning is logged. The member still starts,
 * and the other plug-ins are not affected.
 *
 * @since 0.1
 */
@FunctionalInterface
public interface ElectionObserverProvider {

  /**
   * Creates a member's monitoring plug-in when the member starts. The member does not wait for this
   * method, which may block if the plug-in has {@linkplain #needsOwnThread its own thread}. The
   * plug-in then receives the member's observations, starting with the first.
   *
   * @param election the member, which the plug-in can use to read the status and to perform
   *     operator actions; the plug-in must not close the member; not null
   * @return a new plug-in; never null
   * @throws Exception if the provider cannot observe the member; the message says what to do
   */
  ElectionObserver observe(Election election) throws Exception;

  /**
   * Returns whether each plug-in needs a dedicated platform thread. This method is called
   * synchronously whenever a member starts.
   *
   * <p>If the result is false, {@link #observe} and the plug-in's methods are called on platform
   * threads that all {@code Election} instances share, and an idle plug-in occupies no thread. The
   * calls are still made one at a time and in order, and each call happens-before the next. The
   * calls run with the context class loader of the thread that started the member, but without that
   * thread's thread locals. The calls should return promptly, because while several calls block,
   * the other plug-ins on the shared threads are delayed until more threads have started. These
   * calls never delay an election.
   *
   * @return true by default
   */
  default boolean needsOwnThread() {
    return true;
  }
}
