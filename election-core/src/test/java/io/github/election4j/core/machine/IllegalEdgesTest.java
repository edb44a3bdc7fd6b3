/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.PeerRequest.Release;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tries every input in every state: nothing throws, and every change of role is allowed. */
class IllegalEdgesTest {

  private static final Set<Role> ENDS = EnumSet.of(Role.CLOSED, Role.FAILED);

  private static Map<String, Supplier<MachineDriver>> states() {
    Map<String, Supplier<MachineDriver>> states = new LinkedHashMap<>();
    states.put("new follower", () -> MachineDriver.of("a", "b", "c"));
    states.put("follower of b", () -> MachineDriver.following(3, "a", "b", "c"));
    states.put(
        "restarted follower", () -> MachineDriver.restarted(3, Optional.of("b"), "a", "b", "c"));
    states.put("witness", () -> MachineDriver.following(3, "a:0", "b", "c"));
    states.put("pre-candidate", () -> MachineDriver.of("a", "b", "c").untilPreCandidate());
    states.put("held pre-candidate", IllegalEdgesTest::held);
    states.put("candidate", () -> MachineDriver.campaigning("a", "b", "c"));
    states.put("leader", () -> MachineDriver.confirmed("a", "b", "c"));
    states.put("leader that waits", IllegalEdgesTest::waiting);
    states.put("leader that changes members", IllegalEdgesTest::changing);
    states.put("leader whose tasks end", () -> MachineDriver.resigning("a", "b", "c"));
    states.put("leader that has released", () -> MachineDriver.released("a", "b", "c"));
    states.put("leader alone", () -> MachineDriver.of("a"));
    states.put("observer", () -> MachineDriver.following(3, "a:observer", "b", "c"));
    states.put("closed", () -> ended(new Input.CloseRequested()));
    states.put("failed", () -> ended(new Input.Failed("the disk is full")));
    return states;
  }

  @Test
  @DisplayName(
      "The starting states of the exhaustive input test cover every role of the state machine")
  void everyRole() {
    Set<Role> roles = EnumSet.noneOf(Role.class);
    states().values().forEach(state -> roles.add(state.get().role()));

    assertEquals(EnumSet.allOf(Role.class), roles);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "No input makes the state machine throw an exception or make an illegal role transition")
  void noInputTakesAnIllegalEdge() {
    int tried = 0;
    for (Map.Entry<String, Supplier<MachineDriver>> state : states().entrySet()) {
      for (Input input : EveryInput.of(state.getValue().get())) {
        tryInput(state.getValue().get(), input, state.getKey() + " given " + input);
        tried++;
      }
    }

    assertTrue(tried > 1_000, "tried: " + tried);
  }

  private static void tryInput(MachineDriver machine, Input input, String where) {
    Role role = machine.role();
    Role before = role;
    long term = machine.term();

    List<Effect> effects = machine.step(input);

    for (ElectionEvent event : announced(effects)) {
      if (event instanceof ElectionEvent.RoleChanged change) {
        assertEquals(role, change.from(), where);
        assertTrue(Transitions.isAllowed(change.from(), change.to()), where);
        role = change.to();
      }
    }
    assertEquals(role, machine.role(), where);
    assertEquals(
        before == Role.FAILED || mayFail(input, before), machine.role() == Role.FAILED, where);
    assertTrue(input instanceof Input.Failed || machine.term() >= term, where);
    checkAnswers(effects, input, where);
  }

  /** Only a second {@code Started} or a disk failure may fail a node. A message never does. */
  private static boolean mayFail(Input input, Role before) {
    return before != Role.CLOSED
        && (input instanceof Input.Started || input instanceof Input.Failed);
  }

