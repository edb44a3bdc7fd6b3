/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Election;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Members that discover each other with expectMembers()")
class FounderSearchTest {

  private final InMemoryNetwork network = new InMemoryNetwork();
  private final List<Member> there = new CopyOnWriteArrayList<>();
  private final Map<String, Election> members = new LinkedHashMap<>();

  @AfterEach
  void end() {
    members.values().forEach(Election::close);
    network.close();
    members
        .values()
        .forEach(member ->
            assertEquals(List.of(), ((DefaultElection) member).parts().threads().running()));
  }

  private Election start(String id, Supplier<List<Member>> supplier) {
    Election started =
        Clusters.configure(
                Election.builder(id).member(id, id).expectMembers(3, supplier), Clusters.QUICK)
            .transport(network.transport())
            .volatileVotes()
            .start();
    members.put(id, started);
    return started;
  }

  private Election appear(String id) {
    there.add(Member.of(id, id));
    return start(id, () -> List.copyOf(there));
  }

  private static void awaitDiagnosis(Election member, String... parts) {
    Await.until(
        "it says " + List.of(parts),
        () ->
            member
                .status()
                .diagnosis()
                .filter(text -> Stream.of(parts).allMatch(text::contains))
                .isPresent(),
        member::status);
  }

  private long leading() {
    return members.values().stream().filter(Election::isLeader).count();
  }

  @Test
  @DisplayName(
      "With expectMembers(), a cluster is bootstrapped once enough members are discovered, and a"
          + " later member waits to be added")
  void appearOneByOne() {
    appear("c");
    Election b = appear("b");
    awaitDiagnosis(b, "has found 2 of 3 initial members (b at b, c at c)", "Start 1 more.");
    assertEquals(0, leading());

    appear("a");
    Await.until("one leads", () -> leading() == 1, members::values);
    Election d = appear("d");
    awaitDiagnosis(d, "has found 4 members, and only the first 3", "add d=d");

    List<String> founders = List.of("a", "b", "c");
    Await.until(
        "the founders are the members",
        () -> b.status().members().stream().map(Member::id).toList().equals(founders),
        b::status);
    assertEquals(List.of(), d.status().members());
  }

  @Test
  @DisplayName(
      "With expectMembers(), a member's diagnosis reports if the member is missing from the"
          + " discovered list or if discovery has failed")
  void notAmongThem() {
    Election x = start("x", () -> List.of(Member.of("a", "a"), Member.of("b", "b")));
    Election y =
        start(
            "y",
            () -> {
              throw new IllegalStateException("the name service is away");
            });
    Election z = start("z", () -> null);

    awaitDiagnosis(x, "'x' is not among the discovered members (a at a, b at b)");
    awaitDiagnosis(y, "Discovery of the initial members failed: the name service is away");
    awaitDiagnosis(z, "the members that the supplier returned");
    assertFalse(x.isLeader());
  }

  @Test
  @DisplayName(
      "With expectMembers(), a leader is elected only after all initial members discover the same"
          + " member list")
  void differentPictures() {
    List<Member> abc = Stream.of("a", "b", "c").map(id -> Member.of(id, id)).toList();
    List<Member> bcd = Stream.of("b", "c", "d").map(id -> Member.of(id, id)).toList();
    for (String id : List.of("a", "b")) {
      start(id, () -> there.isEmpty() ? abc : List.copyOf(there));
    }
    for (String id : List.of("c", "d")) {
      start(id, () -> there.isEmpty() ? bcd : List.copyOf(there));
    }
    Await.until(
        "both know of others",
        () ->
            members
                    .get("b")
                    .status()
                    .diagnosis()
                    .orElse("")
                    .contains("initial members differ, which prevents an election")
                && members
                    .get("c")
                    .status()
                    .diagnosis()
                    .orElse("")
                    .contains("initial members differ"));
    assertEquals(0, leading());

    there.addAll(abc);
    there.addAll(bcd.subList(2, 3));
    Await.until("one leads", () -> leading() == 1, members::values);
    Await.until(
        "the fourth joins", () -> members.get("d").status().members().isEmpty(), members::values);
  }

  @Test
  @DisplayName(
      "With expectMembers(), new members that discover an existing cluster wait to be added, even"
          + " if they have the lowest ids")
  void scaleUp() {
    Stream.of("x", "y", "z").forEach(this::appear);
    Await.until("one leads", () -> leading() == 1, members::values);
    List<String> warnings = new CopyOnWriteArrayList<>();
    Stream.of("a", "b", "c").forEach(id -> there.add(Member.of(id, id)));

    for (String id : List.of("a", "b", "c")) {
      Election added = start(id, () -> warnings.isEmpty() ? List.of() : List.copyOf(there));
      var _ =
          added.addListener((at, event) -> {
            if (event instanceof ElectionEvent.Warning warning
                && warning.message().contains("already has one")) {
              warnings.add(id);
            }
          });
    }
    warnings.add("all listen");

    Await.until(
        "all three say so", () -> warnings.containsAll(List.of("a", "b", "c")), members::values);
    Stream.of("a", "b", "c")
        .forEach(id -> assertEquals(List.of(), members.get(id).status().members()));
  }
}
