/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import static io.github.election4j.core.store.VoteSlots.BLOCK;
import static io.github.election4j.core.store.VoteSlots.MIN_FILE_SIZE;
import static io.github.election4j.core.store.VoteSlots.PAGE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.store.VoteSlots.Save;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import io.github.election4j.wire.VoteRecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("Damage to a vote file that several groups share")
final class SharedFileDamageTest {

  private static final Path PATH = Path.of("votes");
  private static final int SECTOR = 512;

  /** Enough for a save of all records that is longer than a block. */
  private static final int MANY = 3_000;

  private final List<String> warnings = new ArrayList<>();

  @Test
  @Tag("thorough")
  @DisplayName(
      "A shared vote file is refused if it is truncated, whether at a page boundary or elsewhere")
  void truncated() throws Exception {
    for (int groups : List.of(1_500, MANY)) {
      Disk disk = fileOf(groups);
      VoteSlots slots = open(disk);
      for (int term = 2; term < 60; term++) {
        slots.save(records(10, term));
      }
      byte[] whole = disk.read();
      assertTrue(whole.length > MIN_FILE_SIZE);
      for (int length = MIN_FILE_SIZE; length < whole.length; length += PAGE) {
        assertRefused(Arrays.copyOf(whole, length));
      }
      Random random = new Random(groups);
      for (int round = 0; round < 20; round++) {
        int length = random.nextInt(whole.length);
        assertRefused(Arrays.copyOf(whole, length));
        assertRefused(Arrays.copyOf(whole, length / SECTOR * SECTOR));
      }
      assertRefused(Arrays.copyOf(whole, whole.length - SECTOR));
    }
  }

  @Test
  @DisplayName(
      "A flipped bit in any byte of the most recently appended update of a shared vote file causes"
          + " a warning")
  void flippedBits() throws Exception {
    Disk disk = fileOf(20);
    open(disk).save(records(1, 2));
    assertFlipsWarn(disk.read(), disk.lastPosition);
  }

  @Test
  @DisplayName(
      "Overwriting the most recently appended updates of a shared vote file with zeros or ones"
          + " causes a warning")
  void erased() throws Exception {
    for (int groups : List.of(2, MANY)) {
      Disk disk = fileOf(groups);
      VoteSlots slots = open(disk);
      slots.save(records(1, 2));
      int older = disk.lastPosition;
      slots.save(records(1, 3));
      int newest = disk.lastPosition;
      for (byte value : new byte[] {0, -1}) {
        assertWarns(filled(disk.read(), newest, newest + SECTOR, value), 2);
        assertWarns(filled(disk.read(), newest, newest + PAGE, value), 2);
        assertWarns(filled(disk.read(), older, (newest / BLOCK + 1) * BLOCK, value), 1);
      }
    }
  }

  @Test
  @DisplayName(
      "A shared vote file is refused if its newest snapshot is lost but updates appended after"
          + " that snapshot still exist")
  void lostSaveOfAll() throws Exception {
    Disk disk = fileOf(2);
    byte[] older = disk.read();
    VoteSlots slots = open(disk);
    for (int term = 2; term < BLOCK / PAGE + 10; term++) {
      slots.save(records(1, term));
    }
    byte[] mixed = disk.read();
    System.arraycopy(older, BLOCK, mixed, BLOCK, PAGE);
    assertRefused(mixed);
  }

  @Test
  @DisplayName(
      "A partially written update in a shared vote file causes a warning only the first time that"
          + " the file is opened")
  void warnsOnce() throws Exception {
    Disk disk = fileOf(2);
    open(disk).save(records(2, 2));
    disk.bytes[disk.lastPosition + 30] ^= 1;
    assertEquals(1, term(open(disk)));
    assertEquals(1, term(open(disk)));
    assertEquals(1, warnings.size(), warnings::toString);
  }

  @Test
  @DisplayName(
      "If one of the two slots of a shared vote file is unreadable, the next save rewrites that"
          + " slot")
  void replacesSlot() throws Exception {
    Disk disk = fileOf(2);
    disk.bytes[BLOCK + 30] ^= 1;
    open(disk).save(records(1, 2));
    assertEquals(2, term(open(disk)));
    assertEquals(1, warnings.size(), warnings::toString);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "An intact shared vote file does not cause a warning when its two slots are reused and"
          + " enlarged")
  void soundFiles() throws Exception {
    Disk disk = fileOf(2);
    Random random = new Random(1);
    for (int term = 2; term < 40; term++) {
      open(disk).save(records(1 + random.nextInt(80 * term), term));
      assertEquals(term, term(open(disk)));
    }
    assertTrue(disk.bytes.length > MIN_FILE_SIZE);
    assertEquals(List.of(), warnings);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "A shared vote file can still be opened after a power failure that occurred while the file"
          + " was being enlarged")
  void crashDuringGrowth() throws Exception {
    for (boolean reopened : List.of(false, true)) {
      boolean crashed = true;
      for (int calls = 0; crashed; calls++) {
        Disk disk = fileOf(2);
        VoteSlots slots = open(disk);
        disk.callsUntilFailure = calls;
        crashed = !saves(slots, records(MANY, 2));
        if (reopened) {
          // After a failed fsync the page cache shows a length that the device does not have.
          open(disk).save(records(MANY, 2));
        }
        for (Disk found : disk.afterPowerFailure()) {
          long term = term(open(found));
          assertTrue(term == 2 || (term == 1 && crashed && !reopened), "after call " + calls);
        }
      }
    }
  }

  @Test
  @DisplayName(
      "Saving an update to a shared vote file takes one fsync, and writes only the sectors of that"
          + " update")
  void costOfChange() throws Exception {
    Disk disk = fileOf(MANY);
    VoteSlots slots = open(disk);
    disk.callsUntilFailure = 2;
    slots.save(records(1, 2));
    assertEquals(SECTOR, disk.lastLength);
  }

