/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import java.time.LocalDate;
import java.util.List;
import org.springframework.data.jpa.repository.NativeQuery;
import org.springframework.data.repository.CrudRepository;

interface Lines extends CrudRepository<Line, Long> {
  @NativeQuery("SELECT id FROM part ORDER BY id")
  List<Integer> parts();

  boolean existsByReportAndDayAndPart(String report, LocalDate day, int part);

  void deleteByReportAndDay(String report, LocalDate day);
}
