/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.explain;

import static io.github.election4j.core.replicas.facts.ReplicaSettings.MAX_MEMBERS;

import io.github.election4j.core.replicas.cluster.BootstrapDecision;
import io.github.election4j.core.replicas.cluster.RestartReason;
import io.github.election4j.core.replicas.discovery.ListRules;
import io.github.election4j.core.replicas.facts.AddressBook;
import io.github.election4j.core.replicas.facts.LookupFailure;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Silence;
import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.wire.WireLimits;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Puts waits, risks, reasons and failures into words. */
public final class Wording {

  public static final Explanation KEEPS_VOTE =
      new Explanation(
          "This replica waits with its close until the leader has handed over, because the leader's"
              + " runs would be interrupted without its vote.");

  /** The most addresses in one message. */
  private static final int MAX_NAMED = 10;

  private static final int FEWEST_WITH_SPARE = 3;

  private final ReplicaSettings settings;
  private final AddressBook book;
  private final ListRules rules;
  private final ListWording remedies;
  private final String list;

  public Wording(ReplicaSettings settings, AddressBook book, ListRules rules) {
    this.settings = settings;
    this.book = book;
    this.rules = rules;
    remedies = ListWording.of(settings);
    list = settings.listName();
  }

  /** With at most one decimal. */
  private static String seconds(long nanos) {
    long tenths = Math.round(nanos * 10.0 / Times.SECOND);
    return tenths / 10 + (tenths % 10 == 0 ? "" : "." + tenths % 10);
  }

  // ---- waits

  public Explanation of(Waits.Wait wait) {
    return switch (wait) {
      case Waits.ForVoters voters ->
          waitingFor(voters.silent(), voters.members(), /* mayStart= */ false);
      case Waits.ForLookup lookup ->
          waiting("for a successful lookup of %s: %s".formatted(list, of(lookup.failure())));
      case Waits.ForBootstrap bootstrap ->
          withCountdown(of(bootstrap.obstacle()), bootstrap.remainingNanos());
      case Waits.ForRoom room ->
          new Explanation(
              "This replica cannot join, because the cluster of %s has %s. Run fewer replicas."
                  .formatted(room.leader(), maximum()));
      case Waits.ForAdmission admission ->
          waiting("to be admitted by the leader at " + admission.leader())
              .withMoreDetails(causeOf(admission));
    };
  }

  private String maximum() {
    return settings.machine().messageLimit().maxBytes() < WireLimits.MAX_MESSAGE_BYTES
        ? "as many members as the transport's maxMessageBytes() allows, or " + MAX_MEMBERS
        : "the maximum of %d members".formatted(MAX_MEMBERS);
  }

  private static Explanation waiting(String forWhat) {
    return new Explanation("Waiting " + forWhat + ".");
  }

  private String causeOf(Waits.ForAdmission admission) {
    if (admission.silence().isPresent()) {
      return "The leader is unreachable: %s.".formatted(admission.silence().get());
    }
    if (admission.call().isEmpty()) {
      return "The leader has not contacted this replica yet.";
    }
    return admission.call().get().saysUnlisted()
        ? "The leader's replica list must include %s.".formatted(settings.self().address())
        : "The leader is handing over, or changing the members.";
  }

  private Explanation of(BootstrapDecision decision) {
    Times times = settings.times();
    return switch (decision) {
      case BootstrapDecision.NotListed _ -> untilListed();
      case BootstrapDecision.TooManyAddresses _ ->
          waiting(
              "until the replica list has at most %d addresses".formatted(WireLimits.MAX_MEMBERS));
      case BootstrapDecision.TooLarge large ->
          new Explanation("No cluster can form, because " + large.fault() + ".");
      case BootstrapDecision.TooFewAddresses few ->
          waiting(
                  "until the replica list has %d addresses, as minimum-founders requires; it has %d"
                      .formatted(settings.machine().minimumFounders(), few.size()))
              .withMoreDetails(
                  "Start more replicas, or correct the list if it omits some. If only %d should run, set minimum-founders to %<d, and remove it when you add replicas."
                      .formatted(few.size()));
      case BootstrapDecision.Silent silent ->
          waitingFor(silent.addresses(), silent.total(), /* mayStart= */ true);
      case BootstrapDecision.JustOmitted at ->
          waiting(
              "until %s has been absent from the replica list for %s s"
                  .formatted(at.address(), seconds(times.leaseWaitNanos())));
      case BootstrapDecision.OtherProcess at ->
          waiting("until the replica list includes the pod that now responds at " + at.address());
      case BootstrapDecision.HasLeader at ->
          new Explanation(
              "Found a cluster at %s; waiting for discovery to confirm that it belongs to this application."
                  .formatted(at.address()));
      case BootstrapDecision.HasCluster at ->
          waiting(
              "for %s, which is stopping or has a cluster without a leader"
                  .formatted(at.address()));
      case BootstrapDecision.LacksOwnPod at ->
          waiting("for %s to find its own pod in the replica list".formatted(at.address()))
              .withMoreDetails("See that replica's log for the cause.");
      case BootstrapDecision.NotEmpty _ ->
          waiting(
              "until every listed replica has run for %s s"
                  .formatted(seconds(times.bootstrapWaitNanos())));
      case BootstrapDecision.LeaseMayLast _ ->
          waiting("until the lease of any earlier leader has expired");
      case BootstrapDecision.NobodyEligible _ -> waiting("until a replica is ready to lead");
      case BootstrapDecision.NotProposer _ -> waiting("for the first election");
      case BootstrapDecision.NeedsLookup _ -> waiting("for the first election");
      case BootstrapDecision.Permitted _ -> waiting("for the first election");
    };
  }

