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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("A vote file that holds records for several groups")
final class VoteSlotsTest {

  private static final Path PATH = Path.of("votes");
  private static final int ROUNDS = Integer.getInteger("vote.slots.rounds", 3);

  private final Map<String, VoteRecord> durable = new HashMap<>();

  @Test
  @DisplayName(
      "A vote file does not lose a durable record if a write fails at any point and is followed by"
          + " a power failure")
  void everyCrash() throws Exception {
    for (int seed = 0; seed < ROUNDS; seed++) {
      try {
        crashAndReopen(new Random(seed));
      } catch (IOException | AssertionError fault) {
        throw new AssertionError("seed " + seed, fault);
      }
    }
  }

  private void crashAndReopen(RandomGenerator random) throws IOException {
    durable.clear();
    CachedFile file = new CachedFile(random);
    VoteSlots.initialize(file, "g0", "a");
    int groups = 1 << random.nextInt(8);
    for (int crash = 0; crash < 8; crash++) {
      file.failAfter(random.nextInt(60));
      Map<String, VoteRecord> changed = Map.of();
      try {
        VoteSlots slots = new VoteSlots(PATH, file);
        while (true) {
          changed = changes(random, groups);
          slots.save(changed);
          durable.putAll(changed);
        }
      } catch (IOException failed) {
        if (random.nextInt(3) > 0) {
          file.losePower();
        }
        file.failAfter(Integer.MAX_VALUE);
        accept(new VoteSlots(PATH, file), changed);
      }
    }
  }

  /** The last save may have arrived, then all of it. */
  private void accept(VoteSlots found, Map<String, VoteRecord> last) throws IOException {
    Map<String, VoteRecord> with = new HashMap<>(durable);
    with.putAll(last);
    Map<String, VoteRecord> records = new HashMap<>();
    for (String group : found.groups()) {
      found.record(group).ifPresent(record -> records.put(group, record));
    }
    assertTrue(
        records.equals(durable) || records.equals(with),
        () -> "found " + records + ", expected " + durable + " perhaps with " + last);
    durable.clear();
    durable.putAll(records);
  }

  private static Map<String, VoteRecord> changes(RandomGenerator random, int groups) {
    Map<String, VoteRecord> changed = new HashMap<>();
    for (int count = random.nextInt(groups); count >= 0; count--) {
      changed.put("g" + random.nextInt(groups), record(random));
    }
    return changed;
  }

  private static VoteRecord record(RandomGenerator random) {
    List<ConfigurationMember> members = new ArrayList<>();
    for (int count = random.nextInt(30) == 0 ? 90 : 3; count > 0; count--) {
      members.add(new ConfigurationMember("m" + count, "10.0.0.1:7400", 1, true, count));
    }
    return new VoteRecord(
        new Ballot(random.nextInt(1, 1_000_000), Optional.of("b")),
        new Configuration(ConfigurationId.FIRST, members),
        150,
        1,
        42);
  }

  private static CachedFile newFile(String group) throws IOException {
    CachedFile file = new CachedFile(new Random(1));
    VoteSlots.initialize(file, group, "a");
    return file;
  }

  /** The second slot of a file in format version 1. */
  private static final String VERSION_1_SAMPLE =
      "45344a53d0a002de01000000730000000000000001000000066f7264657273000000016100000058"
          + "45344a560100000000000000070100016200000000000000070000000000000001000000000000000000"
          + "010001610003683a310000000101000000000000002a0000000000000096000000000000000100000000"
          + "0000002a";

  @Test
  @DisplayName(
      "A vote file with a single group is byte-for-byte identical to a sample of format version 1")
  void oneElection() throws Exception {
    CachedFile file = newFile("orders");
    ConfigurationMember member = new ConfigurationMember("a", "h:1", 1, true, 42);
    VoteRecord record =
        new VoteRecord(
            new Ballot(7, Optional.of("b")),
            new Configuration(new ConfigurationId(7, 1), List.of(member)),
            150,
            1,
            42);
    new VoteSlots(PATH, file).save(Map.of("orders", record));
    byte[] slot =
        Arrays.copyOfRange(
            file.read(), VoteSlots.BLOCK, VoteSlots.BLOCK + VERSION_1_SAMPLE.length() / 2);
    assertEquals(VERSION_1_SAMPLE, HexFormat.of().formatHex(slot));
    assertEquals(Optional.of(record), new VoteSlots(PATH, file).record("orders"));
  }

