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
 * Computes the ticks (due times) of a schedule that was created by {@link Schedule#of}. When the
 * zone's offset changes, as for daylight saving time, cron parsers skip ticks, repeat ticks or even
 * return earlier times. To avoid these errors, this class calls the schedule's function with a
 * fixed offset instead of the zone when an offset change is near, and converts the results back to
 * the zone. This applies only to functions that depend solely on the local time.
 */
final class FunctionTicks {
  /** The largest clock shift that a time zone's offset change has ever caused. */
  private static final Duration MAX_SHIFT = Duration.ofDays(1);

  /**
   * The offset with which {@link #dependsOnLocalTime} probes a function. The offset is not a
   * multiple of any common period, so a function that computes with instants returns different
   * local times for this offset and for UTC.
   */
  private static final ZoneOffset ODD_OFFSET = ZoneOffset.ofTotalSeconds(433);

  /**
   * A tick beyond this horizon is returned without examining each offset change before the tick. A
   * function may return {@code LocalDateTime.MAX} to mean "never", which is two billion offset
   * changes ahead.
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
   * Returns whether the function's ticks depend only on the local time, as with a cron expression.
   * Returns false for a function that returns fixed instants, adds a duration to its argument, or
   * requires a specific zone. A fixed offset would move the ticks of such a function.
   */
  private boolean dependsOnLocalTime(LocalDateTime after) {
    try {
      Optional<LocalDateTime> tick = nextLocal(after);
      return tick.isPresent() && nextLocal(tick.get().minusNanos(1), ODD_OFFSET).equals(tick);
    } catch (RuntimeException needsItsZone) {
      return false;
    }
  }

  /**
   * Returns the next tick, taking each offset change from {@code first} onwards into account.
   * {@code first} is the earliest change that can affect a tick after {@code after}.
   */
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

  /** Returns the next tick, assuming that {@code change} is the zone's only offset change. */
  private Optional<Instant> nextAround(ZoneOffsetTransition change, Instant after) {
    // The variable "end" is the local time at which the gap or overlap ends. Applying the old
    // offset up to "end" delays a skipped time by the length of the gap, and selects the first
    // occurrence of a repeated time.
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
   * Returns whether {@code tick} has the same local time as an earlier tick because the clocks were
   * set back, and no further tick follows within the length of that clock shift. Used for functions
   * for which {@link #dependsOnLocalTime} is false.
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
