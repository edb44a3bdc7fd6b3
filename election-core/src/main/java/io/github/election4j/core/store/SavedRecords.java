/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import io.github.election4j.core.platform.Clock;
import io.github.election4j.core.platform.Scheduler;
import io.github.election4j.core.records.JobRecord;
import io.github.election4j.core.records.RecordCodec;
import io.github.election4j.core.records.RecordFile;
import io.github.election4j.wire.WireLimits;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import java.util.zip.CheckedOutputStream;

/**
 * The file in which the elections of one state directory save the records of their jobs (design,
 * section 10 rule 9). It is read once, and then replaced as a whole, in the background. A failure
 * causes only one warning, and a failed write is retried, because no rule of safety relies on this
 * file. Thread-safe.
 *
 * <pre>
 * File     "E4JR"; version: int, 1; count: int; that many Sections; CRC-32C of all before: int
 * Section  group: text; identity of the member: long; count: int; that many Records
 * </pre>
 *
 * <p>{@link RecordCodec} specifies the types and the records.
 */
public final class SavedRecords {

  private static final int MAGIC = 0x45344A52;
  private static final int VERSION = 1;
  private static final long NO_CHANGE = Long.MAX_VALUE;

  /** The file is out of date, and is written at the next change or at the next close. */
  private static final long OUTDATED = NO_CHANGE - 1;

  /** A write waits at least this long, so that it includes the other changes of the same moment. */
  private static final long BATCH_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(30);

  /** Holds the file's content. {@code toString} names the file. */
  public interface Disk {
    /** Throws {@link NoSuchFileException} if nothing was saved yet. */
    InputStream open() throws IOException;

    /** Replaces the content atomically. */
    void replace(byte[] content) throws IOException;
  }

  private record Section(long identity, Supplier<Stream<JobRecord>> records) {
    /** The records as they are now, without a reference to their election. */
    Section copy() {
      return new Section(identity, records.get().toList()::stream);
    }
  }

  private final Disk disk;
  private final Executor thread;
  private final Clock clock;
  private final Consumer<String> warnings;
  private final Map<String, Section> sections = new ConcurrentSkipListMap<>();

  /** The shortest interval that a change since the latest write has asked for. */
  private final AtomicLong intervalNanos = new AtomicLong(NO_CHANGE);

  /** When the latest write began. */
  private volatile OptionalLong writtenNanos = OptionalLong.empty();

  private volatile boolean hasFile;

  /**
   * The part of the election that has started last. Its scheduler, which all elections share, times
   * the retries.
   */
  private volatile RecordFile latest = RecordFile.NONE;

  /** Whether a warning was given since the last successful write. Confined to {@link #thread}. */
  private boolean isFailing;

  /** {@code thread} runs one task at a time. It must save no votes, which would wait for it. */
  public SavedRecords(Disk disk, Executor thread, Clock clock, Consumer<String> warnings) {
    this.warnings = warnings;
    this.disk = disk;
    this.thread = thread;
    this.clock = clock;
  }

  /**
   * Reads the file, and blocks meanwhile. It must be called before all other methods.
   *
   * @param isOwn whether the member has that identity in that group
   */
  public void load(BiPredicate<String, Long> isOwn) {
    try (InputStream in = disk.open()) {
      hasFile = true;
      sections.putAll(decode(in));
      if (sections
          .entrySet()
          .removeIf(each -> !isOwn.test(each.getKey(), each.getValue().identity()))) {
        warnOfIgnored("they are from another member or cluster");
      }
    } catch (NoSuchFileException none) {
      // No job has run yet.
    } catch (EOFException truncated) {
      warnOfIgnored("the file is incomplete");
    } catch (IOException unreadable) {
      warnOfIgnored("the file cannot be read: " + unreadable.getMessage());
    }
  }

  private void warnOfIgnored(String reason) {
    isFailing = true;
    intervalNanos.set(OUTDATED);
    warnings.accept(
        "The records of jobs in '%s' are ignored, because %s. The member gets its records from the other members, and then replaces the file."
            .formatted(disk, reason));
  }

