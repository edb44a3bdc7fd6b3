/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.Member;
import io.github.election4j.cli.console.UsageException;
import io.github.election4j.cli.console.Values;
import io.github.election4j.cli.operator.Client.Answer;
import io.github.election4j.cli.operator.MembersEdit.Verb;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.ControlReply.Outcome;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest.UpdateMembersRequest;
import io.github.election4j.wire.MemberRole;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Sends a change of the members to one leader after the other, until it is complete. It requests
 * the {@link Removal} of a healthy voter only when the leader can do it at once, and withdraws the
 * request if it fails nevertheless.
 */
final class MembersChange {

  private static final Duration RETRY_DELAY = Duration.ofMillis(50);

  /** The interval for reading the configuration while the leader works. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  /** With less time left, no new attempt starts. */
  private static final Duration MIN_ATTEMPT_TIME = Duration.ofMillis(100);

  /** With less time left, a leader that is still working gets no further request. */
  private static final Duration MIN_REQUEST_TIMEOUT = Duration.ofSeconds(1);

  /** The longest request, after which the leader is searched anew. */
  private static final Duration MAX_REQUEST_TIMEOUT = Duration.ofSeconds(3);

  /** Of the last request, one part in so many is kept for the answer. */
  private static final int RESERVE = 10;

  /** A withdrawal is repeated if the configuration or the leader changes at that moment. */
  private static final int WITHDRAWAL_ATTEMPTS = 3;

  static final String NOT_ALLOWED = Values.word(Outcome.NOT_ALLOWED);

  static final String NOT_FINISHED = Values.word(Outcome.NOT_FINISHED);

  /** The outcomes after which another attempt may succeed. */
  static final Set<String> RETRYABLE =
      Set.of(
          Client.NO_LEADER,
          Client.NO_ANSWER,
          NOT_FINISHED,
          Values.word(Outcome.NOT_LEADER),
          Values.word(Outcome.OUTDATED));

  /**
   * What one of many groups shares with the others.
   *
   * @param rank gives the wanted members their priorities
   * @param votes whether the member to replace is a voter in some group. Where it is an observer,
   *     an interrupted command has then left it so
   * @param refusals the answer of each leader that takes no admin commands from this machine. It
   *     gets no further request, because it logs each refusal
   */
  record Batch(UnaryOperator<List<Member>> rank, boolean votes, Map<String, Answer> refusals) {}

  private final Optional<Batch> batch;
  private final Consumer<StatusReply> steps;
  private final Duration timeout;
  private long deadlineNanos;
  private MembersEdit command;
  private Client client;
  private List<Member> wanted = List.of();
  private boolean begun;
  private boolean allUnreachable;

  /** Whether a member that is to be added again must first be removed. */
  private boolean removing;

  /** The healthy voters that the latest request has kept, because it adds or moves others first. */
  private List<ConfigurationMember> postponed = List.of();

  /** The voters whose removal a leader may have accepted and not finished. */
  private List<ConfigurationMember> requested = List.of();

  /** Without a batch, {@code steps} receives the status of the leader at short intervals. */
  MembersChange(
      Client client, MembersEdit command, Optional<Batch> batch, Consumer<StatusReply> steps) {
    this.client = client;
    this.command = command;
    this.batch = batch;
    this.steps = steps;
    removing = command.readmits();
    timeout = client.timeout();
  }

  /** Blocks. After an interrupt, the leader still continues with the change. */
  Answer run() throws InterruptedException {
    Answer answer = attemptUntilDecided();
    if (!postponed.isEmpty() && answer.isDone()) {
      answer = attemptUntilDecided();
    }
    if (!postponed.isEmpty() && (answer.isDone() || RETRYABLE.contains(answer.outcome()))) {
      // The preparation is done twice only if another operator has undone it.
      answer =
          new Answer(
              answer.isDone() ? NOT_FINISHED : answer.outcome(),
              "%s; %s until you repeat the command"
                  .formatted(answer.detail(), Removal.keep(postponed)),
              answer.member());
    }
    if (removing && answer.isDone()) {
      removing = false;
      answer = attemptUntilDecided();
    }
    return requested.isEmpty() ? answer : withdraw(answer);
  }

