/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The equality of wire records that override equals()")
final class EqualityTest {

  @Test
  @DisplayName(
      "A wire record equals a copy with the same components, but does not equal a record that"
          + " differs in any component")
  void comparesEachComponent() {
    List<Record> values = distinctValues();
    List<Record> copies = distinctValues();
    for (int i = 0; i < values.size(); i++) {
      Record value = values.get(i);
      assertEquals(value.hashCode(), copies.get(i).hashCode(), value.toString());
      for (int j = 0; j < copies.size(); j++) {
        assertEquals(i == j, value.equals(copies.get(j)), value + " and " + copies.get(j));
      }
    }
  }

  private static List<Record> distinctValues() {
    ConfigurationId id = new ConfigurationId(1, 1);
    ConfigurationMember member = new ConfigurationMember("a", "host:1", 1, true, 1);
    ConfigurationMember other = new ConfigurationMember("b", "host:1", 1, true, 1);
    return List.of(
        id,
        new ConfigurationId(2, 1),
        new ConfigurationId(1, 2),
        member,
        other,
        new ConfigurationMember("a", "host:2", 1, true, 1),
        new ConfigurationMember("a", "host:1", 2, true, 1),
        new ConfigurationMember("a", "host:1", 1, false, 1),
        new ConfigurationMember("a", "host:1", 1, true, 2),
        new Configuration(id, 1, List.of(member)),
        new Configuration(new ConfigurationId(1, 2), 1, List.of(member)),
        new Configuration(id, 2, List.of(member)),
        new Configuration(id, 1, List.of(other)),
        new Sender("a", 1, 1, 1),
        new Sender("b", 1, 1, 1),
        new Sender("a", 2, 1, 1),
        new Sender("a", 1, 2, 1),
        new Sender("a", 1, 1, 2));
  }
}
