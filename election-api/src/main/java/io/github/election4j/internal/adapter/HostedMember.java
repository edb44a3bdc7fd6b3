/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.adapter;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * The part of a running {@code Election} that the Spring starter uses to follow the life of a
 * server that carries the transport, and to choose its advice. The command uses it to keep the
 * programs of two leaders apart.
 */
public interface HostedMember {

  /** Returns {@code TransportProvider.isHosted()} of this member's transport. */
  boolean isHosted();

  /**
   * Reports whether requests can arrive. The contact wait counts from the latest report that they
   * can (design, section 5 rule 12, Bootstrap).
   */
  void setReachable(boolean reachable);

  /**
   * Sets a sentence that a replica adds to its log and its health while it waits for other replicas
   * to start, until any other replica has called or answered it.
   */
  void setAdviceIfAlone(String advice);

  /**
   * Sets how long the work of a leader can outlive its lease. After a failover, this member
   * completes no hand-over for that long, because its successor would not wait.
   */
  void setFailoverWait(Duration wait);

  /**
   * Returns how much of the failover wait is left for the current leadership. The result is zero
   * after a completed hand-over, and for the first leader of persistent members.
   */
  Duration failoverWaitLeft();

  /**
   * Returns the {@link System#nanoTime} at which the lease of {@code term} ends, or empty if this
   * member holds no lease of that term. Unlike {@code Leadership.remaining()}, this method also
   * follows the renewals during a hand-over.
   */
  OptionalLong leaseUntilNanos(long term);
}
