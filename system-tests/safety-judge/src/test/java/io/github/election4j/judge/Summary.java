/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What a run has done and found. */
final class Summary {

  private final Map<String, Integer> faults = new TreeMap<>();
  private final Map<Episode, Integer> episodes = new EnumMap<>(Episode.class);
  private final List<String> findings = new ArrayList<>();
  private int rounds;
  private int abandonedRounds;
  private int stretchedEpisodes;
  private int leaderships;

  void countFault(String kind) {
    faults.merge(kind, 1, Integer::sum);
  }

  void countEpisode(Episode episode, boolean beginsStretched) {
    stretchedEpisodes += beginsStretched ? 1 : 0;
    episodes.merge(episode, 1, Integer::sum);
  }

  /** An {@code abandoned} round ended early because the machine was too busy to keep leaders. */
  void countRound(int roundLeaderships, boolean abandoned) {
    rounds++;
    abandonedRounds += abandoned ? 1 : 0;
    leaderships += roundLeaderships;
  }

  void addFinding(String finding) {
    findings.add(finding);
  }

  /** One text for each failed round, with the seed that repeats it. */
  List<String> findings() {
    return List.copyOf(findings);
  }

  /** Whether the run shows nothing, because no leadership or no fault was seen. */
  boolean isVacuous() {
    return leaderships == 0 || faults.isEmpty();
  }

  @Override
  public String toString() {
    return "%d rounds (%d failed, %d abandoned on a busy machine), %d leaderships%nepisodes: %s, %d begun with stretched times%nfaults: %s"
        .formatted(
            rounds,
            findings.size(),
            abandonedRounds,
            leaderships,
            episodes,
            stretchedEpisodes,
            faults);
  }
}
