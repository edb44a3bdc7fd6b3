/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.core.replicas.explain.Caution;
import java.util.List;

/** What the monitor reads of a replica's policy. For any thread. */
public interface ReplicaCondition {

  /** What a replica without a leader waits for; empty text if it knows of nothing. */
  String progress();

  /** How long a new cluster has no leader after the start of its last replica. */
  long bootstrapWaitNanos();

  /** The dangers that the latest review has found. */
  List<Caution> cautions();

  /** Whether the cluster is full, or the replica has had no leader for its bootstrap wait. */
  boolean isStalled();

  /** See {@code HostedMember.setAdviceIfAlone}. */
  void setAdviceIfAlone(String advice);
}
