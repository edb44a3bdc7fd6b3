/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The operating system differences in HostSystem")
class HostSystemTest {

  @Test
  @DisplayName(
      "Unix paths such as /proc and /dev/shm are not used on Windows, where any user could"
          + " have created those paths")
  void windows() {
    assertEquals(Optional.empty(), HostSystem.WINDOWS.shell("sh"));
    assertEquals(Optional.empty(), HostSystem.WINDOWS.proc("self"));
    assertEquals(Optional.empty(), HostSystem.WINDOWS.unixPath("/dev/shm"));
  }

  @Test
  @DisplayName("HostSystem.findsDetachedChildren() returns false on systems other than Linux")
  void detachedChildren() {
    assertFalse(HostSystem.WINDOWS.findsDetachedChildren());
    assertFalse(HostSystem.OTHER_UNIX.findsDetachedChildren());
  }
}
