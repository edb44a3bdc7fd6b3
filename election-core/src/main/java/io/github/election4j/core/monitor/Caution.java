/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

/** A risk that a member reports to {@code election status --all} while it still works normally. */
public enum Caution {
  /** Its options could bootstrap a second cluster without a majority of the current voters. */
  MINORITY_BOOTSTRAP("minority-bootstrap");

  private final String key;

  Caution(String key) {
    this.key = key;
  }

  /** The name on the wire and in JSON. Scripts match it, so it never changes. */
  public String key() {
    return key;
  }
}
