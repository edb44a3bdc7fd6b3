/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

import io.github.election4j.wire.Configuration;
import java.util.Optional;

/**
 * What a member knows of its cluster at one moment. {@code leader} is elected, and may be inactive.
 */
public record Members(
    String self, long term, Optional<String> leader, Configuration configuration) {

  boolean isLedBy(String member) {
    return leader.isPresent() && leader.get().equals(member);
  }
}
