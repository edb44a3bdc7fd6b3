/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.members;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.core.replicas.facts.Times;
import io.github.election4j.core.replicas.members.MemberFacts.Observed;
import io.github.election4j.core.replicas.members.MemberFacts.State;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the scripts in {@code member-choice}. {@code -Dgolden.update} writes their results, which
 * are the lines that begin with {@code ->}; review the difference. The leader is {@code a}.
 *
 * <pre>
 * members a b c (d)    begins a leadership. A member in parentheses observes
 * is STATE b c         gives members a State, or makes them ineligible or foreign
 * at b ADDRESS ZONE    places a member. Without this, locations say nothing
 * apply e f            lets processes ask to join
 * leave                begins the leader's close
 * choose               prints each configuration that is chosen without time passing
 * wait                 lets the members settle, and chooses
 * </pre>
 */
@DisplayName("The leader's choice of members and voters")
class MemberChoiceTest {

  private static final Path SCRIPTS = Path.of("src", "test", "resources", "member-choice");

  private final Map<String, Set<String>> traits = new HashMap<>();
  private final Map<String, Location> locations = new HashMap<>();
  private final List<ConfigurationMember> applicants = new ArrayList<>();
  private Configuration current = Configuration.NONE;
  private MemberChoice.History history = MemberChoice.History.NONE;
  private boolean leaving;
  private long nowNanos;

  static List<Path> scripts() throws IOException {
    try (Stream<Path> files = Files.list(SCRIPTS)) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scripts")
  @DisplayName(
      "The members and voters that a leader chooses match the expected results in each test script")
  void follows(Path script) throws IOException {
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(script)) {
      if (!line.startsWith("->")) {
        lines.add(line);
        if (!line.isEmpty() && !line.startsWith("#")) {
          execute(List.of(line.split(" ", -1)), lines);
        }
      }
    }
    if (Boolean.getBoolean("golden.update")) {
      Files.writeString(script, String.join("\n", lines) + "\n");
    }
    assertEquals(Files.readAllLines(script), lines, "run with -Dgolden.update if this is intended");
  }

  private void execute(List<String> words, List<String> output) {
    List<String> rest = words.subList(1, words.size());
    switch (words.getFirst()) {
      case "members" -> begin(rest);
      case "is" -> rest.stream().skip(1).forEach(id -> traitsOf(id).add(rest.getFirst()));
      case "at" ->
          locations.put(rest.get(0), Location.of(rest.get(1), Integer.parseInt(rest.get(2))));
      case "apply" -> rest.forEach(id -> applicants.add(member(id, false)));
      case "leave" -> leaving = true;
      case "choose" -> chooseUntilStable(output);
      case "wait" -> {
        nowNanos += Times.SETTLED;
        chooseUntilStable(output);
      }
      default -> throw new IllegalArgumentException("unknown command: " + words);
    }
  }

  private void begin(List<String> members) {
    traits.clear();
    locations.clear();
    applicants.clear();
    history = MemberChoice.History.NONE;
    leaving = false;
    adopt(
        members.stream()
            .map(each -> member(each.replaceAll("[()]", ""), !each.startsWith("(")))
            .toList());
  }

  private void chooseUntilStable(List<String> output) {
    for (int step = 0; ; step++) {
      assertTrue(step < 5, "the choice does not settle");
      List<Observed> members = current.members().stream().map(this::observe).toList();
      MemberChoice.Result result =
          MemberChoice.next(
              current, new MemberFacts(members, applicants, true, leaving, nowNanos), history);
      history = result.history();
      if (result.members().equals(current.members())) {
        if (step == 0) {
          output.add("-> no change");
        }
        return;
      }
      assertTrue(result.members().stream().anyMatch(ConfigurationMember::voter), "no voter");
      adopt(result.members());
      output.add(
          current.members().stream()
              .map(each -> each.voter() ? each.id() : "(" + each.id() + ")")
              .collect(Collectors.joining(" ", "-> ", "")));
      if (!current.isVoter("a")) {
        // The leader hands over.
        return;
      }
    }
  }

  private void adopt(List<ConfigurationMember> members) {
    current = new Configuration(new ConfigurationId(1, current.id().version() + 1), -1, members);
    applicants.removeIf(applicant -> current.names(applicant.id()));
  }

  private Observed observe(ConfigurationMember member) {
    Set<String> given = traitsOf(member.id());
    State state =
        Stream.of(State.values())
            .filter(each -> given.contains(each.name()))
            .findFirst()
            .orElse(member.id().equals("a") ? State.SELF : State.RESPONSIVE);
    return new Observed(
        member,
        state,
        !given.contains("ineligible"),
        given.contains("foreign"),
        true,
        locations.getOrDefault(member.id(), Location.of(member.id(), 0)));
  }

  private Set<String> traitsOf(String id) {
    return traits.computeIfAbsent(id, absent -> new HashSet<>());
  }

  private static ConfigurationMember member(String id, boolean voter) {
    return new ConfigurationMember(id, id, 1, voter, -id.charAt(0));
  }
}
