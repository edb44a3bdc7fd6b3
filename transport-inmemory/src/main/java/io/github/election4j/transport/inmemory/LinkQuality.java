/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.inmemory;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * The delay, loss, duplication and reordering of messages in one direction between two members.
 * Immutable; start from {@link #PERFECT} and use the {@code with…} methods. Each request and each
 * reply is treated independently, so a call over two bad links is affected twice.
 *
 * @param minDelay the minimum delay of each message
 * @param jitter the maximum additional delay; the additional delay is uniformly distributed between
 *     0 and this value
 * @param loss the probability that a message is lost, 0 to 1
 * @param duplication the probability that a message which is not lost arrives twice, each copy with
 *     a jitter of its own, 0 to 1
 * @param reordering which messages are overtaken by later ones
 * @since 0.1
 */
public record LinkQuality(
    Duration minDelay, Duration jitter, double loss, double duplication, Reordering reordering) {

  private static final Duration MAX_DELAY = Duration.ofHours(1);

  /** A link on which each message arrives exactly once, without delay. */
  public static final LinkQuality PERFECT =
      new LinkQuality(Duration.ZERO, Duration.ZERO, 0, 0, new Reordering(0, Duration.ZERO));

  /** Creates an instance, and checks that each component is within its bounds. */
  public LinkQuality {
    requireDelay("minDelay", minDelay);
    requireDelay("jitter", jitter);
    requireProbability("loss", loss);
    requireProbability("duplication", duplication);
  }

  /**
   * The probability and the extra delay with which messages are held back, so that later ones
   * overtake them.
   *
   * @param probability the probability that a message is held back, 0 to 1
   * @param delay how long the message is held back, in addition to its other delay
   * @since 0.1
   */
  public record Reordering(double probability, Duration delay) {

    /** Creates an instance, and checks that each component is within its bounds. */
    public Reordering {
      requireProbability("reordering probability", probability);
      requireDelay("reordering delay", delay);
    }
  }

  /**
   * Returns a copy with the given delay and jitter.
   *
   * @param newMinDelay the minimum delay of each message; 0 to an hour
   * @param newJitter the maximum additional delay; 0 to an hour
   * @return the changed quality
   */
  public LinkQuality withDelay(Duration newMinDelay, Duration newJitter) {
    return new LinkQuality(newMinDelay, newJitter, loss, duplication, reordering);
  }

  /**
   * Returns a copy with the given probability of loss.
   *
   * @param probability the probability that a message is lost, 0 to 1
   * @return the changed quality
   */
  public LinkQuality withLoss(double probability) {
    return new LinkQuality(minDelay, jitter, probability, duplication, reordering);
  }

  /**
   * Returns a copy with the given probability of duplication.
   *
   * @param probability the probability that a message which is not lost arrives twice, 0 to 1
   * @return the changed quality
   */
  public LinkQuality withDuplication(double probability) {
    return new LinkQuality(minDelay, jitter, loss, probability, reordering);
  }

  /**
   * Returns a copy with the given reordering.
   *
   * @param probability the probability that a message is held back, 0 to 1
   * @param delay how long the message is held back, in addition to its other delay; 0 to an hour
   * @return the changed quality
   */
  public LinkQuality withReordering(double probability, Duration delay) {
    return new LinkQuality(minDelay, jitter, loss, duplication, new Reordering(probability, delay));
  }

  private static void requireDelay(String what, Duration delay) {
    if (delay.isNegative() || delay.compareTo(MAX_DELAY) > 0) {
      throw new IllegalArgumentException(
          "%s is %d ms; expected 0 to 1 hour"
              .formatted(what, TimeUnit.MILLISECONDS.convert(delay)));
    }
  }

  private static void requireProbability(String what, double probability) {
    if (!(probability >= 0 && probability <= 1)) {
      throw new IllegalArgumentException("%s is %s; expected 0 to 1".formatted(what, probability));
    }
  }
}
