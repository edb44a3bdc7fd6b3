/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.JobStatus.Outcome;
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

/**
 * Tests the rules that the randomized job simulation rarely exercises. Each test delivers the calls
 * between members explicitly.
 */
@DisplayName("The replication of job records")
class ReplicationTest {
  private static final long SECOND = 1_000_000_000;

  private final Map<String, RecordStore> stores = new HashMap<>();
  private final Map<String, Replication> members = new HashMap<>();
  private final Set<String> unreachable = new HashSet<>();
  private Configuration configuration = TestRecords.voters(1, "a", "b", "c");
  private String leader = "";
  private long term;
  private long nanos;
  private long starts;

  ReplicationTest() {
    List.of("a", "b", "c").forEach(this::start);
  }

  private void start(String id) {
    stores.put(id, new RecordStore(name -> true, RecordCodec.MAX_RECORDS_BYTES));
    members.put(id, new Replication(stores.get(id), ++starts));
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
  @DisplayName("A leader does not send job records if there are no jobs or no record has changed")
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
  @DisplayName("A leader batches job records that are written together into one message per voter")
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
  @DisplayName(
      "A leader sends a backlog of job records in small messages, and reports progress only when a"
          + " message is acknowledged")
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
  @DisplayName(
      "A voter that has sent its job records to a new leader no longer acknowledges job records"
          + " from the previous leader")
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
  @DisplayName(
      "A leader sends all job records to a restarted voter, so that the next leader can rely on"
          + " that voter's records")
  void backfills() {
    lead("a").write(TestRecords.record("job"), true);
    settle();
    start("c");
    settle();
    unreachable.add("a");

    assertFalse(lead("c").isInDoubt());
    assertTrue(stores.get("c").find("job").isPresent());
  }

  @Test
  @DisplayName(
      "A new leader treats the job records as possibly incomplete if one voter has restarted and"
          + " another is unreachable")
  void doubts() {
    lead("a");
    start("a");
    unreachable.add("b");

    assertTrue(lead("c").isInDoubt());
  }

  @Test
  @DisplayName(
      "A new leader treats the job records as possibly incomplete if a majority has restarted, but"
          + " not if all members have restarted")
  void majorityRestarted() {
    lead("a").write(TestRecords.record("job"), true);
    settle();
    List.of("a", "c").forEach(this::start);
    assertTrue(lead("b").isInDoubt());

    List.of("a", "b", "c").forEach(this::start);
    assertFalse(lead("b").isInDoubt());
  }

  @Test
  @DisplayName(
      "A restarted leader recovers the job records from an observer, but treats them as possibly"
          + " incomplete")
  void readsObserver() {
    configuration = withObserver(0);
    lead("a").write(TestRecords.record("job"), true);
    nanos += SECOND;
    settle();
    start("a");

    assertTrue(lead("a").isInDoubt());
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
  @DisplayName(
      "A new leader does not rely on job records that it received while it belonged to"
          + " another cluster")
  void otherCluster() {
    configuration = withObserver(7);
    lead("a");
    configuration =
        new Configuration(
            new ConfigurationId(0, 1), List.of(new ConfigurationMember("b", "b:7400", 0, true, 8)));

    assertTrue(lead("b").isInDoubt());
  }

  @Test
  @DisplayName(
      "A new leader that finds no job records treats the result as possibly incomplete if a"
          + " member has not replied")
  void silentMember() {
    unreachable.add("c");

    assertTrue(lead("a").isInDoubt());
  }

  @Test
  @DisplayName(
      "A new leader that finds no job records treats the result as possibly incomplete if"
          + " the old leader was removed before replying")
  void removedSilentPredecessor() {
    configuration = TestRecords.voters(1, "a", "b");
    elect("a");
    update("b");
    configuration = TestRecords.voters(2, "b");

    assertTrue(lead("b").isInDoubt());
  }

  @Test
  @DisplayName(
      "A new leader ignores job records that arrive after it has finished collecting the records"
          + " from the other members")
  void lateAnswer() {
    lead("a");
    stores.get("c").write(TestRecords.record("job"), term);
    elect("b");
    List<RecordCall> reads = poll();
    deliver(reads.getFirst());
    update("b");
    deliver(reads.getLast());

    assertFalse(members.get("b").writer().orElseThrow().isInDoubt());
    assertEquals(Optional.empty(), stores.get("b").find("job"));
  }

  @Test
  @DisplayName(
      "A new leader does not rely on the job records of a voter that has missed two membership"
          + " changes")
  void distantConfiguration() {
    lead("a");
    unreachable.add("c");
    configuration = TestRecords.voters(3, "a", "b", "c");
    settle();
    unreachable.clear();
    unreachable.add("a");
    elect("b");
    settle();

    assertTrue(members.get("b").writer().orElseThrow().isInDoubt());
  }

  @Test
  @DisplayName(
      "A new leader reads the previous leader's job records even if that member is removed"
          + " while the reply is in flight")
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

    assertFalse(members.get("b").writer().orElseThrow().isInDoubt());
    assertTrue(stores.get("b").find("job").isPresent());
  }

  @Test
  @DisplayName(
      "A new leader relies on the final job records that the previous leader sent before"
          + " leaving the cluster")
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

    assertFalse(lead("b").isInDoubt());
  }

