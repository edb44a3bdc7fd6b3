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
 * Derives the id of a replica from its address, and shows the address to people again. An id cannot
 * have brackets, so {@code [fd09::11]:7400} has the id {@code fd09::11-:7400-} with a hash. The
 * wire and JSON keep the id.
 */
public final class ReplicaIds {

  private static final Pattern IPV6_ID =
      Pattern.compile("(?<![0-9a-f])([0-9a-f][0-9a-f:.]{0,44})-:(\\d{1,5})-[0-9a-f]{8}");

  private ReplicaIds() {}

  /** Must not change: replicas of different releases have to derive the same id. */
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

  /** The text with the address of each IPv6 replica in place of its id. */
  public static String asAddresses(String text) {
    return text.contains("-:")
        ? IPV6_ID.matcher(text).replaceAll(id -> Matcher.quoteReplacement(addressOf(id)))
        : text;
  }

  /** An id has lost the leading colons of its address. Its hash tells whether there were any. */
  private static String addressOf(MatchResult id) {
    return Stream.of("", "::")
        .map(colons -> "[%s%s]:%s".formatted(colons, id.group(1), id.group(2)))
        .filter(address -> idOf(address).equals(id.group()))
        .findFirst()
        .orElse(id.group());
  }
}
