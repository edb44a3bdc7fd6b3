/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * The shape of one round's cluster.
 *
 * @param voters the number of founders; one more host is kept for an observer
 * @param elections the number of groups, each with a member in every process
 * @param fast {@code Timing.LOCAL} instead of {@code Timing.SHARED}
 * @param ranked priorities by {@link Member#rankedFor} instead of equal ones
 */
record Topology(int voters, int elections, boolean fast, boolean ranked) {

  static Topology draw(RandomGenerator random, OptionalInt elections) {
    int voters = random.nextInt(6) == 0 ? 5 : 3;
    int count = elections.orElse(random.nextBoolean() ? 1 : 50);
    // Members that do not stretch lose many fast elections on a busy machine.
    boolean fast = random.nextInt(count == 1 ? 2 : 4) == 0;
    return new Topology(voters, count, fast, random.nextBoolean());
  }

  static Topology parse(String text) {
    String[] parts = text.split(",");
    return new Topology(
        Integer.parseInt(parts[0]),
        Integer.parseInt(parts[1]),
        Boolean.parseBoolean(parts[2]),
        Boolean.parseBoolean(parts[3]));
  }

  String format() {
    return voters + "," + elections + "," + fast + "," + ranked;
  }

  int hosts() {
    return voters + 1;
  }

  List<String> groups() {
    return IntStream.range(0, elections).mapToObj(index -> "g" + index).toList();
  }

  ElectionSettings.Timing timing() {
    return fast ? ElectionSettings.Timing.LOCAL : ElectionSettings.Timing.SHARED;
  }

  /** {@code count} shortest election timeouts, as configured. */
  Duration timeouts(double count) {
    return Duration.ofNanos((long) (count * timing().minElectionTimeout().toNanos()));
  }

  /** {@code members} with the priorities that they have in {@code group}. */
  List<Member> membersOf(String group, List<Member> members) {
    return ranked ? Member.rankedFor(group, members) : members;
  }
}
