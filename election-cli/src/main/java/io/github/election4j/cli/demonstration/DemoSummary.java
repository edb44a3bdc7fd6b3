/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.demonstration;

import io.github.election4j.cli.cluster.LeaderHistory.Failover;
import io.github.election4j.cli.cluster.LeaderHistory.Tenure;
import io.github.election4j.cli.console.Json;
import io.github.election4j.cli.console.Table;
import io.github.election4j.cli.console.Values;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of the demo.
 *
 * @param kills one entry for each group that a killed member led
 * @param lost the number of leaderships that have ended, whether by a kill or for another reason
 */
record DemoSummary(List<Kill> kills, int lost) {

  private static final String FASTER_FAILOVERS =
      """
      With election run, there are two ways to speed up a failover:
        --refused-means-dead               do not wait for the lease of a dead process
        --timing local --stretch-up-to 2s  use a shorter lease; a pause can outlast it\
      """;

  record Kill(Mode mode, Failover failover) {}

  boolean isGood() {
    return kills.stream().map(Kill::failover).allMatch(Failover::isGood);
  }

  private long lostWithoutKill() {
    return lost - kills.stream().filter(kill -> !kill.failover().endedBeforeKill()).count();
  }

  Json addTo(Json line) {
    return line.put("good", isGood())
        .put("kills", kills.stream().map(DemoSummary::json).toList())
        .put("lostWithoutKill", lostWithoutKill());
  }

  private static Json json(Kill kill) {
    Failover failover = kill.failover();
    Json json =
        new Json()
            .put("oldLeader", failover.before().leader(), "oldTerm", failover.before().term())
            .put("newLeaders", failover.after().size());
    if (!failover.after().isEmpty()) {
      json.put("newLeader", failover.after().getFirst().leader())
          .put("newTerm", failover.after().getFirst().term())
          .put("gapMicros", failover.gap().toNanos() / 1_000);
    }
    return json.put("good", failover.isGood()).put("refusedMeansDead", kill.mode() == Mode.FAST);
  }

  /**
   * Returns the summary as text. With several groups, the table of individual failovers is omitted
   * because it would be too long.
   */
  String toText(boolean several) {
    List<String> lines = new ArrayList<>();
    if (!kills.isEmpty()) {
      lines.add(several ? tableOfModes() : tableOfKills() + "\n\n" + tableOfModes());
      lines.addAll(List.of("", FASTER_FAILOVERS, ""));
    }
    lines.add(Table.fit(verdict(several)));
    lines.add(Table.fit(losses()));
    return String.join("\n", lines);
  }

  private String tableOfKills() {
    Table table =
        new Table().row("  KILL", "FAILOVER", "OLD LEADER", "NEW LEADER", "WITHOUT A LEADER");
    for (int index = 0; index < kills.size(); index++) {
      Failover failover = kills.get(index).failover();
      List<String> after = failover.after().stream().map(DemoSummary::describe).toList();
      table.row(
          "  " + (index + 1),
          Values.word(kills.get(index).mode()),
          describe(failover.before()),
          after.isEmpty() ? "none" : String.join(" then ", after),
          after.isEmpty() ? "-" : DemoReport.milliseconds(failover.withoutLeader()));
    }
    return table.toString();
  }

  /**
   * Describes a leader and its term. The term is omitted for replicas, because the column is too
   * narrow for both an address and the large term numbers that replicas use.
   */
  private static String describe(Tenure tenure) {
    return tenure.leader() + (tenure.leader().contains(":") ? "" : ", term " + tenure.term());
  }

  private String tableOfModes() {
    Table table = new Table().row("  FAILOVER", "WITHOUT A LEADER");
    for (Mode mode : Mode.values()) {
      List<Failover> failovers =
          kills.stream().filter(kill -> kill.mode() == mode).map(Kill::failover).toList();
      if (!failovers.isEmpty()) {
        table.row("  " + mode.title, spread(failovers));
      }
    }
    return table.toString();
  }

  /**
   * Describes the median and maximum time without a leader. For an even number of failovers, the
   * median is the mean of the two middle values.
   */
  static String spread(List<Failover> failovers) {
    List<Duration> sorted =
        failovers.stream()
            .filter(failover -> !failover.after().isEmpty())
            .map(Failover::withoutLeader)
            .sorted()
            .toList();
    int count = sorted.size();
    if (count < 2) {
      return count == 0 ? "no new leader" : DemoReport.milliseconds(sorted.getFirst());
    }
    Duration median = sorted.get((count - 1) / 2).plus(sorted.get(count / 2)).dividedBy(2);
    return "median %s, maximum %s"
        .formatted(DemoReport.milliseconds(median), DemoReport.milliseconds(sorted.getLast()));
  }

  private String verdict(boolean several) {
    long good = kills.stream().map(Kill::failover).filter(Failover::isGood).count();
    return "%s%d of %d %s were followed by exactly one new leader with a higher term."
        .formatted(
            isGood() ? "" : "FAILED: only ",
            good,
            kills.size(),
            several ? "lost leaderships" : "kills");
  }

  private String losses() {
    long others = lostWithoutKill();
    String count =
        "Leaderships lost: %d by a kill, %d without a kill.".formatted(lost - others, others);
    return others == 0
        ? count
        : count
            + " A live leader steps down when it cannot renew its lease in time, usually because"
            + " the machine is busy. That causes a failover, but two members never lead at once."
            + " For longer timeouts, use --timing wide.";
  }
}
