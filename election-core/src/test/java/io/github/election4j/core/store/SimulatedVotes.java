/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The real vote file that the elections of a process share, on a simulated device. */
public final class SimulatedVotes {

  private static final Path PATH = Path.of("votes");

  private final CachedFile device;
  private final Map<String, VoteRecord> waiting = new HashMap<>();
  private VoteSlots slots;

  public SimulatedVotes(RandomGenerator random) {
    device = new CachedFile(random);
    try {
      VoteSlots.initialize(device, "first", "member");
      slots = new VoteSlots(PATH, device);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  public void begin(String group, VoteRecord record) {
    waiting.put(group, record);
  }

  /** Returns when the record is durable, and with it all others that wait. */
  public void save(String group, VoteRecord record) {
    if (load(group).equals(Optional.of(record))) {
      // Another election has written it with its own.
      return;
    }
    begin(group, record);
    try {
      slots.save(Map.copyOf(waiting));
      waiting.clear();
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  public Optional<VoteRecord> load(String group) {
    try {
      return slots.record(group);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** The device loses what was not forced. Then the file is opened again. */
  public void losePower() {
    device.losePower();
    waiting.clear();
    try {
      slots = new VoteSlots(PATH, device);
    } catch (IOException damaged) {
      throw new UncheckedIOException(damaged);
    }
  }
}
