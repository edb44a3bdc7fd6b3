/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.inmemory;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/**
 * The tests of this module run without {@code election-core}, which has the other tests of {@link
 * ManualElection}.
 */
@DisplayName("A ManualElection without an engine")
class MissingEngineTest {

  @Test
  @DisplayName("The constructor of ManualElection names the missing artifact election-core")
  void namesArtifact() {
    ConfigurationException refused =
        assertThrows(ConfigurationException.class, () -> new ManualElection("a"));

    assertTrue(
        refused.getMessage().contains("put the artifact election-core"), refused::getMessage);
  }
}
