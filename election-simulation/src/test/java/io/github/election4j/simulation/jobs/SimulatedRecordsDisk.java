/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.jobs;

import io.github.election4j.core.store.SavedRecords;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** The saved records of one member, which outlast its processes. */
final class SimulatedRecordsDisk implements SavedRecords.Disk {

  private final List<byte[]> versions = new ArrayList<>();
  private Optional<byte[]> content = Optional.empty();

  /** Replaces the file by any version that was ever written. */
  void restoreOld(RandomGenerator random) {
    content = content.map(latest -> versions.get(random.nextInt(versions.size())));
  }

  @Override
  public InputStream open() throws IOException {
    return new ByteArrayInputStream(content.orElseThrow(() -> new NoSuchFileException("jobs")));
  }

  @Override
  public void replace(byte[] bytes) {
    content = Optional.of(bytes);
    versions.add(bytes);
  }
}
