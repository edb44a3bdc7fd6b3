/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import io.github.election4j.wire.WireLimits;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives a replica's id from the replica's address, and converts ids back to addresses for
 * display. An id cannot contain brackets, so the id of {@code [fd09::11]:7400} is {@code
 * fd09::11-:7400-} followed by a hash. Protocol messages and JSON output contain the id, not the
 * address.
 */
public final class ReplicaIds {

  private static final Pattern IPV6_ID =
      Pattern.compile("(?<![0-9a-f])([0-9a-f][0-9a-f:.]{0,44})-:(\\d{1,5})-[0-9a-f]{8}");

  private ReplicaIds() {}

  /**
   * Returns the id of the replica at an address. The algorithm must not change, because replicas
   * that run different releases have to derive the same id.
   */
  public static String idOf(String address) {
    String id = address.toLowerCase(Locale.ROOT);
    if (!WireLimits.isName(id)) {
      String plain = id.replaceAll("[^a-z0-9._:-]", "-").replaceFirst("^[._:-]+", "");
      String hash = "%08x".formatted(id.hashCode());
      int room = WireLimits.MAX_NAME_BYTES - hash.length() - 1;
      id = plain.isEmpty() ? hash : plain.substring(0, Math.min(room, plain.length())) + "-" + hash;
    }
    return id;
  }

  /** Replaces the id of each IPv6 replica in {@code text} with the replica's address. */
  public static String asAddresses(String text) {
    return text.contains("-:")
        ? IPV6_ID.matcher(text).replaceAll(id -> Matcher.quoteReplacement(addressOf(id)))
        : text;
  }

  /**
   * Restores the address from an id. {@link #idOf} removes leading colons, so this method tries the
   * address with and without a leading {@code ::}, and returns the variant whose hash matches.
   */
  private static String addressOf(MatchResult id) {
    return Stream.of("", "::")
        .map(colons -> "[%s%s]:%s".formatted(colons, id.group(1), id.group(2)))
        .filter(address -> idOf(address).equals(id.group()))
        .findFirst()
        .orElse(id.group());
  }
}
