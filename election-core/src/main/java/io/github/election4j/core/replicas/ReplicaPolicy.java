/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeStatus;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The policy of one replica. The caller reports lookups and inquiries, and calls {@link #review}
 * after each of them, after each change of the machine's role, leader, members or eligibility, and
 * after the delay that the last review has named. Not thread-safe.
 */
public final class ReplicaPolicy {

  private static final long LOOKUP_INTERVAL_NANOS = 1_000_000_000;

  /** The delay between reviews without a leader. */
  private static final long SEARCHING_NANOS = 250_000_000;

  /** The delay while the members change, because no review follows the reply that allows a step. */
  private static final long CHANGING_NANOS = 20_000_000;

  /** A list of founders that has not elected by then is dropped. One of them has probably ended. */
  private static final long MAX_PROPOSAL_NANOS = 10_000_000_000L;

  private final AddressBook book;
  private final ReplicaBootstrap bootstrap;
  private final Inquiries inquiries;
  private final String listName;

  /**
   * How long a replica must have been without a cluster before it reports {@code EMPTY}. Safety: it
   * covers the staleness, and the longest lease that the leader of an ended cluster may have shown.
   */
  private final long emptyAfterNanos;

  private final Since<Long> identity = new Since<>();
  private final Since<Boolean> leaderless = new Since<>();
  private final Since<Long> origin = new Since<>();
  private final Since<Boolean> leadsIneligible = new Since<>();
  private final Since<String> leader = new Since<>();

  private MemberChoice members;
  private long membersTerm;
  private boolean leaving;
  private boolean lookupInFlight;
  private OptionalLong lookupStartedNanos = OptionalLong.empty();
  private Optional<String> lookupFailure = Optional.empty();

  /** Why this replica must start again, once it neither leads nor runs a task. */
  private Optional<String> restartReason = Optional.empty();

  /** A value, and since when it has been the same. */
  private static final class Since<T> {
    private Optional<T> value = Optional.empty();
    private long nanos;

    /** Returns whether the value has changed. */
    boolean update(T next, long nowNanos) {
      boolean changed = !value.equals(Optional.of(next));
      if (changed) {
        value = Optional.of(next);
        nanos = nowNanos;
      }
      return changed;
    }
  }

  /** {@code listName} is what messages call the list. */
  public ReplicaPolicy(
      Member self, String listName, long stalenessNanos, MachineSettings settings) {
    this.listName = listName;

    // A clock that runs fast would shorten the wait.
    long longest = Math.max(stalenessNanos, settings.maxPromiseNanos());
    emptyAfterNanos = (long) (longest * (1 + settings.maxClockDrift()));
    book = new AddressBook(self, stalenessNanos, emptyAfterNanos);
    bootstrap = new ReplicaBootstrap(book, emptyAfterNanos);
    inquiries = new Inquiries(book);
    members = new MemberChoice(book);
  }

  // ---- inputs

  /** The lookup in flight has returned these replicas. */
  public void onListed(List<Member> listed, long nowNanos) {
    lookupInFlight = false;
    lookupFailure = listed.isEmpty() ? Optional.of("it is empty") : Optional.empty();
    book.onListed(listed, lookupStartedNanos.orElseThrow(), nowNanos);
  }

  public void onLookupFailed(String reason) {
    lookupInFlight = false;
    lookupFailure = Optional.of(reason);
  }

  /** An inquiry has ended, with a reply or without. */
  public void onResult(Member peer, Optional<PeerReply> reply, long nowNanos) {
    Optional<Report> report =
        reply.filter(each -> each.header().sender().id().equals(peer.id())).flatMap(Report::decode);
    book.of(peer).onResult(report, nowNanos);
  }

  /** Notes the caller of an inquiry, and returns the reply. */
  public PeerReply onInquiry(Inquiry inquiry, long round, NodeStatus status, long nowNanos) {
    observe(status, nowNanos);
    if (!inquiry.caller().id().equals(book.self().id())) {
      book.onInquiry(inquiry, nowNanos);
    }
    Configuration current = status.configuration();
    boolean full =
        status.leading().isPresent()
            && current.members().size() >= MemberChoice.MAX_MEMBERS
            && !current.names(inquiry.caller().id());
    return report(status, full, nowNanos).encode(status.sender(), round);
  }

  /** The member's close has begun. */
  public void leave() {
    leaving = true;
    book.all().forEach(Address::askSoon);
  }

  private Report report(NodeStatus status, boolean full, long nowNanos) {
    Report.State state;
    if (leaving) {
      state = Report.State.LEAVING;
    } else if (status.hasCluster()) {
      state = full ? Report.State.FULL : Report.State.IN_CLUSTER;
    } else {
      state = isYoung(nowNanos) ? Report.State.STARTING : Report.State.EMPTY;
    }
    return new Report(
        status.sender().identity(),
        state,
        status.eligible(),
        status.term(),
        status.hasCluster() ? status.configuration().origin() : Configuration.UNKNOWN_ORIGIN,
        leaderOf(status));
  }

  private boolean isYoung(long nowNanos) {
    return nowNanos - identity.nanos < emptyAfterNanos;
  }

  /** A leader that the configuration lacks has no known address. */
  private static Optional<Member> leaderOf(NodeStatus status) {
    return status
        .leader()
        .filter(each -> !each.address().isEmpty())
        .map(each -> Member.of(each.id(), each.address()));
  }

  private void observe(NodeStatus status, long nowNanos) {
    if (identity.update(status.sender().identity(), nowNanos)) {
      restartReason = Optional.empty();
    }
    origin.update(status.configuration().origin(), nowNanos);
    leaderless.update(status.hasCluster() && status.leader().isEmpty(), nowNanos);
    leadsIneligible.update(status.leading().isPresent() && !status.eligible(), nowNanos);
    if (leader.update(
            status.leader().map(each -> each.id() + " " + each.term()).orElse(""), nowNanos)
        && leaving) {
      book.all().forEach(Address::askSoon);
    }
  }

  // ---- reviews

  /** Decides what to do now. */
  public Decision review(NodeStatus status, boolean tasksRunning, long nowNanos) {
    observe(status, nowNanos);
    book.forgetUnused(status.configuration(), nowNanos);
    // ReplicaBootstrap treats this replica as it does the others.
    book.self().onResult(Optional.of(report(status, false, nowNanos)), nowNanos);
    if (restartReason.isEmpty() && !leaving) {
      restartReason = reasonToRestart(status, nowNanos);
    }
    List<Decision.Action> actions = new ArrayList<>();
    updateCaretaker(status, actions, nowNanos);
    OptionalLong delayNanos;
    if (status.leading().isPresent()) {
      delayNanos = OptionalLong.of(lead(status, actions, nowNanos));
    } else if (status.leader().isPresent()
        && status.isMember()
        && !leaving
        && restartReason.isEmpty()) {
      delayNanos = OptionalLong.empty();
    } else {
      search(status, actions, nowNanos);
      restartIfDue(status, tasksRunning, actions, nowNanos);
      delayNanos = OptionalLong.of(SEARCHING_NANOS);
    }
    return new Decision(
        actions,
        delayNanos,
        leaving && (hasLeft(status) || isAbandoned(status, nowNanos)),
        progress(status, nowNanos));
  }

  /** Keeps the members, and returns the delay until the next review. */
  private long lead(NodeStatus status, List<Decision.Action> actions, long nowNanos) {
    if (membersTerm != status.term()) {
      membersTerm = status.term();
      members = new MemberChoice(book);
    }
    lookUp(LOOKUP_INTERVAL_NANOS, actions, nowNanos);
    ask(inquiries.ofLeader(status, nowNanos), status, actions, nowNanos);
    List<ConfigurationMember> wanted = members.choose(status, leaving, nowNanos);
    boolean differs = !wanted.equals(status.configuration().members());
    NodeStatus.Leading leading = status.leading().orElseThrow();
    // A choice from the configuration before the staged one would undo that, again and again.
    if ((differs || leading.changing()) && !leading.staging()) {
      actions.add(new Decision.Submit(new Input.MembersChosen(wanted)));
    }
    if (restartReason.isPresent()
        || (!status.eligible()
            && (leading.canHandOver() || !isNeededAsLeader(status, wanted, nowNanos)))) {
      actions.add(new Decision.Submit(new Input.ResignRequested(Optional.empty())));
    }
    return differs || !status.eligible() || members.awaitsReply(status, nowNanos)
        ? CHANGING_NANOS
        : LOOKUP_INTERVAL_NANOS;
  }

  /**
   * Whether an ineligible leader without a successor leads on. A caretaker does while it is called.
   * Any other does only until the other voters are as wanted, and not for long, because its tasks
   * run.
   */
  private boolean isNeededAsLeader(
      NodeStatus status, List<ConfigurationMember> wanted, long nowNanos) {
    String self = status.sender().id();
    boolean othersChange =
        !wanted.stream()
            .filter(each -> !each.id().equals(self))
            .toList()
            .equals(
                status.configuration().members().stream()
                    .filter(each -> !each.id().equals(self))
                    .toList());
    boolean early = nowNanos - leadsIneligible.nanos < status.timing().maxElectionNanos();
    return status.leading().orElseThrow().active()
        ? early && (othersChange || members.awaitsReply(status, nowNanos))
        : early || status.caretakerWanted() || othersChange;
  }

  /** Looks for a leader, or for the others to bootstrap a cluster with. */
  private void search(NodeStatus status, List<Decision.Action> actions, long nowNanos) {
    Optional<Address> known = leaderOf(status).or(() -> reportedLeader(nowNanos)).map(book::of);
    if (known.isPresent()) {
      ask(inquiries.of(List.of(known.get()), nowNanos), status, actions, nowNanos);
    }
    // Most elections are over sooner, and must not be slowed down.
    if (status.hasCluster()
        && !leaving
        && status.leader().isEmpty()
        && !isLeaderlessForLong(status, nowNanos)) {
      return;
    }
    boolean proposer = !status.hasCluster() && !leaving && bootstrap.isProposer();
    lookUp(
        proposer && bootstrap.needsLookup(nowNanos) ? 0 : LOOKUP_INTERVAL_NANOS, actions, nowNanos);
    if (status.hasCluster() && status.leader().isEmpty()) {
      ask(
          inquiries.of(LostMajority.needed(status).stream().map(book::of).toList(), nowNanos),
          status,
          actions,
          nowNanos);
    }
    if (known.isEmpty()) {
      ask(
          proposer ? inquiries.of(book.listed(), nowNanos) : inquiries.ofSearch(nowNanos),
          status,
          actions,
          nowNanos);
    }
    if (!status.hasCluster()) {
      propose(status, proposer, actions, nowNanos);
    }
  }

  private void propose(
      NodeStatus status, boolean proposer, List<Decision.Action> actions, long nowNanos) {
    List<ConfigurationMember> founders = proposer ? bootstrap.founders(nowNanos) : List.of();
    if (!founders.isEmpty()) {
      actions.add(new Decision.Submit(new Input.FoundersChosen(founders)));
    } else if (status.isBootstrapping() && nowNanos - origin.nanos > MAX_PROPOSAL_NANOS) {
      actions.add(new Decision.Submit(new Input.FoundersChosen(List.of())));
    }
  }

  private boolean isLeaderlessForLong(NodeStatus status, long nowNanos) {
    return leaderless.value.orElse(false)
        && nowNanos - leaderless.nanos >= status.timing().maxElectionNanos();
  }

  /** The leader of the highest term that another process has just named. */
  private Optional<Member> reportedLeader(long nowNanos) {
    return book.others()
        .flatMap(address -> address.freshReport(nowNanos).stream())
        .filter(
            report ->
                report.leader().filter(each -> !each.id().equals(book.self().id())).isPresent())
        .max(Comparator.comparingLong(Report::term))
        .flatMap(Report::leader);
  }

  private void lookUp(long intervalNanos, List<Decision.Action> actions, long nowNanos) {
    long minNanos = Math.max(intervalNanos, CHANGING_NANOS);
    if (!lookupInFlight
        && (lookupStartedNanos.isEmpty()
            || nowNanos - lookupStartedNanos.getAsLong() >= minNanos)) {
      lookupInFlight = true;
      lookupStartedNanos = OptionalLong.of(nowNanos);
      actions.add(new Decision.LookUp());
    }
  }

  /** A young process cannot know yet whether it is listed. */
  private void ask(
      List<Address> addresses, NodeStatus status, List<Decision.Action> actions, long nowNanos) {
    boolean listed = book.self().isListed() || book.lookupNanos().isEmpty() || isYoung(nowNanos);
    Inquiry inquiry =
        new Inquiry(
            book.self().member, status.sender().identity(), status.eligible(), listed && !leaving);
    addresses.forEach(
        each -> actions.add(new Decision.Ask(each.member, inquiry.encode(status.sender()))));
  }

  /** An ineligible voter campaigns while a caller is eligible, or wants to join or to leave. */
  private void updateCaretaker(NodeStatus status, List<Decision.Action> actions, long nowNanos) {
    Configuration current = status.configuration();
    boolean called =
        book.others()
            .flatMap(address -> address.freshInquiry(nowNanos).stream())
            .anyMatch(inquiry -> inquiry.eligible() || inquiry.wantsChangeOf(current));
    boolean wanted =
        !status.eligible()
            && called
            && (isLeaderlessForLong(status, nowNanos)
                || (status.caretakerWanted() && status.leading().isPresent()));
    if (wanted != status.caretakerWanted()) {
      actions.add(new Decision.Submit(new Input.CaretakerWanted(wanted)));
    }
  }

  // ---- starting again, and leaving

  private Optional<String> reasonToRestart(NodeStatus status, long nowNanos) {
    if (!status.hasCluster()) {
      return Optional.empty();
    }
    // A first leader needs every founder to become active, and cannot drop one before that.
    // The voters keep confirming it, so only its restart ends the wait.
    if (status.isBootstrapping()
        && status.leading().filter(leading -> !leading.active()).isPresent()
        && nowNanos - leader.nanos > MemberChoice.silenceNanos(status)) {
      return Optional.of(
          "a founder of its cluster has not stored the members, and has probably ended");
    }
    Configuration ours = status.configuration();
    boolean searching = isLeaderlessForLong(status, nowNanos);
    boolean reported = false;
    for (Address address : book.others().toList()) {
      Optional<Report> led =
          address.freshReport(nowNanos).filter(report -> report.leader().isPresent());
      if (led.isPresent()
          && led.get().hasOtherCluster(ours)
          && (searching || led.get().term() > status.term())) {
        return Optional.of(
            "%s belongs to another cluster of this group, which has a leader. If both had one, %s has omitted running processes for longer than the staleness"
                .formatted(address.member.address(), listName));
      }
      // The stale configuration names this replica, so progress() would not report the limit.
      if (searching
          && address
              .reportAfter(leaderless.nanos)
              .filter(report -> report.state() == Report.State.FULL)
              .isPresent()) {
        return Optional.of(
            "it was dropped from a cluster that has the maximum of %d members"
                .formatted(MemberChoice.MAX_MEMBERS));
      }
      reported |= led.isPresent();
    }
    return searching && !reported && LostMajority.isLost(status, book, leaderless.nanos, nowNanos)
        ? Optional.of(
            "its cluster has lost the majority of its voters: they are gone from %s, or new processes answer at their addresses"
                .formatted(listName))
        : Optional.empty();
  }

  /** A task that overruns its grace is not waited for, as in any other change of leader. */
  private void restartIfDue(
      NodeStatus status, boolean tasksRunning, List<Decision.Action> actions, long nowNanos) {
    boolean waits = tasksRunning && nowNanos - leader.nanos < status.timing().handOverNanos();
    if (restartReason.isPresent() && !waits) {
      actions.add(new Decision.Restart(restartReason.get()));
    }
  }

  /**
   * An observer waits only for a leader that it hears. A voter without one may be needed to elect
   * it.
   */
  private static boolean hasLeft(NodeStatus status) {
    Configuration current = status.configuration();
    boolean needed = current.isVoter(status.sender().id()) || status.leader().isPresent();
    return status.leading().isEmpty()
        && (!(status.hasCluster() || status.isBootstrapping())
            || !status.isMember()
            || !needed
            || current.members().size() == 1);
  }

  /** Whether nobody that could need this member's vote has called, as when all close together. */
  private boolean isAbandoned(NodeStatus status, long nowNanos) {
    return leaderless.value.orElse(false)
        && nowNanos - leaderless.nanos > MemberChoice.silenceNanos(status)
        && book.others()
            .flatMap(address -> address.freshInquiry(nowNanos).stream())
            .noneMatch(Inquiry::wantsMembership);
  }

  private String progress(NodeStatus status, long nowNanos) {
    if (leaving || (status.isMember() && status.hasCluster())) {
      return "";
    }
    Optional<Member> known = leaderOf(status).or(() -> reportedLeader(nowNanos));
    if (known.isPresent()) {
      boolean full =
          book.of(known.get())
              .report()
              .filter(report -> report.state() == Report.State.FULL)
              .isPresent();
      return full
          ? "This replica stays out, because the cluster of %s has the maximum of %d members. Run fewer replicas."
              .formatted(known.get().address(), MemberChoice.MAX_MEMBERS)
          : "This replica waits to be admitted by the leader at %s, whose list must name %s."
              .formatted(known.get().address(), book.self().member.address());
    }
    if (lookupFailure.isPresent()) {
      return "This replica has found no cluster, and cannot use %s: %s."
          .formatted(listName, lookupFailure.get());
    }
    return "This replica has found no leader among the addresses of %s. To bootstrap a cluster it waits %s."
        .formatted(listName, bootstrap.obstacle(nowNanos).orElse("for the first election"));
  }
}