  @Test
  @DisplayName(
      "A flipped bit in the newest update of a shared vote file causes a warning, even if unused"
          + " space is not marked with the fill pattern")
  void flippedBitsWithoutFiller() throws Exception {
    Disk disk = fileWithoutFiller();
    assertEquals(2, term(open(disk)));
    assertEquals(List.of(), warnings);
    assertFlipsWarn(disk.read(), PAGE);
  }

  @Test
  @DisplayName(
      "The first save adds a fill pattern to a shared vote file without marked slots, so that a"
          + " zeroed update is detected afterwards")
  void upgrade() throws Exception {
    Disk disk = fileWithoutFiller();
    VoteSlots slots = open(disk);
    slots.save(records(1, 3));
    slots.save(records(1, 4));
    assertWarns(filled(disk.read(), disk.lastPosition, disk.lastPosition + PAGE, (byte) 0), 3);
  }

  private void assertFlipsWarn(byte[] whole, int change) throws IOException {
    int size = new Save(0, "a", encoded(1, 2)).encode().limit();
    for (int index = 0; index < size; index++) {
      byte[] flipped = whole.clone();
      flipped[change + index] ^= (byte) (1 << (index % 8));
      assertWarns(flipped, 1);
    }
  }

  private void assertWarns(byte[] bytes, long termTaken) throws IOException {
    warnings.clear();
    assertEquals(termTaken, term(open(new Disk(bytes))));
    assertEquals(1, warnings.size(), warnings::toString);
    assertTrue(warnings.getFirst().contains("'votes' cannot be read"), warnings::toString);
  }

  private void assertRefused(byte[] bytes) {
    IOException refused =
        assertThrows(IOException.class, () -> open(new Disk(bytes)), bytes.length + " bytes");
    assertTrue(refused.getMessage().contains("is damaged"), refused::getMessage);
  }

  private VoteSlots open(Disk disk) throws IOException {
    disk.callsUntilFailure = Integer.MAX_VALUE;
    return new VoteSlots(PATH, disk, warnings::add);
  }

  /** A file with that many groups in term 1, whose newest save is in slot 0. */
  private Disk fileOf(int groups) throws IOException {
    Disk disk = new Disk(new byte[0]);
    VoteSlots.initialize(disk, "g0", "a");
    open(disk).save(records(groups, 1));
    return disk;
  }

  /** Two groups in term 1 and a change to term 2, laid out as releases without filler do. */
  private static Disk fileWithoutFiller() throws IOException {
    Disk disk = new Disk(new byte[MIN_FILE_SIZE]);
    disk.write(new Save(1, "a", encoded(2, 1)).encode(), BLOCK);
    disk.write(new Save(2, "a", encoded(2, 1)).encode(), 0);
    disk.write(new Save(2, "a", encoded(1, 2)).encode(), PAGE);
    // A change of the slot's previous save.
    disk.write(new Save(0, "a", encoded(1, 0)).encode(), 2 * PAGE);
    return disk;
  }

  private static boolean saves(VoteSlots slots, Map<String, VoteRecord> records) {
    try {
      slots.save(records);
      return true;
    } catch (IOException failed) {
      return false;
    }
  }

  private static byte[] filled(byte[] bytes, int from, int to, byte value) {
    Arrays.fill(bytes, from, Math.min(to, bytes.length), value);
    return bytes;
  }

  private static long term(VoteSlots slots) throws IOException {
    return slots.record("g0").orElseThrow().ballot().term();
  }

  private static Map<String, VoteRecord> records(int groups, long term) {
    Ballot ballot = new Ballot(term, Optional.empty());
    Map<String, VoteRecord> records = new HashMap<>();
    for (int group = 0; group < groups; group++) {
      records.put("g" + group, new VoteRecord(ballot, Configuration.NONE, 150, 1, 42));
    }
    return records;
  }

  private static Map<String, byte[]> encoded(int groups, long term) {
    Map<String, byte[]> encoded = new HashMap<>();
    records(groups, term)
        .forEach((group, record) -> encoded.put(group, VoteRecordCodec.encode(record)));
    return encoded;
  }

  /** A file in memory whose length, like its data, is durable only after a successful fsync. */
  private static final class Disk implements VoteFile {

    private byte[] bytes;
    private int durableLength;
    private int writtenLength;
    private int lastPosition;
    private int lastLength;
    private int callsUntilFailure = Integer.MAX_VALUE;

    Disk(byte[] bytes) {
      this.bytes = bytes;
      durableLength = bytes.length;
    }

    /** All data has arrived, with and without the length that was not forced. */
    List<Disk> afterPowerFailure() {
      return List.of(new Disk(read()), new Disk(Arrays.copyOf(bytes, durableLength)));
    }

    @Override
    public byte[] read() {
      return bytes.clone();
    }

    @Override
    public void write(ByteBuffer buffer, long position) throws IOException {
      lastPosition = (int) position;
      lastLength = buffer.remaining();
      writtenLength = Math.max(writtenLength, lastPosition + lastLength);
      if (writtenLength > bytes.length) {
        bytes = Arrays.copyOf(bytes, writtenLength);
      }
      buffer.get(bytes, lastPosition, lastLength);
      failIfDue();
    }

    @Override
    public void force() throws IOException {
      failIfDue();
      durableLength = Math.max(durableLength, writtenLength);
    }

    private void failIfDue() throws IOException {
      if (callsUntilFailure-- == 0) {
        writtenLength = 0;
        throw new IOException("Input/output error");
      }
    }

    @Override
    public void close() {}
  }
}