  private Explanation untilListed() {
    String address = settings.self().address();
    if (book.latestAnswer().isEmpty()) {
      return waiting(
          settings.pod().isEmpty()
              ? "for the first lookup of " + list
              : "for the first answer of the API server");
    }
    if (settings.pod().isEmpty()) {
      return waiting("until %s includes this replica's address, %s".formatted(list, address));
    }
    return waiting(
            "until the replica list includes this replica's pod, %s, at %s"
                .formatted(settings.pod().get().name(), address))
        .withMoreDetails(
            rules
                .ownPodAddress()
                .map(
                    "The replica list has that pod at %s. Correct or remove replica-address."
                        ::formatted)
                .orElse(
                    "The pod must match the selector, and all its containers must have started."));
  }

  private Explanation withCountdown(Explanation obstacle, long remainingNanos) {
    long waitNanos = settings.times().bootstrapWaitNanos();
    if (remainingNanos <= 0 || waitNanos <= Times.COUNTDOWN_STEP) {
      return obstacle;
    }
    long roundedNanos = Math.ceilDiv(remainingNanos, Times.COUNTDOWN_STEP) * Times.COUNTDOWN_STEP;
    String summary =
        "%s The bootstrap delay ends within %s s."
            .formatted(obstacle.summary(), seconds(Math.min(roundedNanos, waitNanos)));
    return new Explanation(summary, obstacle.cause(), obstacle.details(), obstacle.awaitsStarts())
        .withMoreDetails(remedies.forLongWait());
  }

  private Explanation waitingFor(List<Silence> silent, int total, boolean mayStart) {
    List<Silence> failing = silent.stream().filter(each -> !each.isRefused()).toList();
    return new Explanation(
        "Waiting for %d of %d replicas to %s: %s."
            .formatted(
                silent.size(),
                total,
                failing.isEmpty() && mayStart ? "start" : "reply",
                join(silent, Silence::address)),
        failing.isEmpty() ? "" : noReplyFrom(failing),
        noReplyFrom(silent) + " If this persists, check the firewall, " + remedies.forSilence(),
        failing.isEmpty() && mayStart);
  }

  private static String noReplyFrom(List<Silence> silent) {
    return "No reply from %s."
        .formatted(join(silent, each -> "%s (%s)".formatted(each.address(), each.reason())));
  }

  private static String join(List<Silence> silent, Function<Silence, String> text) {
    String named = silent.stream().limit(MAX_NAMED).map(text).collect(Collectors.joining(", "));
    return silent.size() > MAX_NAMED
        ? "%s and %d more".formatted(named, silent.size() - MAX_NAMED)
        : named;
  }

  // ---- lookups and restarts

  private static String of(LookupFailure failure) {
    return switch (failure) {
      case LookupFailure.Thrown thrown -> thrown.message();
      case LookupFailure.Empty _ -> "the result is empty";
      case LookupFailure.TimedOut late when late.wasQueued() ->
          "it never began, because busy virtual threads hold all carrier threads. If a job or task"
              + " computes for long, set platform-threads";
      case LookupFailure.TimedOut late ->
          "a lookup has not returned within %d s".formatted(late.timeoutNanos() / Times.SECOND);
    };
  }

  public String warningOfHang(LookupFailure.TimedOut late) {
    return late.wasQueued()
        ? warningOf(late)
        : "A lookup of %s has not returned within %d s, so it is interrupted and retried. No cluster is bootstrapped until a lookup returns. Check the name service, or give the supplier a timeout."
            .formatted(list, late.timeoutNanos() / Times.SECOND);
  }

  public String warningOf(LookupFailure failure) {
    return "A running cluster keeps working, but this replica may be unable to join or bootstrap a cluster, because a lookup of %s has failed: %s"
        .formatted(list, of(failure));
  }

  public String warningOfDoubt(String successor) {
    return "This leader hands over to %s, because it cannot look up %s, and its pod may have been deleted by force. If so, stop this process."
        .formatted(successor, list);
  }

