/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The id, address, priority and voting right of one member of a cluster.
 *
 * @param id the member's id, unique in the cluster; a member that has lost its state directory must
 *     be removed and added again, and can keep its id
 * @param address the address of the member's transport, for example {@code 10.0.0.1:7400}
 * @param priority rank among candidates, higher first; 0 makes a voter a witness, which votes and
 *     never leads
 * @param voter whether the member votes; an observer only follows the leader
 * @since 0.1
 */
public record Member(String id, String address, int priority, boolean voter) {

  /** The priority that a member has unless another priority is set. */
  public static final int DEFAULT_PRIORITY = 1;

  /** Creates a member; no component may be null. The builder validates the values. */
  public Member {
    requireNonNull(id, "id");
    requireNonNull(address, "address");
  }

  /**
   * Compares all components. Implemented explicitly, because a record's generated method is slow on
   * its first call.
   */
  @Override
  public boolean equals(Object other) {
    return other instanceof Member member
        && id.equals(member.id)
        && address.equals(member.address)
        && priority == member.priority
        && voter == member.voter;
  }

  @Override
  public int hashCode() {
    return id.hashCode() * 31 + address.hashCode();
  }

  /**
   * Returns a voter with the default priority.
   *
   * @param id the member's id
   * @param address the member's address
   * @return the member
   */
  public static Member of(String id, String address) {
    return new Member(id, address, DEFAULT_PRIORITY, true);
  }

  /**
   * Returns a copy of this member with the given priority.
   *
   * @param newPriority 0 for a witness
   * @return the modified copy
   */
  public Member withPriority(int newPriority) {
    return new Member(id, address, newPriority, voter);
  }

  /**
   * Returns a copy of this member as an observer: a member without a vote.
   *
   * @return the modified copy
   */
  public Member asObserver() {
    return new Member(id, address, priority, false);
  }

  /**
   * Assigns priorities to the members of one group, so that the leaders of many groups are spread
   * over the members. The order depends only on the group name and the member ids, so every member
   * computes the same priorities. The members are ordered by a hash. With hundreds of groups, the
   * members that can lead are each preferred in about the same number of groups, and the groups of
   * a failed member are spread over the others. With few groups the distribution is uneven, for
   * example, three members may lead 6, 5 and 1 of twelve groups; use {@link #rankedEvenly} for an
   * even distribution. Also set {@link ElectionBuilder#yieldAfter}, or else a member that starts
   * after the others does not take over groups that already have a leader.
   *
   * <pre>{@code
   * for (String shard : shards) {
   *   elections.add(
   *       Election.builder("a")
   *           .group(shard)
   *           .members(Member.rankedFor(shard, members))
   *           .stateDirectory(directory)
   *           .start());
   * }
   * }</pre>
   *
   * @param group the name of the group
   * @param members all members of the group, in any order; a witness keeps its priority of 0
   * @return the same members with new priorities, in the order of the hash; unmodifiable. The
   *     preferred leader is the first member that is neither a witness nor an observer
   */
  public static List<Member> rankedFor(String group, Collection<Member> members) {
    requireNonNull(group, "group");
    List<Member> ranked = new ArrayList<>(requireNonNull(members, "members"));
    ranked.sort(
        Comparator.comparingLong((Member member) -> weight(group, member.id()))
            .thenComparing(Member::id));
    for (int rank = 0; rank < ranked.size(); rank++) {
      Member member = ranked.get(rank);
      if (member.priority() > 0) {
        ranked.set(rank, member.withPriority(ranked.size() - rank));
      }
    }
    return List.copyOf(ranked);
  }

  /**
   * Assigns priorities to the members for a known list of groups, so that each member that can lead
   * is the preferred leader of the same number of groups, with a difference of at most one. The
   * second-highest priorities are balanced in the same way, both overall and among the groups that
   * have the same preferred leader, so the groups of a failed member are split evenly among the
   * other members.
   *
   * <p>The result does not depend on the order of the groups or the members. Unlike with {@link
   * #rankedFor}, the priorities depend on the whole list of groups, so a change to the list may
   * change the priorities in any group. Apply new priorities to running groups with {@link
   * Election#updateMembers(List, java.time.Duration)}.
   *
   * @param groups the names of all groups
   * @param members the members of each group; witnesses and observers keep their priorities
   * @return for each group the same members with new priorities, with the preferred leader first;
   *     sorted by group, and unmodifiable
   */
  public static Map<String, List<Member>> rankedEvenly(
      Collection<String> groups, Collection<Member> members) {
    List<Member> candidates = new ArrayList<>();
    List<Member> others = new ArrayList<>();
    requireNonNull(members, "members").stream()
        .sorted(Comparator.comparing(Member::id))
        .forEach(member -> (member.voter && member.priority > 0 ? candidates : others).add(member));
    Map<String, List<Member>> ranked = new TreeMap<>();
    requireNonNull(groups, "groups").forEach(group -> ranked.put(group, new ArrayList<>()));
    distribute(List.copyOf(ranked.keySet()), candidates, ranked);
    ranked.replaceAll((group, first) -> Stream.concat(first.stream(), others.stream()).toList());
    return Collections.unmodifiableMap(ranked);
  }

  /**
   * Appends the next preferred member to the list of each group in {@code ranked}, and then
   * recurses for the remaining candidates. Among the candidates that have not reached their share
   * of groups yet, each group is assigned the candidate that {@link #rankedFor} ranks highest. As a
   * result, adding a member or a group changes the preferred leader of only a few groups.
   */
  private static void distribute(
      List<String> groups, List<Member> candidates, Map<String, List<Member>> ranked) {
    int count = candidates.size();
    if (count == 0 || groups.isEmpty()) {
      return;
    }
    List<List<String>> shares = Stream.<List<String>>generate(ArrayList::new).limit(count).toList();
    for (String group : groups) {
      int chosen =
          IntStream.range(0, count)
              .filter(
                  index -> shares.get(index).size() < Math.ceilDiv(groups.size() - index, count))
              .boxed()
              .min(Comparator.comparingLong(index -> weight(group, candidates.get(index).id)))
              .orElseThrow();
      shares.get(chosen).add(group);
      requireNonNull(ranked.get(group)).add(candidates.get(chosen).withPriority(count));
    }
    for (int index = 0; index < count; index++) {
      // If the groups cannot be divided evenly, the first candidates get one extra group. Rotating
      // the list gives the extra groups to different candidates in each recursive call, which
      // balances the second-highest priorities.
      List<Member> rest = new ArrayList<>(candidates.subList(index + 1, count));
      rest.addAll(candidates.subList(0, index));
      distribute(shares.get(index), rest, ranked);
    }
  }

  /**
   * Returns a pseudo-random number that is the same on every JVM: SplitMix64 of the hash codes of
   * the group and the id.
   */
  private static long weight(String group, String id) {
    long bits = ((long) group.hashCode() << 32) ^ id.hashCode();
    bits = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
    bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
    return bits ^ (bits >>> 31);
  }
}
