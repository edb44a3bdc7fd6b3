/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Schedule;
import io.github.election4j.internal.settings.Abridged;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;
import java.util.TimeZone;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/** The attributes of one annotation, with their placeholders resolved. An absent one is empty. */
record ScheduleAttributes(
    String name,
    String cron,
    String zone,
    String rate,
    String delay,
    String initial,
    String window,
    TimeUnit unit) {

  /** The longest time of a schedule. A job with this delay runs once in each leadership. */
  private static final Duration ONCE = Duration.ofDays(36_525);

  private static final String ADVICE =
      "To disable a job, set its cron, fixedRateString or fixedDelayString to \"-\". To run it once"
          + " in each leadership, give it only an initialDelay";

  /** Throws if the attributes contradict each other. */
  static ScheduleAttributes of(LeaderScheduled annotation, StringValueResolver resolver) {
    Assert.isTrue(
        annotation.scheduler().isEmpty(),
        "scheduler is set, but each job has its own thread; remove that attribute");
    Assert.isTrue(
        annotation.zone().isEmpty() || !annotation.cron().isEmpty(),
        "zone is set, but only cron has a time zone; remove zone, or use cron");
    UnaryOperator<String> resolve =
        text -> Objects.requireNonNullElse(resolver.resolveStringValue(text), "").strip();
    return new ScheduleAttributes(
        resolve.apply(annotation.name()),
        resolve.apply(annotation.cron()),
        resolve.apply(annotation.zone()),
        either("fixedRate", annotation.fixedRate(), resolve.apply(annotation.fixedRateString())),
        either("fixedDelay", annotation.fixedDelay(), resolve.apply(annotation.fixedDelayString())),
        either(
            "initialDelay",
            annotation.initialDelay(),
            resolve.apply(annotation.initialDelayString())),
        resolve.apply(annotation.atLeastOnceWithin()),
        annotation.timeUnit());
  }

  /** A time that has an attribute for a number and another for a text. */
  private static String either(String attribute, long number, String text) {
    Assert.isTrue(
        number == -1 || text.isEmpty(),
        () -> attribute + " and " + attribute + "String are both set; expected one of them");
    return number == -1 ? text : Long.toString(number);
  }

  /** Empty if the job is disabled. Throws if the attributes are invalid. */
  Optional<Schedule> schedule(ZoneId defaultZone) {
    long given = Stream.of(cron, rate, delay).filter(text -> !text.isEmpty()).count();
    Assert.isTrue(
        given == 1 || (given == 0 && !initial.isEmpty()),
        "expected exactly one of cron, fixedRate and fixedDelay, or only an initialDelay");
    if (Stream.of(cron, rate, delay).anyMatch(Scheduled.CRON_DISABLED::equals)) {
      return Optional.empty();
    }
    ZoneId id =
        parse("zone", zone, StringUtils::parseTimeZoneString)
            .map(TimeZone::toZoneId)
            .orElse(defaultZone);
    Schedule schedule =
        parse("cron", cron, ScheduleAttributes::withTicks)
            .map(expression -> Schedule.of(expression::next, id, cron))
            .or(() -> period().map(Schedule::every))
            .orElseGet(() -> Schedule.fixedDelay(limitedDelay()))
            .withInitialDelay(initialDelay());
    Schedule complete =
        parse("atLeastOnceWithin", window, this::duration)
            .map(schedule::atLeastOnceWithin)
            .orElse(schedule);
    // next() checks the ranges of the times, so that a refresh fails before it closes the old job.
    var _ = complete.next(Instant.EPOCH);
    return Optional.of(complete);
  }

  private static CronExpression withTicks(String text) {
    CronExpression expression = CronExpression.parse(text);
    Assert.isTrue(
        expression.next(LocalDateTime.now(ZoneOffset.UTC)) != null,
        "it has no tick, because no such day exists. " + ADVICE);
    return expression;
  }

  Optional<Duration> period() {
    return parse("fixedRate", rate, this::finiteDuration);
  }

  Duration initialDelay() {
    return parse("initialDelay", initial, this::finiteDuration).orElse(Duration.ZERO);
  }

  /** Applications write {@code fixedDelay = Long.MAX_VALUE} for a job that runs once. */
  Duration limitedDelay() {
    return parse("fixedDelay", delay, this::duration)
        .filter(time -> time.compareTo(ONCE) < 0)
        .orElse(ONCE);
  }

  private Duration finiteDuration(String text) {
    Duration time = duration(text);
    Assert.isTrue(time.compareTo(ONCE) <= 0, "expected at most 100 years. " + ADVICE);
    return time;
  }

  private Duration duration(String text) {
    // In days or hours, that number overflows a Duration.
    return text.equals(Long.toString(Long.MAX_VALUE))
        ? ChronoUnit.FOREVER.getDuration()
        : DurationFormatterUtils.detectAndParse(
            text, DurationFormat.Unit.fromChronoUnit(unit.toChronoUnit()));
  }

  private static <T> Optional<T> parse(String attribute, String text, Function<String, T> parser) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(parser.apply(text));
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          Abridged.error("%s is '%s': %s".formatted(attribute, text, invalid.getMessage())),
          invalid);
    }
  }
}
