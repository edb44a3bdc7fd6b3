/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.Transactional;
import javax.sql.DataSource;

/**
 * The transaction of the job. An interrupt causes a checked exception, after which Jakarta's plain
 * {@code @Transactional} would commit half of the work. So the method that the job calls rolls back
 * after every exception.
 */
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
