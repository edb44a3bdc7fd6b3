/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.platform.ManualPlatform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The periodic check of a state directory")
class DiskCheckTest {
  @Test
  @DisplayName("A disk that hangs gets no second check, and counts as failed until it responds")
  void hangs() {
    ManualPlatform clock = new ManualPlatform();
    CompletableFuture<Void> result = new CompletableFuture<>();
    AtomicInteger checks = new AtomicInteger();
    DiskCheck check =
        new DiskCheck(
            clock,
            () -> {
              checks.incrementAndGet();
              return result;
            });
    for (int second = 0; second < 60; second++) {
      assertEquals(second >= 35, check.poll().isPresent(), "at second " + second);
      clock.pause(Duration.ofSeconds(1));
    }
    assertEquals(1, checks.get());

    result.complete(null);

    assertEquals(Optional.empty(), check.poll());
  }

  @Test
  @DisplayName("The check writes nothing, and fails if the vote file is replaced or gone")
  void realDirectory(@TempDir Path path) throws IOException {
    Path votes = Files.createFile(path.resolve(StateDirectory.VOTES));
    try (StateDirectory directory = StateDirectory.acquire(path)) {
      FileTime before = Files.getLastModifiedTime(path.resolve("lock"));
      Object key = StateDirectory.keyOf(votes);
      directory.requireWritable(key);
      assertEquals(before, Files.getLastModifiedTime(path.resolve("lock")));

      if (StateDirectory.isPosix(path)) {
        Files.move(
            Files.copy(votes, path.resolve("copy")), votes, StandardCopyOption.REPLACE_EXISTING);
        assertThrows(IOException.class, () -> directory.requireWritable(key));
      }
      Files.delete(votes);

      String message =
          assertThrows(IOException.class, () -> directory.requireWritable(key)).getMessage();
      assertTrue(message.contains("members replace") && !message.contains("chown"), message);
    }
  }
}
