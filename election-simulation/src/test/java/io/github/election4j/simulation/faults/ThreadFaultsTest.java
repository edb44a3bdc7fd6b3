/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.work.HandOverRace;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A fault that needs two real threads, so that no simulation can find it. */
@DisplayName("Injected bugs that appear only with two real threads")
@Tag("thorough")
@Tag("planted")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class ThreadFaultsTest {

  @Test
  @DisplayName(
      "A multithreaded stress test finds an injected bug in which a job checks the lease before"
          + " registering its run")
  void isFound(@TempDir Path directory) throws Exception {
    @SuppressWarnings("unchecked") // The copy of HandOverRace shares Optional with this class.
    IntFunction<Optional<String>> race =
        new MutantLoader(directory, Mutant.called("reads the lease before it registers a run"))
            .newInstance(HandOverRace.class, IntFunction.class);

    String violation = race.apply(100_000).orElse("none");

    assertTrue(violation.contains("works after the release"), violation);
  }
}
