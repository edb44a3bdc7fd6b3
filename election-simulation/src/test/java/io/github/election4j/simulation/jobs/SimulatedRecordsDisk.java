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
import java.util.Optional;

/** The saved records of one member, which outlast its processes. */
final class SimulatedRecordsDisk implements SavedRecords.Disk {

  private Optional<byte[]> content = Optional.empty();

  @Override
  public InputStream open() throws IOException {
    return new ByteArrayInputStream(content.orElseThrow(() -> new NoSuchFileException("jobs")));
  }

  @Override
  public void replace(byte[] bytes) {
    content = Optional.of(bytes);
  }
}
