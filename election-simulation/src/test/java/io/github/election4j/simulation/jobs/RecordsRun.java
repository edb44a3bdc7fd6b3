/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.Members;
import io.github.election4j.core.records.RecordCall;
import io.github.election4j.core.records.RecordCodec;
import io.github.election4j.core.records.RecordLeader;
import io.github.election4j.core.records.RecordMessage;
import io.github.election4j.core.records.RecordStore;
import io.github.election4j.core.records.Replication;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.checks.Run;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The replication of the records alone, among five members whose voters and leader change much
 * faster than in a {@link JobStory}. A model replaces the election and keeps Raft's guarantees: a
 * majority of the voters has the new term, and the voters change one at a time. Old requests can
 * reach a restarted member, as from a broker.
 *
 * <p>The run checks what the timetable relies on (design, section 10 rules 2 and 3): a leader that
 * is certain has every record that an earlier leader has committed, and only the leader itself
 * changes its records after the read.
 */
public final class RecordsRun implements Run {
  private static final int STEPS = 400;
  private static final List<String> IDS = List.of("a", "b", "c", "d", "e");

  /** A write that waits for a majority at {@code position}. */
  private record Write(RecordLeader leader, long position, JobRecord record) {}

  private record Sent(String sender, RecordCall call) {}

  private final List<Sent> sent = new ArrayList<>();
  private final Timeline timeline = new Timeline();
  private final Random random;
  private final int maxBatchBytes;
  private final Map<String, Node> processes = new TreeMap<>();
  private final Set<String> unreachable = new TreeSet<>();
  private final List<Write> pending = new ArrayList<>();
  private final List<JobRecord> committed = new ArrayList<>();
  private final Set<String> voters = new TreeSet<>(IDS.subList(0, 3));
  private long version = 1;
  private long term;
  private String leader = "a";
  private int certainReads;
  private long starts;

  public RecordsRun(long seed) {
    random = new Random(new SplittableRandom(seed).nextLong());
    // With one record in each message, a peer can fail halfway through a read.
    maxBatchBytes = seed % 5 < 2 ? 1 : RecordCodec.MAX_RECORDS_BYTES;
    IDS.forEach(id -> processes.put(id, new Node(viewOf(id, Optional.empty()))));
  }

  @Override
  public Timeline timeline() {
    return timeline;
  }

  int certainReads() {
    return certainReads;
  }

  @Override
  public void run() {
    for (int step = 0; step < STEPS; step++) {
      String id = IDS.get(random.nextInt(IDS.size()));
      switch (random.nextInt(16)) {
        case 0, 1 -> elect(id);
        case 2, 3, 4 -> toggleVote(id);
        case 5 -> restart(id);
        case 6 -> unreachable.add(id);
        case 7 -> unreachable.remove(id);
        case 8 -> processes.get(id).flush();
        case 9, 10 -> sendHeartbeat(id);
        case 11 -> replay(id);
        case 12 -> elect(leader);
        default -> processes.values().forEach(Node::write);
      }
      processes.values().forEach(Node::poll);
      timeline.runUntil(timeline.now() + random.nextLong(200 * MILLISECOND));
    }
  }

  private Members viewOf(String id, Optional<String> knownLeader) {
    List<ConfigurationMember> members =
        IDS.stream()
            .map(each -> new ConfigurationMember(each, each + ":7400", 0, voters.contains(each), 0))
            .toList();
    return new Members(
        id, term, knownLeader, new Configuration(new ConfigurationId(0, version), members));
  }

  /** Gives the present term and voters to {@link #leader}, and to a random majority of voters. */
  private void informMajority() {
    List<String> order = new ArrayList<>(voters);
    Collections.shuffle(order, random);
    order.subList(0, voters.size() / 2 + 1).forEach(this::inform);
    inform(leader);
  }

  private void inform(String id) {
    processes.get(id).view = viewOf(id, Optional.of(leader));
  }

  private boolean hasLeader() {
    return processes.get(leader).view.leader().equals(Optional.of(leader));
  }

  private void elect(String id) {
    if (voters.contains(id)) {
      term++;
      leader = id;
      informMajority();
    }
  }

  private void toggleVote(String id) {
    if (hasLeader() && !id.equals(leader)) {
      if (!voters.remove(id)) {
        voters.add(id);
      }
      version++;
      informMajority();
    }
  }

  private void sendHeartbeat(String id) {
    if (hasLeader() && !unreachable.contains(id)) {
      inform(id);
    }
  }

  /** The member keeps its term and its configuration, and loses its records. */
  private void restart(String id) {
    Members old = processes.get(id).view;
    processes.put(id, new Node(new Members(id, old.term(), Optional.empty(), old.configuration())));
    processes.values().forEach(process -> process.replication.onPeerRestarted(id));
    if (random.nextBoolean()) {
      sendHeartbeat(id);
      replay(id);
    }
  }

