/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.hostile;

import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.Run;
import io.github.election4j.simulation.messages.PlayedCluster;
import java.util.function.LongFunction;

/** The runs in which somebody would have correct members break what they promise. */
public final class Attack {

  /** How long a message is under way at most. */
  static final long LATEST = PlayedCluster.HEARTBEAT / 25;

  private Attack() {}

  /** Every kind of attack in turn. */
  public static Run of(long seed) {
    Intruder[] intruders = Intruder.values();
    int kind = (int) (seed % (intruders.length + 2));
    return switch (kind - intruders.length) {
      case 0 -> new ReplayRun(seed);
      case 1 -> new TwinRun(seed);
      default -> new HostileRun(intruders[kind], seed);
    };
  }

  /** Runs so many attacks of a kind, or the one of {@code -Dhostile.seed=N}. */
  static void runAll(long seeds, LongFunction<Run> kind) {
    long only = Long.getLong("hostile.seed", 0);
    long last = only > 0 ? only : seeds;
    for (long seed = only > 0 ? only : 1; seed <= last; seed++) {
      try {
        kind.apply(seed).run();
      } catch (Violation | IllegalStateException broken) {
        throw new AssertionError("seed " + seed + ": " + broken.getMessage(), broken);
      }
    }
  }

  /**
   * Somebody who sends members whatever it likes: who it may say that it is, and what it knows. One
   * that is nobody, by its own word, is not among them: the runtime takes no member's message from
   * it.
   */
  enum Intruder {
    /** Says that it is this or that member, proves nothing, and sees its own answers alone. */
    PRETENDER(false, true, false),
    /** Has proved to be a member of the group that the configuration does not name. */
    OUTSIDER(false, false, false),
    /** Says that it is this or that member, proves nothing, and sees all that anybody sends. */
    EAVESDROPPER(false, true, true),
    /** A member of the cluster, a voter, that says what it likes, but forges no configuration. */
    LIAR(true, false, true),
    /** A member that forges configurations, too. */
    FORGER(true, false, true);

    private final boolean member;
    private final boolean pretends;
    private final boolean knows;

    Intruder(boolean member, boolean pretends, boolean knows) {
      this.member = member;
      this.pretends = pretends;
      this.knows = knows;
    }

    boolean isMember() {
      return member;
    }

    boolean pretends() {
      return pretends;
    }

    boolean provesItsId() {
      return !pretends;
    }

    /** Whether members answer it as one of them: it is one, or knows what tells one from others. */
    boolean passesForMember() {
      return knows;
    }

    /** Whether it writes configurations that no leader has written. */
    boolean forges() {
      return this == FORGER;
    }
  }
}
