/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import org.springframework.data.jpa.repository.JpaRepository;

interface Lines extends JpaRepository<Line, Long> {
  /** Sends no query, because a query would flush, and so hide a missing flush in a recipe. */
  default List<Integer> parts() {
    return IntStream.rangeClosed(1, 100).boxed().toList();
  }

  boolean existsByReportAndDayAndPart(String report, LocalDate day, int part);

  void deleteByReportAndDay(String report, LocalDate day);
}