  /** Delivers the requests to a member again, apart from the latest few. */
  private void replay(String id) {
    sent.stream()
        .limit(Math.max(0, sent.size() - random.nextInt(12)))
        .filter(old ->
            old.call.peer().equals(id)
                && old.call.request().term() == processes.get(id).view.term())
        .toList()
        .forEach(old -> processes.get(id).answer(old.sender, old.call.request()));
  }

  private void afterDelay(Runnable arrival) {
    timeline.after(random.nextLong((random.nextInt(4) == 0 ? 600 : 20) * MILLISECOND), arrival);
  }

  private static void require(boolean holds, String format, Object... arguments) {
    if (!holds) {
      throw new Violation(Invariant.JOB_IS_ON_RECORD, String.format(format, arguments));
    }
  }

  private final class Node {
    private final RecordStore store = new RecordStore(name -> true, maxBatchBytes);
    private final Replication replication = new Replication(store, ++starts);
    private Members view;

    /** The records as this leader has last read or written them, in {@link #readTerm}. */
    private List<JobRecord> expected = List.of();

    private long readTerm;
    private long flushedTerm;

    Node(Members view) {
      this.view = view;
      replication.onNeeded();
    }

    private boolean isAlive() {
      return processes.containsValue(this);
    }

    private Optional<RecordLeader> writer() {
      return replication.writer().filter(own -> own.term() == readTerm && readTerm != flushedTerm);
    }

    void write() {
      String name = "job" + random.nextInt(8);
      writer()
          .ifPresent(own -> {
            // Like the timetable, the run withdraws a pending claim before it writes again.
            pending.removeIf(old -> old.leader.equals(own) && old.record.name().equals(name));
            long position =
                own.write(JobRecord.of(name, "", Instant.EPOCH, Optional.empty()), true);
            pending.add(new Write(own, position, store.find(name).orElseThrow()));
            expected = store.inOrder();
          });
    }

    void flush() {
      writer()
          .ifPresent(own -> {
            own.flush();
            flushedTerm = readTerm;
          });
    }

    void poll() {
      if (isAlive()) {
        replication.update(view, timeline.now(), Instant.EPOCH);
        replication.writer().ifPresent(this::check);
        replication.poll(view, timeline.now(), this::send);
      }
    }

    private void check(RecordLeader own) {
      if (own.term() != readTerm) {
        onRead(own);
      }
      require(
          expected.equals(store.inOrder()), "%s has merged a record after its read", view.self());
      for (Write write : List.copyOf(pending)) {
        if (write.leader.equals(own) && own.isCommitted(write.position)) {
          pending.remove(write);
          committed.add(write.record);
        }
      }
      // A recorded doubt of a later leader replaces the records that were lost before it.
      long doubtTerm = store.find(JobRecord.DOUBT).map(doubt -> doubt.version().term()).orElse(0L);
      for (JobRecord record : committed) {
        long written = record.version().term();
        require(
            written >= own.term() || written < doubtTerm || holds(record),
            "%s is certain in term %d, but lacks %s of %s",
            view.self(),
            own.term(),
            record.name(),
            record.version());
      }
    }

    private void onRead(RecordLeader own) {
      readTerm = own.term();
      certainReads += own.isInDoubt() ? 0 : 1;
      if (store.isEmpty()) {
        // If all members have forgotten, the leader cannot tell its cluster from a new one.
        committed.removeIf(
            record -> processes.values().stream().noneMatch(process -> process.holds(record)));
      }
      own.recordDoubt(Instant.EPOCH);
      expected = store.inOrder();
    }

    private boolean holds(JobRecord record) {
      Comparator<JobRecord.Version> order =
          Comparator.comparingLong(JobRecord.Version::term)
              .thenComparingLong(JobRecord.Version::sequence);
      return store
          .find(record.name())
          .filter(own -> order.compare(own.version(), record.version()) >= 0)
          .isPresent();
    }

    private void send(RecordCall call) {
      sent.add(new Sent(view.self(), call));
      afterDelay(() -> {
        Optional<RecordMessage> reply =
            processes.get(call.peer()).answer(view.self(), call.request());
        afterDelay(() -> {
          reply.ifPresentOrElse(
              message -> call.receiver().onReply(message, timeline.now()),
              () -> call.receiver().onFailure(timeline.now()));
          poll();
        });
      });
    }

    private Optional<RecordMessage> answer(String sender, RecordMessage request) {
      if (!isAlive() || unreachable.contains(view.self())) {
        return Optional.empty();
      }
      poll();
      return Optional.of(replication.answer(sender, request, view));
    }
  }
}
