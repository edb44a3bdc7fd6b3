/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.console;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The option parser")
class OptionsTest {

  private static final Options OPTIONS =
      Options.COMMON.add(
          """
          json | as JSON
          group NAME | a name
          member ID=HOST:PORT * | a member\
          """);

  @Test
  @DisplayName("The option parser accepts a value after a space or after an equals sign")
  void takesValues() throws UsageException {
    Arguments arguments =
        OPTIONS.parse(List.of("--member", "a=h:1", "--member=b=h:2", "--json"), Map.of());
    assertEquals(List.of("a=h:1", "b=h:2"), arguments.values("member"));
    assertTrue(arguments.has("json"));
    assertFalse(arguments.has("group"));
    assertEquals(List.of(), arguments.values("group"));
  }

  @Test
  @DisplayName("The option parser accepts an empty value after an equals sign")
  void takesAnEmptyValue() throws UsageException {
    assertEquals(List.of(""), OPTIONS.parse(List.of("--group="), Map.of()).values("group"));
  }

  @Test
  @DisplayName(
      "The option parser accepts positional arguments between options if the subcommand"
          + " takes positional arguments")
  void takesWords() throws UsageException {
    Arguments arguments =
        OPTIONS.words().parse(List.of("add", "--member", "a=h:1", "d=h:4", "--json"), Map.of());
    assertEquals(List.of("add", "d=h:4"), arguments.words());
    assertEquals(List.of("a=h:1"), arguments.values("member"));
    assertTrue(arguments.has("json"));
    assertEquals(List.of(), OPTIONS.parse(List.of("--json"), Map.of()).words());
  }

  @Test
  @DisplayName(
      "An option that is absent from the command line is read from the corresponding"
          + " environment variable, if one is defined")
  void takesVariables() throws UsageException {
    Options options =
        Options.COMMON.add(
            """
            member ID=HOST:PORT * | a member | MEMBERS
            name NAME | a name | THE_NAME
            group NAME | a group
            other NAME | another\
            """);
    Map<String, String> environment =
        Map.of("MEMBERS", " a=h:1 ,b=h:2", "THE_NAME", "n", "group", "g", "", "x");
    Arguments arguments = options.parse(List.of(), environment);
    assertEquals(List.of("a=h:1", "b=h:2"), arguments.values("member"));
    assertEquals(List.of("n"), arguments.values("name"));
    assertFalse(arguments.has("group"));
    assertFalse(arguments.has("other"));
    assertEquals("THE_NAME", arguments.source("name").toString());
    assertEquals("--other", arguments.source("other").toString());

    arguments = options.parse(List.of("--member", "c=h:3", "--name=m"), environment);
    assertEquals(List.of("c=h:3"), arguments.values("member"));
    assertEquals(List.of("m"), arguments.values("name"));
    assertEquals("--name", arguments.source("name").toString());
    assertFalse(options.parse(List.of(), Map.of("MEMBERS", " ")).has("member"));
  }

  @Test
  @DisplayName(
      "An argument that ends with a carriage return is refused with the advice to convert the"
          + " script's line endings")
  void carriageReturn() {
    UsageException refusal =
        assertThrows(
            UsageException.class,
            () ->
                Options.COMMON.add("state DIR | x").parse(List.of("--state", "votes\r"), Map.of()));
    assertWording("options: carriage return", refusal.getMessage());
  }
}
