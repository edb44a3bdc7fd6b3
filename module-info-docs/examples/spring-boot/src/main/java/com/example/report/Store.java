/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.report;

import java.time.Instant;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Stands for your database. An old leader's run can continue beside the next leader's, so begin
 * each real transaction with the fence of the manual's page "Database jobs in Spring". A job gets
 * the term for that fence from a {@code ScheduledRun} parameter.
 */
@Component
class Store {

  private static final Logger LOG = LoggerFactory.getLogger(Store.class);

  /** The term is a fencing token, and the scheduled time is an idempotency key. */
  void writeReport(long term, Instant scheduledTime) {
    LOG.info("Wrote a report in term {} for {}", term, scheduledTime);
  }

  void deleteExpiredSessions() {
    LOG.info("Deleted the expired sessions");
  }

  void sendOutbox() {
    LOG.debug("Sent the outbox");
  }
}
