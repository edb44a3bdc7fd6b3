/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static java.util.concurrent.TimeUnit.DAYS;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.election4j.Schedule;
import io.github.election4j.ScheduledRun;
import io.github.election4j.transport.inmemory.ManualElection;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.aot.generate.ClassNameGenerator;
import org.springframework.aot.generate.DefaultGenerationContext;
import org.springframework.aot.generate.InMemoryGeneratedFiles;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.aot.ApplicationContextAotGenerator;
import org.springframework.core.annotation.AliasFor;
import org.springframework.javapoet.ClassName;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.Scheduled;

@DisplayName("The attributes of @LeaderScheduled")
class LeaderScheduledAttributesTest {

  private static final Instant NOON = Instant.parse("2030-01-01T12:00:00Z");
  private static final Duration ONCE = Duration.ofDays(36_525);

  @Test
  @DisplayName("@LeaderScheduled has the attributes of @Scheduled, with the same defaults")
  void sameAttributes() {
    assertEquals(
        attributes(Scheduled.class),
        attributes(LeaderScheduled.class).stream()
            .filter(each -> !each.contains("atLeastOnceWithin") && !each.contains(" name "))
            .toList());
  }

  private static List<String> attributes(Class<?> annotation) {
    return Stream.of(annotation.getDeclaredMethods())
        .map(each -> each.getReturnType() + " " + each.getName() + " " + each.getDefaultValue())
        .sorted()
        .toList();
  }

  @Retention(RetentionPolicy.RUNTIME)
  @LeaderScheduled(cron = "@daily")
  @interface Nightly {

    @AliasFor(annotation = LeaderScheduled.class)
    String zone() default "UTC";
  }

  interface Inherited {

    @LeaderScheduled(fixedDelay = 1)
    void inherited();

    @LeaderScheduled(fixedDelay = 2)
    void replaced();
  }

  static class Valid implements Inherited {

    @LeaderScheduled(cron = "${cron}", zone = "${zone:Asia/Tokyo}")
    void cron() {}

    @Nightly(zone = "GMT+1")
    void meta() {}

    @LeaderScheduled(fixedRate = 10, initialDelay = 2, timeUnit = MINUTES)
    @LeaderScheduled(cron = "${absent:-}", zone = "UTC")
    @LeaderScheduled(fixedRateString = "PT1H", initialDelayString = "3s")
    void rate() {}

    @LeaderScheduled(fixedDelayString = "#{2 * ${three}}", timeUnit = MINUTES)
    void delay() {}

    @LeaderScheduled(fixedDelayString = "1m30s")
    void delay(ScheduledRun run) {}

    @LeaderScheduled(fixedDelayString = "-")
    void disabled() {}

    @LeaderScheduled(initialDelay = 1, timeUnit = DAYS)
    @LeaderScheduled(fixedDelay = Long.MAX_VALUE)
    void once() {}

    @Override
    public void inherited() {}

    @Override
    @LeaderScheduled(fixedDelay = 3)
    public void replaced() {}
  }

  @Test
  @DisplayName("Each @LeaderScheduled annotation creates a job with the expected name and schedule")
  void schedules() {
    Map<String, String> expected = new TreeMap<>();
    expected.put("jobs.cron", "2030-01-01T17:00:00Z after PT0S");
    expected.put("jobs.meta", "2030-01-01T23:00:00Z after PT0S");
    expected.put("jobs.rate", "2030-01-01T12:10:00Z after PT2M");
    expected.put("jobs.rate#3", "2030-01-01T13:00:00Z after PT3S");
    expected.put("jobs.delay", "PT6M after PT0S");
    expected.put("jobs.delay#2", "PT1M30S after PT0S");
    expected.put("jobs.once", ONCE + " after PT24H");
    expected.put("jobs.once#2", ONCE + " after PT0S");
    expected.put("jobs.inherited", "PT0.001S after PT0S");
    expected.put("jobs.replaced", "PT0.003S after PT0S");

    Map<String, String> scheduled = new TreeMap<>();
    ManualElection manual = new ManualElection("a");
    new JobApplication(Valid.class)
        .withElection(
            JobApplication.replacing(
                "schedule",
                (proxy, method, arguments) -> {
                  scheduled.put((String) arguments[0], describe((Schedule) arguments[1]));
                  return method.invoke(manual, arguments);
                },
                manual))
        .run("--cron=0 0 2 * * *", "--three=3")
        .close();
    assertEquals(expected, scheduled);
  }

  private static String describe(Schedule schedule) {
    String next =
        schedule.next(NOON).map(Instant::toString).orElseGet(() -> "" + schedule.delay().get());
    return next + " after " + schedule.initialDelay();
  }

  static class Annotated {

    @LeaderScheduled(fixedDelay = 1)
    void single() {}

    @LeaderScheduled(fixedDelay = 1)
    @LeaderScheduled(fixedDelay = 2)
    void repeated() {}
  }

