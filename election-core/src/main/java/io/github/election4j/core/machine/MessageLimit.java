/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static java.util.Comparator.comparing;

import io.github.election4j.spi.EnvelopeTransport;
import io.github.election4j.spi.Transport;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.ReplyHeader.LeaderHint;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.WireCodec;
import io.github.election4j.wire.WireLimits;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The size of the largest message that a group's transport carries, which limits the member list
 * (design, section 5 rule 17, Size).
 *
 * <p>Every message that carries a list must fit. A list that fits only into a vote request spreads
 * to all voters, but no heartbeat can confirm it. Each leader then loses its lease, and no leader
 * can change the list back.
 */
public record MessageLimit(String group, int maxBytes) {

  /** The limit of the protocol itself, which every valid member list fits. */
  public static final MessageLimit NONE = new MessageLimit("any", WireLimits.MAX_MESSAGE_BYTES);

  public static MessageLimit of(String group, Transport transport) {
    return transport instanceof EnvelopeTransport limited
        ? new MessageLimit(group, limited.maxMessageBytes())
        : NONE;
  }

  /** Returns why the transport cannot carry {@code members}, or empty if it can. */
  public Optional<String> fault(List<ConfigurationMember> members) {
    if (maxBytes >= WireLimits.MAX_MESSAGE_BYTES || bytesFor(members) <= maxBytes) {
      return Optional.empty();
    }
    return Optional.of(
        "a list of %d members needs messages of %d bytes, but the transport's maxMessageBytes() leaves room for %d. Use fewer members or shorter ids and addresses, or raise that limit"
            .formatted(members.size(), bytesFor(members), maxBytes));
  }

  /**
   * Returns the size of the largest message that carries {@code members}: a refused heartbeat with
   * all hints, in which the longest id is both the sender and the leader.
   */
  int bytesFor(List<ConfigurationMember> members) {
    Stream<String> ids = members.stream().map(ConfigurationMember::id);
    String id = ids.max(comparing(String::length)).orElse("a");
    Configuration list = Configuration.NONE.withMembers(ConfigurationId.FIRST, members);
    Hints hints = new Hints(Optional.of(new LeaderHint(0, id)), Optional.of(list), Optional.of(1L));
    ReplyHeader header =
        new ReplyHeader(new Sender(id, 1, 0), 0, 0, Verdict.STALE_INCARNATION, hints);
    return new WireCodec(group).encode(new PeerReply.HeartbeatReply(header, list.id())).length;
  }
}
