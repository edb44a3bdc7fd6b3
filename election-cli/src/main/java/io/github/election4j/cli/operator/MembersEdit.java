/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.Member;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the operator wants changed in the members of a group.
 *
 * @param id the member to add, remove, move or replace; empty for the other verbs
 * @param members the members that were given with an address
 * @param priority the value of {@code --priority}
 * @param voter false with {@code --observer}
 */
record MembersEdit(
    Verb verb, String id, List<Member> members, Optional<Integer> priority, boolean voter) {

  enum Verb {
    LIST,
    ADD,
    REMOVE,
    REPLACE,
    MOVE,
    SET,
    SPREAD
  }

  /** Whether a member is replaced under its own id, which takes a removal and an addition. */
  boolean readmits() {
    return verb == Verb.REPLACE && members.getFirst().id().equals(id);
  }

  /**
   * Throws an {@link IllegalArgumentException} if the command does not fit the members.
   *
   * @param ofMany a removed member is no fault then, because an interrupted command leaves groups
   *     in which it is finished
   */
  void requireApplicable(Configuration current, boolean ofMany) {
    boolean needsMember =
        switch (verb) {
          case MOVE -> true;
          case REMOVE -> !ofMany;
          case REPLACE -> !readmits() && !current.names(members.getFirst().id());
          case LIST, ADD, SET, SPREAD -> false;
        };
    if (needsMember && !current.names(id)) {
      List<String> all = current.members().stream().map(ConfigurationMember::id).toList();
      throw new IllegalArgumentException(
          "'%s' is not a member, so nothing was changed; the members are %s"
              .formatted(id, String.join(", ", all)));
    }
    if (verb != Verb.SET) {
      members.forEach(member -> requireFreeAddress(member, current));
    }
  }

  /** Throws an {@link IllegalArgumentException} if a voter would replace an observer. */
  void requireSameVote(Configuration current) {
    if (verb == Verb.REPLACE && voter && current.names(id) && !current.isVoter(id)) {
      throw new IllegalArgumentException(
          "'%s' is an observer, so nothing was changed; add --observer, or first make it a voter with members add"
              .formatted(id));
    }
  }

  private void requireFreeAddress(Member given, Configuration current) {
    for (ConfigurationMember other : current.members()) {
      // An empty address was hidden from this machine.
      if (other.address().isEmpty() || (verb != Verb.ADD && other.id().equals(id))) {
        continue;
      }
      boolean sameAddress = other.isAt(given.address());
      if (other.id().equals(given.id()) && !sameAddress) {
        throw new IllegalArgumentException(
            "member '%s' already exists at %s, so nothing was changed; use a new id for a new member, or members move for a new address"
                .formatted(other.id(), other.address()));
      }
      if (!other.id().equals(given.id()) && sameAddress) {
        throw new IllegalArgumentException(
            "%s is the address of member '%s', so nothing was changed; each member needs its own address"
                .formatted(given.address(), other.id()));
      }
    }
  }

  /** A replacement takes the priority of the old member, or keeps its own if that one has left. */
  MembersEdit inheritingFrom(Configuration current) {
    if (verb != Verb.REPLACE || priority.isPresent()) {
      return this;
    }
    Optional<Integer> inherited =
        current
            .member(id)
            .or(() -> current.member(members.getFirst().id()))
            .map(ConfigurationMember::priority);
    return new MembersEdit(verb, id, members, inherited, voter);
  }

  /** The members after the change. With move and set, known ones keep their vote and priority. */
  List<Member> from(Configuration current) {
    Map<String, Member> known = new LinkedHashMap<>();
    membersOf(current).forEach(member -> known.put(member.id(), member));
    Map<String, Member> all = new LinkedHashMap<>(verb == Verb.SET ? Map.of() : known);
    all.remove(id);
    for (Member given : members) {
      Member fresh =
          new Member(given.id(), given.address(), priority.orElse(Member.DEFAULT_PRIORITY), voter);
      Member like =
          verb == Verb.MOVE || verb == Verb.SET ? known.getOrDefault(given.id(), fresh) : fresh;
      all.put(given.id(), new Member(given.id(), given.address(), like.priority(), like.voter()));
    }
    return List.copyOf(all.values());
  }

  static List<Member> membersOf(Configuration configuration) {
    return configuration.members().stream()
        .map(member -> new Member(member.id(), member.address(), member.priority(), member.voter()))
        .toList();
  }
}
