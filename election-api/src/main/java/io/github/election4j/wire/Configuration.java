/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The members of a cluster, with a totally ordered id. Immutable.
 *
 * @param id the configuration's id
 * @param origin identifies the cluster's first configuration. The value is used to detect initial
 *     members that were started with different lists, and members of different clusters. The value
 *     is {@link #UNKNOWN_ORIGIN} in {@link #NONE}
 * @param members voters and observers, ordered by id; each id occurs once
 * @since 0.1
 */
public record Configuration(ConfigurationId id, long origin, List<ConfigurationMember> members) {

  /** The value of {@link #origin()} for a configuration that does not belong to a cluster yet. */
  public static final long UNKNOWN_ORIGIN = 0;

  /**
   * The empty configuration of a joining member, which does not contain any member, not even the
   * joining member itself.
   */
  public static final Configuration NONE = new Configuration(ConfigurationId.NONE, List.of());

  /**
   * Creates an instance with the members sorted by id. Rejects duplicate ids and oversized lists.
   */
  public Configuration {
    WireLimits.requireRange("number of members", members.size(), 0, WireLimits.MAX_MEMBERS);
    members = inOrder(members);
    requireUniqueIds(members);
  }

  /**
   * Creates a configuration whose origin is {@link #UNKNOWN_ORIGIN}.
   *
   * @param id the configuration's id
   * @param members voters and observers; each id occurs once
   */
  public Configuration(ConfigurationId id, List<ConfigurationMember> members) {
    this(id, UNKNOWN_ORIGIN, members);
  }

  /**
   * Compares all components. Implemented explicitly, because a record's generated method is slow on
   * its first call.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof Configuration configuration
        && id.equals(configuration.id)
        && origin == configuration.origin
        && members.equals(configuration.members);
  }

  @Override
  public int hashCode() {
    return Long.hashCode(origin) * 31 + id.hashCode();
  }

  private static List<ConfigurationMember> inOrder(List<ConfigurationMember> members) {
    for (int i = 1; i < members.size(); i++) {
      if (members.get(i - 1).id().compareTo(members.get(i).id()) > 0) {
        return members.stream().sorted(Comparator.comparing(ConfigurationMember::id)).toList();
      }
    }
    return List.copyOf(members);
  }

  private static void requireUniqueIds(List<ConfigurationMember> ordered) {
    for (int i = 1; i < ordered.size(); i++) {
      String memberId = ordered.get(i).id();
      if (ordered.get(i - 1).id().equals(memberId)) {
        throw new IllegalArgumentException(
            "member id '%s' occurs twice; expected unique ids".formatted(memberId));
      }
    }
  }

  /**
   * Returns the member with the given id.
   *
   * @param memberId the id to look for
   * @return the member, or empty if the configuration has no member with that id
   */
  public Optional<ConfigurationMember> member(String memberId) {
    int index = indexOf(memberId);
    return index < 0 ? Optional.empty() : Optional.of(members.get(index));
  }

  /**
   * Returns whether the configuration contains the member, as a voter or as an observer.
   *
   * @param memberId the id to look for
   * @return true if the id belongs to a member
   */
  public boolean names(String memberId) {
    return indexOf(memberId) >= 0;
  }

  /**
   * Returns whether the member votes.
   *
   * @param memberId the id to look for
   * @return true if the id belongs to a voter
   */
  public boolean isVoter(String memberId) {
    int index = indexOf(memberId);
    return index >= 0 && members.get(index).voter();
  }

  /**
   * Returns the ids of all voters.
   *
   * @return an unmodifiable set, ordered by id
   */
  public Set<String> voters() {
    Set<String> voters = new LinkedHashSet<>();
    for (ConfigurationMember member : members) {
      if (member.voter()) {
        voters.add(member.id());
      }
    }
    return Collections.unmodifiableSet(voters);
  }

  /**
   * Returns the number of voters. This method does not allocate.
   *
   * @return 0 or more
   */
  public int voterCount() {
    int voters = 0;
    for (int i = 0; i < members.size(); i++) {
      if (members.get(i).voter()) {
        voters++;
      }
    }
    return voters;
  }

  /**
   * Returns the size of a quorum: more than half of the voters, so that any two quorums share a
   * voter. A member's {@code minimumQuorum} setting can require more votes; this class does not
   * take that setting into account.
   *
   * @return the size of a quorum; 1 if there is no voter
   */
  public int quorum() {
    return voterCount() / 2 + 1;
  }

  /**
   * Returns whether a set of members contains a quorum.
   *
   * @param ids member ids; ids that do not belong to voters are ignored
   * @return true if {@code ids} contains more than half of the voters
   */
  public boolean isQuorum(Set<String> ids) {
    int counted = 0;
    for (ConfigurationMember member : members) {
      if (member.voter() && ids.contains(member.id())) {
        counted++;
      }
    }
    return counted >= quorum();
  }

  /**
   * Returns a copy with the given id.
   *
   * @param newId the id
   * @return the configuration with that id
   */
  public Configuration withId(ConfigurationId newId) {
    return new Configuration(newId, origin, members);
  }

  /**
   * Returns a copy with the same id, in which each member is replaced by the result of applying
   * {@code change} to that member.
   *
   * @param change maps each member to its replacement
   * @return the configuration with the changed members
   */
  public Configuration mapMembers(UnaryOperator<ConfigurationMember> change) {
    List<ConfigurationMember> changed = new ArrayList<>(members);
    changed.replaceAll(change);
    return new Configuration(id, origin, changed);
  }

  /**
   * Returns a configuration with the same {@link #origin()}, and with the given id and members.
   *
   * @param newId the id
   * @param newMembers the members
   * @return the configuration with that id and those members
   */
  public Configuration withMembers(ConfigurationId newId, List<ConfigurationMember> newMembers) {
    return new Configuration(newId, origin, newMembers);
  }

  /**
   * Returns the index of a member, or -1 if there is no such member. Uses a binary search, because
   * the members are sorted by id.
   */
  private int indexOf(String memberId) {
    int low = 0;
    int high = members.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int order = members.get(middle).id().compareTo(memberId);
      if (order == 0) {
        return middle;
      }
      if (order < 0) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -1;
  }
}
