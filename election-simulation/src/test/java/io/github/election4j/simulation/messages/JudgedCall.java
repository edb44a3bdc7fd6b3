/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.NotLeaderException;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.MembersChange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * One call of {@code updateMembers}, {@code resign} or {@code transferTo}. Compares its result with
 * what the simulator has seen during the call: {@link Invariant#CALL_ENDS_TRULY}.
 */
final class JudgedCall {

  sealed interface Command {}

  record Update(List<Member> members) implements Command {}

  record Resign() implements Command {}

  record Transfer(String successor) implements Command {}

  /** The end of a call that has not thrown. */
  static final String RESULT = "result";

  private final InvariantChecker checker;
  private final NodeProcess process;
  private final Command command;
  private final Duration timeout;
  private final BooleanSupplier interrupted;
  private final long beganNanos;
  private final long term;

  /** Whether the process has led {@link #term} at every moment, with no reason to hand over. */
  private boolean undisturbed = true;

  /** Whether the members of an {@link Update} were on the process's disk at some moment. */
  private boolean stored;

  JudgedCall(
      InvariantChecker checker,
      NodeProcess process,
      Command command,
      Duration timeout,
      BooleanSupplier interrupted) {
    this.checker = checker;
    this.process = process;
    this.command = command;
    this.timeout = timeout;
    this.interrupted = interrupted;
    beganNanos = process.now();
    term = process.view().term();
    observe();
  }

  NodeProcess process() {
    return process;
  }

  /** Must be called whenever something happens during the call. */
  void observe() {
    undisturbed &= stillLeads() && !checker.mayHandOver(process.node().index(), process.view());
    if (!stored && command instanceof Update update) {
      stored =
          process
              .node()
              .store()
              .load()
              .filter(disk ->
                  MembersChange.areSame(update.members(), Configurations.of(disk.configuration())))
              .isPresent();
    }
  }

  /** Makes the call, and returns {@link #RESULT} or the name of its exception. Blocks. */
  String run(Election election) {
    String end = RESULT;
    try {
      switch (command) {
        case Update update -> returned(election.updateMembers(update.members(), timeout));
        case Resign _ -> returned(election.resign(timeout));
        case Transfer transfer -> returned(election.transferTo(transfer.successor(), timeout));
      }
    } catch (ElectionException
        | IllegalStateException
        | TimeoutException
        | InterruptedException thrown) {
      observe();
      require(isTrue(thrown), thrown);
      end = thrown.getClass().getSimpleName();
    }
    return end;
  }

  private void returned(List<Member> members) {
    observe();
    List<Member> inForce = Configurations.of(process.view().cluster().configuration());
    require(stored && members.equals(inForce), members);
  }

  private void returned(Leader next) {
    Optional<String> successor =
        command instanceof Transfer transfer ? Optional.of(transfer.successor()) : Optional.empty();
    boolean toItself = successor.equals(Optional.of(process.node().id()));
    require(
        checker.hasLed(next.id(), next.term())
            && (toItself ? next.term() == term : next.term() > term)
            && successor.map(next.id()::equals).orElse(true),
        next);
  }

  private boolean isTrue(Exception thrown) {
    NodeView view = process.view();
    Optional<Leader> next = view.leader().filter(leader -> leader.term() > term);
    return switch (thrown) {
      case NotLeaderException _ ->
          command instanceof Update ? !undisturbed : view.role() != Role.LEADER;
      case IllegalStateException _ -> view.isEnded();
      case InterruptedException _ -> interrupted.getAsBoolean();
      case TimeoutException _ -> process.now() - beganNanos >= timeout.toNanos();
      case ElectionException _ when command instanceof Update update ->
          update.members().stream().noneMatch(member -> member.voter() && member.priority() > 0);
      case ElectionException _ when command instanceof Transfer transfer ->
          stillLeads()
              || next.filter(leader -> !leader.id().equals(transfer.successor())).isPresent();
      default -> false;
    };
  }

  private boolean stillLeads() {
    return process.view().role() == Role.LEADER && process.view().term() == term;
  }

  private void require(boolean holds, Object end) {
    if (!holds) {
      throw new Violation(Invariant.CALL_ENDS_TRULY, "%s ends with %s".formatted(this, end));
    }
  }

  @Override
  public String toString() {
    return "%s on %s in term %d".formatted(command, process.node().id(), term);
  }
}
