/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import io.github.election4j.Member;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.Optional;

/**
 * A snapshot of the cluster as one member sees it. {@code leader} is the elected leader, which is
 * not necessarily active.
 */
public record Members(
    String self, long term, Optional<String> leader, Configuration configuration) {

  /** Returns the id and the address of a member, for a call. */
  public Optional<Member> find(String id) {
    return configuration.member(id).map(member -> Member.of(member.id(), member.address()));
  }

  /**
   * Returns the identity of a member, or 0 if the configuration records no identity for the member.
   */
  public long identityOf(String member) {
    return configuration
        .member(member)
        .filter(ConfigurationMember::isIdentified)
        .map(ConfigurationMember::identity)
        .orElse(0L);
  }

  /**
   * Returns whether {@code identity} matches the identity that the configuration records for {@code
   * sender}. Also returns true if no identity is recorded. Safety: without TLS, anyone can claim
   * the leader's id and learn the leader's term, but only members know the leader's identity
   * (design, section 12 rule 1).
   */
  public boolean isGenuine(String sender, long identity) {
    return identityOf(sender) == 0 || identityOf(sender) == identity;
  }

  boolean isLedBy(String member) {
    return leader.isPresent() && leader.get().equals(member);
  }
}
