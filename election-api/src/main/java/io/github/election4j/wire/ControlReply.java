/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A reply from a member to an operator.
 *
 * @since 0.1
 */
public sealed interface ControlReply extends Reply {

  /**
   * A member's view of itself and the cluster.
   *
   * @param sender the member's id, and the priority with which the member was started. The identity
   *     is 0, and the incarnation holds status flags instead of a number
   * @param role the member's role
   * @param term the member's term
   * @param leader the id of the leader, if known to the member
   * @param active whether the member leads with a valid lease
   * @param leaseRemainingNanos the remaining lease time in nanoseconds, capped at {@link
   *     WireLimits#MAX_PROMISE_NANOS}; 0 if the member is not the active leader
   * @param configuration the configuration that the member holds, with 0 for each identity. The
   *     addresses are empty unless the caller is on the member's machine or is an authenticated
   *     operator. An initial witness shows its own priority 0 even before the leader has recorded
   *     that priority
   * @since 0.1
   */
  record StatusReply(
      Sender sender,
      MemberRole role,
      long term,
      Optional<String> leader,
      boolean active,
      long leaseRemainingNanos,
      Configuration configuration)
      implements ControlReply {

    /** Creates an instance, and checks that each component is within its bounds. */
    public StatusReply {
      WireLimits.requireTerm(term);
      leader.ifPresent(id -> WireLimits.requireName("leader id", id));
      WireLimits.requirePromise("lease remaining", leaseRemainingNanos);
    }
  }

  /**
   * The reply to a {@link ControlRequest.PeersRequest}: a member's view of each other member.
   *
   * @param memberId the id of the answering member
   * @param diagnosis human-readable text that explains, for example, why the member has no leader,
   *     why the leader cannot reach the member, or which job the member's hand-over is waiting for;
   *     empty if there is nothing to report
   * @param peers the other members; a member omits those that do not fit into the message
   * @param counters the member's counters, gauges and current timeouts, by name; at most {@link
   *     WireLimits#MAX_COUNTERS}. A member omits the counters that do not fit into the message
   * @since 0.1
   */
  record PeersReply(
      String memberId,
      Optional<String> diagnosis,
      List<PeerReport> peers,
      Map<String, Long> counters)
      implements ControlReply {

    /**
     * Creates an instance with copies of the collections, and checks the bounds of each component.
     */
    public PeersReply {
      WireLimits.requireName("member id", memberId);
      diagnosis = diagnosis.map(PlainText::toLines);
      diagnosis.ifPresent(
          text -> WireLimits.requireText("diagnosis", text, WireLimits.MAX_TEXT_BYTES, true));
      WireLimits.requireRange("number of peers", peers.size(), 0, WireLimits.MAX_MEMBERS);
      peers = List.copyOf(peers);
      WireLimits.requireRange("number of counters", counters.size(), 0, WireLimits.MAX_COUNTERS);
      counters.forEach((name, count) -> {
        WireLimits.requireName("counter", name);
        WireLimits.requireRange("count", count, 0, Long.MAX_VALUE);
      });
      // Map.copyOf is not used, because it does not keep the order.
      counters = Collections.unmodifiableMap(new LinkedHashMap<>(counters));
    }
  }

  /**
   * The result of an admin command, or the refusal of a {@link ControlRequest.PeersRequest}.
   *
   * @param outcome whether the command was carried out, and if not, why
   * @param detail a human-readable description of the result
   * @param leader the leader's id, if the member knows it. After {@link Outcome#NOT_LEADER}, send
   *     the command there. A leader that is handing over may give its own id; in that case, try
   *     again later
   * @since 0.1
   */
  record OrderReply(Outcome outcome, String detail, Optional<String> leader)
      implements ControlReply {

    /** Creates an instance, and checks that each component is within its bounds. */
    public OrderReply {
      detail = PlainText.toLines(detail);
      WireLimits.requireText("detail", detail, WireLimits.MAX_TEXT_BYTES, true);
      leader.ifPresent(id -> WireLimits.requireName("leader id", id));
    }
  }

  /**
   * Whether an admin command was carried out, and if not, why. The codes are part of the wire
   * format.
   *
   * @since 0.1
   */
  enum Outcome {
    /** The command was carried out. */
    DONE(0),
    /** The command was rejected, because the caller may not send admin commands. */
    NOT_ALLOWED(1),
    /**
     * The member is not the leader, is handing over, or has lost the leadership during the command.
     */
    NOT_LEADER(2),
    /**
     * The command did not finish in time, and may still take effect. For a membership change,
     * {@link OrderReply#detail()} states the current configuration.
     */
    NOT_FINISHED(3),
    /**
     * The command is invalid, or could not be carried out as requested. It may have had an effect
     * nevertheless: for example, a transfer has this outcome if a member other than the requested
     * successor has become the leader.
     */
    INVALID(4),
    /** The command was rejected, because it was not based on the leader's current configuration. */
    OUTDATED(5);

    private final int code;

    Outcome(int code) {
      this.code = code;
    }

    /**
     * Returns the code that represents this outcome in the wire format.
     *
     * @return a code from 0 to 255, which never changes once it has been released
     */
    public int code() {
      return code;
    }
  }
}