  @Test
  @DisplayName(
      "Before a hand-over, a leader makes one last attempt to send its job records to unreachable"
          + " voters")
  void flushes() {
    RecordLeader a = lead("a");
    unreachable.addAll(List.of("b", "c"));
    a.write(TestRecords.record("job"), true);
    settle();

    assertFalse(a.flush());
    settle();
    assertTrue(a.flush());
  }

  @Test
  @DisplayName(
      "Before a hand-over, a leader keeps waiting for the last voter even after a majority has"
          + " acknowledged the job records")
  void awaitsLastVoter() {
    RecordLeader a = lead("a");
    assertFalse(a.flush());
    List<RecordCall> calls = poll();
    deliver(calls.getFirst());
    assertTrue(a.flush() && a.awaitsFlush());
    deliver(calls.getLast());
    assertFalse(a.awaitsFlush());
  }

  @Test
  @DisplayName("A leader ignores job records that it had requested in an earlier leadership")
  void answerOfEarlierTerm() {
    lead("a");
    stores.get("c").write(TestRecords.record("job"), term);
    elect("b");
    RecordCall read = poll().getLast();
    RecordMessage reply = members.get("c").answer("b", read.request(), update("c"));
    unreachable.add("c");
    lead("b");
    read.receiver().onReply(reply, nanos);

    assertEquals(Optional.empty(), stores.get("b").find("job"));
  }

  @Test
  @DisplayName(
      "A leader is certain if the voters stop during its read, but their unread records are old")
  void votersStopWithOldRecords() {
    handOverManyRecords();

    assertFalse(readUntilOthersStop().isInDoubt());
  }

  @Test
  @DisplayName(
      "A leader is in doubt if the voters stop during its read, and an unread record is new")
  void votersStopWithNewRecord() {
    handOverManyRecords().write(TestRecords.record("new"), true);
    unreachable.add("c");
    settle();

    assertTrue(readUntilOthersStop().isInDoubt());
  }

  @Test
  @DisplayName(
      "A leader is certain if the voters stop during its read after a term without a leader")
  void votersStopAfterFailedElection() {
    handOverManyRecords();
    term++;

    assertFalse(readUntilOthersStop().isInDoubt());
  }

  /** Gives the final records of "a" to all members, and returns its successor "b". */
  private RecordLeader handOverManyRecords() {
    RecordLeader a = lead("a");
    IntStream.range(0, 1_000).forEach(job -> a.write(TestRecords.record("job" + job), true));
    a.flush();
    settle();
    return lead("b");
  }

  /** Elects "c". The others answer one request each, and then leave the cluster. */
  private RecordLeader readUntilOthersStop() {
    elect("c");
    poll().forEach(this::deliver);
    unreachable.addAll(List.of("a", "b"));
    configuration = TestRecords.voters(3, "c");
    settle();
    return members.get("c").writer().orElseThrow();
  }