  private static void checkAnswers(List<Effect> effects, Input input, String where) {
    long answers = effects.stream().filter(Effect.Respond.class::isInstance).count();
    assertEquals(input instanceof Input.RequestReceived ? 1 : 0, answers, where);
    boolean answered = false;
    for (Effect effect : effects) {
      assertFalse(answered && effect instanceof Effect.Persist, where + ": answered, then wrote");
      answered |= effect instanceof Effect.Respond;
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A closed or failed node does nothing except reply that it is unavailable or not the leader")
  void endedNodesOnlyAnswer() {
    for (Input end : List.of(new Input.CloseRequested(), new Input.Failed("the disk is full"))) {
      for (Input input : EveryInput.of(ended(end))) {
        MachineDriver machine = ended(end);
        NodeView before = machine.view();

        List<Effect> effects = machine.step(input);

        assertEquals(before, machine.view());
        for (Effect effect : effects) {
          assertTrue(isAllowedAtTheEnd(effect), "%s gave %s".formatted(input, effect));
        }
        assertTrue(effects.size() < 2, input + " gave " + effects);
      }
    }
  }

  private static boolean isAllowedAtTheEnd(Effect effect) {
    return switch (effect) {
      case Effect.Respond respond -> respond.reply().header().verdict() == Verdict.UNAVAILABLE;
      case Effect.HandOverEnded ended -> ended.outcome() == Effect.HandOverOutcome.NOT_LEADER;
      case Effect.MembersProgress progress ->
          progress.outcome() == Effect.MembersOutcome.NOT_LEADER;
      default -> false;
    };
  }

  @Test
  @DisplayName("Transitions.isAllowed() accepts exactly the expected transitions between roles")
  void allowedEdges() {
    Set<String> allowed = new TreeSet<>();
    for (Role from : Role.values()) {
      for (Role to : Role.values()) {
        if (Transitions.isAllowed(from, to)) {
          allowed.add(from + "->" + to);
        }
      }
    }

    Set<String> expected =
        new TreeSet<>(
            List.of(
                "FOLLOWER->PRE_CANDIDATE",
                "FOLLOWER->CANDIDATE",
                "FOLLOWER->OBSERVER",
                "PRE_CANDIDATE->FOLLOWER",
                "PRE_CANDIDATE->CANDIDATE",
                "PRE_CANDIDATE->OBSERVER",
                "CANDIDATE->FOLLOWER",
                "CANDIDATE->PRE_CANDIDATE",
                "CANDIDATE->LEADER",
                "CANDIDATE->OBSERVER",
                "LEADER->FOLLOWER",
                "LEADER->OBSERVER",
                "OBSERVER->FOLLOWER"));
    for (Role from : EnumSet.complementOf(EnumSet.copyOf(ENDS))) {
      ENDS.forEach(end -> expected.add(from + "->" + end));
    }
    assertEquals(expected, allowed);
  }

  @Test
  @DisplayName("An illegal role transition throws an exception whose message contains both roles")
  void illegalEdgesFail() {
    for (Role from : Role.values()) {
      for (Role to : Role.values()) {
        if (!Transitions.isAllowed(from, to)) {
          Invariants.BrokenException broken =
              assertThrows(
                  Invariants.BrokenException.class, () -> Transitions.check(from, to, "a test"));
          assertTrue(broken.reason().contains(from + " cannot become " + to), broken.reason());
        }
      }
    }
  }

  // ---- states

  private static MachineDriver held() {
    MachineDriver machine = MachineDriver.of("a", "b", "c").untilPreCandidate();
    machine.askPreVote("b", 1);
    return machine;
  }

  private static MachineDriver waiting() {
    MachineDriver machine = MachineDriver.campaigning("a", "b", "c");
    machine.grantVote("b", 100);
    return machine;
  }

  private static MachineDriver changing() {
    MachineDriver machine = MachineDriver.confirmed("a", "b", "c");
    machine.step(new Input.MembersProposed(MachineDriver.membersOf("a", "b")));
    return machine;
  }

  private static MachineDriver ended(Input end) {
    MachineDriver machine = MachineDriver.following(3, "a", "b", "c");
    machine.heartbeat("b", 3);
    machine.step(end);
    return machine;
  }

  private static List<ElectionEvent> announced(List<Effect> effects) {
    List<ElectionEvent> events = new ArrayList<>();
    for (Effect effect : effects) {
      if (effect instanceof Effect.Announce announce) {
        events.add(announce.event());
      }
    }
    return events;
  }

  /** Every input that a machine can be given, in its present state: sensible, late or absurd. */
  static final class EveryInput {

    private static final List<String> SENDERS = List.of("b", "c", "x", "a");
    private static final List<Long> TERMS_AHEAD = List.of(-1L, 0L, 1L, 7L);

    private static final List<Verdict> VERDICTS =
        List.of(Verdict.GRANTED, Verdict.STALE_TERM, Verdict.LEADER_ALIVE, Verdict.NOT_A_MEMBER);

    private final MachineDriver machine;
    private final List<Input> inputs = new ArrayList<>();

    private EveryInput(MachineDriver machine) {
      this.machine = machine;
    }

    static List<Input> of(MachineDriver machine) {
      EveryInput every = new EveryInput(machine);
      every.addRequests();
      every.addReplies();
      every.addFailures();
      every.addCommands();
      return every.inputs;
    }

    // ---- requests

    private void addRequests() {
      for (String sender : SENDERS) {
        for (long ahead : TERMS_AHEAD) {
          long term = Math.max(0, machine.term() + ahead);
          for (PeerRequest request : requests(machine.header(sender, term))) {
            inputs.add(new Input.RequestReceived(1, request, Input.Caller.UNKNOWN));
          }
        }
      }
    }

    private List<PeerRequest> requests(RequestHeader header) {
      String sender = header.sender().id();
      return List.of(
          new PeerRequest.PreVoteRequest(header, header.term() + 1, machine.configuration()),
          new PeerRequest.VoteRequest(header, machine.configuration(), 1, Optional.empty()),
          new PeerRequest.VoteRequest(
              header,
              machine.configuration(),
              1,
              Optional.of(new Release(sender, Math.max(0, header.term() - 1)))),
          new PeerRequest.Heartbeat(header, 1, machine.configurationId(), Optional.empty()),
          new PeerRequest.TimeoutNow(header, new Release(sender, header.term()), Optional.empty()));
    }

    // ---- replies

    private void addReplies() {
      for (PeerRequest request : ownRequests()) {
        for (String sender : SENDERS) {
          for (long ahead : TERMS_AHEAD) {
            for (Verdict verdict : VERDICTS) {
              ReplyHeader header =
                  new ReplyHeader(
                      machine.peer(sender),
                      Math.max(0, machine.term() + ahead),
                      request.header().round(),
                      verdict,
                      Hints.NONE);
              inputs.add(new Input.ReplyReceived(sender, request, reply(request, header)));
            }
          }
        }
      }
    }

    /** The requests that the machine has sent, and some that it has not. */
    private List<PeerRequest> ownRequests() {
      Sender self = machine.machine().sender();
      List<PeerRequest> all =
          new ArrayList<>(requests(new RequestHeader(self, machine.term(), 99)));
      for (Effect.Call call : machine.effects(Effect.Call.class)) {
        all.add(call.request());
      }
      return all;
    }

    private PeerReply reply(PeerRequest request, ReplyHeader header) {
      return switch (request) {
        case PeerRequest.PreVoteRequest _ -> new PeerReply.PreVoteReply(header);
        case PeerRequest.VoteRequest _ -> new PeerReply.VoteReply(header, 5);
        case PeerRequest.Heartbeat _ ->
            new PeerReply.HeartbeatReply(header, machine.configurationId());
        case PeerRequest.TimeoutNow _ -> new PeerReply.TimeoutNowReply(header);
      };
    }

    private void addFailures() {
      for (PeerRequest request : ownRequests()) {
        for (String sender : SENDERS) {
          inputs.add(new Input.CallFailed(sender, request));
        }
      }
      SENDERS.forEach(sender -> inputs.add(new Input.PeerSuspected(sender)));
      SENDERS.forEach(sender -> inputs.add(new Input.ProcessDead(sender, 1)));
      inputs.add(new Input.ClockJumped(60_000_000_000L));
      inputs.add(new Input.LeaseExpired(machine.term()));
      inputs.add(new Input.LeaseRenewed(machine.term(), machine.nowNanos() + 100_000_000L));
      inputs.add(new Input.Failed("the disk is full"));
    }

    // ---- commands and timers

    private void addCommands() {
      inputs.add(new Input.Started());
      inputs.add(new Input.TimerFired());
      inputs.add(new Input.ResignRequested(Optional.empty()));
      SENDERS.forEach(sender -> inputs.add(new Input.ResignRequested(Optional.of(sender))));
      for (long ahead : TERMS_AHEAD) {
        inputs.add(new Input.TasksEnded(machine.term() + ahead));
        inputs.add(new Input.TasksOverran(machine.term() + ahead));
      }
      inputs.add(new Input.MembersProposed(List.of()));
      inputs.add(new Input.MembersProposed(MachineDriver.membersOf("a", "b")));
      inputs.add(new Input.MembersProposed(MachineDriver.membersOf("b", "c", "d:observer")));
      inputs.add(new Input.FoundersDiscovered(MachineDriver.membersOf("a", "b")));
      inputs.add(new Input.ResetRequested());
      inputs.add(new Input.CloseRequested());
    }
  }
}
