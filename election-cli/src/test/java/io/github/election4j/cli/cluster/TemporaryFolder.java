/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A temporary folder that {@code close()} deletes together with its contents. */
final class TemporaryFolder implements AutoCloseable {

  private final Path path;

  TemporaryFolder(String prefix) throws IOException {
    try {
      path = Files.createTempDirectory(prefix);
    } catch (FileSystemException refused) {
      throw new IOException(
          "no folder for temporary files can be made (%s); expected a place that this process may"
                  .formatted(refused)
              + " write: see to that folder and its disk",
          refused);
    }
  }

  Path path() {
    return path;
  }

  /**
   * Deletes the folder. Idempotent. If a file cannot be deleted, the remaining files are left in
   * place.
   */
  @Override
  public void close() {
    try (Stream<Path> tree = Files.walk(path)) {
      List<Path> deepestFirst = tree.sorted(Comparator.reverseOrder()).toList();
      for (Path file : deepestFirst) {
        Files.deleteIfExists(file);
      }
    } catch (IOException leftBehind) {
      // Ignore the failure, because the operating system eventually cleans up its temporary
      // directory.
    }
  }
}
