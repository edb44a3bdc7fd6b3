/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.core.machine.BootstrapOptions;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.wire.Configuration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The warning about outdated bootstrap options")
class BootstrapWarningsTest {

  private static final long HOUR = HourlyWarning.REPEAT_NANOS;
  private static final long GRACE = BootstrapWarnings.REPLACEMENT_NANOS;

  private final List<String> warnings = new ArrayList<>();
  private final List<String> recoveries = new ArrayList<>();

  private static Configuration of(String ids) {
    return Configurations.bootstrap(
        ids.chars().mapToObj(Character::toString).map(id -> Member.of(id, "at-" + id)).toList());
  }

  private BootstrapWarnings with(BootstrapOptions options) {
    return new BootstrapWarnings(
        options, (topic, text) -> warnings.add(text), (topic, text) -> recoveries.add(text));
  }

  private BootstrapWarnings founder(String list) {
    return with(new BootstrapOptions.Listed("a", of(list), 1));
  }

  @Test
  @DisplayName(
      "The warning about outdated bootstrap options is logged when the members change, and hourly"
          + " for as long as the options remain outdated")
  void lasts() {
    BootstrapWarnings founder = founder("a");
    founder.check(of("a"), 0);
    assertEquals(List.of(), warnings);
    founder.check(of("ab"), 1);
    founder.check(of("abc"), HOUR - 1);
    assertEquals(1, warnings.size());
    founder.check(of("abc"), HOUR);
    assertEquals(2, warnings.size());
    assertEquals(List.of(), recoveries);
    founder.check(of("a"), 2 * HOUR);
    assertEquals(2, warnings.size());
    assertEquals(1, recoveries.size());
    founder.check(of("ab"), 2 * HOUR + 1);
    assertEquals(3, warnings.size());
  }

  @Test
  @DisplayName(
      "The warning about outdated bootstrap options is logged at the first check, and lists the"
          + " options, the voters and the remedy")
  void atTheStart() {
    founder("a").check(of("abc"), -5);
    with(new BootstrapOptions.Discovered(2)).check(of("abcde"), -5);
    assertTrue(warnings.getFirst().contains("(a=at-a)"), warnings::toString);
    assertTrue(warnings.getLast().contains("(2)"), warnings::toString);
    for (String part : List.of("b=at-b c=at-c", "--joining", "joining(address)")) {
      assertTrue(warnings.stream().allMatch(text -> text.contains(part)), warnings::toString);
    }
  }

  @Test
  @DisplayName(
      "All groups repeat the warning about outdated bootstrap options at the same time, even if"
          + " their first warnings were at different times")
  void groupsRepeatTogether() {
    List<BootstrapWarnings> groups = List.of(founder("a"), founder("a"));
    groups.getFirst().check(of("abc"), 0);
    groups.getLast().check(of("abc"), HOUR / 2);
    groups.forEach(group -> group.check(of("abc"), HOUR));
    assertEquals(4, warnings.size());
  }

  @Test
  @DisplayName(
      "Removing an initial member triggers the warning about outdated bootstrap options only if"
          + " the member is not re-added in time")
  void replacement() {
    BootstrapWarnings founder = founder("abc");
    founder.check(of("ab"), 0);
    founder.check(of("ab"), GRACE - 1);
    founder.check(of("abc"), GRACE);
    founder.check(of("ab"), 2 * GRACE);
    assertEquals(List.of(), warnings);
    assertEquals(List.of(), recoveries);
    founder.check(of("ab"), 3 * GRACE);
    assertEquals(1, warnings.size());
  }
}
