/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The difference between a configuration and the next one, as a user sees it. */
public record MembersChange(Configuration before, Configuration after) {

  public static boolean areSame(List<Member> one, List<Member> other) {
    return Set.copyOf(one).equals(Set.copyOf(other));
  }

  boolean isEmpty() {
    return changedIds().findAny().isEmpty();
  }

  /** Whether everything that changes becomes as in {@code wanted}. */
  boolean approaches(List<Member> wanted) {
    return changedIds()
        .allMatch(id -> approaches(find(before, id), find(after, id), find(wanted, id)));
  }

  /** A new member is an observer at first, even if it is wanted as a voter. */
  private static boolean approaches(
      Optional<Member> from, Optional<Member> to, Optional<Member> wanted) {
    if (to.isEmpty() || wanted.isEmpty()) {
      return to.equals(wanted);
    }
    Member old = from.orElse(wanted.get().asObserver());
    Member next = to.get();
    return (next.address().equals(old.address()) || next.address().equals(wanted.get().address()))
        && (next.priority() == old.priority() || next.priority() == wanted.get().priority())
        && (next.voter() == old.voter() || next.voter() == wanted.get().voter());
  }

  /** Whether a member changes that was as in {@code members}, or is added although it is not. */
  boolean departsFrom(List<Member> members) {
    return changedIds().anyMatch(id -> find(before, id).equals(find(members, id)));
  }

  /**
   * Whether one of {@code members} leaves the configuration, or loses a vote that it should have.
   */
  public boolean removesAnyOf(List<Member> members) {
    return members.stream()
        .anyMatch(member ->
            (before.names(member.id()) && !after.names(member.id()))
                || (member.voter() && before.isVoter(member.id()) && !after.isVoter(member.id())));
  }

  private Stream<String> changedIds() {
    return Stream.concat(before.members().stream(), after.members().stream())
        .map(ConfigurationMember::id)
        .filter(id -> !find(before, id).equals(find(after, id)) && !declaresPriority(id));
  }

  /** An initial member gets the priority that it declares itself when its identity is recorded. */
  private boolean declaresPriority(String id) {
    Optional<ConfigurationMember> founder =
        before.member(id).filter(old -> old.identity() == ConfigurationMember.UNKNOWN_IDENTITY);
    return after
        .member(id)
        .filter(ConfigurationMember::isIdentified)
        .flatMap(next ->
            founder.filter(old ->
                old.withPriority(next.priority()).withIdentity(next.identity()).equals(next)))
        .isPresent();
  }

  private static Optional<Member> find(Configuration configuration, String id) {
    return configuration.member(id).map(Configurations::member);
  }

  private static Optional<Member> find(List<Member> members, String id) {
    return members.stream().filter(member -> member.id().equals(id)).findFirst();
  }

  @Override
  public String toString() {
    return "%s %s in place of %s %s"
        .formatted(after.id(), words(after), before.id(), words(before));
  }

  private static List<String> words(Configuration configuration) {
    return configuration.members().stream().map(ConfigurationMember::describe).toList();
  }
}
