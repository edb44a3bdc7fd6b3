/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.wire.Configuration;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("The replication of job records on a follower")
class FollowerTest {

  private static final long SECOND = 1_000_000_000;
  private static final Members LED =
      new Members("b", 1, Optional.of("a"), TestRecords.voters(1, "a", "b"));

  private final RecordStore store = new RecordStore(name -> false, RecordCodec.MAX_RECORDS_BYTES);
  private final Replication follower = new Replication(store, 1);
  private final List<RecordCall> calls = new ArrayList<>();

  private long poll(long seconds) {
    follower.update(LED, seconds * SECOND, Instant.EPOCH.plus(Duration.ofDays(2)));
    return follower.poll(LED, seconds * SECOND, calls::add);
  }

  @Test
  @DisplayName("A follower with a job probes its leader once a second, until the leader replies")
  void probes() {
    assertEquals(Long.MAX_VALUE, poll(5));
    assertEquals(List.of(), calls);
    follower.onNeeded();
    assertEquals(Long.MAX_VALUE, poll(5));
    poll(6);
    calls.removeFirst().receiver().onFailure(6 * SECOND - 7);
    assertEquals(SECOND - 7, poll(6));
    assertEquals(List.of(), calls);
    poll(7);
    calls
        .removeFirst()
        .receiver()
        .onReply(RecordMessage.of(RecordMessage.Kind.NOT_FOLLOWING, 1, 0), 7 * SECOND);

    assertEquals(Long.MAX_VALUE, poll(9));
    assertEquals(List.of(), calls);
  }

  @Test
  @DisplayName("A follower drops expired records once an hour, but not in its first ten minutes")
  void sweeps() {
    store.write(TestRecords.record("job"), 1);
    store.write(TestRecords.record("from a later term"), 2);
    poll(1_000);
    poll(4_599);
    assertEquals(1, store.inOrder().size());

    poll(4_600);
    assertTrue(store.isEmpty());
  }

  @Test
  @DisplayName("A follower is not caught up before the last message of a backlog")
  void backlog() {
    poll(0);
    follower.answer("a", RecordMessage.of(RecordMessage.Kind.APPEND, 1, 0), LED);

    assertFalse(follower.isCaughtUp());
  }

  @Test
  @DisplayName("A sender is genuine if it has its recorded identity, or none is recorded")
  void genuine() {
    Configuration known = LED.configuration().mapMembers(each -> each.withIdentity(-7));
    Members members = new Members("b", 1, LED.leader(), known);

    assertTrue(members.isGenuine("a", -7) && LED.isGenuine("a", -8));
    assertFalse(members.isGenuine("a", -8));
  }

  @ParameterizedTest
  @CsvSource({"599, false", "600, true"})
  @DisplayName("A follower drops expired records in a new term once it has run for ten minutes")
  void sweepsInNewTerm(long seconds, boolean drops) {
    store.write(TestRecords.record("job"), 1);
    poll(0);
    follower.update(
        new Members("b", 2, LED.leader(), LED.configuration()),
        seconds * SECOND,
        Instant.EPOCH.plus(Duration.ofDays(2)));

    assertEquals(drops, store.isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"READ, LAST_RECORDS", "APPEND, NOT_FOLLOWING"})
  @DisplayName("Before the leader's first heartbeat, a follower answers a read but refuses records")
  void beforeFirstHeartbeat(RecordMessage.Kind request, RecordMessage.Kind reply) {
    Members unled = new Members("b", 1, Optional.empty(), LED.configuration());
    follower.update(unled, 0, Instant.EPOCH);

    assertEquals(reply, follower.answer("a", RecordMessage.of(request, 1, 0), unled).kind());
  }
}
