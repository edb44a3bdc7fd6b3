/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.zone.ZoneOffsetTransition;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ticks of {@link Schedule#of}. Cron parsers skip, repeat or even go backwards when the zone's
 * offset changes. So around a change, a function of the local time is evaluated with a fixed
 * offset, and this class maps its results into the zone.
 */
final class FunctionTicks {
  /** No change of an offset has moved the clocks further. */
  private static final Duration MAX_SHIFT = Duration.ofDays(1);

  /** No period that a schedule may count in instants divides this offset. */
  private static final ZoneOffset ODD_OFFSET = ZoneOffset.ofTotalSeconds(433);

  /**
   * A tick further ahead is returned without visiting each change of the offset before it. A
   * function may return {@code LocalDateTime.MAX} for "never", which is two billion changes ahead.
   */
  private static final Duration HORIZON = Duration.ofDays(36_525);

  private final UnaryOperator<ZonedDateTime> function;
  private final ZoneId zone;

  FunctionTicks(UnaryOperator<ZonedDateTime> function, ZoneId zone) {
    this.function = function;
    this.zone = zone;
  }

  Optional<Instant> next(Instant after) {
    Optional<ZonedDateTime> tick = Optional.ofNullable(function.apply(after.atZone(zone)));
    ZoneOffsetTransition change = zone.getRules().nextTransition(after.minus(MAX_SHIFT));
    if (change == null
        || tick.map(ZonedDateTime::toInstant)
            .filter(time -> time.isAfter(after) && time.isBefore(change.getInstant()))
            .isPresent()) {
      return requireLater(tick, after.atZone(zone)).map(ZonedDateTime::toInstant);
    }
    if (dependsOnLocalTime(LocalDateTime.ofInstant(after, zone))) {
      return nextAcross(change, after);
    }
    return requireLater(tick, after.atZone(zone))
        .flatMap(time -> isRepeatedTime(time) ? apply(time) : Optional.of(time))
        .map(ZonedDateTime::toInstant);
  }

  private Optional<ZonedDateTime> apply(ZonedDateTime after) {
    return requireLater(Optional.ofNullable(function.apply(after)), after);
  }

  private static Optional<ZonedDateTime> requireLater(
      Optional<ZonedDateTime> tick, ZonedDateTime after) {
    if (tick.isPresent() && !tick.get().isAfter(after)) {
      throw new IllegalArgumentException(
          "the function returned %s for %s; expected a later time".formatted(tick.get(), after));
    }
    return tick;
  }

  private Optional<LocalDateTime> nextLocal(LocalDateTime after, ZoneOffset offset) {
    return apply(after.atZone(offset))
        .map(tick -> tick.withZoneSameInstant(offset).toLocalDateTime());
  }

  private Optional<LocalDateTime> nextLocal(LocalDateTime after) {
    return nextLocal(after, ZoneOffset.UTC);
  }

  /**
   * False for a function that returns fixed instants, adds to its argument, or needs a certain
   * zone. A fixed offset would move the ticks of such a function.
   */
  private boolean dependsOnLocalTime(LocalDateTime after) {
    try {
      Optional<LocalDateTime> tick = nextLocal(after);
      return tick.isPresent() && nextLocal(tick.get().minusNanos(1), ODD_OFFSET).equals(tick);
    } catch (RuntimeException needsItsZone) {
      return false;
    }
  }

  /** {@code first} is the first change that can affect a tick after that time. */
  private Optional<Instant> nextAcross(ZoneOffsetTransition first, Instant after) {
    Instant from = after;
    for (ZoneOffsetTransition change = first; ; ) {
      Optional<Instant> tick = nextAround(change, from);
      ZoneOffsetTransition following = zone.getRules().nextTransition(change.getInstant());
      if (tick.isEmpty()
          || following == null
          || tick.get().isBefore(following.getInstant())
          || tick.get().minus(HORIZON).isAfter(after)) {
        return tick;
      }
      change = following;
      from = Collections.max(List.of(after, following.getInstant().minusNanos(1)));
    }
  }

  /** The next tick, if this were the zone's only change. */
  private Optional<Instant> nextAround(ZoneOffsetTransition change, Instant after) {
    // The skipped or repeated times end here. Up to here the old offset applies, which delays a
    // skipped time by the gap, and chooses the first occurrence of a repeated time.
    LocalDateTime end = change.isGap() ? change.getDateTimeAfter() : change.getDateTimeBefore();
    Optional<Instant> withOldOffset =
        nextLocal(LocalDateTime.ofInstant(after, change.getOffsetBefore()))
            .filter(end::isAfter)
            .map(tick -> tick.toInstant(change.getOffsetBefore()));

    LocalDateTime resumed =
        change.isOverlap() && ticksInEachHour(change.getDateTimeAfter().toLocalDate())
            ? change.getDateTimeAfter()
            : end;
    Optional<Instant> withNewOffset =
        nextLocal(
                Collections.max(
                    List.of(
                        LocalDateTime.ofInstant(after, change.getOffsetAfter()),
                        resumed.minusNanos(1))))
            .map(tick -> tick.toInstant(change.getOffsetAfter()));
    return Stream.concat(withOldOffset.stream(), withNewOffset.stream()).min(Instant::compareTo);
  }

  private boolean ticksInEachHour(LocalDate day) {
    return IntStream.range(0, 24)
        .mapToObj(hour -> day.atTime(hour, 0))
        .allMatch(
            hour -> nextLocal(hour.minusNanos(1)).filter(hour.plusHours(1)::isAfter).isPresent());
  }

  /**
   * For the other functions: whether a tick only repeats the local time of the tick before, and
   * none follows within the shift.
   */
  private boolean isRepeatedTime(ZonedDateTime tick) {
    ZonedDateTime first = tick.withEarlierOffsetAtOverlap();
    if (first.isEqual(tick)) {
      return false;
    }
    ZonedDateTime oneShiftLater = tick.plus(Duration.between(first, tick));
    return apply(first.minusNanos(1)).filter(first::isEqual).isPresent()
        && apply(tick).filter(following -> !following.isAfter(oneShiftLater)).isEmpty();
  }
}
