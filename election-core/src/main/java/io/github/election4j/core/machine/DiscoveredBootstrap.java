/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Member;
import io.github.election4j.core.machine.RoleState.Leader;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.PreVoteRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.Verdict;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The bootstrap of founders that discover each other instead of being given a list (design, section
 * 5 rule 16, Founders that find each other). They may discover different members at first. A
 * discovered list can therefore be replaced until a leader is elected with it, and that leader is
 * active only when every member of the list is bound to it.
 *
 * <p>Safety: the discovered members beyond the expected number may already have a cluster. A node
 * holds its list only while all of them have answered that they have none, so the list in its
 * messages also stands for those answers.
 *
 * <ul>
 *   <li>A member that is not among the first N by id joins the cluster instead. It accepts no
 *       unbound list from its peers, because it could receive a list that it has just discarded. An
 *       unbound member does accept a bound list that names it.
 *   <li>After each lookup, a founder asks all members beyond its list. Two founders cannot wait for
 *       each other, because each asks only ids that are higher than those on its own list.
 *   <li>A candidate needs the agreement of all listed members since its latest pre-vote began. So a
 *       founder need not abstain when a peer has a different list. Abstaining would let a changing
 *       name service stop all founders.
 *   <li>If a founder is lost before the bootstrap, it must return under its id, or all founders
 *       must start again with empty directories.
 *   <li>The ids come from reverse DNS, which needs no request that an unauthenticated client could
 *       answer, and which works with TLS.
 * </ul>
 */
final class DiscoveredBootstrap {

  /**
   * An answer counts for this many lookups, because its sender may bootstrap a cluster afterwards.
   */
  private static final int MAX_CONSENT_LOOKUPS = 3;

  private final RaftState state;
  private final ConfigurationInstaller installer;
  private final Warnings warnings;

  /** The list of the latest lookup; {@link Configuration#NONE} if it does not name this node. */
  private Configuration found = Configuration.NONE;

  /** The ids of the other members of the latest lookup, if this node is among the founders. */
  private Set<String> others = Set.of();

  /**
   * Those of {@link #others} whose latest answer said that they have no cluster and no list, with
   * the number of lookups since that answer.
   */
  private Map<String, Integer> consenting = Map.of();

  /** Since when an answer is missing, for the warning. */
  private OptionalLong waitingSinceNanos = OptionalLong.empty();

  DiscoveredBootstrap(RaftState state, ConfigurationInstaller installer, Warnings warnings) {
    this.state = state;
    this.installer = installer;
    this.warnings = warnings;
  }

  /** Takes the result of a lookup, and asks all members in it that are no founders, again. */
  void onDiscovered(Input.FoundersDiscovered discovered, long nowNanos) {
    if (!isDiscovering()) {
      return;
    }
    Configuration list = Configurations.discovered(discovered.founders());
    found = list.names(state.self) ? list : Configuration.NONE;
    List<Member> asked = list.names(state.self) ? discovered.others() : List.of();
    others = asked.stream().map(Member::id).collect(Collectors.toUnmodifiableSet());
    consenting =
        consenting.entrySet().stream()
            .filter(each -> others.contains(each.getKey()) && each.getValue() < MAX_CONSENT_LOOKUPS)
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, each -> each.getValue() + 1));
    updateList(nowNanos);
    for (Member other : asked) {
      PeerRequest poll = new PreVoteRequest(state.header(state.nextRound()), state.term(), found);
      state.emit(new Effect.CallNonMember(other, poll, state.settings.contactWaitNanos()));
      warnIfOverdue(other, nowNanos);
    }
  }

  private boolean isDiscovering() {
    return Configurations.allowsDiscovery(state.configuration()) && !state.bootstrap().yielded();
  }

  /** Whether this node needs the answer of a discovered member outside its list. */
  boolean isAsking(String peer) {
    return others.contains(peer) && isDiscovering();
  }

  /**
   * Takes an answer that shows no cluster. A node without a configuration replies {@code
   * NOT_A_VOTER}, or {@code NOT_A_MEMBER} in term 0 if it is of an earlier release.
   */
  void onAnswer(String peer, ReplyHeader reply, long nowNanos) {
    if (isAsking(peer)) {
      Map<String, Integer> all = new HashMap<>(consenting);
      if (reply.verdict() == Verdict.NOT_A_VOTER
          || (reply.verdict() == Verdict.NOT_A_MEMBER && reply.term() == 0)) {
        all.put(peer, 0);
      } else {
        all.remove(peer);
      }
      consenting = Map.copyOf(all);
      updateList(nowNanos);
    }
  }

  private void updateList(long nowNanos) {
    boolean answered = consenting.keySet().containsAll(others);
    waitingSinceNanos =
        answered ? OptionalLong.empty() : OptionalLong.of(waitingSinceNanos.orElse(nowNanos));
    Configuration next = answered ? found : Configuration.NONE;
    if (next.origin() != state.configuration().origin()) {
      installer.replaceFirst(next, nowNanos);
    }
  }

  private void warnIfOverdue(Member other, long nowNanos) {
    boolean overdue =
        !consenting.containsKey(other.id())
            && nowNanos - waitingSinceNanos.orElse(nowNanos) > SlowRestart.NANOS;
    warnings.warnOrClear(
        overdue, other.id(), "no answer", () -> BootstrapMessages.waitsForAnswer(other));
  }

  /**
   * Whether a node may still replace its list. It keeps the list when a leader was elected with it
   * and that is on disk, because the leader counts on it.
   */
  static boolean isReplaceable(Configuration list) {
    return BootstrapState.isDiscovered(list) && !BootstrapState.hasElectedLeader(list);
  }

  /**
   * Whether every member of a discovered list has the leader's configuration on disk, and is thus
   * bound to it. Safety: of two lists that share a member, at most one gets an active leader.
   */
  boolean isDurableAtAll(Leader leading) {
    Configuration ours = state.configuration();
    return ours.members().stream()
        .map(ConfigurationMember::id)
        .allMatch(
            member ->
                member.equals(state.self)
                    ? state.durableConfigurationId().equals(ours.id())
                    : leading.progress().isHeldBy(member, ours.id()));
  }
}
