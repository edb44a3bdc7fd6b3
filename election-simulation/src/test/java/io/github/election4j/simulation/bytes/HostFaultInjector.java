/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;
import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.core.machine.Input;
import io.github.election4j.simulation.bytes.network.Link;
import io.github.election4j.simulation.bytes.network.NameService;
import io.github.election4j.simulation.bytes.network.Network;
import io.github.election4j.transport.socket.io.SimulatedChannel;
import java.util.List;
import java.util.Optional;

/** Injects the faults of a plan at random times. Half of them hit the host of a leader. */
final class HostFaultInjector {

  /** Longer than any lease of a plan. */
  private static final long MAX_PREEMPTION_MILLIS = 400;

  private final RunContext run;
  private final Dice dice;
  private final Network network;
  private final NameService names;
  private final List<Host> hosts;
  private final List<GroupRecord> groups;
  private final Operator operator;
  private final Impostor impostor;

  HostFaultInjector(
      RunContext run,
      Network network,
      NameService names,
      List<Host> hosts,
      List<GroupRecord> groups,
      Operator operator) {
    this.run = run;
    this.dice = run.dice();
    this.network = network;
    this.names = names;
    this.hosts = hosts;
    this.groups = groups;
    this.operator = operator;
    impostor = new Impostor(run, network, names, hosts.size());
  }

  /** In most runs the groups are bootstrapped before the first fault. */
  void start() {
    run.timeline().after(dice.oneIn(4) ? 0 : SECOND, this::injectNext);
    run.timeline().at(Plan.FAULTS_END_NANOS, run.preemption()::disarm);
  }

  private void injectNext() {
    if (run.now() >= Plan.FAULTS_END_NANOS) {
      return;
    }
    // Some faults come in quick succession, because most bugs need two at once.
    run.timeline()
        .after(
            dice.oneIn(3) ? dice.millis(0, 60) : dice.between(0, run.plan().maxFaultGapNanos()),
            this::injectNext);
    if (operator.hasEmptyFounders()) {
      stretchTimes();
      return;
    }
    GroupRecord group = dice.oneOf(groups);
    Host host =
        (dice.oneIn(2) ? leaderOf(group) : Optional.<Host>empty())
            .orElseGet(() -> dice.oneOf(hosts));
    Host other = hosts.get((host.number() + 1 + dice.below(hosts.size() - 1)) % hosts.size());
    long nanos = dice.millis(5, dice.oneOf(List.of(150, 400, 1_500)));
    HostFault kind = dice.oneOf(run.plan().faults());
    run.trace()
        .add(
            host.self().id(),
            "%s for %d ms (%s, %s)"
                .formatted(kind, nanos / MILLISECOND, group.name(), other.self().id()));
    inject(kind, group, host, other, nanos);
  }

  /** The founders return when all earlier faults are over. */
  private void loseFounders() {
    operator.loseFounders(dice.millis(2_500, 4_500));
    if (operator.hasEmptyFounders()) {
      run.preemption().disarm();
    }
  }

  /**
   * The only fault while a quorum of the founders is empty: if its cluster could not call it, it
   * would bootstrap again (design, section 5 rule 12, Bootstrap).
   */
  private void stretchTimes() {
    long nanos = dice.between(1, 2 + run.plan().longestStretchNanos() / 8);
    pause(dice.oneOf(hosts), nanos);
  }

  private static void pause(Host host, long nanos) {
    host.running().ifPresent(parts -> parts.process().pauseFor(nanos));
  }

  private Optional<Host> leaderOf(GroupRecord group) {
    return hosts.stream()
        .filter(host -> host.member(group.name()).filter(SimulatedMember::isActive).isPresent())
        .findFirst();
  }

