/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The rules that random runs of the job simulation reach rarely. Calls are delivered by hand. */
@DisplayName("The replication of records")
class ReplicationTest {
  private static final long SECOND = 1_000_000_000;
  private static final ReadResult CERTAIN = new ReadResult.Certain();
  private static final ReadResult IN_DOUBT = new ReadResult.InDoubt();

  private final Map<String, RecordStore> stores = new HashMap<>();
  private final Map<String, Replication> members = new HashMap<>();
  private final Set<String> unreachable = new HashSet<>();
  private Configuration configuration = TestRecords.voters(1, "a", "b", "c");
  private String leader = "";
  private long term;
  private long nanos;

  ReplicationTest() {
    List.of("a", "b", "c").forEach(this::start);
  }

  private void start(String id) {
    stores.put(id, new RecordStore(name -> true, RecordCodec.MAX_RECORDS_BYTES));
    members.put(id, new Replication(stores.get(id), new LegacyMembers()));
    members.values().forEach(member -> member.onPeerRestarted(id));
  }

  private Members update(String id) {
    Members view = new Members(id, term, Optional.of(leader), configuration);
    members.get(id).update(view, nanos, Instant.EPOCH);
    return view;
  }

  private List<RecordCall> poll() {
    List<RecordCall> calls = new ArrayList<>();
    members.get(leader).poll(update(leader), nanos, calls::add);
    return calls;
  }

  private void deliver(RecordCall call) {
    if (unreachable.contains(call.peer())) {
      call.receiver().onFailure(nanos);
    } else {
      call.receiver()
          .onReply(
              members.get(call.peer()).answer(leader, call.request(), update(call.peer())), nanos);
    }
  }

  private void settle() {
    for (List<RecordCall> calls = poll(); !calls.isEmpty(); calls = poll()) {
      calls.forEach(this::deliver);
    }
  }

  private void elect(String id) {
    term++;
    leader = id;
    members.get(id).onNeeded();
  }

  private RecordLeader lead(String id) {
    elect(id);
    settle();
    return members.get(id).writer().orElseThrow();
  }

  @Test
  @DisplayName("sends nothing without a job, and nothing while no record changes")
  void isSilent() {
    term = 1;
    leader = "a";
    assertEquals(List.of(), poll());

    lead("a").write(TestRecords.record("job"), true);
    settle();
    nanos += 3_600 * SECOND;

    assertEquals(List.of(), poll());
  }

  @Test
  @DisplayName("puts the records that are written together into one message for each voter")
  void batches() {
    RecordLeader a = lead("a");

    IntStream.range(0, 100).forEach(job -> a.write(TestRecords.record("job" + job), true));
    List<RecordCall> calls = poll();

    assertEquals(
        List.of(100, 100), calls.stream().map(call -> call.request().records().size()).toList());
    assertFalse(a.isCommitted(100));
    deliver(calls.getFirst());
    assertTrue(a.isCommitted(100));
  }

  @Test
  @DisplayName("sends a backlog in small messages, and reports progress only when one is confirmed")
  void backlog() {
    RecordLeader a = lead("a");
    IntStream.range(0, 1_000).forEach(job -> a.write(TestRecords.record("job" + job), true));

    Set<OptionalLong> seen = new HashSet<>();
    while (!a.isCommitted(1_000)) {
      OptionalLong before = a.progress();
      List<RecordCall> calls = poll();
      assertEquals(before, a.progress());
      assertTrue(before.isPresent() && seen.add(before), before::toString);
      for (RecordCall call : calls) {
        assertTrue(RecordCodec.encode("a", 0, call.request()).body().length <= 16_384);
        deliver(call);
      }
    }

    assertEquals(OptionalLong.empty(), a.progress());
  }

  @Test
  @DisplayName("confirms nothing to an earlier leader after it has answered a read")
  void refusesEarlierLeader() {
    RecordLeader a = lead("a");
    long position = a.write(TestRecords.record("job"), true);
    List<RecordCall> delayed = poll();
    unreachable.add("a");
    lead("b");

    for (RecordCall call : delayed) {
      call.receiver()
          .onReply(
              members.get(call.peer()).answer("a", call.request(), update(call.peer())), nanos);
    }

    assertFalse(a.isCommitted(position));
  }

  @Test
  @DisplayName("gives a restarted voter all records, and then relies on it")
  void backfills() {
    lead("a").write(TestRecords.record("job"), true);
    settle();
    start("c");
    settle();
    unreachable.add("a");

    assertEquals(CERTAIN, lead("c").result());
    assertTrue(stores.get("c").find("job").isPresent());
  }

  @Test
  @DisplayName("is in doubt if a voter has restarted, and the voter that may know more is silent")
  void doubts() {
    lead("a");
    start("a");
    unreachable.add("b");

    assertEquals(IN_DOUBT, lead("c").result());
  }

