/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import org.junit.jupiter.api.Test;

/** Runs the manual's test twice in one class, as a reader does who adds a second test. */
class SecondNightlyTest extends NightlyReportTest {
  @Test
  void startsAfresh() throws Exception {
    runsAtTwoAndAgainAfterACrash();
  }
}
