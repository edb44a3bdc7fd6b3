/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import java.util.List;
import java.util.Optional;

/**
 * A request from one member to another.
 *
 * @since 0.1
 */
public sealed interface PeerRequest extends Request {

  /**
   * Returns the header, which contains the sender, term and round number.
   *
   * @return the header
   */
  RequestHeader header();

  /**
   * Asks whether the receiver would vote for the sender, before the sender changes any durable
   * state (thesis 9.6).
   *
   * <p>A member also sends this request without campaigning, to learn the leader and the
   * configuration from the reply. The proposed term is then the sender's current term. In addition,
   * replicas use this request and its reply to report their state to each other. In such a
   * <em>state report</em>, the components, including those of the headers, have other meanings.
   *
   * @param header contains the sender's current term, not the proposed term
   * @param proposedTerm the term in which the sender would campaign
   * @param configuration the sender's configuration, so that a receiver with an older configuration
   *     can catch up before it answers
   * @since 0.1
   */
  record PreVoteRequest(RequestHeader header, long proposedTerm, Configuration configuration)
      implements PeerRequest {

    /** Creates an instance, and checks that each component is within its bounds. */
    public PreVoteRequest {
      WireLimits.requireTerm(proposedTerm);
    }
  }

  /**
   * A candidate's request for a vote in its term (Raft 5.2). The request also asks the voter to
   * grant the candidate a lease. Such a grant is called a <em>promise</em>. A voter that votes for
   * another candidate while the promise is in force reports the {@linkplain
   * PeerReply.VoteReply#remainingPromiseNanos() remaining time} to that candidate.
   *
   * @param header contains the term of the campaign
   * @param configuration the sender's configuration
   * @param promiseNanos the requested duration of the promise, in nanoseconds as measured by the
   *     receiver's clock
   * @param release after a hand-over, the previous leader's {@link Release}
   * @since 0.1
   */
  record VoteRequest(
      RequestHeader header,
      Configuration configuration,
      long promiseNanos,
      Optional<Release> release)
      implements PeerRequest {

    /** Creates an instance, and checks that each component is within its bounds. */
    public VoteRequest {
      WireLimits.requirePromise("promise", promiseNanos);
    }
  }

  /**
   * A leader's heartbeat (Raft 5.2). The heartbeat also asks the receiver to grant or renew the
   * leader's lease. Such a grant is called a <em>promise</em>.
   *
   * @param header contains the leader's term
   * @param promiseNanos the requested duration of the promise, in nanoseconds as measured by the
   *     receiver's clock
   * @param configurationId the id of the leader's configuration
   * @param configuration the configuration itself, included if the receiver has not confirmed this
   *     configuration yet
   * @since 0.1
   */
  record Heartbeat(
      RequestHeader header,
      long promiseNanos,
      ConfigurationId configurationId,
      Optional<Configuration> configuration)
      implements PeerRequest {

    /**
     * Checks the bounds, and that {@code configurationId} is the id of the included configuration.
     */
    public Heartbeat {
      WireLimits.requirePromise("promise", promiseNanos);
      if (configuration.isPresent() && !configuration.get().id().equals(configurationId)) {
        throw new IllegalArgumentException(
            "configuration has id %s; expected %s"
                .formatted(configuration.get().id(), configurationId));
      }
    }
  }

  /**
   * A request from an outgoing leader, which has stopped being active, that asks the successor to
   * start an election immediately, without a pre-vote (thesis 3.10).
   *
   * @param header contains the outgoing leader's term
   * @param release the statement that the leader has given up its lease; the successor forwards
   *     this statement to the voters
   * @param unfinished the target members of an unfinished membership change. If the last step of a
   *     change removes the leader, the successor performs that step if it is elected
   * @since 0.1
   */
  record TimeoutNow(
      RequestHeader header, Release release, Optional<List<ConfigurationMember>> unfinished)
      implements PeerRequest {

    /**
     * Creates an instance with the members of {@code unfinished} sorted by id. Rejects duplicate
     * ids.
     */
    public TimeoutNow {
      unfinished =
          unfinished.map(members -> new Configuration(ConfigurationId.NONE, members).members());
    }
  }

  /**
   * A leader's statement that it has permanently stopped being active in a term. The release frees
   * the voters from their commitments to that leader's lease in that term. It does not shorten the
   * lease that a restarted voter assumes: see {@link VoteRecord#longestPromiseNanos()}.
   *
   * @param leader the id of the leader that has released its lease
   * @param term the released term
   * @since 0.1
   */
  record Release(String leader, long term) {

    /** Creates an instance, and checks that each component is within its bounds. */
    public Release {
      WireLimits.requireName("leader id", leader);
      WireLimits.requireTerm(term);
    }
  }
}
