/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import io.github.election4j.core.store.VoteFile;
import io.github.election4j.core.store.VoteSlots;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * One vote file on a device with a cache. Calls return at once, and the file notes when each would
 * have happened. A crash then undoes whatever lies in the future.
 */
public final class SimulatedDisk implements VoteFile {

  private static final int SECTOR = 512;
  private static final long UNSYNCED = Long.MAX_VALUE;

  private final RunContext run;

  /** The writes that may not be on the device yet, oldest first. */
  private final List<Write> cached = new ArrayList<>();

  private byte[] device = new byte[0];
  private long busyUntil;
  private long slowUntil;
  private long lastingNanos;
  private Optional<Runnable> atFsync = Optional.empty();
  private int fsyncsToSkip;

  private record Write(int position, ByteBuffer bytes, long issuedAt, long syncedAt) {
    Write withSync(long trueNanos) {
      return new Write(position, bytes, issuedAt, trueNanos);
    }
  }

  /** A disk with a new vote file. Production renames that into place, so it is never torn. */
  SimulatedDisk(RunContext run, String group, String memberId) {
    this.run = run;
    try {
      VoteSlots.initialize(this, group, memberId);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    busyUntil = 0;
    cached.replaceAll(write -> write.withSync(0));
  }

  /** The true time at which the calls so far have returned. */
  long idleAt() {
    return Math.max(run.now(), busyUntil);
  }

  void slowDownFor(long nanos) {
    slowUntil = run.now() + nanos;
  }

  /** Lengthens each fsync for the rest of the run. */
  public void slowDownForGood(long nanos) {
    lastingNanos = nanos;
  }

  /** Runs an action once, during one of the next two fsyncs or shortly after it. */
  void atFsync(Runnable action) {
    atFsync = Optional.of(action);
    fsyncsToSkip = run.dice().below(2);
  }

  @Override
  public byte[] read() {
    settle();
    byte[] content = device.clone();
    for (Write write : cached) {
      content = apply(content, write, 0, write.bytes().limit());
    }
    return content;
  }

  @Override
  public void write(ByteBuffer bytes, long position) {
    settle();
    ByteBuffer copy = ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
    cached.add(new Write(Math.toIntExact(position), copy, idleAt(), UNSYNCED));
  }

  @Override
  public void force() {
    // A slow fsync ends before the timeout of the call that waits for it, or long after.
    int maxMillis = idleAt() < slowUntil ? run.dice().oneOf(List.of(140, 700)) : 5;
    busyUntil = idleAt() + lastingNanos + run.dice().millis(0, maxMillis);
    cached.replaceAll(write -> write.syncedAt() == UNSYNCED ? write.withSync(busyUntil) : write);
    if (atFsync.isPresent() && fsyncsToSkip-- == 0) {
      run.timeline().at(run.dice().between(run.now(), busyUntil + MILLISECOND), atFsync.get());
      atFsync = Optional.empty();
    }
  }

  @Override
  public void close() {}

  /** The process has ended. What it has written without an fsync stays in the cache. */
  void onProcessEnded() {
    settle();
    cached.removeIf(write -> write.issuedAt() > run.now());
    cached.replaceAll(write -> write.withSync(UNSYNCED));
    busyUntil = run.now();
  }

  /** Each sector in the cache reaches the device or not, which tears pages. */
  void losePower() {
    onProcessEnded();
    for (Write write : cached) {
      int length = write.bytes().limit();
      for (int from = 0; from < length; from += SECTOR) {
        if (!run.dice().oneIn(3)) {
          device = apply(device, write, from, Math.min(SECTOR, length - from));
        }
      }
    }
    cached.clear();
  }

  private void settle() {
    while (!cached.isEmpty() && cached.getFirst().syncedAt() <= run.now()) {
      Write synced = cached.removeFirst();
      device = apply(device, synced, 0, synced.bytes().limit());
    }
  }

  private static byte[] apply(byte[] content, Write write, int from, int length) {
    int end = write.position() + from + length;
    byte[] grown = end > content.length ? Arrays.copyOf(content, end) : content;
    write.bytes().get(from, grown, write.position() + from, length);
    return grown;
  }
}
