/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import java.util.List;

/**
 * A request or reply about records. Each member numbers the changes of its {@link RecordStore}, and
 * a message carries the records whose <em>positions</em> lie in a range of those numbers.
 *
 * @param term the term of the leader
 * @param after where the range begins, exclusive
 * @param through where the range ends, inclusive
 * @param memory what the member whose records these are can vouch for
 */
public record RecordMessage(
    Kind kind, long term, long after, long through, Memory memory, List<JobRecord> records) {

  /** {@link RecordCodec} gives each kind its code. */
  public enum Kind {
    /** A new leader asks for the records of a follower, from the position {@code after}. */
    READ,
    /** The follower has more records than fit into this reply to {@link #READ}. */
    SOME_RECORDS,
    LAST_RECORDS,
    /** A leader sends its records. Only the last message of a backlog has a {@code memory}. */
    APPEND,
    /** The follower has all records of its leader up to the position {@code through}. */
    APPENDED,
    /** The receiver of a request does not follow its sender in that term, or not yet. */
    NOT_FOLLOWING,
    /** Asks a leader to keep records. The reply, of the same kind, shows that it can. */
    PROBE
  }

  /**
   * Why a store is known to have no gaps. Both values are 0 in a new process.
   *
   * @param configuration the version of the configuration in which the store last had all records
   *     of its leader
   * @param completeTerm the latest term of which the store has every claim, because this process
   *     led it, or got the last records of its leader
   */
  public record Memory(long configuration, long completeTerm) {

    static final Memory NONE = new Memory(0, 0);
  }

  RecordMessage with(Kind other, Memory vouched) {
    return new RecordMessage(other, term, after, through, vouched, records);
  }

  static RecordMessage of(Kind kind, long term, long position) {
    return new RecordMessage(kind, term, position, position, Memory.NONE, List.of());
  }
}