  @Test
  @DisplayName("is in doubt about old records if a majority has restarted, and not if all have")
  void majorityRestarted() {
    lead("a").write(TestRecords.record("job"), true);
    settle();
    List.of("a", "c").forEach(this::start);
    assertEquals(IN_DOUBT, lead("b").result());

    List.of("a", "b", "c").forEach(this::start);
    assertEquals(CERTAIN, lead("b").result());
  }

  @Test
  @DisplayName("reads a member without a vote, which does not make the leader certain")
  void readsObserver() {
    configuration = withObserver(0);
    lead("a").write(TestRecords.record("job"), true);
    nanos += SECOND;
    settle();
    start("a");

    assertEquals(IN_DOUBT, lead("a").result());
    assertTrue(stores.get("a").find("job").isPresent());
  }

  private static Configuration withObserver(long identity) {
    return new Configuration(
        new ConfigurationId(0, 1),
        List.of(
            new ConfigurationMember("a", "a:7400", 0, true, 0),
            new ConfigurationMember("b", "b:7400", 0, false, identity)));
  }

  @Test
  @DisplayName("does not rely on what a member remembers from another cluster")
  void otherCluster() {
    configuration = withObserver(7);
    lead("a");
    configuration =
        new Configuration(
            new ConfigurationId(0, 1), List.of(new ConfigurationMember("b", "b:7400", 0, true, 8)));

    assertEquals(IN_DOUBT, lead("b").result());
  }

  @Test
  @DisplayName("is in doubt without any record, if a member has not answered")
  void silentMember() {
    unreachable.add("c");

    assertEquals(IN_DOUBT, lead("a").result());
  }

  @Test
  @DisplayName("is in doubt without any record, if its predecessor was removed before it answered")
  void removedSilentPredecessor() {
    configuration = TestRecords.voters(1, "a", "b");
    elect("a");
    update("b");
    configuration = TestRecords.voters(2, "b");

    assertEquals(IN_DOUBT, lead("b").result());
  }

  @Test
  @DisplayName("is in doubt about the records that it had at its start, if the voters keep none")
  void savedRecordsBesideLegacyVoters() {
    stores.get("a").write(TestRecords.record("job"), term);
    elect("a");
    poll().forEach(call -> call.receiver().onUnsupported());
    update("a");

    assertEquals(IN_DOUBT, members.get("a").writer().orElseThrow().result());
  }

  @Test
  @DisplayName("ignores records that arrive after its read has ended")
  void lateAnswer() {
    lead("a");
    stores.get("c").write(TestRecords.record("job"), term);
    elect("b");
    List<RecordCall> reads = poll();
    deliver(reads.getFirst());
    update("b");
    deliver(reads.getLast());

    assertEquals(CERTAIN, members.get("b").writer().orElseThrow().result());
    assertEquals(Optional.empty(), stores.get("b").find("job"));
  }

  @Test
  @DisplayName("does not rely on a voter that has missed two changes of the members")
  void distantConfiguration() {
    lead("a");
    unreachable.add("c");
    configuration = TestRecords.voters(3, "a", "b", "c");
    settle();
    unreachable.clear();
    unreachable.add("a");
    elect("b");

    poll().forEach(this::deliver);
    update("b");

    assertEquals(IN_DOUBT, members.get("b").writer().orElseThrow().result());
  }

  @Test
  @DisplayName("reads a predecessor that is removed while its answer is under way")
  void readsRemovedPredecessor() {
    configuration = TestRecords.voters(1, "a");
    lead("a").write(TestRecords.record("job"), true);
    configuration = TestRecords.voters(2, "a", "b");
    elect("b");
    List<RecordCall> reads = poll();
    configuration = TestRecords.voters(3, "b");

    update("b");
    assertEquals(Optional.empty(), members.get("b").writer());
    reads.forEach(this::deliver);
    update("b");

    assertEquals(CERTAIN, members.get("b").writer().orElseThrow().result());
    assertTrue(stores.get("b").find("job").isPresent());
  }

  @Test
  @DisplayName("lets a successor rely on the last records of a leader that has gone")
  void reliesOnFlush() {
    configuration = TestRecords.voters(1, "a", "b");
    RecordLeader a = lead("a");
    a.write(TestRecords.record("job"), true);
    settle();
    assertFalse(a.flush());
    settle();
    assertTrue(a.flush());
    unreachable.add("a");
    configuration = TestRecords.voters(4, "b");

    assertEquals(CERTAIN, lead("b").result());
  }

  @Test
  @DisplayName("calls the voters once more before a hand-over, and then gives up")
  void flushes() {
    RecordLeader a = lead("a");
    unreachable.addAll(List.of("b", "c"));
    a.write(TestRecords.record("job"), true);
    settle();

    assertFalse(a.flush());
    settle();
    assertTrue(a.flush());
  }
}
