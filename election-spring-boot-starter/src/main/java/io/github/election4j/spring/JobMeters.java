/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.ScheduledJob;
import io.github.election4j.ScheduledRun;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.Timer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.springframework.beans.factory.BeanFactory;

/** Measures the runs of one job. This class is loaded only if Micrometer is present. */
final class JobMeters implements ScheduledJob {

  /** Not {@code job}, because Prometheus gives that label to every series itself. */
  private static final String NAME_TAG = "name";

  private final MeterRegistry registry;
  private final ScheduledJob job;
  private final Timer successes;
  private final Timer failures;
  private final Timer cutShort;
  private final AtomicLong lastSuccessMillis = new AtomicLong();

  private JobMeters(MeterRegistry registry, String name, ScheduledJob job) {
    this.registry = registry;
    this.job = job;
    successes = timer(registry, name, "success");
    failures = timer(registry, name, "failure");
    cutShort = timer(registry, name, "cut_short");
    TimeGauge.builder(
            "election.job.last.success", lastSuccessMillis, TimeUnit.MILLISECONDS, AtomicLong::get)
        .description("When the job last succeeded in this process, since 1970; 0 if it has not")
        .tag(NAME_TAG, name)
        .register(registry);
  }

  /** Returns the job itself if the application has no registry. */
  static ScheduledJob measure(BeanFactory beans, String name, ScheduledJob job) {
    MeterRegistry registry = beans.getBeanProvider(MeterRegistry.class).getIfUnique();
    return registry == null ? job : new JobMeters(registry, name, job);
  }

  private static Timer timer(MeterRegistry registry, String name, String outcome) {
    return Timer.builder("election.job.runs")
        .description("The number and duration of the job's runs in this process, by outcome")
        .tags(NAME_TAG, name, "outcome", outcome)
        .register(registry);
  }

  /** As in the library's counters, an exception after an interrupt is no failure. An error is. */
  @Override
  public void run(ScheduledRun run) throws Exception {
    Timer.Sample sample = Timer.start(registry);
    Timer outcome = failures;
    try {
      job.run(run);
      if (run.isValid()) {
        outcome = successes;
        lastSuccessMillis.set(registry.config().clock().wallTime());
      } else {
        outcome = cutShort;
      }
    } catch (Exception thrown) {
      outcome = run.isValid() ? failures : cutShort;
      throw thrown;
    } finally {
      sample.stop(outcome);
    }
  }
}
