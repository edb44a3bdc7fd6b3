/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.SECOND;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the simulator knows about the memory of one process, and about the voters that this process
 * could read after each of its elections. No log line of the product changes these facts. Names
 * that end in {@code At} are true times.
 */
final class RecordMemory {

  /** The timeout of a read, and how long a leader waits for a member to enter its term. */
  private static final long CALL_NANOS = SECOND;

  /** A single lost message does not make a member unreachable. */
  private static final int LOSSES_OF_UNREACHABLE = 2;

  /**
   * The members at an election, those that remembered and have not become unreachable since, and
   * the failed reads of each member in a row.
   */
  private record Read(
      long electedAt,
      Configuration members,
      Map<String, JobProcess> remembering,
      Map<String, Integer> losses) {}

  private final JobProcess process;
  private final Map<Long, Read> reads = new HashMap<>();

  /** The leader's configuration when this process last had all records. */
  private Configuration completeIn = Configuration.NONE;

  RecordMemory(JobProcess process) {
    this.process = process;
  }

  /** This process has had the time to receive all records. */
  void onComplete(Configuration ofLeader) {
    completeIn = ofLeader;
  }

  /** Majorities intersect only within one cluster, and across one change of its members. */
  private boolean remembersIn(Configuration members) {
    return completeIn.origin() == members.origin()
        && completeIn
            .member(process.id)
            .map(ConfigurationMember::identity)
            .equals(members.member(process.id).map(ConfigurationMember::identity))
        && Math.abs(completeIn.id().version() - members.id().version()) <= 1;
  }

  /**
   * Called for each view in which this process is the elected leader. A removed member cannot be
   * called.
   */
  void onLeading(long term, Configuration members) {
    Read read =
        reads.computeIfAbsent(
            term,
            absent ->
                new Read(
                    process.now(),
                    members,
                    process.history.processes().stream()
                        .filter(other -> other.isRunning() && other.memory.remembersIn(members))
                        .collect(Collectors.toMap(other -> other.id, other -> other)),
                    new HashMap<>()));
    if (process.now() - read.electedAt < LOSSES_OF_UNREACHABLE * CALL_NANOS) {
      read.remembering.keySet().removeIf(id -> !members.names(id));
    }
  }

  /**
   * A read of this leader has reached {@code callee}, which may have restarted, or may not have
   * heard of the election.
   */
  void onReadArrived(long term, JobProcess callee) {
    Read read = reads.get(term);
    boolean isCutOff = callee.term() != term && process.now() - read.electedAt > CALL_NANOS / 2;
    if (isCutOff || callee.startedAt > read.electedAt) {
      read.remembering.remove(callee.id);
    }
  }

  void onReadEnded(long term, String peer, boolean answered) {
    Read read = reads.get(term);
    if (answered) {
      read.losses.remove(peer);
    } else if (read.losses.merge(peer, 1, Integer::sum) >= LOSSES_OF_UNREACHABLE) {
      read.remembering.remove(peer);
    }
  }

  /**
   * Whether a majority of the voters remembered the records, and was reachable, when this process
   * led {@code term}.
   */
  boolean hadMajorityIn(long term) {
    Read read = reads.get(term);
    return read.members.isQuorum(read.remembering.keySet());
  }
}
