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

/**
 * Builders of members in this JVM that keep their leader when the machine stalls for 2 s. They use
 * sockets, and skip the rehearsal, which takes a second of processor time.
 */
public final class StallProof {

  /**
   * A timing whose lease and timeouts are longer than a stall. A bootstrap with all initial members
   * and a hand-over do not wait for these timeouts, but a failover and a bootstrap of replicas take
   * 6 s or more.
   */
  public static final Timing TIMING =
      new Timing(
          Duration.ofMillis(200),
          Duration.ofSeconds(6),
          Duration.ofSeconds(7),
          Duration.ofSeconds(6));

  private StallProof() {}

  /** A member of a cluster with several voters. */
  public static ElectionBuilder member(String id) {
    return withoutTiming(id).timing(TIMING);
  }

  /**
   * The only voter of its cluster. Its lease never ends, so it can have short timeouts, which
   * shorten the contact wait at its start.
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
