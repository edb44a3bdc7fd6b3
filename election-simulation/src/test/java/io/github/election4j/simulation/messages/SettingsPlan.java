/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.messages;

import io.github.election4j.Election;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.TestSettings;
import java.util.Collections;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The settings of all nodes, at first and after their owner has changed them. */
public record SettingsPlan(List<MachineSettings> atFirst, List<MachineSettings> later) {

  public static SettingsPlan alike(int nodes, MachineSettings settings) {
    List<MachineSettings> all = Collections.nCopies(nodes, settings);
    return new SettingsPlan(all, all);
  }

  /**
   * Each node has the default times or those of {@code LOCAL}, by a bit of {@code mix}, and the
   * other times after a change. Unless its times stretch, a node with {@code LOCAL} refuses the
   * default promise (design, section 7 rule 6, Refusals).
   */
  static SettingsPlan mixedTiming(int nodes, long mix) {
    return new SettingsPlan(mixed(nodes, mix), mixed(nodes, ~mix));
  }

  private static List<MachineSettings> mixed(int nodes, long mix) {
    return IntStream.range(0, nodes)
        .mapToObj(
            node -> (mix >> node & 1) == 0 ? TestSettings.LOCAL : Election.builder().settings())
        .map(TestSettings::machine)
        .toList();
  }

  /** The same settings, with leaders that soon yield to members of higher priority. */
  SettingsPlan yielding() {
    long steady = 3 * maxElectionNanos();
    return new SettingsPlan(
        atFirst.stream().map(each -> yielding(each, steady)).toList(),
        later.stream().map(each -> yielding(each, steady)).toList());
  }

  private static MachineSettings yielding(MachineSettings settings, long steadyNanos) {
    MachineSettings.Timing timing = settings.timing();
    return TestSettings.withTiming(
        settings,
        new MachineSettings.Timing(
            timing.heartbeatNanos(),
            timing.minElectionNanos(),
            timing.maxElectionNanos(),
            timing.handOverNanos(),
            steadyNanos));
  }

  boolean hasOneMinimumQuorum() {
    return smallestMinimumQuorum() == largestMinimumQuorum();
  }

  long maxElectionNanos() {
    return longest(each -> each.timing().maxElectionNanos());
  }

  /** The longest election timeout of any node, when its times are at their ceiling. */
  long ceilingElectionNanos() {
    return longest(
        each -> each.stretched(each.timing().maxElectionNanos(), each.maxPromiseNanos()));
  }

  long shortestHeartbeatNanos() {
    return -longest(each -> -each.timing().heartbeatNanos());
  }

  long longestHeartbeatNanos() {
    return longest(each -> each.timing().heartbeatNanos());
  }

  long longestPromiseNanos() {
    return longest(MachineSettings::maxPromiseNanos);
  }

  /** The drift that all nodes allow for, whatever their settings are. */
  double driftOfAll() {
    return -most(each -> -each.maxClockDrift());
  }

  /** The fewest voters that any node ever takes for a quorum. */
  int smallestMinimumQuorum() {
    return (int) -longest(each -> -each.minimumQuorum());
  }

  /** The most voters that any node ever wants for a quorum, however few there are. */
  int largestMinimumQuorum() {
    return (int) longest(MachineSettings::minimumQuorum);
  }

  private long longest(ToLongFunction<MachineSettings> setting) {
    return all().mapToLong(setting).max().orElseThrow();
  }

  private double most(ToDoubleFunction<MachineSettings> setting) {
    return all().mapToDouble(setting).max().orElseThrow();
  }

  private Stream<MachineSettings> all() {
    return Stream.concat(atFirst.stream(), later.stream());
  }
}
