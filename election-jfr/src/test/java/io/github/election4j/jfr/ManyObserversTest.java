/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jfr;

import io.github.election4j.ElectionBuilder;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.ThreadGrowth;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import jdk.jfr.consumer.RecordingStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("JFR recordings of many Election instances")
@Tag("thorough")
class ManyObserversTest {

  @Test
  @DisplayName(
      "A JFR recording captures the leaderships of many Election instances without starting a"
          + " thread for each instance")
  void threads() {
    Set<String> led = ConcurrentHashMap.newKeySet();
    try (RecordingStream recording = new RecordingStream()) {
      recording.onEvent(
          "io.github.election4j.Leadership", event -> led.add(event.getString("group")));
      recording.startAsync();
      ThreadGrowth.assertBounded(ElectionBuilder::volatileVotes, () -> true);
      Await.until("each is recorded", () -> led.size() == ThreadGrowth.ELECTIONS, led::size);
    }
  }
}
