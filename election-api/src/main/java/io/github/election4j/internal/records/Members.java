/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.Optional;

/**
 * What a member knows of its cluster at one moment. {@code leader} is elected, and may be inactive.
 */
public record Members(
    String self, long term, Optional<String> leader, Configuration configuration) {

  /** 0 if the configuration has no identity for that member. */
  public long identityOf(String member) {
    return configuration
        .member(member)
        .filter(ConfigurationMember::isIdentified)
        .map(ConfigurationMember::identity)
        .orElse(0L);
  }

  /**
   * Safety: without TLS, anyone can claim the leader's id and learn its term. Only members know its
   * identity (design, section 12 rule 1).
   */
  public boolean isGenuine(String sender, long identity) {
    return identityOf(sender) == 0 || identityOf(sender) == identity;
  }

  boolean isLedBy(String member) {
    return leader.isPresent() && leader.get().equals(member);
  }
}