  /**
   * A leader continues a change until it gets another one, so it is given one without a removal.
   */
  private Answer withdraw(Answer failure) throws InterruptedException {
    Client withdrawing = client.with(client.members(), MAX_REQUEST_TIMEOUT);
    for (int attempt = 0; attempt < WITHDRAWAL_ATTEMPTS; attempt++) {
      ClusterReport report = withdrawing.queryAll();
      Optional<Member> leader = report.namedLeader().map(named -> withAddress(named, report));
      Optional<StatusReply> status = withdrawing.queryLeader(leader);
      if (status.isEmpty()) {
        continue;
      }
      Configuration current = withAddresses(status.get().configuration(), report);
      List<ConfigurationMember> leavers = new Removal(current, wanted).leavers();
      if (leavers.isEmpty() && !removing) {
        return failure;
      }
      // A member that was removed only to be added again must not stay out.
      List<Member> members =
          leavers.isEmpty() ? command.from(current) : MembersEdit.membersOf(current);
      Answer answer =
          withdrawing.execute(leader.orElseThrow(), request(members, current, MIN_REQUEST_TIMEOUT));
      if (answer.isDone() && leavers.isEmpty()) {
        return answer;
      }
      if (leavers.isEmpty() && answer.outcome().equals(NOT_FINISHED)) {
        return failure;
      }
      if (answer.isDone() || answer.outcome().equals(NOT_FINISHED)) {
        return new Answer(
            failure.outcome(),
            "the membership change is not finished, so the removal of %s was withdrawn; the remaining voters need a majority and an eligible member: check election status --all, then repeat the command%s"
                .formatted(Removal.names(leavers), describeUnreachable()),
            failure.member());
      }
    }
    return new Answer(
        failure.outcome(),
        "%s; the removal of %s could not be withdrawn, and may still happen: to cancel it, run election members set with the members to keep"
            .formatted(failure.detail(), Removal.names(requested)),
        failure.member());
  }

  /**
   * Each call has the whole timeout, so a slow removal still leaves time to add the member again.
   */
  private Answer attemptUntilDecided() throws InterruptedException {
    deadlineNanos = System.nanoTime() + timeout.toNanos();
    client = client.with(client.members(), timeout);
    Answer answer = attempt();
    // The last answer of the leader explains more than a timeout of one more request.
    while (RETRYABLE.contains(answer.outcome())
        && !allUnreachable
        && remaining()
                .compareTo(
                    answer.outcome().equals(NOT_FINISHED) ? MIN_REQUEST_TIMEOUT : MIN_ATTEMPT_TIME)
            > 0) {
      new CountDownLatch(1).await(RETRY_DELAY.toNanos(), TimeUnit.NANOSECONDS);
      answer = attempt();
    }
    if (!begun || !RETRYABLE.contains(answer.outcome())) {
      return answer;
    }
    String more =
        answer.outcome().equals(NOT_FINISHED)
            ? describeUnreachable()
            : "; the change may be in progress: check election members list";
    return new Answer(answer.outcome(), answer.detail() + more, answer.member());
  }

  private Answer attempt() throws InterruptedException {
    ClusterReport report = client.queryAll();
    allUnreachable = report.replies().isEmpty() && !begun;
    Optional<Member> leader = report.namedLeader().map(named -> withAddress(named, report));
    if (leader.isPresent() && leader.get().address().isEmpty()) {
      String id = leader.get().id();
      return new Answer(
          NOT_ALLOWED,
          "member '%s' leads, but its address is unknown, because members hide addresses from other machines; add it with --member"
              .formatted(id),
          Optional.of(id));
    }
    Optional<StatusReply> status = client.queryLeader(leader);
    if (status.isEmpty()) {
      return Answer.noLeader(report);
    }
    if (batch.isEmpty()) {
      steps.accept(status.get());
    }
    return requestChange(
        MemberAnswer.reached(leader.orElseThrow(), status.get(), Duration.ZERO),
        withAddresses(status.get().configuration(), report));
  }

  /** Members hide addresses from other machines, but one on this machine may have revealed them. */
  private static Member withAddress(Member leader, ClusterReport report) {
    return report.replies().stream()
        .flatMap(reply -> reply.configuration().member(leader.id()).stream())
        .filter(known -> leader.address().isEmpty() && !known.address().isEmpty())
        .map(known -> Member.of(known.id(), known.address()))
        .findFirst()
        .orElse(leader);
  }

  private static Configuration withAddresses(Configuration current, ClusterReport report) {
    return Stream.concat(
            Stream.of(current), report.replies().stream().map(StatusReply::configuration))
        .filter(same -> same.id().equals(current.id()))
        .filter(same -> same.members().stream().noneMatch(member -> member.address().isEmpty()))
        .findFirst()
        .orElse(current);
  }

