/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.inmemory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.transport.inmemory.FateSource.Direction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("FateSource: simulated loss, duplication and delay")
class FateSourceTest {

  private static final Direction THERE = new Direction("a", "b");
  private static final LinkQuality BAD =
      new LinkQuality(
          Duration.ofMillis(1),
          Duration.ofMillis(4),
          0.3,
          0.2,
          new LinkQuality.Reordering(0.1, Duration.ofSeconds(1)));

  @Test
  @DisplayName(
      "The simulated message faults are the same for the same seed, direction and link quality")
  void sameSeedSameFates() {
    assertEquals(fates(new FateSource(5, THERE), BAD), fates(new FateSource(5, THERE), BAD));
  }

  @Test
  @DisplayName("The simulated message faults differ between seeds and between directions")
  void otherSeedOtherFates() {
    List<List<Long>> fates = fates(new FateSource(5, THERE), BAD);
    assertNotEquals(fates, fates(new FateSource(6, THERE), BAD));
    assertNotEquals(fates, fates(new FateSource(5, THERE.reversed()), BAD));
  }

  @Test
  @DisplayName(
      "The simulated message faults on one link do not depend on the traffic on other links")
  void linksAreIndependent() {
    InMemoryNetwork quiet = new InMemoryNetwork(9);
    InMemoryNetwork busy = new InMemoryNetwork(9);
    quiet.quality(BAD);
    busy.quality(BAD);
    for (int i = 0; i < 100; i++) {
      busy.nextFate(THERE.reversed());
      busy.nextFate(new Direction("c", "a"));
      assertEquals(quiet.nextFate(THERE), busy.nextFate(THERE));
    }
  }

  @Test
  @DisplayName(
      "The simulated faults for later messages do not depend on the link quality that applied to"
          + " earlier messages")
  void qualityDoesNotShiftLaterDraws() {
    FateSource alwaysBad = new FateSource(5, THERE);
    FateSource firstPerfect = new FateSource(5, THERE);
    fates(alwaysBad, BAD);
    fates(firstPerfect, LinkQuality.PERFECT);
    assertEquals(fates(alwaysBad, BAD), fates(firstPerfect, BAD));
  }

  @Test
  @DisplayName(
      "Messages are lost, duplicated and reordered with the probabilities that the link quality"
          + " specifies")
  void probabilities() {
    List<List<Long>> fates = fates(new FateSource(5, THERE), BAD);
    assertEquals(0.3, share(fates, List::isEmpty), 0.02);
    List<List<Long>> arriving = fates.stream().filter(copies -> !copies.isEmpty()).toList();
    assertEquals(0.2, share(arriving, copies -> copies.size() == 2), 0.02);
    assertEquals(0.1, share(arriving, copies -> copies.getFirst() >= 1_000_000_000), 0.02);
  }

  @Test
  @DisplayName("Simulated message delays stay within the bounds that the LinkQuality specifies")
  void delays() {
    for (List<Long> copies :
        fates(new FateSource(5, THERE), BAD.withReordering(0, Duration.ZERO))) {
      assertTrue(
          copies.stream().allMatch(nanos -> nanos >= 1_000_000 && nanos <= 5_000_000),
          copies::toString);
    }
  }

  @Test
  @DisplayName(
      "An in-memory link with LinkQuality.PERFECT delivers each message once and without delay")
  void perfect() {
    assertEquals(List.of(0L), new FateSource(5, THERE).next(LinkQuality.PERFECT));
  }

  @Test
  @DisplayName(
      "LinkQuality rejects an out-of-range value with a message that states the value and the"
          + " constraint")
  void qualityIsChecked() {
    LinkQuality perfect = LinkQuality.PERFECT;
    assertRefused("loss is 1.5; expected 0 to 1", () -> perfect.withLoss(1.5));
    assertRefused("duplication is -0.1; expected 0 to 1", () -> perfect.withDuplication(-0.1));
    assertRefused("loss is NaN; expected 0 to 1", () -> perfect.withLoss(Double.NaN));
    assertRefused(
        "minDelay is -1000 ms; expected 0 to 1 hour",
        () -> perfect.withDelay(Duration.ofSeconds(-1), Duration.ZERO));
    assertRefused(
        "jitter is 7200000 ms; expected 0 to 1 hour",
        () -> perfect.withDelay(Duration.ZERO, Duration.ofHours(2)));
    assertRefused(
        "reordering probability is 2.0; expected 0 to 1",
        () -> perfect.withReordering(2, Duration.ZERO));
    assertRefused(
        "reordering delay is 7200000 ms; expected 0 to 1 hour",
        () -> perfect.withReordering(1, Duration.ofHours(2)));
  }

  private static void assertRefused(String message, Runnable change) {
    IllegalArgumentException refused = assertThrows(IllegalArgumentException.class, change::run);
    assertEquals(message, refused.getMessage());
  }

  private static List<List<Long>> fates(FateSource source, LinkQuality quality) {
    List<List<Long>> fates = new ArrayList<>();
    for (int i = 0; i < 10_000; i++) {
      fates.add(source.next(quality));
    }
    return fates;
  }

  private static double share(List<List<Long>> fates, Predicate<List<Long>> kind) {
    return (double) fates.stream().filter(kind).count() / fates.size();
  }
}
