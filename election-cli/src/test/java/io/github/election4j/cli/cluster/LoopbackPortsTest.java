/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The choice of ports for election demo")
class LoopbackPortsTest {

  @Test
  @DisplayName(
      "The ports chosen for election demo are distinct and lie below the ephemeral port range")
  void areDistinct() throws IOException {
    List<Integer> ports = LoopbackPorts.find(15);
    assertEquals(15, Set.copyOf(ports).size());
    assertTrue(ports.stream().allMatch(port -> port < 32_768), ports::toString);
  }

  @Test
  @DisplayName("The ports chosen for election demo lie below the range that is reserved for tests")
  void avoidTheTestKit() throws IOException {
    int highest = LoopbackPorts.find(500).getLast();

    assertTrue(highest < FreePorts.MIN_PORT, () -> "found port " + highest);
  }
}
