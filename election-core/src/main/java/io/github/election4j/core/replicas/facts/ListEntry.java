/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the answers of the list have said about one address.
 *
 * @param naming the latest answer that has included the address, however old
 * @param pods the pods that the latest answer has at the address
 * @param omittedNanos when the first answer came that has omitted it since {@code naming}
 */
public record ListEntry(
    Presence presence,
    Optional<ListAnswer> naming,
    List<ListedPod> pods,
    OptionalLong omittedNanos) {

  static final ListEntry NONE =
      new ListEntry(Presence.NO_ANSWER, Optional.empty(), List.of(), OptionalLong.empty());

  public enum Presence {
    /** No answer has come since the address became known, or since the list was forgotten. */
    NO_ANSWER,

    /** The latest answer includes the address. */
    NAMED,

    /**
     * The latest answer omits it, but an answer within the bootstrap wait has included it. The next
     * answer may come from a cache that still does.
     */
    RECENTLY_NAMED,

    /** The latest answer omits it, and so have all answers within the bootstrap wait. */
    OMITTED
  }

  static ListEntry namedBy(ListAnswer answer, List<ListedPod> pods) {
    return new ListEntry(Presence.NAMED, Optional.of(answer), pods, OptionalLong.empty());
  }

  ListEntry omittedBy(ListAnswer answer, long bootstrapWaitNanos) {
    boolean recent =
        isInRecentAnswer()
            && answer.startedNanos() - naming.orElseThrow().receivedNanos() < bootstrapWaitNanos;
    return new ListEntry(
        recent ? Presence.RECENTLY_NAMED : Presence.OMITTED,
        naming,
        List.of(),
        isInLatestAnswer() ? OptionalLong.of(answer.receivedNanos()) : omittedNanos);
  }

  /** Safety: the time of an omission stays, because a lease from before it may still be valid. */
  ListEntry forgotten() {
    return new ListEntry(Presence.NO_ANSWER, Optional.empty(), List.of(), omittedNanos);
  }

  /** Whether the latest answer includes the address. */
  public boolean isInLatestAnswer() {
    return presence == Presence.NAMED;
  }

  /** Whether the latest answer or a recent one includes the address. */
  public boolean isInRecentAnswer() {
    return isInLatestAnswer() || presence == Presence.RECENTLY_NAMED;
  }
}
