/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * A member's view of another member, for operators.
 *
 * @param id the id of the other member
 * @param address the address that requests are sent to
 * @param contact the latest {@linkplain Contact contact} with the other member
 * @param trouble a problem between the two members, such as a failed request, as human-readable
 *     text; empty if no problem is known
 * @param useless whether the other member responds, but the problem in {@code trouble} (a replaced
 *     state directory) prevents votes from being counted
 * @since 0.1
 */
public record PeerReport(
    String id, String address, Contact contact, Optional<String> trouble, boolean useless) {

  /** The maximum length of the {@code trouble} text, in bytes of UTF-8. */
  public static final int MAX_TROUBLE_BYTES = 320;

  /** Creates an instance, and checks that each component is within its bounds. */
  public PeerReport {
    WireLimits.requireName("member id", id);
    WireLimits.requireAddress(address);
    trouble = trouble.map(PlainText::toLines);
    trouble.ifPresent(text -> WireLimits.requireText("trouble", text, MAX_TROUBLE_BYTES, true));
  }

  /**
   * The time since the latest message from a member, and the latest round-trip time to that member.
   * Only the messages of the election protocol count, and only since the member has been in the
   * configuration. Envelopes, and the state reports that replicas exchange, do not count.
   *
   * @param sinceNanos the time since the member's latest message, in nanoseconds; empty if there
   *     was none
   * @param roundTripNanos the round-trip time of the latest answered request, in nanoseconds; empty
   *     if the member has never replied
   * @since 0.1
   */
  public record Contact(OptionalLong sinceNanos, OptionalLong roundTripNanos) {

    /** Creates an instance, and checks that each component is within its bounds. */
    public Contact {
      sinceNanos.ifPresent(
          nanos -> WireLimits.requireRange("time since contact", nanos, 0, Long.MAX_VALUE));
      roundTripNanos.ifPresent(
          nanos -> WireLimits.requireRange("round trip", nanos, 0, Long.MAX_VALUE));
    }
  }
}
