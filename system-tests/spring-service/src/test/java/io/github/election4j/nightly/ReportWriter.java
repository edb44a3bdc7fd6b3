/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import java.time.LocalDate;
import org.springframework.stereotype.Component;

@Component
class ReportWriter {
  void write(LocalDate day) throws InterruptedException {
    // Your work. A second call for the same day must replace or complete the first call's result.
    System.out.println("Wrote the report of " + day);
  }
}
