/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.machine.ScenariosTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Faults that random runs find too rarely for a search of bounded length. */
@DisplayName("Injected bugs that random simulations rarely find")
@Tag("thorough")
@Tag("planted")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class ScenarioFaultsTest {

  private static final Path FOLDER = Path.of("../election-core").resolve(ScenariosTest.FOLDER);
  private static final String TWO_ACTIVE = "active at the same instant";

  private static final Map<String, Scenario> SCENARIOS =
      Map.of(
          "does not step down for a higher term in a reply",
              new Scenario("stuck-at-higher-term.txt", "c  pre-candidate of term 2"),
          "asks nobody for news when it hears nobody and may not campaign",
              new Scenario(
                  "removed-observer-returns.txt", "o  observer of term 1, configuration 1.2"),
          "takes the death of an earlier start for that of the one that leads",
              new Scenario("proof-of-earlier-process.txt", TWO_ACTIVE),
          "forgets with the promise to the dead what it promised in other terms",
              new Scenario("proof-keeps-other-promises.txt", TWO_ACTIVE),
          "makes no promise to itself when it steps down",
              new Scenario("lease-outlasts-step-down.txt", "knows leader c of term 2, active for"),
          "keeps an inherited change until it is elected",
              new Scenario("inherited-change-successor-cut-off.txt", "b  has configuration 3.6"));

  /** The symptom is the harm that the fault does, so that a harmless difference does not count. */
  private record Scenario(String file, String symptom) {}

  static Stream<String> faults() throws IOException {
    return Mutant.all().stream()
        .filter(mutant -> mutant.ground() == Mutant.Ground.SCENARIO)
        .map(Mutant::fault);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("faults")
  @DisplayName(
      "Each injected bug that random simulations rarely find is exposed by a scripted scenario"
          + " that the correct code passes")
  void isFound(String fault, @TempDir Path directory) throws Exception {
    Scenario scenario = SCENARIOS.get(fault);
    assertNotNull(scenario, "the fault has no scenario; add one to SCENARIOS");
    String script = Files.readString(FOLDER.resolve(scenario.file()));
    assertEquals(script, ScenariosTest.play(script));
    assertFalse(script.contains(scenario.symptom()), "the real machine has the symptom too");

    @SuppressWarnings("unchecked") // The copy of Player shares String with this class.
    UnaryOperator<String> faulty =
        new MutantLoader(directory, Mutant.called(fault))
            .newInstance(Player.class, UnaryOperator.class);
    String output = faulty.apply(script);

    assertTrue(output.contains(scenario.symptom()), output);
  }

  /** Returns the output of a script, or the violation that has ended it. */
  public static final class Player implements UnaryOperator<String> {
    @Override
    public String apply(String script) {
      try {
        return ScenariosTest.play(script);
      } catch (IllegalStateException violation) {
        return violation.toString();
      }
    }
  }
}
