/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.testkit.Await;
import java.time.Duration;
import java.util.List;

/**
 * Configures members that keep their leader even if the machine pauses for 2 s. The builders'
 * members use sockets, and skip the JVM warm-up, which uses a second of processor time.
 */
public final class StallProof {

  /**
   * A timing whose lease and election timeouts outlast a machine stall. A hand-over, or a bootstrap
   * with all initial members, does not wait for these timeouts. A failover, or a bootstrap of
   * replicas, takes 6 s or more.
   */
  public static final Timing TIMING =
      new Timing(
          Duration.ofMillis(200),
          Duration.ofSeconds(6),
          Duration.ofSeconds(7),
          Duration.ofSeconds(6));

  /** {@link #TIMING} as options of {@code election run}. */
  public static final List<String> OPTIONS =
      List.of("--heartbeat", "200ms", "--election-timeout", "6s..7s", "--lease", "6s");

  private StallProof() {}

  /** Returns a builder for a member of a cluster with several voters. */
  public static ElectionBuilder member(String id) {
    return withoutTiming(id).timing(TIMING);
  }

  /**
   * Returns a builder for the only voter of a cluster. A sole voter's lease never expires, so short
   * timeouts are safe. Short timeouts reduce the time for which a new member waits to be contacted
   * by an existing cluster.
   */
  public static ElectionBuilder soleVoter(String id) {
    return withoutTiming(id).timing(Timing.LOCAL);
  }

  private static ElectionBuilder withoutTiming(String id) {
    return Election.builder(id)
        .transport("socket")
        .rehearse(false)
        .taskGrace(Await.TIMEOUT.dividedBy(2))
        .closeTimeout(Await.TIMEOUT);
  }
}
