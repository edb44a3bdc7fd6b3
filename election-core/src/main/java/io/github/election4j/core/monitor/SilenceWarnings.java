/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Warns of a peer that has not answered for long, of a leader that is not heard, and of an own
 * address that differs from the configuration. The end of a silence needs no operator, so it is
 * only logged. Used by the timer's thread only.
 */
final class SilenceWarnings {

  /** An application that has not made its member eligible by then is probably stuck. */
  private static final long APPLICATION_START_NANOS = 120_000_000_000L;

  private final Supplier<Member> self;
  private final LongSupplier longSilenceNanos;
  private final PeerTable peers;
  private final LeaderSilence leaderSilence;
  private final HealthCheck health;
  private final MessageSink warnings;
  private final MessageSink recoveries;

  /** The peers whose silence has caused a warning, and whether each had ever replied before. */
  private final Map<PeerStats, Boolean> missing = new HashMap<>(0);

  /** The known leader whose silence has caused a warning. */
  private Optional<Leader> unheard = Optional.empty();

  /** How many checks in a row have found the leader silent. */
  private int silentChecks;

  private Configuration checked = Configuration.NONE;

  /** The address of this member in {@link #checked}. */
  private String configuredAddress;

  SilenceWarnings(
      Supplier<Member> self,
      LongSupplier longSilenceNanos,
      PeerTable peers,
      LeaderSilence leaderSilence,
      HealthCheck health,
      MessageSink warnings,
      MessageSink recoveries) {
    this.self = self;
    this.longSilenceNanos = longSilenceNanos;
    this.peers = peers;
    this.leaderSilence = leaderSilence;
    this.health = health;
    this.warnings = warnings;
    this.recoveries = recoveries;
    configuredAddress = self.get().address();
  }

  /** Called once a second. */
  void check(NodeView view, long nowNanos) {
    Configuration configuration = view.cluster().configuration();
    if (!configuration.equals(checked)) {
      checked = configuration;
      missing.keySet().retainAll(peers.all());
      checkOwnAddress(configuration);
    }
    for (PeerStats peer : peers.all()) {
      if (peer.failure().isPresent() || missing.containsKey(peer)) {
        configuration.member(peer.id()).ifPresent(member -> checkPeer(member, peer, nowNanos));
      }
    }
    silentChecks =
        leaderSilence.isLongSilent(nowNanos) && !isApplicationStarting(view, nowNanos)
            ? silentChecks + 1
            : 0;
    // Not at the first check, because a process that was paused could not hear anybody.
    if (silentChecks == 2) {
      unheard = view.leader();
      String topic =
          unheard.map(leader -> "no heartbeat of " + leader.id()).orElse("no leader for long");
      warnings.accept(topic, health.describeSilence(view, leaderSilence.silenceNanos(nowNanos)));
    } else if (silentChecks == 0 && unheard.isPresent()) {
      // LeaderChanges logs any other leader.
      if (unheard.equals(view.leader())) {
        String id = unheard.get().id();
        recoveries.accept(
            "heartbeats of " + id, "Heartbeats of leader '%s' arrive now.".formatted(id));
      }
      unheard = Optional.empty();
    }
  }

  private boolean isApplicationStarting(NodeView view, long nowNanos) {
    return leaderSilence.awaitsFirstLeader()
        && leaderSilence.silenceNanos(nowNanos) < APPLICATION_START_NANOS
        && health.waitsForApplication(view);
  }

  /** A member that listens at another address than the others call is heard, and hears nobody. */
  private void checkOwnAddress(Configuration configuration) {
    Optional<ConfigurationMember> own = configuration.member(self.get().id());
    String address = own.map(ConfigurationMember::address).orElse(self.get().address());
    if (own.isPresent()
        && !own.get().isAt(configuredAddress)
        && !own.get().isAt(self.get().address())) {
      warnings.accept(
          "own address", OperatorMessages.otherAddress(self.get(), configuration, address));
    }
    configuredAddress = address;
  }

  private void checkPeer(ConfigurationMember member, PeerStats peer, long nowNanos) {
    long failingNanos = peer.failingForNanos();
    if (failingNanos >= longSilenceNanos.getAsLong() && !missing.containsKey(peer)) {
      missing.put(peer, peer.hasReplied());
      warnings.accept(
          "no reply from " + member.id(),
          OperatorMessages.noReply(health.peer(member, nowNanos), failingNanos)
              + peer.originWhileFailing()
                  .map(origin -> OperatorMessages.moved(checked, member.id(), origin))
                  .orElse(""));
    } else if (peer.failure().isEmpty() && missing.containsKey(peer)) {
      boolean hadReplied = Boolean.TRUE.equals(missing.remove(peer));
      recoveries.accept(
          "reply from " + member.id(),
          "Member %s is reachable %s."
              .formatted(
                  OperatorMessages.name(Configurations.member(member)),
                  hadReplied ? "again" : "now"));
    }
  }
}