  private void inject(HostFault kind, GroupRecord group, Host host, Host other, long nanos) {
    int at = host.number();
    switch (kind) {
      case PARTITION -> partition(at, other.number(), nanos);
      case ONE_WAY_STALL -> eitherLink(at, other.number()).stallFor(nanos);
      case SLOW_LINK -> eitherLink(at, other.number()).slowDownFor(nanos);
      case RESET ->
          network.channelsOf(at).stream()
              .filter(channel -> channel.leadsTo(Network.addressOf(other.number())))
              .forEach(SimulatedChannel::reset);
      case UNREACHABLE, FIREWALL -> {
        network
            .linksOf(at)
            .forEach(link -> link.failConnectsFor(nanos, kind == HostFault.FIREWALL));
        resetAtPeers(at);
      }
      case WRONG_NAME -> {
        names.misleadFor(at, nanos);
        hosts.forEach(peer -> network.link(at, peer.number()).failConnectsFor(nanos, false));
        resetAtPeers(at);
      }
      case PAUSE -> pause(host, nanos);
      case STALL_THREAD ->
          host.running()
              .ifPresent(parts -> dice.oneOf(parts.busyThreads()).stallUntil(run.now() + nanos));
      case PREEMPT -> host.running().ifPresent(parts -> preempt(host, parts));
      case KILL, POWER_LOSS -> crash(host, kind == HostFault.POWER_LOSS, nanos);
      case SLOW_DISK -> host.disk().slowDownFor(nanos);
      case CLOSE_ELECTION -> host.closeMember(group, nanos);
      case CLOSE_PROCESS, FAIL_PROCESS -> closeAll(host, kind == HostFault.FAIL_PROCESS, nanos);
      case HAND_OVER -> {
        Optional<String> successor =
            dice.oneIn(2) ? Optional.of(other.self().id()) : Optional.empty();
        host.member(group.name())
            .ifPresent(member -> member.command(new Input.ResignRequested(successor)));
      }
      case FORGET_LEADER -> atFsync(other, () -> forgetLeaders(other));
      case CHANGE_MEMBERS -> changeMembers(group, dice.oneIn(2) ? hosts.getLast() : host, nanos);
      case INELIGIBLE ->
          host.member(group.name())
              .filter(SimulatedMember::isOpen)
              .ifPresent(member -> member.beIneligibleFor(nanos));
      case REPLACE_MEMBER -> operator.replace(host, nanos);
      case LOSE_FOUNDERS -> loseFounders();
      case IMPOSTOR ->
          host.member(group.name())
              .flatMap(SimulatedMember::lastHeartbeat)
              .ifPresent(heartbeat -> impostor.forgeRelease(group.name(), heartbeat, other.self()));
    }
  }

  private Link eitherLink(int one, int other) {
    return dice.oneIn(2) ? network.link(one, other) : network.link(other, one);
  }

  /** Cuts off one host, or two together, or cuts only the link between the two. */
  private void partition(int one, int other, long nanos) {
    switch (dice.below(4)) {
      case 0 -> cutOff(List.of(one), nanos);
      case 1 -> cut(one, other, nanos);
      default -> cutOff(List.of(one, other), nanos);
    }
  }

  private void cutOff(List<Integer> inside, long nanos) {
    for (int outside = 0; outside < hosts.size(); outside++) {
      if (!inside.contains(outside)) {
        for (int host : inside) {
          cut(host, outside, nanos);
        }
      }
    }
  }

  private void cut(int one, int other, long nanos) {
    network.link(one, other).stallFor(nanos);
    network.link(other, one).stallFor(nanos);
  }

  /** Only the peers see the resets, so a leader on that host goes on with its lease. */
  private void resetAtPeers(int host) {
    for (Host peer : hosts) {
      network.channelsOf(peer.number()).stream()
          .filter(channel -> channel.leadsTo(Network.addressOf(host)))
          .forEach(SimulatedChannel::reset);
    }
  }

  private void preempt(Host host, ProcessParts parts) {
    long nanos = dice.millis(20, MAX_PREEMPTION_MILLIS);
    boolean wholeProcess = dice.oneIn(4);
    Runnable onStop =
        () -> {
          run.trace()
              .add(host.self().id(), "is preempted for %d ms".formatted(nanos / MILLISECOND));
          // The thread may have replaced a view, and not have reported that yet.
          host.checkViews();
          if (wholeProcess) {
            parts.process().pauseFor(nanos);
          }
        };
    run.preemption()
        .arm(
            new Preemption.Target(dice.oneOf(parts.busyThreads()), nanos, onStop),
            dice.below(dice.oneIn(2) ? 6 : 60));
  }

  /** A fault at a random time would seldom meet a write. */
  private void atFsync(Host host, Runnable fault) {
    host.disk()
        .atFsync(() -> {
          if (run.now() < Plan.FAULTS_END_NANOS && !operator.hasEmptyFounders()) {
            run.trace().add(host.self().id(), "gets the fault that waited for an fsync");
            fault.run();
          }
        });
  }

  private void crash(Host host, boolean powerLoss, long nanos) {
    if (dice.oneIn(2)) {
      host.crash(powerLoss, nanos);
    } else {
      atFsync(host, () -> host.crash(powerLoss, nanos));
    }
  }

  private void forgetLeaders(Host host) {
    for (GroupRecord group : groups) {
      host.member(group.name()).ifPresent(member -> member.command(new Input.ResetRequested()));
    }
  }

  private void closeAll(Host host, boolean failFirst, long nanos) {
    for (GroupRecord group : groups) {
      if (failFirst) {
        host.member(group.name()).ifPresent(SimulatedMember::fail);
      }
      host.closeMember(group, nanos);
    }
  }

  /**
   * Often cuts the leader and that member off while the leader writes the change to a slow disk. A
   * leader in a long run pauses instead.
   */
  private void changeMembers(GroupRecord group, Host host, long nanos) {
    operator.change(host);
    leaderOf(group)
        .filter(leader -> !dice.oneIn(3))
        .ifPresent(leader -> {
          leader.disk().slowDownFor(SECOND);
          atFsync(
              leader,
              run.plan().hasLongRuns()
                  ? () -> pause(leader, nanos)
                  : () -> cutOff(List.of(leader.number(), host.number()), nanos));
        });
  }
}
