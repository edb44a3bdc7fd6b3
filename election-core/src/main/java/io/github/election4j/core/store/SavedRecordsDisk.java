/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;

/** The file of {@link SavedRecords} in a state directory. */
record SavedRecordsDisk(Path directory) implements SavedRecords.Disk {

  @Override
  public InputStream open() throws IOException {
    Path file = directory.resolve(StateDirectory.JOBS);
    // Opening a pipe would block the start.
    if (!Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS)
        .isRegularFile()) {
      throw new IOException("expected a regular file");
    }
    return Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS);
  }

  /** The directory is not fsynced, because a power failure may safely restore the older file. */
  @Override
  public void replace(byte[] content) throws IOException {
    Path temporary = directory.resolve(StateDirectory.JOBS + ".new");
    Files.deleteIfExists(temporary);
    Files.createFile(temporary, StateDirectory.newFileAttributes(temporary));
    Files.write(temporary, content);
    try (FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
    Files.move(temporary, directory.resolve(StateDirectory.JOBS), StandardCopyOption.ATOMIC_MOVE);
  }

  @Override
  public String toString() {
    return directory.resolve(StateDirectory.JOBS).toString();
  }
}
