/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Design, section 8 rule 2. */
@DisplayName("The distribution of voters across zones, nodes and subnets")
class VoterSpreadTest {

  private static List<VoterChoice.Candidate> founders(List<String> addresses) {
    return addresses.stream()
        .map(each -> new VoterChoice.Candidate(each, Location.of(each, 0), true, false, false))
        .toList();
  }

  static List<String> forms() {
    return List.of(
        "10.0.%d.%d:7400",
        "10.0.%d.%d",
        "[fd09:0:0:%x::%x]:7400",
        "[fd09:0:0:%x:0:0:0:%x]:7400",
        "10.0.0.%d:7%03d",
        "host-%d:7%03d");
  }

  @ParameterizedTest
  @MethodSource("forms")
  @DisplayName(
      "Five voters are spread over three Kubernetes nodes with at most two on each node, for"
          + " every address format")
  void areSpread(String form) {
    assertSpread(form, 4);
  }

  @ParameterizedTest
  @MethodSource("forms")
  @Tag("thorough")
  @DisplayName(
      "Five voters are spread over three Kubernetes nodes with at most two on each node, in 50"
          + " random clusters per address format")
  void areSpreadInManyClusters(String form) {
    assertSpread(form, 50);
  }

  private static void assertSpread(String form, int rounds) {
    SplittableRandom random = new SplittableRandom(1);
    for (int round = 0; round < rounds; round++) {
      Map<String, Integer> nodes = new TreeMap<>();
      for (int node : random.ints(1, 9).distinct().limit(3).toArray()) {
        random
            .ints(1, 255)
            .distinct()
            .limit(random.nextInt(2, 7))
            .forEach(host -> nodes.put(form.formatted(node, host), node));
      }
      Map<Integer, Long> voters =
          VoterChoice.choose(founders(List.copyOf(nodes.keySet())), 5).stream()
              .collect(Collectors.groupingBy(each -> nodes.get(each), Collectors.counting()));
      assertEquals(
          List.of(1L, 2L, 2L), voters.values().stream().sorted().toList(), nodes::toString);
    }
  }

  @Test
  @DisplayName(
      "Replicas are chosen as voters in list order if their addresses do not indicate"
          + " different locations")
  void areFirst() {
    List<VoterChoice.Candidate> all =
        founders(List.of("127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3", "127.0.0.1:4"));
    assertEquals(
        all.stream().limit(3).map(VoterChoice.Candidate::id).toList(), VoterChoice.choose(all, 3));
  }

  @Test
  @DisplayName(
      "Two replicas in different zones are considered further apart than two replicas in different"
          + " address ranges of one zone")
  void zonesComeFirst() {
    Location one = Location.of("10.0.0.1:7400", 1);
    assertTrue(
        Location.closeness(List.of(one, Location.of("10.0.0.2:7400", 2)))
            < Location.closeness(List.of(one, Location.of("192.168.0.1:7400", 1))));
  }

  @Test
  @DisplayName(
      "Five voters are spread over three subnets with at most two in each subnet, even if"
          + " each pod is on its own node")
  void nodesHideNoSubnet() {
    List<VoterChoice.Candidate> pods = new ArrayList<>();
    for (int node = 0; node < 9; node++) {
      String address = "10.0.%d.10:7400".formatted(16 * (1 + node / 3) + node % 3);
      pods.add(
          new VoterChoice.Candidate(
              "pod" + node, Location.of(address, 1 + node), true, false, false));
    }
    Map<Integer, Long> bySubnet =
        VoterChoice.choose(pods, 5).stream()
            .collect(Collectors.groupingBy(id -> (id.charAt(3) - '0') / 3, Collectors.counting()));
    assertEquals(List.of(1L, 2L, 2L), bySubnet.values().stream().sorted().toList());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a",
        "[::]:1",
        "[:::]:1",
        "[1:2:3]:1",
        "[::ffff:1.2.3.4]:1",
        "[fe80::1%eth0]:1",
        "999.1.1.1:1",
        "http://a:1/b"
      })
  @DisplayName("Location.of() returns a location for any address, even a malformed address")
  void haveLocations(String address) {
    assertTrue(Location.of(address, 0).range().size() > 1);
  }
}
