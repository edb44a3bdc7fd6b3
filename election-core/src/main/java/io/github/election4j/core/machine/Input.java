/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Member;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An event for a node. One input makes one step of {@link ElectionMachine}. */
public sealed interface Input {

  /** The process has started. This is the first input and comes once. */
  record Started(boolean eligible) implements Input {
    /** For a node that may lead. */
    public Started() {
      this(true);
    }
  }

  /**
   * Whether the node can do the leader's work. One that cannot still votes, but does not campaign,
   * and hands over if it leads (design, section 6 rule 10, Eligibility).
   */
  record EligibilityChanged(boolean eligible) implements Input {}

  /** The time of the last {@link Effect.ArmTimer} has come. The timer may fire early or late. */
  record TimerFired() implements Input {}

  /**
   * A request of another node. It gets exactly one {@link Effect.Respond}, in this step or, after a
   * write, in a later one.
   */
  record RequestReceived(long number, PeerRequest request, Caller caller) implements Input {}

  /**
   * The peer that delivered a request. The runtime has checked that it is the request's sender
   * (design, section 12 rule 4, A transport reports its caller).
   */
  record Caller(String address, boolean proved) {

    public static final Caller UNKNOWN = new Caller("an unknown address", false);
  }

  record ReplyReceived(String peer, PeerRequest request, PeerReply reply) implements Input {}

  /**
   * The latest heartbeat that this node has granted was repeated at {@code heardNanos}, and its
   * reply promises again from then. No input that could change the reply has come since the grant.
   */
  record LeaderHeard(long heardNanos) implements Input {}

  /** The latest beat that each peer has confirmed, by the id of the peer. */
  record HeartbeatsAcked(Map<String, Beat> beats) implements Input {

    /**
     * The heartbeat of a round, which asks for {@code promiseNanos}, was repeated by a beat that
     * was sent at {@code sentNanos}. No lease depends on {@code roundTripNanos}.
     */
    public record Beat(long round, long promiseNanos, long sentNanos, long roundTripNanos) {
      /** For a beat that was confirmed at once. */
      public Beat(long round, long promiseNanos, long sentNanos) {
        this(round, promiseNanos, sentNanos, 0);
      }
    }

    /** Copies the map. */
    public HeartbeatsAcked {
      beats = Map.copyOf(beats);
    }
  }

  /**
   * A reader has seen the lease of a term expired before its renewal was published. Tasks may have
   * returned because of that, so the leadership must end (design, section 4 rule 10, Validity).
   */
  record LeaseExpired(long term) implements Input {}

  /** The transport has stopped repeating this leader's heartbeat to a peer. */
  record RepetitionEnded() implements Input {}

  /**
   * The delays of this process call for promises of this length, in this and later leaderships. Any
   * length is safe.
   */
  record PromiseWanted(long promiseNanos) implements Input {}

  /** A request has failed, and will get no reply. */
  record CallFailed(String peer, PeerRequest request) implements Input {}

  /** The transport has a connection to a peer again, whose process or disk may be a new one. */
  record PeerReconnected(String peer) implements Input {}

  /** The transport has evidence that a peer's process is gone (design, section 6). */
  record PeerSuspected(String peer) implements Input {}

  /**
   * A process has certainly ended: its own host refused a connect, and the user has stated that
   * this proves it (design, section 6 rule 7, Proof of death). No message is such a proof.
   */
  record ProcessDead(String peer, long incarnation) implements Input {}

  /** The leader must hand over. */
  record ResignRequested(Optional<String> successor) implements Input {}

  /** All tasks of a term's leadership have ended, in response to {@link Effect.EndTasks}. */
  record TasksEnded(long term) implements Input {}

  /**
   * A task did not end within its grace after {@link Effect.EndTasks}. Nothing is released in that
   * term.
   */
  record TasksOverran(long term) implements Input {}

  /** The wanted members, for a leader. It changes one voter at a time. */
  record MembersProposed(List<Member> members) implements Input {

    /** Copies the list. */
    public MembersProposed {
      members = List.copyOf(members);
    }
  }

  /**
   * A node without a list has discovered members: the {@code founders}, and {@code others} beyond
   * the expected number. This comes again after each lookup, until the node has a cluster. A node
   * with a given list ignores it.
   */
  record FoundersDiscovered(List<Member> founders, List<Member> others) implements Input {

    /** Copies the lists. */
    public FoundersDiscovered {
      founders = List.copyOf(founders);
      others = List.copyOf(others);
    }

    /** Without other members. */
    public FoundersDiscovered(List<Member> founders) {
      this(founders, List.of());
    }
  }

  /** The wall clock, for a node that {@linkplain ElectionMachine#needsWallClock needs it}. */
  record WallClockRead(long millis) implements Input {}

  /**
   * A replica proposes these founders, or drops a proposal if the list is empty. A replica with a
   * cluster ignores it.
   */
  record FoundersChosen(List<ConfigurationMember> founders) implements Input {

    /** Copies the list. */
    public FoundersChosen {
      founders = List.copyOf(founders);
    }
  }

  /** As {@link MembersProposed}, for the leader of replicas, whose identities are known. */
  record MembersChosen(List<ConfigurationMember> members) implements Input {

    /** Copies the list. */
    public MembersChosen {
      members = List.copyOf(members);
    }
  }

  /** Whether an ineligible replica may campaign, so that it can change the members. */
  record CaretakerWanted(boolean wanted) implements Input {}

  /** A replica must leave its cluster, and go on as a new member. A leader ignores it. */
  record Restarted(long identity) implements Input {}

  /**
   * A replica goes on as a new process at another address. It ignores this if it has a cluster, or
   * has taken a proposal.
   */
  record Moved(NodeIdentity identity) implements Input {}

  /** The node must forget its leader and wait as after a start. */
  record ResetRequested() implements Input {}

  /**
   * The wall clock has advanced much further than the monotonic clock, as when the host was
   * suspended.
   */
  record ClockJumped(long nanos) implements Input {}

  record CloseRequested() implements Input {}

  /** The record of the last {@link Effect.Persist} is durable. */
  record RecordDurable() implements Input {}

  /** The member cannot go on: its vote store, its transport or its driver has failed. */
  record Failed(String reason) implements Input {}
}
