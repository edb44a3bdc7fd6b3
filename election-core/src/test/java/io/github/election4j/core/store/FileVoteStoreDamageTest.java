/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.VoteRecord;
import io.github.election4j.wire.VoteRecord.Ballot;
import io.github.election4j.wire.VoteRecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("FileVoteStore after a crash or disk damage")
final class FileVoteStoreDamageTest {

  private static final int SECTOR = 512;

  @TempDir private Path directory;

  private final FaultyVoteFile.Faults faults = new FaultyVoteFile.Faults();

  @Test
  @Tag("thorough")
  @DisplayName(
      "If a write of a record is torn at any byte, FileVoteStore loads the previous record")
  void tornAtEachByte() throws Exception {
    saveAll(record(1), record(2));
    byte[] before = Files.readAllBytes(file());
    byte[] slot = save(4, record(3));
    for (int bytes = 0; bytes < slot.length; bytes++) {
      restore(before);
      FileVoteStore store = open();
      faults.tearNextWrite(bytes);
      assertThrows(IOException.class, () -> store.save(record(3)));
      store.close();
      assertEquals(Optional.of(record(2)), loadAnew(), "torn at " + bytes);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "If the write of the first record is torn at any byte, FileVoteStore is empty when it is"
          + " reopened")
  void tornFirstSave() throws Exception {
    saveAll();
    byte[] fresh = Files.readAllBytes(file());
    byte[] slot = save(1, record(1));
    for (int bytes = 0; bytes < slot.length; bytes++) {
      restore(fresh);
      FileVoteStore store = open();
      faults.tearNextWrite(bytes);
      assertThrows(IOException.class, () -> store.save(record(1)));
      store.close();
      assertEquals(Optional.empty(), loadAnew(), "torn at " + bytes);
    }
  }

  @Test
  @DisplayName(
      "If the first record is written to both slots and only the second write is torn,"
          + " FileVoteStore still loads the record")
  void tornSecondHalfOfFirstSave() throws Exception {
    FileVoteStore store = open();
    faults.tearWrite(1, 40);
    assertThrows(IOException.class, () -> store.save(record(1)));
    store.close();
    assertEquals(Optional.of(record(1)), loadAnew());
  }

  @Test
  @DisplayName(
      "After the first save, FileVoteStore still loads the record if either of the vote file's two"
          + " slots is damaged")
  void oneBadSlotIsNeverEmpty() throws Exception {
    saveAll(record(1));
    for (int slot = 0; slot < 2; slot++) {
      byte[] original = Files.readAllBytes(file());
      flip(slot * VoteSlots.BLOCK + 20);
      assertEquals(Optional.of(record(1)), loadAnew());
      restore(original);
    }
  }

  @Test
  @DisplayName(
      "FileVoteStore detects a single flipped bit anywhere in either of the vote file's two slots")
  void flippedBits() throws Exception {
    byte[] slot = save(3, record(1));
    for (int bit = 0; bit < 8 * slot.length; bit++) {
      byte[] flipped = slot.clone();
      flipped[bit / 8] ^= (byte) (1 << (bit % 8));
      assertEquals(Optional.empty(), VoteSlots.Save.decode(ByteBuffer.wrap(flipped)), "bit " + bit);
    }
    assertEquals(3, VoteSlots.Save.decode(ByteBuffer.wrap(slot)).orElseThrow().sequence());
  }

  @Test
  @DisplayName(
      "FileVoteStore refuses a vote file in which both slots are damaged, and the message explains"
          + " the remedy")
  void bothSlotsBad() throws Exception {
    saveAll(record(1), record(2));
    flip(20);
    flip(VoteSlots.BLOCK + 20);
    IOException thrown = assertThrows(IOException.class, this::open);
    assertMessage(thrown, file().toString(), "damaged", "election members replace");
  }

  @Test
  @DisplayName(
      "FileVoteStore refuses an empty, truncated, lengthened or zeroed file as damaged, instead of"
          + " treating it as new")
  void wrongSizes() throws Exception {
    saveAll(record(1));
    byte[] original = Files.readAllBytes(file());
    for (int size : new int[] {0, 1, VoteSlots.BLOCK, original.length - 1, original.length + 1}) {
      Files.write(file(), Arrays.copyOf(original, size));
      assertMessage(assertThrows(IOException.class, this::open), "damaged", size + " bytes");
    }
    Files.write(file(), new byte[original.length]);
    assertMessage(assertThrows(IOException.class, this::open), "damaged", "neither");
  }

  @Test
  @DisplayName(
      "FileVoteStore refuses a file as damaged if the two slots' sequence numbers are not"
          + " consecutive, which indicates a lost write")
  void lostWrite() throws Exception {
    saveAll(record(1), record(2));
    byte[] older = Files.readAllBytes(file());
    saveAll(record(3), record(4));
    byte[] mixed = Files.readAllBytes(file());
    System.arraycopy(older, 0, mixed, 0, VoteSlots.BLOCK);
    restore(mixed);
    assertMessage(assertThrows(IOException.class, this::open), "damaged", "consecutive numbers");
  }

  @Test
  @DisplayName("FileVoteStore refuses a file whose two slots are swapped")
  void swappedSlots() throws Exception {
    saveAll(record(1), record(2));
    byte[] bytes = Files.readAllBytes(file());
    ByteBuffer swapped = ByteBuffer.allocate(bytes.length);
    swapped.put(bytes, VoteSlots.BLOCK, VoteSlots.BLOCK).put(bytes, 0, VoteSlots.BLOCK);
    restore(swapped.array());
    assertMessage(assertThrows(IOException.class, this::open), "damaged");
  }

  @Test
  @DisplayName(
      "FileVoteStore refuses a record in a newer format, and reports that the record comes from a"
          + " newer release")
  void newerFormat() throws Exception {
    saveAll(record(1));
    byte[] slot = save(3, record(1));
    slot[8] = 3;
    CRC32C checksum = new CRC32C();
    checksum.update(slot, 8, slot.length - 8);
    ByteBuffer.wrap(slot).putInt(4, (int) checksum.getValue());
    byte[] bytes = Files.readAllBytes(file());
    System.arraycopy(slot, 0, bytes, VoteSlots.BLOCK, slot.length);
    restore(bytes);
    assertMessage(assertThrows(IOException.class, this::open), "newer release", "version 3");
  }

  @Test
  @DisplayName(
      "After a save has failed on a full disk, FileVoteStore fails all later saves and keeps the"
          + " previous record")
  void fullDisk() throws Exception {
    saveAll(record(1));
    FileVoteStore store = open();
    faults.tearNextWrite(0);
    IOException thrown = assertThrows(IOException.class, () -> store.save(record(2)));
    assertMessage(thrown, file().toString(), "No space left", "may not be durable");
    thrown = assertThrows(IOException.class, () -> store.save(record(3)));
    assertMessage(thrown, "earlier save failed", "restart");
    assertEquals(Optional.of(record(1)), store.load());
    store.close();
    assertEquals(Optional.of(record(1)), loadAnew());
  }

  @Test
  @DisplayName(
      "After a failed fsync, FileVoteStore fails all saves, and contains either the old or the new"
          + " record when it is reopened")
  void failedForce() throws Exception {
    saveAll(record(1));
    FileVoteStore store = open();
    faults.failForces(true);
    assertThrows(IOException.class, () -> store.save(record(2)));
    assertThrows(IOException.class, () -> store.save(record(3)));
    store.close();
    assertTrue(List.of(Optional.of(record(1)), Optional.of(record(2))).contains(loadAnew()));
  }

  @Test
  @DisplayName(
      "FileVoteStore makes a record that was only in the page cache durable before the next save")
  void powerLossAfterFailedForce() throws Exception {
    saveAll(record(1), record(2));
    failToSave(record(3), () -> faults.failForces(true));
    faults.failForces(false);
    failToSave(record(4), () -> faults.tearNextWrite(SECTOR / 8));
    faults.losePower(file());
    assertEquals(Optional.of(record(3)), loadAnew());
  }

  @Test
  @DisplayName("A write that is torn while FileVoteStore opens leaves the newest record intact")
  void tornOpen() throws Exception {
    saveAll(record(1), record(2));
    for (int bytes = 0; bytes < SECTOR; bytes += SECTOR / 8) {
      faults.tearNextWrite(bytes);
      assertMessage(assertThrows(IOException.class, this::open), "may not be durable", "restart");
      assertEquals(0, faults.openFiles());
      faults.losePower(file());
      assertEquals(Optional.of(record(2)), loadAnew());
    }
  }

  @Test
  @DisplayName(
      "A crash while the vote file is being created leaves no vote file, and the next start creates"
          + " the file again")
  void crashDuringCreation() throws Exception {
    for (int bytes = 0; bytes < VoteSlots.MIN_FILE_SIZE; bytes += 50_000) {
      faults.tearNextWrite(bytes);
      assertMessage(
          assertThrows(IOException.class, this::open), "cannot be created", "No space left");
      assertFalse(Files.exists(file()));
    }
    faults.tearWrite(1, 10);
    assertThrows(IOException.class, this::open);
    assertEquals(Optional.empty(), loadAnew());
    assertFalse(Files.exists(directory.resolve(StateDirectory.TEMPORARY_VOTES)));
  }

  @Test
  @DisplayName("If FileVoteStore fails to open, it closes all its files and releases its lock")
  void failedOpenLeavesNothing() throws Exception {
    saveAll(record(1), record(2));
    byte[] original = Files.readAllBytes(file());
    Files.write(file(), new byte[original.length]);
    assertThrows(IOException.class, this::open);
    assertEquals(0, faults.openFiles());
    restore(original);
    assertEquals(Optional.of(record(2)), loadAnew());
    assertEquals(0, faults.openFiles());
  }

  private static byte[] save(long sequence, VoteRecord record) {
    VoteSlots.Save save =
        new VoteSlots.Save(sequence, "a", Map.of("orders", VoteRecordCodec.encode(record)));
    ByteBuffer encoded = save.encode();
    byte[] bytes = new byte[encoded.remaining()];
    encoded.get(bytes);
    return bytes;
  }

  private FileVoteStore open() throws IOException {
    return FileVoteStore.open(directory, "orders", "a", faults);
  }

  private void saveAll(VoteRecord... records) throws IOException {
    try (FileVoteStore store = open()) {
      for (VoteRecord record : records) {
        store.save(record);
      }
    }
  }

  private void failToSave(VoteRecord record, Runnable fault) throws IOException {
    try (FileVoteStore store = open()) {
      fault.run();
      assertThrows(IOException.class, () -> store.save(record));
    }
  }

  private Optional<VoteRecord> loadAnew() throws IOException {
    try (FileVoteStore store = FileVoteStore.open(directory, "orders", "a")) {
      return store.load();
    }
  }

  private Path file() {
    return directory.resolve(StateDirectory.VOTES);
  }

  /** Without truncating it first, which file systems answer with a flush that takes its time. */
  private void restore(byte[] bytes) throws IOException {
    Files.write(file(), bytes, StandardOpenOption.WRITE);
  }

  private void flip(int index) throws IOException {
    byte[] bytes = Files.readAllBytes(file());
    bytes[index] ^= 1;
    restore(bytes);
  }

  private static void assertMessage(IOException thrown, String... parts) {
    for (String part : parts) {
      assertTrue(thrown.getMessage().contains(part), thrown.getMessage());
    }
  }

  private static VoteRecord record(long term) {
    // The last byte differs, so that a slot which lacks it is not complete by chance.
    return new VoteRecord(new Ballot(term, Optional.of("b")), Configuration.NONE, 150, 1, term);
  }
}
