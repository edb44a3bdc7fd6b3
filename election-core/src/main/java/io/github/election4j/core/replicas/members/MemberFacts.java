/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.members;

import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.function.Predicate;

/**
 * All that the choice of members depends on, besides the configuration.
 *
 * @param members each member of the configuration, in its order
 * @param applicants the processes that ask to join and may, as observers, ordered by id
 * @param listMayBePartial whether an answer of the list may lack running processes
 * @param leaving whether this leader's close has begun
 */
public record MemberFacts(
    List<Observed> members,
    List<ConfigurationMember> applicants,
    boolean listMayBePartial,
    boolean leaving,
    long nowNanos) {

  /** A member's condition, as its leader sees it. */
  public enum State {
    /** This leader itself. */
    SELF,
    /** It has replied within an election timeout. */
    RESPONSIVE,
    /** It has not replied to this leader yet, and may do so at any moment. */
    AWAITED,
    /** Its reply is overdue, but not yet by the silence after which it is dropped. */
    QUIET,
    /** It has reported its close, and still replies. */
    CLOSING,
    /** It has reported its close, and has been silent since. */
    CLOSED,
    /** It is silent, but may return: the list has not dropped it. */
    SILENT,
    /** It is silent and unlisted, or another process answers at its address. */
    GONE;

    /** Whether it has ended, or is cut off, without a close. */
    public boolean hasCrashed() {
      return this == SILENT || this == GONE;
    }
  }

  /**
   * One member.
   *
   * @param foreign whether the list has omitted it for the staleness
   * @param hasReported whether its zone is known, so that {@code location} is complete
   */
  public record Observed(
      ConfigurationMember member,
      State state,
      boolean eligible,
      boolean foreign,
      boolean hasReported,
      Location location) {

    String id() {
      return member.id();
    }

    boolean isSelf() {
      return state == State.SELF;
    }

    boolean isResponsive() {
      return isSelf() || state == State.RESPONSIVE;
    }

    boolean votes() {
      return member.voter();
    }
  }

  /** For a leader that wants an observer to take over, and so to get a vote. */
  public MemberFacts withIneligibleLeader() {
    List<Observed> changed =
        members.stream()
            .map(each ->
                each.isSelf()
                    ? new Observed(
                        each.member,
                        each.state,
                        false,
                        each.foreign,
                        each.hasReported,
                        each.location)
                    : each)
            .toList();
    return new MemberFacts(changed, applicants, listMayBePartial, leaving, nowNanos);
  }

  /** The members that fulfil a condition. */
  public List<ConfigurationMember> select(Predicate<Observed> condition) {
    return members.stream().filter(condition).map(Observed::member).toList();
  }
}