  /** A clause that follows "because". */
  public String of(RestartReason reason) {
    return switch (reason) {
      case RestartReason.Unlisted _ ->
          list
              + " no longer includes this replica's pod, which was deleted by force or has lost a"
              + " label";
      case RestartReason.UnboundFounder _ ->
          "an initial member of its cluster has not stored the member list, and has probably"
              + " stopped";
      case RestartReason.OtherCluster at ->
          "%s belongs to another cluster of this application, which has a leader. If both clusters had a leader, %s has omitted running processes for longer than replica-staleness"
              .formatted(at.address(), list);
      case RestartReason.ForeignLeader at ->
          "it had joined the cluster of another application: %s does not include the leader at %s, and that leader's replica list does not include this replica. Give each application its own group; stop all replicas of an application before you change its group. atLeastOnceWithin then repeats a finished run"
              .formatted(list, at.address());
      case RestartReason.Full _ -> "it was dropped from a cluster that has " + maximum();
      case RestartReason.MajorityLost _ ->
          "its cluster has lost the majority of its voters: they are gone from %s, or new processes answer at their addresses"
              .formatted(list);
    };
  }

  /** For a replica that has started again, and is no member yet. */
  public Explanation afterRestart(Explanation wait, RestartReason reason) {
    return wait.withMoreDetails(
        "This replica has restarted as a new member, because %s.".formatted(of(reason)));
  }

  // ---- risks

  public Caution of(Risk risk) {
    return switch (risk) {
      case Risk.UnlistedMember at ->
          new Caution(
              Caution.Kind.UNLISTED_MEMBER,
              "The member %s has been missing from %s for longer than replica-staleness. That is harmless if its process has ended. Otherwise the replica list is wrong, or that member belongs to another application and normally leaves."
                  .formatted(at.address(), list));
      case Risk.UnlistedByLeader at ->
          new Caution(
              Caution.Kind.UNLISTED_MEMBER,
              "This replica has been missing from the replica list of its leader, %s, for longer than replica-staleness. Either that list is wrong, or the leader belongs to another application and this replica normally leaves the cluster."
                  .formatted(at.address()));
      case Risk.SecondCluster at ->
          new Caution(
              Caution.Kind.SECOND_CLUSTER,
              "%s includes %s, which belongs to another cluster with a leader. Two leaders may be active. Give all replicas of this application the same replica list, and give other applications a different group. Stop all replicas of an application before you change its group. atLeastOnceWithin then repeats a finished run."
                  .formatted(list, at.address()));
      case Risk.NoSpareVoter few -> new Caution(Caution.Kind.NO_SPARE_VOTER, explain(few));
      case Risk.OneFailureDomain one -> new Caution(Caution.Kind.ONE_FAILURE_DOMAIN, explain(one));
      case Risk.SilentAddresses silent ->
          new Caution(
              Caution.Kind.SILENT_ADDRESS,
              waitingFor(silent.addresses(), silent.listSize(), /* mayStart= */ true)
                  .withMoreDetails(
                      "Until then, no new cluster can be bootstrapped if this one loses its"
                          + " majority."));
      case Risk.ClockDiffers at ->
          new Caution(
              Caution.Kind.CLOCKS_DIFFER,
              "The wall clock of %s is %d s %s this replica's. A new cluster takes its first term from the clocks, and a resource that checks fencing tokens refuses a term that is too low. Synchronize the clocks."
                  .formatted(
                      at.address(),
                      Math.round(Math.abs(at.offsetMillis()) / 1_000.0),
                      at.offsetMillis() > 0 ? "ahead of" : "behind"));
    };
  }

  private Explanation explain(Risk.NoSpareVoter risk) {
    String summary =
        switch (risk.running()) {
          case 1 -> "Only 1 replica is reachable.";
          case 2 -> "Only 2 replicas are reachable.";
          default ->
              "Only %d of %d voters are reachable.".formatted(risk.runningVoters(), risk.voters());
        };
    String remedy =
        Math.max(risk.running(), risk.listSize()) < FEWEST_WITH_SPARE
            ? "Run at least three replicas."
            : "Start the missing replicas.";
    if (risk.running() == 1 && risk.listSize() < settings.machine().minimumFounders()) {
      return new Explanation(
          summary,
          "A restart of this replica will leave no leader, because a new cluster needs %d replicas. Run at least three replicas, or set minimum-founders to 1 for as long as one replica is intended."
              .formatted(settings.machine().minimumFounders()));
    }
    return new Explanation(
        summary, "Another crash can leave the cluster without a leader. " + remedy);
  }

  private static Explanation explain(Risk.OneFailureDomain risk) {
    String voters = String.join(", ", risk.voters());
    return risk.isZone()
        ? new Explanation(
            "The voters %s are in one zone or on one node.".formatted(voters),
            "Losing that zone or node would leave the cluster without a leader. Spread the replicas"
                + " over at least three zones or nodes.")
        : new Explanation(
            "The voters %s are in one address range.".formatted(voters),
            "If that range is one node or zone, losing it would leave the cluster without a leader."
                + " Spread the replicas over at least three nodes or zones, or set their zones with"
                + " replica-zone.");
  }
}
