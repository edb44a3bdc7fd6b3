/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@DisplayName("The race between the start of a job and a hand-over")
@Isolated("its threads spin, which can cost the members of other tests their leases")
class HandOverRaceTest {

  @Test
  @DisplayName(
      "A job that starts concurrently with a hand-over either delays the lease release or does not"
          + " run (design, section 4 rule 17)")
  void isFoundOrDoesNotStart() {
    assertEquals(Optional.empty(), new HandOverRace().apply(1_000));
  }
}
