/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.adapter;

/**
 * The part of a running {@code Election} that the Spring starter uses to follow the life of a
 * server that carries the transport, and to choose its advice.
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
}
