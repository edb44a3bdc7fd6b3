/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import java.io.IOException;

/** The work of {@link ReportJob}. */
interface Reports {

  /** Writes one report, with the term as its fencing token. */
  void write(long term) throws IOException;
}
