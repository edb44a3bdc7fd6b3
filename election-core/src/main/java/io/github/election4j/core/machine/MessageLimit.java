/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static io.github.election4j.wire.WireLimits.MAX_MESSAGE_BYTES;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.Optional;

/**
 * The size of the largest message that a group's transport carries, which limits the member list
 * (design, section 5 rule 17, Size).
 *
 * <p>Every message that carries a list must fit. A list that fits only into a vote request spreads
 * to all voters, but no heartbeat can confirm it. Each leader then loses its lease, and no leader
 * can change the list back.
 */
public record MessageLimit(String group, int maxBytes, boolean ofReplicas) {

  /** The limit of the protocol itself, which every valid member list fits. */
  public static final MessageLimit NONE = new MessageLimit("any", MAX_MESSAGE_BYTES, false);

  /** The size of the largest message without its texts, members and {@link #INCARNATION_BYTES}. */
  private static final int FIXED_BYTES = 101;

  /**
   * The size of the hint in the refusal of an earlier incarnation. Replicas never send that hint,
   * because each of their starts has a new identity.
   */
  private static final int INCARNATION_BYTES = 9;

  /** The size of a member without its id and address. */
  private static final int MEMBER_BYTES = 17;

  /** Returns why the transport cannot carry {@code members}, or empty if it can. */
  public Optional<String> fault(List<ConfigurationMember> members) {
    if (bytesFor(members) <= maxBytes) {
      return Optional.empty();
    }
    return Optional.of(
        "a list of %d members needs messages of %d bytes, but the transport's maxMessageBytes() leaves room for %d. Remove a member first, shorten the ids and addresses, or raise that limit"
            .formatted(members.size(), bytesFor(members), maxBytes));
  }

  /**
   * Returns the size of the largest message that carries {@code members}: a refused heartbeat with
   * all hints, in which the longest id is both the sender and the leader.
   */
  int bytesFor(List<ConfigurationMember> members) {
    int longestId = 0;
    int bytes = FIXED_BYTES + (ofReplicas ? 0 : INCARNATION_BYTES) + group.length();
    for (ConfigurationMember member : members) {
      longestId = Math.max(longestId, member.id().length());
      bytes += MEMBER_BYTES + member.id().length() + member.address().getBytes(UTF_8).length;
    }
    return bytes + 2 * longestId;
  }
}