  @Test
  @DisplayName("A vote file with several groups has format version 2")
  void olderReleases() throws Exception {
    CachedFile file = newFile("g0");
    VoteSlots slots = new VoteSlots(PATH, file);
    for (int save = 0; save < 200; save++) {
      slots.save(Map.of("g" + save % 3, record(new Random(save))));
      byte first = file.read()[8];
      byte second = file.read()[VoteSlots.BLOCK + 8];
      assertEquals(save == 0 ? 1 : 2, Math.max(first, second), "after save " + save);
      assertEquals(VoteSlots.MIN_FILE_SIZE, file.read().length);
    }
  }

  @Test
  @DisplayName("Each group's first record survives damage to either of the vote file's two slots")
  void damage() throws Exception {
    CachedFile file = newFile("g0");
    VoteSlots slots = new VoteSlots(PATH, file);
    slots.save(Map.of("g0", record(new Random(1))));
    slots.save(Map.of("g1", record(new Random(2))));
    for (int slot = 0; slot < 2; slot++) {
      damage(file, slot);
      VoteSlots found = new VoteSlots(PATH, file);
      assertEquals(slots.record("g0"), found.record("g0"));
      assertEquals(slots.record("g1"), found.record("g1"));
      damage(file, slot);
    }
    damage(file, 0);
    damage(file, 1);
    IOException refused = assertThrows(IOException.class, () -> new VoteSlots(PATH, file));
    assertTrue(refused.getMessage().contains("is damaged"), refused::getMessage);
  }

  @Test
  @DisplayName(
      "A vote file is refused if a damaged update is followed by an intact update that was"
          + " appended later")
  void changes() throws Exception {
    CachedFile file = newFile("g0");
    VoteSlots slots = new VoteSlots(PATH, file);
    slots.save(Map.of("g0", record(new Random(0)), "g1", record(new Random(1))));
    byte[] before = file.read();
    VoteRecord second = record(new Random(2));
    slots.save(Map.of("g0", second));
    slots.save(Map.of("g2", record(new Random(3))));
    List<Integer> changed = new ArrayList<>();
    for (int page = 0; page < before.length; page += VoteSlots.PAGE) {
      if (!Arrays.equals(
          before, page, page + VoteSlots.PAGE, file.read(), page, page + VoteSlots.PAGE)) {
        changed.add(page);
      }
    }
    int first = changed.getFirst();
    assertEquals(List.of(first, first + VoteSlots.PAGE, first + 2 * VoteSlots.PAGE), changed);

    flip(file, first + 2 * VoteSlots.PAGE + 20);
    VoteSlots found = new VoteSlots(PATH, file);
    assertEquals(slots.record("g2"), found.record("g2"));
    assertEquals(Optional.of(second), found.record("g0"));
    for (int lost : List.of(first, first / VoteSlots.BLOCK * VoteSlots.BLOCK)) {
      flip(file, lost + 20);
      IOException refused = assertThrows(IOException.class, () -> new VoteSlots(PATH, file));
      assertTrue(refused.getMessage().contains("although a later change can"), refused::getMessage);
      flip(file, lost + 20);
    }
  }

  @Test
  @DisplayName("A vote file grows as groups are added, and keeps the earlier records")
  void grows() throws Exception {
    CachedFile file = newFile("g0");
    Map<String, VoteRecord> saved = new HashMap<>();
    for (int group = 0; group < 4_000; group += 1_000) {
      Map<String, VoteRecord> changed = new HashMap<>();
      for (int next = group; next < group + 1_000; next++) {
        changed.put("g" + next, record(new Random(next)));
      }
      new VoteSlots(PATH, file).save(changed);
      saved.putAll(changed);
      VoteSlots found = new VoteSlots(PATH, file);
      for (String name : saved.keySet()) {
        assertEquals(Optional.ofNullable(saved.get(name)), found.record(name));
      }
    }
    assertTrue(
        file.read().length > 2 * VoteSlots.MIN_FILE_SIZE, () -> file.read().length + " bytes");
  }

  /** Flips a bit of a slot; the second time it is as before. */
  private static void damage(CachedFile file, int slot) throws IOException {
    flip(file, slot * VoteSlots.BLOCK + 20);
  }

  private static void flip(CachedFile file, int position) throws IOException {
    file.write(ByteBuffer.wrap(new byte[] {(byte) (file.read()[position] ^ 1)}), position);
  }
}
