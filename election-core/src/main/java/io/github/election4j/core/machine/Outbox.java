/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Role;
import io.github.election4j.core.machine.DurableState.Parts;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the effects of a step in order. An effect that depends on an unfinished write of the
 * vote record is held back until that write completes.
 */
final class Outbox {

  /**
   * Limits the number of held effects while the disk is stalled. Once the limit is reached, further
   * requests are refused.
   */
  private static final int MAX_HELD = 1_024;

  private final DurableState durable;
  private final List<Effect> effects = new ArrayList<>();

  /** The effects that wait for the disk, in order. */
  private List<Held> held = List.of();

  /** An effect, and the number of writes that must complete before it is released. */
  private record Held(Effect effect, int writes) {}

  Outbox(DurableState durable) {
    this.durable = durable;
  }

  /**
   * Adds an effect to this step, or holds the effect until the state that it depends on is durable.
   * No other method decides whether an effect waits for the disk (Raft, figure 2: "updated on
   * stable storage before responding to RPCs").
   */
  void add(Effect effect) {
    if (effect instanceof Effect.Respond respond && held.size() >= MAX_HELD) {
      refuse(respond);
      return;
    }
    int writes = durable.writesUntil(dependsOn(effect));
    if (writes == 0) {
      effects.add(effect);
    } else {
      hold(effect, writes);
    }
  }

  /**
   * Publishes the loss of leadership without waiting for the disk. Safety: all held views are
   * dropped, because publishing an older view afterwards could make the lease appear valid again.
   */
  void publishNow(NodeView view) {
    held = held.stream().filter(each -> !(each.effect instanceof Effect.Publish)).toList();
    effects.add(new Effect.Publish(view));
  }

  private Parts dependsOn(Effect effect) {
    return switch (effect) {
      case Effect.Respond respond -> dependsOn(respond.reply());
      // Safety: a vote request need not wait until the term and vote are durable. A crash could
      // lose only the candidate's own vote, which the candidate does not count before it is
      // durable.
      case Effect.Call call when call.request() instanceof PeerRequest.VoteRequest vote ->
          hasDurableIncarnation(vote) ? Parts.NONE : Parts.BALLOT;
      // The leadership has ended whether or not the write succeeds, so the event does not wait.
      case Effect.Announce announce when announce.event() instanceof ElectionEvent.LeadershipLost ->
          Parts.NONE;
      // The Started event need not wait: it is the first event, and reports only loaded state.
      case Effect.Announce announce when announce.event() instanceof ElectionEvent.Started ->
          Parts.NONE;
      case Effect.Announce announce when announce.event() instanceof ElectionEvent.MembersChanged ->
          Parts.BALLOT_AND_CONFIGURATION;
      // These effects reveal the term, so they wait until the term is durable. Otherwise this node
      // could restart in a lower term than others have already seen.
      case Effect.Call _ -> Parts.BALLOT;
      case Effect.CallNonMember _ -> Parts.BALLOT;
      case Effect.Announce _ -> Parts.BALLOT;
      case Effect.Publish _ -> Parts.BALLOT;
      case Effect.HandOverEnded _ -> Parts.NONE;
      case Effect.MembersProgress _ -> Parts.NONE;
      case Effect.Persist _ -> Parts.NONE;
      case Effect.ArmTimer _ -> Parts.NONE;
      case Effect.EndTasks _ -> Parts.NONE;
      case Effect.StopRepeating _ -> Parts.NONE;
      case Effect.ReplyRefused _ -> Parts.NONE;
    };
  }

  /**
   * Whether the incarnation in the request is durable. If the request were sent earlier, a restart
   * could reuse an incarnation that peers have already seen (design, section 3 rule 1, Terms).
   */
  private boolean hasDurableIncarnation(PeerRequest request) {
    return request.header().sender().incarnation() == durable.durable().incarnation();
  }

  private Parts dependsOn(PeerReply reply) {
    return switch (reply) {
      // Safety: a granted vote waits until the term, vote, configuration and promise length are
      // durable. A node that lost any of them in a restart could vote twice or break its promise.
      case PeerReply.VoteReply vote when vote.granted() -> Parts.ALL;
      // A reply that confirms the configuration that is already durable need not wait while a newer
      // configuration is being written.
      case PeerReply.HeartbeatReply heartbeat when heartbeat.granted() ->
          heartbeat.configurationId().equals(durable.durable().configuration().id())
              ? Parts.BALLOT_AND_PROMISE
              : Parts.ALL;
      default -> Parts.BALLOT;
    };
  }

