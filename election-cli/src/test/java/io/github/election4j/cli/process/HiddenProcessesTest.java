/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The detection of processes that /proc hides")
class HiddenProcessesTest {

  private static String mount(String options) {
    return "25 1 0:22 / /proc rw,nosuid shared:5 - proc proc " + options;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"rw,hidepid=2", "rw,hidepid=invisible", "rw,gid=3,hidepid=1", "hidepid=4"})
  @DisplayName(
      "ProgramProcesses.mountHides() returns true if /proc is mounted with hidepid enabled")
  void hidden(String options) {
    assertTrue(ProgramProcesses.mountHides(List.of("1 0 0:1 / / rw - ext4 x rw", mount(options))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"rw", "rw,hidepid=0", "rw,hidepid=off"})
  @DisplayName(
      "ProgramProcesses.mountHides() returns false if the most recent mount of /proc does not"
          + " enable hidepid")
  void shown(String options) {
    assertFalse(ProgramProcesses.mountHides(List.of(mount("rw,hidepid=2"), mount(options))));
  }

  @Test
  @DisplayName(
      "ProgramProcesses.seesAll() returns true only if the current process has the Linux capability"
          + " to trace other processes")
  void seesAll() {
    assertTrue(ProgramProcesses.seesAll(List.of("Name:\tjava", "CapEff:\t000001ffffffffff")));
    assertFalse(ProgramProcesses.seesAll(List.of("Name:\tjava", "CapEff:\t0000000000000000")));
    assertFalse(ProgramProcesses.seesAll(List.of("Name:\tjava", "CapEff:\t0000000000040000")));
  }
}
