/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import javax.sql.DataSource;

/** The transaction of the job. */
@ApplicationScoped
class QuarkusReports {

  private final DataSource database;

  QuarkusReports(DataSource database) {
    this.database = database;
  }

  @Transactional(rollbackOn = Exception.class)
  void write() throws Exception {
    Console.writeReport(database);
  }
}
