/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.nightly;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import java.time.LocalDate;

/** One part of a day's report. Each job writes a report under its own name. */
@Entity
@SuppressWarnings("NullAway.Init") // JPA sets the fields.
class Line {
  @Id
  @GeneratedValue(strategy = GenerationType.IDENTITY)
  Long id;

  String report;
  LocalDate day;
  int part;

  Line() {}

  Line(String report, LocalDate day, int part) {
    this.report = report;
    this.day = day;
    this.part = part;
  }
}
