/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import java.util.List;

/**
 * A request or reply in the replication of job records. Each member numbers the changes to its
 * {@link RecordStore} consecutively, and the number of a record's latest change is the record's
 * <em>position</em>. A message carries the records in a range of positions.
 *
 * @param term the leader's term
 * @param after where the range begins, exclusive
 * @param through where the range ends, inclusive
 * @param memory how complete the sender's store is
 * @param incarnation identifies the follower's process: the sender of a reply, or the process to
 *     which the {@code memory} of an {@link Kind#APPEND} applies
 */
public record RecordMessage(
    Kind kind,
    long term,
    long after,
    long through,
    Memory memory,
    List<JobRecord> records,
    long incarnation) {

  /** The kind of a message. {@link RecordCodec} defines the codes on the wire. */
  public enum Kind {
    /**
     * A new leader's request for a follower's records, starting after the position {@code after}.
     */
    READ(EnvelopeKind.READ),
    /**
     * A reply to {@link #READ} from a follower that has more records than fit into the reply.
     * {@code memory} is set only if none of the remaining records is from a term above the
     * request's {@link Memory#completeTerm}.
     */
    SOME_RECORDS(EnvelopeKind.SOME_RECORDS),
    LAST_RECORDS(EnvelopeKind.LAST_RECORDS),
    /**
     * A request that carries the leader's records. If the records span several messages, {@code
     * memory} is set only in the last message.
     */
    APPEND(EnvelopeKind.APPEND),
    /**
     * A reply to {@link #APPEND}: the follower has all of the leader's records up to the position
     * {@code through}.
     */
    APPENDED(EnvelopeKind.APPENDED),
    /**
     * A refusal: the receiver does not recognize the sender as its leader in the request's term, or
     * does not do so yet.
     */
    NOT_FOLLOWING(EnvelopeKind.NOT_FOLLOWING),
    /**
     * A follower's request that the leader start replicating job records. A leader that has planned
     * its jobs replies with this kind, and with its position in {@code through}.
     */
    PROBE(EnvelopeKind.PROBE);

    final EnvelopeKind envelopeKind;

    Kind(EnvelopeKind envelopeKind) {
      this.envelopeKind = envelopeKind;
    }
  }

  /**
   * Describes how complete a store is. Both values are 0 in a new process.
   *
   * @param configuration the configuration version that was current when the store last contained
   *     all of the leader's records
   * @param completeTerm the latest term for which the store contains every claimed tick, because
   *     this process was the leader of that term, or received the final records of that term's
   *     leader
   */
  public record Memory(long configuration, long completeTerm) {

    static final Memory NONE = new Memory(0, 0);
  }

  RecordMessage with(Kind other, Memory vouched) {
    return new RecordMessage(other, term, after, through, vouched, records, incarnation);
  }

  RecordMessage withIncarnation(long ofFollower) {
    return new RecordMessage(kind, term, after, through, memory, records, ofFollower);
  }

  static RecordMessage of(Kind kind, long term, long position) {
    return new RecordMessage(kind, term, position, position, Memory.NONE, List.of(), 0);
  }
}