  @Test
  @DisplayName("A leader that has every claim still reads the end of a run from a reachable voter")
  void readsEndFromReachableVoter() {
    RecordLeader a = lead("a");
    IntStream.range(0, 1_000).forEach(job -> a.write(TestRecords.record("job" + job), true));
    JobRecord run =
        TestRecords.record("run")
            .started(new JobRecord.Start(Instant.EPOCH, Instant.EPOCH, "a", term, false));
    a.write(run, true);
    a.flush();
    settle();
    unreachable.add("c");
    a.write(run.ended(Outcome.SUCCEEDED, Optional.empty()), true);
    settle();
    lead("b");
    elect("c");
    poll().forEach(this::deliver);
    unreachable.add("a");
    settle();

    assertEquals(Optional.empty(), stores.get("c").find("run").orElseThrow().running());
  }

  @Test
  @DisplayName("A leader continues a read that has failed halfway, while the voters remain members")
  void continuesFailedRead() {
    handOverManyRecords();
    elect("c");
    poll().forEach(this::deliver);
    unreachable.addAll(List.of("a", "b"));
    settle();
    assertEquals(Optional.empty(), members.get("c").writer());

    unreachable.clear();
    nanos += SECOND;
    settle();

    assertFalse(members.get("c").writer().orElseThrow().isInDoubt());
  }

  @Test
  @DisplayName(
      "A restarted voter does not count as remembering because it receives the messages of its"
          + " earlier process")
  void replayedAppend() {
    lead("a").write(TestRecords.record("old"), true);
    RecordMessage old = poll().getFirst().request();
    start("b");
    members.get("b").answer("a", old, update("b"));
    unreachable.add("a");

    assertTrue(lead("c").isInDoubt());
  }

  @Test
  @DisplayName("A message without an incarnation does not make a restarted voter count in a read")
  void appendWithoutIncarnation() {
    lead("a").write(TestRecords.record("job"), true);
    start("b");
    members.get("b").answer("a", poll().getFirst().request().withIncarnation(0), update("b"));
    unreachable.add("a");

    assertTrue(lead("c").isInDoubt());
  }

  @Test
  @DisplayName("A late duplicate does not make a voter's memory look older")
  void lateDuplicate() {
    lead("a").write(TestRecords.record("job"), true);
    List<RecordCall> old = poll();
    old.forEach(this::deliver);
    configuration = TestRecords.voters(3, "a", "b", "c");
    settle();
    old.forEach(this::deliver);
    unreachable.add("a");

    assertFalse(lead("c").isInDoubt());
  }

  @Test
  @DisplayName(
      "A single lost read causes no doubt, and a single lost flush does not end a hand-over")
  void singleLoss() {
    lead("a").write(TestRecords.record("job"), true);
    settle();
    start("a");
    elect("b");
    List<RecordCall> reads = poll();
    deliver(reads.getFirst());
    reads.getLast().receiver().onFailure(nanos);
    settle();
    RecordLeader b = members.get("b").writer().orElseThrow();
    assertFalse(b.isInDoubt());

    b.flush();
    poll().forEach(call -> call.receiver().onFailure(nanos));
    assertFalse(b.flush());
    settle();
    assertTrue(b.flush());
  }

  @Test
  @DisplayName(
      "The first leader of a cluster is not in doubt, even if a member has not started yet")
  void firstLeader() {
    unreachable.add("c");
    members.get("a").onBootstrapping(1);

    assertFalse(lead("a").isInDoubt());
  }

  private RecordMessage probe() {
    return members
        .get(leader)
        .answer("b", RecordMessage.of(RecordMessage.Kind.PROBE, term, 0), update(leader));
  }

  @Test
  @DisplayName(
      "A probe makes a leader without jobs replicate, and gets the leader's position only while the"
          + " leader plans jobs")
  void answersProbes() {
    term = 1;
    leader = "a";
    probe();
    settle();
    RecordLeader a = members.get("a").writer().orElseThrow();
    assertEquals(RecordMessage.Kind.NOT_FOLLOWING, probe().kind());
    a.recordDoubt(Instant.EPOCH);
    a.write(TestRecords.record("job"), true);
    assertEquals(RecordMessage.of(RecordMessage.Kind.PROBE, 1, 1), probe());
    a.flush();
    assertEquals(RecordMessage.Kind.NOT_FOLLOWING, probe().kind());
  }

  private long nanosUntilCall() {
    return members.get(leader).poll(update(leader), nanos, this::deliver);
  }