  private Answer requestChange(MemberAnswer found, Configuration current)
      throws InterruptedException {
    Member leader = found.member();
    UpdateMembersRequest request;
    Removal removal;
    try {
      if (!begun) {
        command.requireApplicable(current, batch.isPresent());
        if (batch.filter(Batch::votes).isEmpty()) {
          command.requireSameVote(current);
        }
        command = command.inheritingFrom(current);
        if (removing && batch.isPresent() && hasItsVote(leader, current)) {
          removing = false;
        }
      }
      Duration left = remaining();
      Duration limit = MAX_REQUEST_TIMEOUT.multipliedBy(2);
      List<Member> known = ClusterReport.known(client.members(), current);
      client = client.with(known, left.compareTo(limit) < 0 ? left : limit);
      // With set, a repeated request must treat the same members as new.
      wanted = begun && command.verb() == Verb.SET ? wanted : wantedAfter(current);
      removal = new Removal(current, wanted);
      MemberAnswer view =
          removal.leavers().isEmpty() ? found : found.withPeers(client.withSearchTimeout());
      Optional<List<Member>> preparation = removal.preparation(view);
      postponed = preparation.isPresent() ? removal.healthyLeavers(view) : List.of();
      Optional<String> obstacle = removal.obstacle(view);
      if (preparation.isEmpty() && obstacle.isPresent()) {
        return new Answer(NOT_FINISHED, obstacle.get(), Optional.of(leader.id()));
      }
      Duration requestTimeout =
          left.compareTo(MAX_REQUEST_TIMEOUT) < 0
              ? left.minus(left.dividedBy(RESERVE))
              : MAX_REQUEST_TIMEOUT;
      request = request(preparation.orElse(wanted), current, requestTimeout);
    } catch (IllegalArgumentException impossible) {
      return new Answer(
          Values.word(Outcome.INVALID),
          UsageException.describe(impossible),
          Optional.of(leader.id()));
    }
    Answer answer =
        batch.isPresent()
            ? executeUnlessRefused(leader, request, current, batch.get().refusals())
            : executeAndWatch(leader, request);
    begun |= !answer.outcome().equals(Values.word(Outcome.OUTDATED));
    if (answer.isDone()) {
      requested = List.of();
    } else if (postponed.isEmpty()
        && !removal.leavers().isEmpty()
        && RETRYABLE.contains(answer.outcome())) {
      requested = removal.leavers();
    }
    if (answer.isDone() && batch.isEmpty()) {
      // The last steps may be faster than the interval.
      client.queryLeader(client.queryAll().namedLeader()).ifPresent(steps);
    }
    return answer;
  }

  /**
   * Whether the member to add again votes already, as after an interrupted command. One that has
   * lost its disk reports another configuration, or the role of an observer.
   */
  private boolean hasItsVote(Member leader, Configuration current) throws InterruptedException {
    Member given = command.members().getFirst();
    return current
            .member(given.id())
            .filter(known -> known.voter() && known.isAt(given.address()))
            .isPresent()
        && MemberAnswer.query(given, client.withSearchTimeout())
            .status()
            .filter(own -> own.role() != MemberRole.OBSERVER)
            .filter(own -> own.configuration().id().equals(current.id()))
            .isPresent()
        && !MemberAnswer.queryWithPeers(leader, client.withSearchTimeout())
            .deniesVoteOf(given.id());
  }

  private List<Member> wantedAfter(Configuration current) {
    List<Member> members = command.from(current);
    if (removing) {
      return members.stream().filter(member -> !member.id().equals(command.id())).toList();
    }
    return batch.map(many -> many.rank().apply(members)).orElse(members);
  }

  private static UpdateMembersRequest request(
      List<Member> members, Configuration current, Duration requestTimeout) {
    return new UpdateMembersRequest(
        members.stream().map(MembersChange::toWire).toList(),
        current.id(),
        requestTimeout.toNanos());
  }

  private static ConfigurationMember toWire(Member member) {
    return new ConfigurationMember(
        member.id(),
        member.address(),
        member.priority(),
        member.voter(),
        ConfigurationMember.EXPECTED_IDENTITY);
  }

  /**
   * A refusal does not matter if the group has the wanted members. So a command that is run on each
   * machine in turn succeeds on the last one.
   */
  private Answer executeUnlessRefused(
      Member leader,
      UpdateMembersRequest request,
      Configuration current,
      Map<String, Answer> refusals)
      throws InterruptedException {
    Answer refusal = refusals.get(leader.id());
    Answer answer = refusal == null ? client.execute(leader, request) : refusal;
    if (!answer.outcome().equals(NOT_ALLOWED)) {
      return answer;
    }
    refusals.putIfAbsent(leader.id(), answer);
    return !removing && Set.copyOf(wanted).equals(Set.copyOf(MembersEdit.membersOf(current)))
        ? new Answer(
            Values.word(Outcome.DONE),
            "configuration %s has the requested members".formatted(current.id()),
            answer.member())
        : answer;
  }

  private Answer executeAndWatch(Member leader, UpdateMembersRequest request)
      throws InterruptedException {
    FutureTask<Answer> work = new FutureTask<>(() -> client.execute(leader, request));
    Thread.ofVirtual().name("change-members-" + leader.id()).start(work);
    while (true) {
      try {
        return work.get(POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException stillRunning) {
        client.queryLeader(Optional.of(leader)).ifPresent(steps);
      } catch (ExecutionException mistake) {
        throw new IllegalStateException(mistake.getCause());
      }
    }
  }

  private String describeUnreachable() throws InterruptedException {
    List<Member> members = wanted.stream().map(to -> Member.of(to.id(), to.address())).toList();
    List<String> unreachable =
        ClusterReport.query(client.with(members, Duration.ofSeconds(1)), false).unreachable();
    return unreachable.isEmpty() ? "" : "; no reply from " + String.join("; ", unreachable);
  }

  private Duration remaining() {
    return Duration.ofNanos(Math.max(1, deadlineNanos - System.nanoTime()));
  }
}
