/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.core.driver.context.Eligibility.Reason;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Input.EligibilityChanged;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the reasons for ineligibility become inputs of the state machine. */
class EligibilityTest {

  private final List<Input> inputs = new ArrayList<>();
  private final Eligibility eligibility = new Eligibility(inputs::add, reasons -> {});

  @ParameterizedTest(name = "the builder says {0}")
  @ValueSource(booleans = {true, false})
  @DisplayName(
      "If a member's eligibility is set before startup, the state machine starts with that value"
          + " instead of the builder's value")
  void callBeforeTheStart(boolean atStart) {
    eligibility.set(Reason.APPLICATION, atStart);
    assertEquals(new Input.Started(!atStart), eligibility.start(atStart));
    assertEquals(List.of(), inputs);
  }

  @Test
  @DisplayName(
      "A member becomes eligible to lead again only after every reason for its ineligibility has"
          + " been cleared")
  void needsNoReason() {
    eligibility.start(false);
    eligibility.set(Reason.TASK_HANGS, true);
    eligibility.set(Reason.APPLICATION, false);
    assertEquals(List.of(), inputs);
    eligibility.set(Reason.TASK_HANGS, false);
    assertEquals(List.of(new EligibilityChanged(true)), inputs);
  }

  @Test
  @DisplayName("A member never becomes eligible to lead once it has started closing")
  void closeIsFinal() {
    eligibility.start(false);
    eligibility.close();
    eligibility.set(Reason.APPLICATION, false);
    assertEquals(List.of(new EligibilityChanged(false)), inputs);
  }
}