  @Test
  @DisplayName(
      "A failing voter is called at growing intervals while a write waits for it, and otherwise"
          + " once a second")
  void backsOff() {
    nanos = 100 * SECOND;
    RecordLeader a = lead("a");
    unreachable.addAll(List.of("b", "c"));
    a.write(TestRecords.record("job"), true);
    settle();
    assertEquals(SECOND / 100, nanosUntilCall());
    nanos += 4 * SECOND;
    settle();
    assertEquals(SECOND / 2, nanosUntilCall());

    unreachable.remove("b");
    members.get("a").onPeerRestarted("b");
    settle();
    assertEquals(SECOND, nanosUntilCall());
  }

  @Test
  @DisplayName("A new leader waits a second for a voter that has not heard of its term")
  void tooEarly() {
    nanos = 100 * SECOND;
    elect("a");
    RecordMessage refusal = RecordMessage.of(RecordMessage.Kind.NOT_FOLLOWING, term, 0);
    List<RecordCall> reads = poll();
    deliver(reads.getFirst());
    reads.getLast().receiver().onReply(refusal, nanos);
    assertEquals(SECOND / 100, nanosUntilCall());
    assertEquals(Optional.empty(), members.get("a").writer());

    nanos += SECOND;
    poll().getFirst().receiver().onReply(refusal, nanos);
    update("a");
    assertTrue(members.get("a").writer().orElseThrow().isInDoubt());
  }

  @Test
  @DisplayName("A leader stops calling a member that was removed")
  void removedPeer() {
    lead("a");
    configuration = TestRecords.voters(2, "a", "b");

    assertEquals(List.of("b"), poll().stream().map(RecordCall::peer).toList());
  }

  @Test
  @DisplayName("A leader that steps down within its term stops writing")
  void stepsDown() {
    lead("a");
    members
        .get("a")
        .update(new Members("a", term, Optional.empty(), configuration), nanos, Instant.EPOCH);

    assertEquals(Optional.empty(), members.get("a").writer());
  }

  @Test
  @DisplayName("The confirmations of the remaining voters still count after a membership change")
  void keepsConfirmations() {
    RecordLeader a = lead("a");
    long position = a.write(TestRecords.record("job"), true);
    settle();
    configuration = TestRecords.voters(2, "a", "b");
    update("a");

    assertTrue(a.isCommitted(position));
  }

  @Test
  @DisplayName(
      "A new leader relies on the records of voters that have missed one membership change")
  void adjacentConfiguration() {
    lead("a");
    unreachable.add("a");
    configuration = TestRecords.voters(2, "a", "b", "c");

    assertFalse(lead("b").isInDoubt());
  }

  @Test
  @DisplayName(
      "Each reply of a long read counts as progress, with a number that no write's progress has")
  void progressOfRead() {
    handOverManyRecords();
    elect("c");
    List<RecordCall> reads = poll();
    long before = members.get("c").progress().orElseThrow();
    deliver(reads.getFirst());
    long after = members.get("c").progress().orElseThrow();

    assertNotEquals(before, after);
    assertTrue(before < 0 && after < 0);
  }

  @Test
  @DisplayName("A write that is not urgent waits a second, and does not revoke a confirmed flush")
  void writeAfterFlush() {
    RecordLeader a = lead("a");
    a.flush();
    settle();
    a.write(TestRecords.record("poller"), false);
    assertEquals(List.of(), poll());

    nanos += SECOND;
    assertEquals(2, poll().size());
    assertFalse(a.awaitsFlush());
  }

  @Test
  @DisplayName(
      "A reply for another term confirms nothing, and the voter is called again without records")
  void replyOfOtherTerm() {
    RecordLeader a = lead("a");
    long position = a.write(TestRecords.record("job"), true);
    poll()
        .getFirst()
        .receiver()
        .onReply(RecordMessage.of(RecordMessage.Kind.APPENDED, term + 1, position), nanos);
    nanos += SECOND;

    assertFalse(a.isCommitted(position));
    assertEquals(RecordMessage.of(RecordMessage.Kind.APPEND, term, 0), poll().getFirst().request());
  }

  @Test
  @DisplayName("A voter catches up even if only its reply reveals that it has restarted")
  void unnoticedRestart() {
    lead("a").write(TestRecords.record("job"), true);
    members.put(
        "b",
        new Replication(new RecordStore(name -> true, RecordCodec.MAX_RECORDS_BYTES), ++starts));

    settle();

    assertTrue(members.get("b").isCaughtUp());
  }
}
