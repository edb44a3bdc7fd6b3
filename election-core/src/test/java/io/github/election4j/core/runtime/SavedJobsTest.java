/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.JobStatus;
import io.github.election4j.Schedule;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("Job history after a restart of all persistent members")
class SavedJobsTest {

  private final Instant tick = Instant.now().minusSeconds(60);
  private final Schedule once =
      Schedule.of(
              after -> after.toInstant().isBefore(tick) ? tick.atZone(after.getZone()) : null,
              ZoneOffset.UTC)
          .atLeastOnceWithin(Duration.ofHours(1));
  private final AtomicInteger runs = new AtomicInteger();
  @TempDir Path directory;

  /** Runs the members until a leader has planned its jobs, and all list the report's success. */
  private void live(int size) {
    List<String> ids = List.of("a", "b", "c").subList(0, size);
    List<Election> members = new ArrayList<>();
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      AtomicBoolean hasTicked = new AtomicBoolean();
      for (String id : ids) {
        ElectionBuilder builder = Clusters.builder(id, Clusters.QUICK).rehearse(false);
        ids.forEach(member -> builder.member(member, member));
        members.add(
            builder.transport(network.transport()).stateDirectory(directory.resolve(id)).start());
      }
      for (Election member : members) {
        member.schedule("report", once, run -> runs.incrementAndGet());
        member.schedule("later", Schedule.every(Duration.ofMillis(50)), run -> hasTicked.set(true));
      }
      Await.until(
          "all list the success",
          () -> hasTicked.get() && members.stream().allMatch(SavedJobsTest::listsSuccess));
      Election.closeAll(members);
    }
  }

  private static boolean listsSuccess(Election member) {
    JobStatus report = member.jobs().getLast();
    return report.lastOutcome().equals(Optional.of(JobStatus.Outcome.SUCCEEDED))
        && report.running().isEmpty();
  }

  @ParameterizedTest(name = "with {0} members")
  @ValueSource(ints = {1, 3})
  @DisplayName(
      "After all persistent members have restarted, a finished job run is still listed, and"
          + " atLeastOnceWithin() does not repeat the run")
  void finishedRun(int size) {
    live(size);
    // A stall may have interrupted the first run, which was then repeated.
    runs.set(0);
    live(size);

    assertEquals(0, runs.get());
  }

  @Test
  @DisplayName(
      "A restarted member still runs its jobs if its job records file cannot be read or replaced")
  void unusableFile() throws IOException {
    live(1);
    Path file = directory.resolve("a/owner-jobs");
    Files.delete(file);
    Files.createDirectories(file.resolve("in the way"));
    live(1);

    assertEquals(2, runs.get());
  }
}
