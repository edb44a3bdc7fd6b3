/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Removal of retired groups from a vote file (design, section 13)")
final class RetiredVotesTest {

  private static final Path PATH = Path.of("votes");

  /** Enough for slots of several blocks. */
  private static final int MANY = 1_500;

  private final List<String> warnings = new ArrayList<>();

  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, MANY / 2})
  @Tag("thorough")
  @DisplayName(
      "If a write or fsync fails while groups are being retired, all or none of their records are"
          + " removed, and no other vote is lost")
  void crashes(int remaining) throws Exception {
    for (int seed = 0; seed < 4; seed++) {
      boolean crashed = true;
      for (int calls = 0; crashed; calls++) {
        CachedFile file = new CachedFile(new Random(31L * calls + seed));
        VoteSlots slots = slotsWith(file, records(0, MANY, 1));
        // These votes are in a change behind the snapshot, not in the snapshot.
        slots.save(records(0, 2, 2));
        Map<String, VoteRecord> before = recordsIn(slots);
        Set<String> retired = records(remaining, MANY, 1).keySet();
        Map<String, VoteRecord> after = new HashMap<>(before);
        after.keySet().removeAll(retired);

        file.failAfter(calls);
        crashed = !retires(slots, retired);
        assertEquals(crashed ? before : after, recordsIn(slots));
        // With seed 0 only the process ends, and the page cache survives.
        if (seed > 0) {
          file.losePower();
        }
        file.failAfter(Integer.MAX_VALUE);
        VoteSlots found = open(file);
        Map<String, VoteRecord> records = recordsIn(found);
        assertTrue(
            records.equals(after) || (crashed && records.equals(before)), "after call " + calls);

        found.retire(retired);
        file.losePower();
        assertEquals(after, recordsIn(open(file)));
        assertTrue(file.read().length <= 2 * lengthOfNew(after), "after call " + calls);
      }
    }
  }

  @Test
  @DisplayName(
      "Removing retired groups from a vote file takes three fsyncs, and none if there is nothing"
          + " to remove")
  void fsyncs() throws Exception {
    CachedFile file = new CachedFile(new Random(1));
    VoteSlots slots = slotsWith(file, records(0, MANY, 1));
    int before = file.forces();
    assertEquals(MANY - 2, slots.retire(records(2, MANY + 5, 1).keySet()).size());
    assertEquals(List.of(), slots.retire(Set.of(name(2))));
    assertEquals(3, file.forces() - before);
  }

  @Test
  @DisplayName(
      "A retired group's record does not reappear if either of the vote file's two slots is"
          + " damaged")
  void bothSlots() throws Exception {
    for (int slot = 0; slot < 2; slot++) {
      CachedFile file = new CachedFile(new Random(1));
      slotsWith(file, records(0, 3, 1)).retire(Set.of(name(2)));
      file.write(ByteBuffer.allocate(1), (long) slot * VoteSlots.BLOCK);
      assertEquals(records(0, 2, 1), recordsIn(open(file)));
    }
  }

  @Test
  @DisplayName(
      "A vote file can grow again after groups were retired, and is not reported as damaged")
  void growsAgain() throws Exception {
    CachedFile file = new CachedFile(new Random(1));
    VoteSlots slots = slotsWith(file, records(0, MANY, 1));
    for (int remaining : List.of(0, 1, 2, MANY - 1)) {
      slots.retire(records(remaining, MANY, 1).keySet());
      assertEquals(remaining, open(file).groupsOnRecord().size());
      slots.save(records(0, MANY, 2));
      file.losePower();
      assertEquals(records(0, MANY, 2), recordsIn(open(file)));
    }
    assertEquals(List.of(), warnings);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 40_000})
  @Tag("thorough")
  @DisplayName(
      "After 40,000 groups were retired while another group runs, the vote file is at most twice"
          + " the size of a newly written file")
  void size(int atOnce) throws Exception {
    Map<String, VoteRecord> remaining = records(0, 100, 1);
    try (FileVoteStore running = FileVoteStore.open(directory, "running", "a")) {
      FileVoteStore.change(directory, (member, records) -> remaining);
      for (int first = 100; first < 40_100; first += atOnce) {
        Map<String, VoteRecord> passing = records(first, first + atOnce, 1);
        FileVoteStore.change(directory, (member, records) -> passing);
        assertEquals(atOnce, FileVoteStore.retire(directory, passing.keySet()).size());
        running.save(record(first));
      }
    }
    long length = Files.size(directory.resolve(StateDirectory.VOTES));
    assertTrue(length <= 2 * lengthOfNew(remaining), length + " bytes");
    assertEquals(101, FileVoteStore.groupsOnRecord(directory).size());
  }

  @Test
  @DisplayName("A vote file still rejects a different member id after all its groups were retired")
  void noneRemains() throws Exception {
    try (FileVoteStore store = FileVoteStore.open(directory, "g", "a")) {
      store.save(record(1));
    }
    assertEquals(List.of("g"), FileVoteStore.retire(directory, Set.of("g")));
    assertEquals(List.of(), FileVoteStore.groupsOnRecord(directory));
    IOException refused =
        assertThrows(IOException.class, () -> FileVoteStore.open(directory, "g", "b"));
    assertTrue(
        refused.getMessage().matches(".*correct the id.*safe only if.*"), refused::getMessage);
    assertTrue(refused.getMessage().contains("belongs to member 'a'"), refused::getMessage);
    try (FileVoteStore store = FileVoteStore.open(directory, "g", "a")) {
      assertEquals(Optional.empty(), store.load());
    }
  }

  private static boolean retires(VoteSlots slots, Set<String> groups) {
    try {
      slots.retire(groups);
      return true;
    } catch (IOException failed) {
      return false;
    }
  }

  private long lengthOfNew(Map<String, VoteRecord> records) throws IOException {
    CachedFile file = new CachedFile(new Random(1));
    slotsWith(file, records);
    return file.read().length;
  }

  private VoteSlots slotsWith(CachedFile file, Map<String, VoteRecord> records) throws IOException {
    VoteSlots.initialize(file, name(0), "a");
    VoteSlots slots = open(file);
    slots.save(records);
    return slots;
  }

  private VoteSlots open(CachedFile file) throws IOException {
    return new VoteSlots(PATH, file, warnings::add);
  }

  private static Map<String, VoteRecord> recordsIn(VoteSlots slots) throws IOException {
    Map<String, VoteRecord> records = new HashMap<>();
    for (String group : slots.groupsOnRecord()) {
      records.put(group, slots.record(group).orElseThrow());
    }
    return records;
  }

  private static Map<String, VoteRecord> records(int from, int to, long term) {
    Map<String, VoteRecord> records = new HashMap<>();
    for (int group = from; group < to; group++) {
      records.put(name(group), record(term));
    }
    return records;
  }

  private static String name(int group) {
    return "a-tenant-with-a-name-of-usual-length-" + group;
  }

  private static VoteRecord record(long term) {
    List<ConfigurationMember> members =
        Stream.of("a", "b", "c")
            .map(id -> new ConfigurationMember(id, id + ".example:7400", 1, true, 42))
            .toList();
    return new VoteRecord(
        new Ballot(term, Optional.of("b")),
        new Configuration(ConfigurationId.FIRST, members),
        150,
        1,
        42);
  }
}
