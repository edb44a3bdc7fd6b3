/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Schedule;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.format.annotation.DurationFormat;
import org.springframework.format.datetime.standard.DurationFormatterUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.Assert;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;

/** Turns the attributes of one annotation into a {@link Schedule}. */
record ScheduleAttributes(LeaderScheduled annotation, StringValueResolver resolver) {

  /** The longest delay of a schedule. A job with this delay runs once in each leadership. */
  private static final Duration ONCE = Duration.ofDays(36_525);

  /** Empty if the job is disabled. Throws if the attributes are invalid. */
  Optional<Schedule> schedule() {
    Assert.isTrue(
        annotation.scheduler().isEmpty(),
        "scheduler is set, but each run has its own thread; remove that attribute");
    Assert.isTrue(
        annotation.zone().isEmpty() || !annotation.cron().isEmpty(),
        "zone is set, but only cron has a time zone; remove zone, or use cron");
    String cron = resolve(annotation.cron());
    String rate = either("fixedRate", annotation.fixedRate(), annotation.fixedRateString());
    String delay = either("fixedDelay", annotation.fixedDelay(), annotation.fixedDelayString());
    String initial =
        either("initialDelay", annotation.initialDelay(), annotation.initialDelayString());
    long given = Stream.of(cron, rate, delay).filter(text -> !text.isEmpty()).count();
    Assert.isTrue(
        given == 1 || (given == 0 && !initial.isEmpty()),
        "expected exactly one of cron, fixedRate and fixedDelay, or only an initialDelay");
    if (Stream.of(cron, rate, delay).anyMatch(Scheduled.CRON_DISABLED::equals)) {
      return Optional.empty();
    }
    Schedule schedule =
        parse("cron", cron, CronExpression::parse)
            .map(expression -> Schedule.of(expression::next, zone()))
            .or(() -> parse("fixedRate", rate, this::duration).map(Schedule::every))
            .orElseGet(() -> Schedule.fixedDelay(limitedDelay(delay)));
    Schedule delayed =
        schedule.withInitialDelay(
            parse("initialDelay", initial, this::duration).orElse(Duration.ZERO));
    return parse(
            "atLeastOnceWithin",
            resolve(annotation.atLeastOnceWithin()),
            text -> delayed.atLeastOnceWithin(duration(text)))
        .or(() -> Optional.of(delayed));
  }

  /** Applications write {@code fixedDelay = Long.MAX_VALUE} for a job that runs once. */
  private Duration limitedDelay(String delay) {
    return parse("fixedDelay", delay, this::duration)
        .filter(time -> time.compareTo(ONCE) < 0)
        .orElse(ONCE);
  }

  private ZoneId zone() {
    return parse("zone", resolve(annotation.zone()), StringUtils::parseTimeZoneString)
        .map(zone -> zone.toZoneId())
        .orElseGet(ZoneId::systemDefault);
  }

  private Duration duration(String text) {
    return DurationFormatterUtils.detectAndParse(
        text, DurationFormat.Unit.fromChronoUnit(annotation.timeUnit().toChronoUnit()));
  }

  /** A time that has an attribute for a number and another for a text; empty if neither is set. */
  private String either(String attribute, long number, String text) {
    String resolved = resolve(text);
    Assert.isTrue(
        number == -1 || resolved.isEmpty(),
        () -> attribute + " and " + attribute + "String are both set; expected one of them");
    return number == -1 ? resolved : Long.toString(number);
  }

  private String resolve(String text) {
    return Objects.requireNonNullElse(resolver.resolveStringValue(text), "").strip();
  }

  private static <T> Optional<T> parse(String attribute, String text, Function<String, T> parser) {
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(parser.apply(text));
    } catch (IllegalArgumentException invalid) {
      throw new IllegalArgumentException(
          "%s is '%s': %s".formatted(attribute, text, invalid.getMessage()), invalid);
    }
  }
}
