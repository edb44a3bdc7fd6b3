/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.platform.Scheduler;
import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.RecordFile;
import io.github.election4j.core.testkit.Nanos;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.SimulatedPlatform;
import io.github.election4j.core.testkit.Timeline;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The file that stores job records")
class SavedRecordsTest {

  private static final long IDENTITY = 7;
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final JobRecord REPORT =
      JobRecord.of("report", "daily", Instant.EPOCH, Optional.of(Instant.ofEpochSecond(1)));

  /** The file of format 1 with {@link #REPORT} in the group {@code a}. */
  private static final String FORMAT_1 =
      "45344a52000000010000000100016100000000000000070000000100067265706f72740005646169"
          + "6c790000000000000000000000000000000000000000000000000000000001000000000000000100"
          + "0000000000000000d7d914bf";

  private final Timeline timeline = new Timeline();
  private final SimulatedPlatform platform =
      new SimulatedPlatform(
          timeline, new NodeClock(0, NodeClock.TRUE_RATE), new SplittableRandom(1));
  private final Scheduler scheduler = platform.newScheduler();
  private final List<String> warnings = new ArrayList<>();
  private byte[] content = HexFormat.of().parseHex(FORMAT_1);
  private int writes;
  private boolean isFull;
  private final SavedRecords saved = load();

  private SavedRecords load() {
    SavedRecords.Disk disk =
        new SavedRecords.Disk() {
          @Override
          public InputStream open() {
            return new ByteArrayInputStream(content);
          }

          @Override
          public void replace(byte[] bytes) throws IOException {
            if (isFull) {
              throw new IOException("No space left on device");
            }
            content = bytes;
            writes++;
          }
        };
    SavedRecords loaded = new SavedRecords(disk, Runnable::run, platform, warnings::add);
    loaded.load((group, identity) -> identity == IDENTITY);
    return loaded;
  }

  private RecordFile open(String group, long identity) {
    RecordFile file = saved.of(group, identity, scheduler);
    file.open(() -> Stream.of(REPORT));
    return file;
  }

  private List<JobRecord> recordsOf(String group) {
    return load().of(group, IDENTITY, scheduler).open(Stream::empty);
  }

  private void changeOften(List<RecordFile> files, Duration interval, int seconds) {
    for (int tenths = 0; tenths < 10 * seconds; tenths++) {
      files.forEach(file -> file.onChanged(interval));
      timeline.runUntil(timeline.now() + Nanos.SECOND / 10);
    }
  }

  @Test
  @DisplayName("The job records file is read and written in format version 1")
  void format() {
    assertEquals(List.of(REPORT), recordsOf("a"));
    open("a", IDENTITY).onChanged(SECOND);
    saved.close("a").join();

    assertEquals(1, writes);
    assertEquals(FORMAT_1, HexFormat.of().formatHex(content));
    assertEquals(List.of(), warnings);
  }

  @Test
  @DisplayName(
      "The job records file is written once per save interval, regardless of how many groups"
          + " change, and once more on close")
  void intervals() {
    List<RecordFile> files = List.of(open("a", IDENTITY), open("b", IDENTITY));
    changeOften(files, SECOND, 10);
    assertEquals(10, writes);
    changeOften(files, Duration.ofMinutes(1), 150);
    assertEquals(10 + 1 + 2, writes);
    saved.close("a").join();
    saved.close("b").join();

    assertEquals(14, writes);
    assertEquals(List.of(REPORT), recordsOf("b"));
  }

  @Test
  @DisplayName(
      "The job records file keeps a group's records while the group is not open, and removes them"
          + " when the group is retired")
  void otherGroups() {
    open("b", IDENTITY).onChanged(SECOND);
    saved.close("b").join();
    assertEquals(List.of(REPORT), recordsOf("a"));
    saved.retire(Set.of("a")).join();

    assertEquals(List.of(), recordsOf("a"));
    assertEquals(List.of(REPORT), recordsOf("b"));
  }

  @Test
  @DisplayName(
      "The job records file is ignored with one warning if any bit is flipped or the file is"
          + " truncated")
  void damage() {
    byte[] whole = content;
    for (int bit = 0; bit < 8 * whole.length; bit++) {
      content = whole.clone();
      content[bit / 8] ^= (byte) (1 << bit % 8);
      assertEquals(List.of(), recordsOf("a"));
      content = Arrays.copyOf(whole, bit / 8);
      assertEquals(List.of(), recordsOf("a"));
    }

    assertEquals(2 * 8 * whole.length, warnings.size());
  }

  @Test
  @DisplayName("The job records file is ignored with one warning if it belongs to another cluster")
  void foreign() {
    open("a", IDENTITY + 1).onChanged(SECOND);
    saved.close("a").join();

    assertEquals(List.of(), recordsOf("a"));
    assertEquals(1, warnings.size());
    assertTrue(warnings.getFirst().contains("another member or cluster"), warnings::toString);
  }

  @Test
  @DisplayName(
      "If the job records file cannot be written, one warning is logged, and the write is retried"
          + " on close")
  void unwritable() {
    List<RecordFile> files = List.of(open("b", IDENTITY));
    isFull = true;
    changeOften(files, SECOND, 5);
    timeline.runUntil(timeline.now() + 2 * Nanos.SECOND);
    isFull = false;
    saved.close("b").join();

    assertEquals(1, warnings.size());
    assertEquals(List.of(REPORT), recordsOf("b"));
  }

  @Test
  @DisplayName("A failed write is retried within a minute, even if no record changes")
  void retries() {
    isFull = true;
    open("b", IDENTITY).onChanged(SECOND);
    timeline.runUntil(200 * Nanos.SECOND);
    isFull = false;
    timeline.runUntil(260 * Nanos.SECOND);
    assertEquals(List.of(REPORT), recordsOf("b"));

    timeline.runUntil(600 * Nanos.SECOND);
    assertEquals(1, writes);
    assertEquals(1, warnings.size());
  }
}
