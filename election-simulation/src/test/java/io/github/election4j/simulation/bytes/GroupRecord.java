/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.simulation.bytes.network.Network;
import io.github.election4j.simulation.checks.Exclusivity;
import io.github.election4j.simulation.checks.Roster;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * What the checkers of one group's members share.
 *
 * @param exclusivity knows each member by its host
 * @param exchanges the replies that members have sent
 * @param guardedTasks says for each member whether a task runs that no other may overlap
 * @param knownAsIneligible the members that have been ineligible for so long that their leader must
 *     know
 */
public record GroupRecord(
    ElectionSettings settings,
    Exclusivity exclusivity,
    BallotHistory ballots,
    PromiseLedger promises,
    Set<Exchange> exchanges,
    Map<String, BooleanSupplier> guardedTasks,
    Set<String> knownAsIneligible) {

  record Exchange(String responder, Request request, Reply reply) {}

  static GroupRecord of(RunContext run, ElectionSettings settings, List<NodeClock> clocks) {
    return of(run, settings, clocks, true, new PromiseLedger(), new HashSet<>());
  }

  /**
   * Applications that reach each other share {@code promises} and {@code exchanges}, because a
   * replica of one can be a member of the other's cluster.
   */
  static GroupRecord of(
      RunContext run,
      ElectionSettings settings,
      List<NodeClock> clocks,
      boolean exclusive,
      PromiseLedger promises,
      Set<Exchange> exchanges) {
    List<Member> hosts =
        IntStream.range(0, clocks.size())
            .mapToObj(host -> Member.of(Network.nameOf(host), ""))
            .toList();
    return new GroupRecord(
        settings,
        new Exclusivity(new Roster(hosts), run.timeline(), clocks, exclusive),
        new BallotHistory(run.findings(), settings.group()),
        promises,
        exchanges,
        new LinkedHashMap<>(),
        new HashSet<>());
  }

  void onCrash(int host) {
    exclusivity.crashed(host);
    onPortMayClose(host);
  }

  /** With {@code refusedMeansDead}, a closed port voids the promises to a host's member. */
  void onPortMayClose(int host) {
    if (settings.lease().refusedMeansDead()) {
      exclusivity.leaseEnds().provedDead(host, Long.MAX_VALUE);
    }
  }

  public String name() {
    return settings.group();
  }
}
