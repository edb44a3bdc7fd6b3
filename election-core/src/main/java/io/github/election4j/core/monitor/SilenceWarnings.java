/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.machine.SlowRestart;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Reports a peer that has not answered for long, a leader that is not heard, and an own address
 * that differs from the configuration. Every start and deployment causes silences, so a silence is
 * first logged at INFO, and causes a warning when it has outlasted a {@link SlowRestart}, or {@link
 * #LOST_LEADER_NANOS} if a leader was lost. Its end needs no operator, and is only logged. Used by
 * the timer's thread only.
 */
final class SilenceWarnings {

  /** Whoever has started a member wants to know soon why it has no leader. */
  private static final long FIRST_LEADER_NANOS = 2_000_000_000L;

  /** How long a member that has had a leader waits for the next one before it warns. */
  private static final long LOST_LEADER_NANOS = 15_000_000_000L;

  private final Supplier<Member> self;
  private final LongSupplier longSilenceNanos;
  private final PeerStatsTable peers;
  private final LeaderSilence leaderSilence;
  private final HealthCheck health;
  private final MessageSink warnings;
  private final MessageSink infos;

  /** The peers whose silence was reported, and whether each had ever replied before. */
  private final Map<PeerStats, Boolean> missing = new HashMap<>(0);

  /** Those of the {@link #missing} peers that have caused a warning. */
  private final Set<PeerStats> warnedPeers = new HashSet<>(0);

  /** The known leader whose silence was reported. */
  private Optional<Leader> unheard = Optional.empty();

  /** How many checks in a row have found the leader silent, and silent for abnormally long. */
  private int silentChecks;

  private int overdueChecks;

  private Configuration checked = Configuration.NONE;

  /** The address of this member in {@link #checked}. */
  private String configuredAddress;

  SilenceWarnings(
      Supplier<Member> self,
      LongSupplier longSilenceNanos,
      PeerStatsTable peers,
      LeaderSilence leaderSilence,
      HealthCheck health,
      MessageSink warnings,
      MessageSink infos) {
    this.self = self;
    this.longSilenceNanos = longSilenceNanos;
    this.peers = peers;
    this.leaderSilence = leaderSilence;
    this.health = health;
    this.warnings = warnings;
    this.infos = infos;
    configuredAddress = self.get().address();
  }

  /** Called once a second. */
  void check(NodeView view, long nowNanos) {
    Configuration configuration = view.cluster().configuration();
    if (!configuration.equals(checked)) {
      checked = configuration;
      missing.keySet().retainAll(peers.all());
      warnedPeers.retainAll(peers.all());
      checkOwnAddress(configuration);
    }
    for (PeerStats peer : peers.all()) {
      if (peer.failure().isPresent() || missing.containsKey(peer)) {
        configuration
            .member(peer.id())
            .ifPresent(member -> checkPeer(member, peer, view, nowNanos));
      }
    }
    checkLeader(view, nowNanos);
  }

  private void checkLeader(NodeView view, long nowNanos) {
    long silenceNanos = leaderSilence.silenceNanos(nowNanos);
    boolean starting = leaderSilence.awaitsFirstLeader();
    boolean silent = leaderSilence.isLongSilent(nowNanos);
    // A removed member hears no leader, and normally runs until the operator stops it.
    boolean lost = !starting && (checked.members().isEmpty() || checked.names(self.get().id()));
    long normalNanos =
        lost ? LOST_LEADER_NANOS : SlowRestart.NANOS + (starting ? health.bootstrapWaitNanos() : 0);
    boolean leaderless = silent || (lost && view.role() != Role.LEADER && view.leader().isEmpty());
    silentChecks =
        silent || (starting && silenceNanos >= FIRST_LEADER_NANOS) ? silentChecks + 1 : 0;
    overdueChecks = leaderless && silenceNanos >= normalNanos ? overdueChecks + 1 : 0;
    // Not at the first check, because a process that was paused could not hear anybody.
    if (overdueChecks == 2) {
      unheard = view.leader();
      String topic =
          unheard.map(leader -> "no heartbeat of " + leader.id()).orElse("no leader for long");
      warnings.accept(topic, health.describeSilence(view, silenceNanos));
    } else if (silentChecks == 2) {
      unheard = view.leader();
      health.waitingFor(view).ifPresent(line -> infos.accept(line, line));
    } else if (silentChecks == 0 && unheard.isPresent()) {
      // LeaderChanges logs any other leader.
      if (unheard.equals(view.leader())) {
        String id = unheard.get().id();
        infos.accept(
            "heartbeats of " + id, "Heartbeats from leader '%s' are now arriving.".formatted(id));
      }
      unheard = Optional.empty();
    }
  }

  /** A member that listens at another address than the others call is heard, and hears nobody. */
  private void checkOwnAddress(Configuration configuration) {
    Optional<ConfigurationMember> own = configuration.member(self.get().id());
    String address = own.map(ConfigurationMember::address).orElse(self.get().address());
    if (own.isPresent()
        && !own.get().isAt(configuredAddress)
        && !own.get().isAt(self.get().address())) {
      warnings.accept(
          "own address",
          OperatorMessages.otherAddress(health.commands, self.get(), configuration, address));
    }
    configuredAddress = address;
  }

  private void checkPeer(ConfigurationMember member, PeerStats peer, NodeView view, long nowNanos) {
    long failingNanos = peer.failingForNanos();
    boolean silent = failingNanos >= longSilenceNanos.getAsLong();
    if (silent && failingNanos >= SlowRestart.NANOS && warnedPeers.add(peer)) {
      missing.putIfAbsent(peer, peer.hasReplied());
      warnings.accept(
          "no reply from " + member.id(),
          OperatorMessages.noReply(health.peer(member, nowNanos), failingNanos)
              + peer.originWhileFailing()
                  .filter(origin -> !health.replica)
                  .map(origin -> OperatorMessages.moved(health.commands, member.id(), origin))
                  .orElse(""));
    } else if (silent && view.role() == Role.LEADER && !missing.containsKey(peer)) {
      // Only a leader keeps calling. Without a leader, one line names all missing members.
      missing.put(peer, peer.hasReplied());
      infos.accept(
          "waiting for " + member.id(), OperatorMessages.waitingFor(health.peer(member, nowNanos)));
    } else if (peer.failure().isEmpty() && missing.containsKey(peer)) {
      warnedPeers.remove(peer);
      boolean hadReplied = Boolean.TRUE.equals(missing.remove(peer));
      infos.accept(
          "reply from " + member.id(),
          "Member %s is reachable %s."
              .formatted(
                  OperatorMessages.name(Configurations.member(member)),
                  hadReplied ? "again" : "now"));
    }
  }
}
