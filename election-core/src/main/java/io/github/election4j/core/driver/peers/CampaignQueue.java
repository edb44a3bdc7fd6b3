/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.peers;

import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.driver.context.DriverContext;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The requests of one election that begin a campaign and wait for a permit of the {@link
 * CampaignLimiter}: its pre-votes, or the release of a hand-over. Confined to the executor.
 */
public final class CampaignQueue {

  private final Supplier<Member> self;
  private final PeerDirectory peers;
  private final CampaignLimiter.Permit permit;
  private final Runnable onGranted;

  /** What sends the latest request to each peer, by its id. */
  private final Map<String, Runnable> waiting = new LinkedHashMap<>();

  /** The leader that was known last; empty if there was none. */
  private String lastLeader = "";

  /** {@code onGranted} runs just before the waiting requests are sent. */
  public CampaignQueue(
      DriverContext context,
      CampaignLimiter limiter,
      Supplier<Member> self,
      PeerDirectory peers,
      Runnable onGranted) {
    this.self = self;
    this.peers = peers;
    this.onGranted = onGranted;
    permit = limiter.newPermit(context.executor(), this::sendWaiting);
  }

  /**
   * Sends a request now if this election has its permit, and otherwise when it gets it. The permit
   * lasts for {@code expiry} at most.
   */
  void sendWithPermit(Peer peer, Duration expiry, Runnable send) {
    if (permit.isHeld()) {
      send.run();
      return;
    }
    waiting.put(peer.id(), send);
    Set<String> addresses =
        peers.current().stream().map(each -> each.member().address()).collect(Collectors.toSet());
    permit.request(addresses, preferredMember().equals(self.get().id()), expiry);
  }

  /** Drops the waiting request for a peer, because a newer request takes its place. */
  void discard(Peer peer) {
    waiting.remove(peer.id());
  }

  private boolean sendWaiting() {
    onGranted.run();
    List<Runnable> sends = List.copyOf(waiting.values());
    waiting.clear();
    sends.forEach(Runnable::run);
    return !sends.isEmpty();
  }

  /** The voter of the highest priority that may be elected next; this member if none is higher. */
  private String preferredMember() {
    Member preferred = self.get();
    for (Peer peer : peers.current()) {
      Member member = peer.member();
      boolean competes = member.voter() && !peer.isGone() && !member.id().equals(lastLeader);
      if (competes && member.priority() > preferred.priority()) {
        preferred = member;
      }
    }
    return preferred.id();
  }

  public boolean areWaiting() {
    return !waiting.isEmpty();
  }

  /**
   * Takes the result of a pre-vote, before the machine does. A campaign that has got no grant and
   * awaits no further reply needs its permit no longer.
   */
  void onPreVoteResult(Input result) {
    boolean granted = result instanceof Input.ReplyReceived received && received.reply().granted();
    if (!granted && !peers.hasCallInFlight()) {
      permit.release();
    }
  }

  /**
   * Another leader makes the waiting requests needless, and a winner replaces them by heartbeats. A
   * pre-candidate still names the leader that it suspects, so its pre-votes stay.
   */
  public void onPublished(NodeView view) {
    if (view.leader().isPresent()) {
      lastLeader = view.leader().get().id();
      if (view.role() != Role.LEADER && view.role() != Role.PRE_CANDIDATE) {
        waiting.clear();
        permit.onElectionOver();
      }
    }
  }

  /**
   * A peer has replied to a heartbeat, or a release has a result. A winner keeps its permit until
   * then, because its first heartbeats make the followers write.
   */
  void onLeaderCallEnded() {
    permit.onElectionOver();
  }

  void close() {
    waiting.clear();
    permit.release();
  }
}