  private static Map<String, Section> decode(InputStream file) throws IOException {
    CRC32C checksum = new CRC32C();
    DataInputStream in =
        new DataInputStream(new CheckedInputStream(new BufferedInputStream(file), checksum));
    if (in.readInt() != MAGIC || in.readInt() != VERSION) {
      throw new IOException("expected records of jobs in the format of version " + VERSION);
    }
    Map<String, Section> read = new HashMap<>();
    for (int groups = in.readInt(); groups > 0; groups--) {
      String group = in.readUTF();
      List<JobRecord> records = new ArrayList<>();
      read.put(group, new Section(in.readLong(), records::stream));
      for (int count = in.readInt(); count > 0; count--) {
        records.add(RecordCodec.readRecord(in, WireLimits.MAX_TERM));
      }
    }
    if ((int) checksum.getValue() != in.readInt() || in.read() >= 0) {
      throw new IOException("its checksum is wrong");
    }
    return read;
  }

  private byte[] encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CRC32C checksum = new CRC32C();
    DataOutputStream out = new DataOutputStream(new CheckedOutputStream(bytes, checksum));
    Map<String, Section> all = new TreeMap<>(sections);
    out.writeInt(MAGIC);
    out.writeInt(VERSION);
    out.writeInt(all.size());
    for (Map.Entry<String, Section> each : all.entrySet()) {
      List<JobRecord> records =
          each.getValue().records().get().sorted(Comparator.comparing(JobRecord::name)).toList();
      out.writeUTF(each.getKey());
      out.writeLong(each.getValue().identity());
      out.writeInt(records.size());
      for (JobRecord record : records) {
        RecordCodec.write(out, record);
      }
    }
    out.writeInt((int) checksum.getValue());
    return bytes.toByteArray();
  }

  /** The part of the file that belongs to one election. {@link #close} must follow. */
  @SuppressWarnings("FutureReturnValueIgnored") // A write reports its own failure.
  public RecordFile of(String group, long identity, Scheduler scheduler) {
    return new RecordFile() {
      @Override
      public List<JobRecord> open(Supplier<Stream<JobRecord>> current) {
        latest = this;
        Section saved = sections.put(group, new Section(identity, current));
        return saved == null ? List.of() : saved.records().get().toList();
      }

      @Override
      public void onChanged(Duration interval) {
        long nanos = interval.toNanos();
        if (intervalNanos.getAndAccumulate(nanos, Math::min) > nanos) {
          scheduler.schedule(Math.max(nanosUntil(nanos), BATCH_NANOS), () -> submit(false));
        }
      }
    };
  }

  private long nanosUntil(long interval) {
    OptionalLong written = writtenNanos;
    return written.isEmpty() ? 0 : interval - (clock.nanoTime() - written.getAsLong());
  }

  /** Saves the last changes of an election that has ended. The result never fails. */
  public CompletableFuture<Void> close(String group) {
    sections.computeIfPresent(group, (same, section) -> section.copy());
    return submit(true);
  }

  /** Removes the records of groups whose elections are closed. The result never fails. */
  CompletableFuture<Void> retire(Collection<String> groups) {
    if (sections.keySet().removeAll(groups) && hasFile) {
      intervalNanos.set(0);
    }
    return submit(true);
  }

  /** A member without jobs submits nothing, because it has neither a change nor a write. */
  private CompletableFuture<Void> submit(boolean atOnce) {
    if (intervalNanos.get() != NO_CHANGE || writtenNanos.isPresent()) {
      try {
        return CompletableFuture.runAsync(() -> write(atOnce), thread);
      } catch (RejectedExecutionException closed) {
        // The last election of the directory has saved its records already.
      }
    }
    return CompletableFuture.completedFuture(null);
  }

  private void write(boolean atOnce) {
    long interval = intervalNanos.get();
    // A timer from before the latest write comes too early. A later timer follows.
    if (interval == NO_CHANGE || (!atOnce && nanosUntil(interval) > 0)) {
      return;
    }
    // In this order, and before the records are read, so that each later change sets a timer.
    writtenNanos = OptionalLong.of(clock.nanoTime());
    intervalNanos.set(NO_CHANGE);
    try {
      hasFile = true;
      disk.replace(encode());
      isFailing = false;
    } catch (IOException | RuntimeException | OutOfMemoryError failure) {
      if (!isFailing) {
        warnings.accept(
            "The records of jobs cannot be saved in '%s' (%s). Jobs continue, but a restart of all members can lose or repeat a tick. Check the disk."
                .formatted(disk, failure));
      }
      isFailing = true;
      latest.onChanged(RETRY_INTERVAL);
    }
  }
}
