/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import io.github.election4j.internal.address.HostPort;

/**
 * A member in a configuration.
 *
 * @param id the member's id, unique in the configuration
 * @param address the address of the member's transport, in the form that the transport expects;
 *     empty in a reply that conceals the address
 * @param priority the member's rank among candidates, where a higher value is preferred; 0 makes a
 *     voter a witness, which votes and never leads
 * @param voter whether the member votes; an observer only follows the leader
 * @param identity the {@linkplain Sender#identity() identity} that the cluster has recorded for the
 *     member, or one of the {@code _IDENTITY} constants
 * @since 0.1
 */
public record ConfigurationMember(
    String id, String address, int priority, boolean voter, long identity) {

  /**
   * The value of {@link #identity()} for an initial member whose identity has not been recorded
   * yet. Until then, the priority with which the member was started can take precedence over {@link
   * #priority()}. A reply also uses this value to conceal an identity.
   */
  public static final long UNKNOWN_IDENTITY = 0;

  /**
   * The value of {@link #identity()} for a member whose priority has been recorded, but whose
   * identity has not. For example, a persistent member that a leader has just added has this value,
   * and so do the members in the configuration that a recovery writes.
   */
  public static final long EXPECTED_IDENTITY = 1;

  /**
   * The {@linkplain Sender#identity() identity} of every member that was started with {@code
   * volatileVotes()}. The identity of such a member therefore does not change when the member
   * restarts and forgets its votes. A replica has a random identity instead.
   */
  public static final long VOLATILE_IDENTITY = 2;

  /** Creates an instance, and checks that each component is within its bounds. */
  public ConfigurationMember {
    WireLimits.requireName("member id", id);
    WireLimits.requireAddress(address);
    WireLimits.requireRange("priority", priority, 0, WireLimits.MAX_PRIORITY);
  }

  /**
   * Compares all components. Implemented explicitly, because a record's generated method is slow on
   * its first call.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof ConfigurationMember member
        && id.equals(member.id)
        && address.equals(member.address)
        && priority == member.priority
        && voter == member.voter
        && identity == member.identity;
  }

  @Override
  public int hashCode() {
    return Long.hashCode(identity) * 31 + id.hashCode();
  }

  /**
   * Returns a copy of this member with the given {@link #identity()}.
   *
   * @param newIdentity the identity to record
   * @return the member with that identity
   */
  public ConfigurationMember withIdentity(long newIdentity) {
    return new ConfigurationMember(id, address, priority, voter, newIdentity);
  }

  /**
   * Returns whether this entry contains the member's identity.
   *
   * @return false if {@link #identity()} is {@link #UNKNOWN_IDENTITY} or {@link #EXPECTED_IDENTITY}
   */
  public boolean isIdentified() {
    return identity != UNKNOWN_IDENTITY && identity != EXPECTED_IDENTITY;
  }

  /**
   * Returns a copy of this member with the given priority.
   *
   * @param newPriority 0 for a witness
   * @return the member with that priority
   */
  public ConfigurationMember withPriority(int newPriority) {
    return new ConfigurationMember(id, address, newPriority, voter, identity);
  }

  /**
   * Returns a copy of this member as a voter or as an observer.
   *
   * @param votes true for a voter, false for an observer
   * @return the member, as a voter or as an observer
   */
  public ConfigurationMember asVoter(boolean votes) {
    return new ConfigurationMember(id, address, priority, votes, identity);
  }

  /**
   * Returns whether this member has the given address, ignoring case and the spelling of an IPv6
   * address in square brackets. Performs no name lookup.
   *
   * @param other the address to compare; not null
   * @return true if the two addresses are equal apart from these differences
   */
  public boolean isAt(String other) {
    return address.equals(other) || HostPort.canonical(address).equals(HostPort.canonical(other));
  }

  /**
   * Returns the kind of this member.
   *
   * @return a voter, a witness (a voter of priority 0) or an observer
   */
  public MemberKind kind() {
    if (!voter) {
      return MemberKind.OBSERVER;
    }
    return priority > 0 ? MemberKind.VOTER : MemberKind.WITNESS;
  }

  /**
   * Returns the member's id for display, followed by "(witness)" or "(observer)" if the member is
   * not a normal voter.
   *
   * @return for example {@code a}, {@code b (witness)}
   */
  public String describe() {
    return kind() == MemberKind.VOTER ? id : "%s (%s)".formatted(id, kind().word());
  }

  /**
   * Returns whether this member may lead, that is, whether it is a voter but not a witness.
   *
   * @return true for a voter with a priority above 0
   */
  public boolean mayLead() {
    return kind() == MemberKind.VOTER;
  }

  /**
   * Returns a string representation in which the identity is masked, because the identity is used
   * to authenticate the member.
   */
  @Override
  public String toString() {
    return "ConfigurationMember[id=%s, address=%s, priority=%d, voter=%b, identity=%s]"
        .formatted(id, address, priority, voter, masked(identity));
  }

  /** Returns a short hash that distinguishes identities in a log without revealing them. */
  static String masked(long identity) {
    return "#%04x".formatted(Long.hashCode(identity) & 0xffff);
  }
}
