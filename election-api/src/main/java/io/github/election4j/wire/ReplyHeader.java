/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.util.Optional;

/**
 * The first part of every reply between members.
 *
 * @param sender the answering node
 * @param term the answering node's term after it processed the request
 * @param round the round of the request
 * @param verdict granted, or the reason for the refusal
 * @param hints facts that the asking node may not know yet
 * @since 0.1
 */
public record ReplyHeader(Sender sender, long term, long round, Verdict verdict, Hints hints) {

  /** Creates an instance, and checks that each component is within its bounds. */
  public ReplyHeader {
    WireLimits.requireTerm(term);
    WireLimits.requireRange("round", round, 0, Long.MAX_VALUE);
    if (hints.incarnation().isPresent() && verdict != Verdict.STALE_INCARNATION) {
      throw new IllegalArgumentException(
          "an incarnation hint is given with verdict %s; expected %s"
              .formatted(verdict, Verdict.STALE_INCARNATION));
    }
  }

  /**
   * Facts that the asking node may not know yet.
   *
   * @param leader the leader that the answering node knows, so that a node with partial
   *     connectivity learns of it
   * @param configuration the answering node's configuration, if it is newer than the configuration
   *     of the request, or if the two nodes have different initial members ({@link
   *     Verdict#FOUNDERS_DIFFER}). With {@link Verdict#UNAVAILABLE}, previews 1 to 3 pass on the
   *     member list of a third node, which is ignored
   * @param incarnation the latest known incarnation of the asking member, if the request was
   *     refused because it comes from an earlier incarnation
   * @since 0.1
   */
  public record Hints(
      Optional<LeaderHint> leader,
      Optional<Configuration> configuration,
      Optional<Long> incarnation) {

    /** Hints with no leader, configuration or incarnation. */
    public static final Hints NONE =
        new Hints(Optional.empty(), Optional.empty(), Optional.empty());

    /** Creates an instance, and checks that each component is within its bounds. */
    public Hints {
      incarnation.ifPresent(
          number -> WireLimits.requireRange("incarnation", number, 0, Long.MAX_VALUE));
    }

    /**
     * Creates hints without an incarnation.
     *
     * @param leader the leader that the answering node knows
     * @param configuration its configuration, if the asking node needs it
     * @deprecated Use the canonical constructor, which also takes the {@link #incarnation()}.
     */
    @Deprecated
    public Hints(Optional<LeaderHint> leader, Optional<Configuration> configuration) {
      this(leader, configuration, Optional.empty());
    }
  }

  /**
   * A leader that another member knows.
   *
   * @param term the leader's term
   * @param id its member id
   * @since 0.1
   */
  public record LeaderHint(long term, String id) {

    /** Creates an instance, and checks that each component is within its bounds. */
    public LeaderHint {
      WireLimits.requireTerm(term);
      WireLimits.requireName("leader id", id);
    }
  }
}
