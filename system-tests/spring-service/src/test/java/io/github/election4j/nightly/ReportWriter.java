/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import java.time.LocalDate;
import java.util.List;
import org.springframework.stereotype.Component;

@Component
class ReportWriter {
  List<Integer> parts() {
    return List.of(1, 2, 3); // for example, the ids of your customers
  }

  void write(LocalDate day, int part, long term) throws InterruptedException {
    // Your work. Reject a term below the highest that has written, and skip a part that exists.
    System.out.println("Wrote part " + part + " of " + day + " in term " + term);
  }
}
