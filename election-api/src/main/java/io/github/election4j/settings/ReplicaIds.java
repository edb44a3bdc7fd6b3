/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.settings;

import io.github.election4j.spi.ReplicaList;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Shows IPv6 replicas to people. An id cannot have brackets, so {@link ReplicaList#memberAt} gives
 * {@code [fd09::11]:7400} the id {@code fd09::11-:7400-} with a hash. The wire and JSON keep it.
 */
public final class ReplicaIds {

  private static final Pattern IPV6_ID =
      Pattern.compile("(?<![0-9a-f])([0-9a-f][0-9a-f:.]{0,44})-:(\\d{1,5})-[0-9a-f]{8}");

  private ReplicaIds() {}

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
        .filter(address -> ReplicaList.memberAt(address).id().equals(id.group()))
        .findFirst()
        .orElse(id.group());
  }
}