  @Test
  @DisplayName("@LeaderScheduled methods get reflection hints for a native image")
  void hints() {
    DefaultGenerationContext generation =
        new DefaultGenerationContext(
            new ClassNameGenerator(ClassName.get(Annotated.class)), new InMemoryGeneratedFiles());
    try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
      context.register(Annotated.class);
      new ApplicationContextAotGenerator().processAheadOfTime(context, generation);
    }
    for (String method : List.of("single", "repeated")) {
      assertTrue(
          RuntimeHintsPredicates.reflection()
              .onMethod(Annotated.class, method)
              .test(generation.getRuntimeHints()),
          method);
    }
  }

  static class FromProperties {

    @LeaderScheduled(
        cron = "${cron:}",
        zone = "${zone:}",
        fixedRateString = "${rate:}",
        fixedDelayString = "${delay:}",
        initialDelayString = "${initial:}")
    void work() {}
  }

  @ParameterizedTest
  @CsvSource({
    "--cron=, exactly one of",
    "--cron=-;--delay=1, exactly one of",
    "--cron=0 2 * * *, cron is '0 2 * * *'",
    "--cron=0 0 0 30 2 *, no tick",
    "--cron=@daily;--zone=Mars, zone is 'Mars'",
    "--cron=${unset}, unset",
    "--cron=0 0 0 31 2 *, To disable a job",
    "--rate=9223372036854775807, only an initialDelay",
    "--initial=9223372036854775807, To disable a job",
    "--rate=0, the period is",
    "--delay=soon, fixedDelay is 'soon'",
    "--delay=-5, the delay is",
    "--initial=-5, the initial delay is"
  })
  @DisplayName(
      "An invalid attribute value in @LeaderScheduled prevents startup, and the error identifies"
          + " the method")
  void invalidValue(String arguments, String cause) {
    assertRefused(new JobApplication(FromProperties.class), cause, arguments.split(";"));
  }

  static class WithScheduler {
    @LeaderScheduled(fixedDelay = 1, scheduler = "pool")
    void work() {}
  }

  static class ZoneWithoutCron {
    @LeaderScheduled(fixedRate = 1, zone = "UTC")
    void work() {}
  }

  static class NumberAndText {
    @LeaderScheduled(fixedRate = 1, fixedRateString = "1")
    void work() {}
  }

  static class AsyncMethod {
    @Async
    @Nightly
    void work() {}
  }

  @Async
  static class AsyncClass {
    @Nightly
    void work() {}
  }

  static class FutureResult {
    @Nightly
    Future<?> work() {
      return null;
    }
  }

  static class StageResult {
    @Nightly
    CompletionStage<?> work() {
      return null;
    }
  }

  static class PublisherResult {
    @Nightly
    Flow.Publisher<?> work() {
      return null;
    }
  }

  static class AlsoScheduled {
    @Scheduled(fixedDelay = 1)
    @Scheduled(fixedDelay = 2)
    @Nightly
    void work() {}
  }

  static class WrongParameter {
    @Nightly
    void work(long term) {}
  }

  static List<Arguments> invalidMethods() {
    return List.of(
        arguments(WithScheduler.class, "scheduler is set"),
        arguments(ZoneWithoutCron.class, "zone is set"),
        arguments(NumberAndText.class, "fixedRate and fixedRateString"),
        arguments(AsyncMethod.class, "@Async"),
        arguments(AsyncClass.class, "@Async"),
        arguments(FutureResult.class, "asynchronous result"),
        arguments(StageResult.class, "asynchronous result"),
        arguments(PublisherResult.class, "asynchronous result"),
        arguments(AlsoScheduled.class, "also has @Scheduled"),
        arguments(WrongParameter.class, "ScheduledRun"));
  }

  @ParameterizedTest
  @MethodSource("invalidMethods")
  @DisplayName(
      "@LeaderScheduled on an unsupported method prevents startup, even if the bean is lazy")
  void invalidMethod(Class<?> jobs, String cause) {
    assertRefused(new JobApplication(jobs, bean -> bean.setLazyInit(true)), cause);
  }

  @Test
  @DisplayName("@LeaderScheduled on a prototype bean prevents startup")
  void prototype() {
    assertRefused(
        new JobApplication(FromProperties.class, bean -> bean.setScope("prototype")),
        "not a singleton",
        "--delay=1");
  }

  static void assertRefused(JobApplication application, String cause, String... arguments) {
    Throwable failure =
        assertThrows(RuntimeException.class, () -> application.run(arguments).close());
    List<String> messages =
        Stream.iterate(failure, each -> each != null, Throwable::getCause)
            .map(Throwable::toString)
            .toList();
    assertTrue(
        messages.stream().anyMatch(text -> text.contains(".work cannot") && text.contains(cause)),
        messages::toString);
  }
}