  /**
   * Answers a request immediately with {@code UNAVAILABLE}, in place of the reply in {@code
   * respond}. The refusal reports only the durable term and configuration, so it need not wait for
   * the disk.
   */
  void refuse(Effect.Respond respond) {
    PeerReply reply = respond.reply();
    ReplyHeader header =
        new ReplyHeader(
            durable.sender(),
            durable.durable().ballot().term(),
            reply.header().round(),
            Verdict.UNAVAILABLE,
            Hints.NONE);
    effects.add(
        new Effect.Respond(
            respond.number(),
            switch (reply) {
              case PeerReply.PreVoteReply _ -> new PeerReply.PreVoteReply(header);
              case PeerReply.VoteReply _ -> new PeerReply.VoteReply(header, 0);
              case PeerReply.HeartbeatReply _ ->
                  new PeerReply.HeartbeatReply(header, durable.durable().configuration().id());
              case PeerReply.TimeoutNowReply _ -> new PeerReply.TimeoutNowReply(header);
            }));
  }

  /**
   * Holds an effect until {@code writes} writes have completed. Among the effects that wait for the
   * same write, only the latest view and the latest request of each kind to each peer are kept.
   */
  private void hold(Effect effect, int writes) {
    List<Held> all = new ArrayList<>(held);
    all.removeIf(earlier -> earlier.writes == writes && isReplaced(earlier.effect, effect));
    all.add(new Held(effect, writes));
    held = List.copyOf(all);
  }

  private static boolean isReplaced(Effect earlier, Effect effect) {
    return effect instanceof Effect.Call call
        ? earlier instanceof Effect.Call before
            && before.peer().equals(call.peer())
            && before.request().getClass() == call.request().getClass()
        : effect instanceof Effect.Publish && earlier instanceof Effect.Publish;
  }

  /**
   * Handles a completed write by releasing the effects that were waiting only for that write.
   * Returns whether the write has made the latest term and vote durable.
   */
  boolean onDurable() {
    List<Held> others = new ArrayList<>();
    for (Held each : held) {
      if (each.writes == 1) {
        effects.add(each.effect);
      } else {
        others.add(new Held(each.effect, each.writes - 1));
      }
    }
    held = List.copyOf(others);
    return durable.endWrite();
  }

  /**
   * Ends the step and returns its effects. A new write is placed first, so that the disk works
   * while the other effects are carried out. None of those effects depends on the new write.
   */
  List<Effect> drain() {
    Optional<VoteRecord> begun = durable.beginWrite();
    if (begun.isPresent()) {
      effects.addFirst(new Effect.Persist(begun.get()));
    }
    List<Effect> drained = List.copyOf(effects);
    effects.clear();
    return drained;
  }

  /**
   * Drops the effects of this step when the node fails, except for events, views and the outcomes
   * of commands. A {@code LeadershipLost} event is therefore never dropped.
   */
  void keepReports() {
    effects.removeIf(effect ->
        !(effect instanceof Effect.Announce
            || effect instanceof Effect.Publish
            || effect instanceof Effect.HandOverEnded
            || effect instanceof Effect.MembersProgress));
  }

  /** Drops all effects that wait for the disk, and refuses the waiting requests. */
  void dropHeld() {
    List<Held> dropped = held;
    held = List.of();
    for (Held each : dropped) {
      if (each.effect instanceof Effect.Respond respond) {
        refuse(respond);
      }
    }
  }

  /**
   * Returns the last role that listeners were told of, if a later {@code RoleChanged} event is
   * still waiting for the disk. Otherwise returns empty.
   */
  Optional<Role> lastAnnouncedRole() {
    for (Held each : held) {
      if (each.effect instanceof Effect.Announce announce
          && announce.event() instanceof ElectionEvent.RoleChanged changed) {
        return Optional.of(changed.from());
      }
    }
    return Optional.empty();
  }
}
