/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.checks;

import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Effect.MembersOutcome;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.PeerRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares the configurations that leaders write with the requests that they were given: {@link
 * Invariant#CHANGED_AS_ASKED}, {@link Invariant#DONE_STAYS_DONE} and {@link
 * Invariant#OUTCOME_IS_TRUE}. The check follows each request itself, and never reads the list that
 * a machine wants or sends to its successor.
 */
public final class MemberRequests {

  private static final int ERA_BITS = 40;

  /**
   * A request that the leader of {@code term} has accepted. {@code number} orders the requests of
   * the whole cluster.
   */
  private record Request(int number, long term, List<Member> members) {}

  /** {@code wasCurrent} is false if a later leader had already changed the members. */
  private record Done(Request request, ConfigurationId configuration, boolean wasCurrent) {

    /**
     * A new leader holds a request back until the former leader's lease has ended. That request
     * takes effect after whatever the former leader reports meanwhile, even if it arrived first.
     */
    private boolean yieldsTo(Request other) {
      return other.number() >= request.number()
          || (wasCurrent && other.term() > configuration.term());
    }
  }

  /** The requests of one leadership. */
  private static final class Leadership {

    private Optional<Request> open = Optional.empty();

    /**
     * The requests that were open since the last write. A step may wait for the disk while a later
     * request replaces the request that caused the step.
     */
    private final List<Request> sinceLastWrite = new ArrayList<>();

    private final List<Request> all = new ArrayList<>();

    private void accept(Request request) {
      open = Optional.of(request);
      sinceLastWrite.add(request);
      all.add(request);
    }
  }

  /** A request that a process continues if it wins {@code term}. */
  private record Inherited(long term, Request request) {}

  private final Roster roster;
  private final Map<Long, Leadership> leaderships = new HashMap<>();

  /** By term, the request that was open when the leader sent its release. */
  private final Map<Long, Request> handedOver = new HashMap<>();

  private final Map<Integer, Inherited> inherited = new HashMap<>();

  /** For each configuration that a leader has written, the configuration that it replaced. */
  private final Map<ConfigurationId, ConfigurationId> parents = new HashMap<>();

  private Optional<Done> latestDone = Optional.empty();
  private ConfigurationId latestChange = ConfigurationId.NONE;
  private int requests;

  public MemberRequests(Roster roster) {
    this.roster = roster;
  }

  public void crashed(int node) {
    inherited.remove(node);
  }

  /** Whether the leader of {@code term} was asked for members among which it may not lead. */
  boolean wasAskedToLeave(String leader, long term) {
    return leadership(term).all.stream()
        .anyMatch(request ->
            request.members().stream()
                .noneMatch(
                    each -> each.id().equals(leader) && each.voter() && each.priority() > 0));
  }

  public void stepped(int node, Step step) {
    inherit(node, step);
    if (!step.led() && !step.leads() && !(step.input() instanceof Input.MembersProposed)) {
      return;
    }
    Leadership leadership =
        step.led() || step.leads()
            ? leadership((step.led() ? step.before() : step.after()).term())
            : new Leadership();
    List<MembersOutcome> outcomes = outcomesOf(step);
    if (step.input() instanceof Input.MembersProposed proposed && !removeRefusal(outcomes)) {
      leadership.accept(new Request(++requests, step.before().term(), proposed.members()));
    }
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.Persist persist && step.leads()) {
        Configuration before = step.after().cluster().configuration();
        writes(node, new MembersChange(before, persist.record().configuration()), leadership);
      } else if (effect instanceof Effect.Call call
          && call.request() instanceof PeerRequest.TimeoutNow handOver) {
        leadership.open.ifPresent(request -> handedOver.put(handOver.header().term(), request));
      }
    }
    outcomes.forEach(outcome -> reports(node, outcome, leadership, step));
    if (!step.leads() && leadership.open.isPresent()) {
      throw new Violation(
          Invariant.OUTCOME_IS_TRUE,
          "%s does not lead, and reports nothing for %s"
              .formatted(roster.id(node), leadership.open));
    }
  }

  /** A successor takes over the open request only in the term after the hand-over. */
  private void inherit(int node, Step step) {
    if (step.input() instanceof Input.RequestReceived received
        && received.request() instanceof PeerRequest.TimeoutNow handOver
        && step.after().role() == Role.CANDIDATE
        && step.after().term() > step.before().term()) {
      long term = handOver.header().term();
      Optional.ofNullable(handedOver.get(term))
          .ifPresent(request -> inherited.put(node, new Inherited(term + 1, request)));
    }
    if (step.leads() && !step.led()) {
      Optional.ofNullable(inherited.remove(node))
          .filter(change -> change.term() == step.after().term())
          .ifPresent(change -> leadership(change.term()).accept(change.request()));
    }
  }

  private static List<MembersOutcome> outcomesOf(Step step) {
    List<MembersOutcome> outcomes = new ArrayList<>();
    for (Effect effect : step.effects()) {
      if (effect instanceof Effect.MembersProgress progress
          && progress.outcome() != MembersOutcome.STEP_CONFIRMED) {
        outcomes.add(progress.outcome());
      }
    }
    return outcomes;
  }

  /** Removes the outcome that turns down the request of this step; false if there is none. */
  private static boolean removeRefusal(List<MembersOutcome> outcomes) {
    return outcomes.remove(MembersOutcome.REFUSED) || outcomes.remove(MembersOutcome.NOT_LEADER);
  }

  private void reports(int node, MembersOutcome outcome, Leadership leadership, Step step) {
    Configuration inForce = step.after().cluster().configuration();
    Optional<Request> open = leadership.open;
    boolean isTrue =
        open.isPresent()
            && switch (outcome) {
              case DONE -> MembersChange.areSame(open.get().members(), Configurations.of(inForce));
              case LEFT_TO_SUCCESSOR ->
                  !step.leads() && open.get().equals(handedOver.get(step.before().term()));
              // The successor may continue nevertheless, if only its reply was lost.
              case NOT_LEADER -> !step.leads();
              case REFUSED, STEP_CONFIRMED -> false;
            };
    if (!isTrue) {
      throw new Violation(
          Invariant.OUTCOME_IS_TRUE,
          "%s reports %s for %s, with %s".formatted(roster.id(node), outcome, open, inForce));
    }
    leadership.open = Optional.empty();
    if (outcome == MembersOutcome.DONE) {
      leadership.sinceLastWrite.clear();
      if (latestDone.filter(done -> done.configuration().isNewerThan(inForce.id())).isEmpty()) {
        boolean isCurrent = !latestChange.isNewerThan(inForce.id());
        latestDone = Optional.of(new Done(open.get(), inForce.id(), isCurrent));
      }
    }
  }

  private void writes(int node, MembersChange change, Leadership leadership) {
    ConfigurationId next = change.after().id();
    if (!next.isNewerThan(change.before().id())
        || parents.putIfAbsent(next, change.before().id()) != null) {
      return;
    }
    if (!change.isEmpty() && next.isNewerThan(latestChange)) {
      latestChange = next;
    }
    List<Request> reasons =
        leadership.sinceLastWrite.stream()
            .filter(request -> change.approaches(request.members()))
            .toList();
    leadership.sinceLastWrite.retainAll(leadership.open.stream().toList());
    latestDone
        .filter(done -> isLaterInSameEra(next, done.configuration()))
        .ifPresent(done -> requireKept(done, node, change, reasons));
    if (reasons.isEmpty() && !change.isEmpty()) {
      throw new Violation(
          Invariant.CHANGED_AS_ASKED,
          "%s writes %s, and is asked for %s".formatted(roster.id(node), change, leadership.open));
    }
  }

  private void requireKept(Done done, int node, MembersChange change, List<Request> reasons) {
    boolean undoes =
        change.departsFrom(done.request().members()) && reasons.stream().noneMatch(done::yieldsTo);
    if (undoes || !descendsFrom(done.configuration(), change.after().id())) {
      throw new Violation(
          Invariant.DONE_STAYS_DONE,
          "%s writes %s after %s".formatted(roster.id(node), change, done));
    }
  }

  private boolean descendsFrom(ConfigurationId ancestor, ConfigurationId id) {
    ConfigurationId each = id;
    while (each.isNewerThan(ancestor)) {
      each = parents.getOrDefault(each, ConfigurationId.NONE);
    }
    return each.equals(ancestor);
  }

  /** A recovery begins a new era, with the members that the operator has given. */
  private static boolean isLaterInSameEra(ConfigurationId id, ConfigurationId earlier) {
    return id.isNewerThan(earlier) && id.term() >> ERA_BITS == earlier.term() >> ERA_BITS;
  }

  private Leadership leadership(long term) {
    return leaderships.computeIfAbsent(term, any -> new Leadership());
  }
}
