/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import io.github.election4j.ElectionCounters.Leaderships;
import io.github.election4j.ElectionCounters.Loss;
import io.github.election4j.ElectionStatus;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** The meters of a member, which the manual's alerting rules use. */
final class ElectionMeters implements MeterBinder {

  private static final String CAUTION = "caution-";

  private final Election election;

  ElectionMeters(Election election) {
    this.election = election;
  }

  @Override
  public void bindTo(MeterRegistry registry) {
    bindLeadership(registry);
    bindTasks(registry);
    bindRisks(registry);
  }

  private void bindLeadership(MeterRegistry registry) {
    flag("election.active", "this member is the active leader", Election::isLeader)
        .register(registry);
    flag("election.live", "this member has neither failed nor closed", it -> it.health().live())
        .register(registry);
    flag(
            "election.ready",
            "this member leads or follows an active leader, and has not lost its vote",
            it -> it.health().ready())
        .register(registry);
    TimeGauge.builder(
            "election.leader.absence",
            election,
            TimeUnit.MILLISECONDS,
            it -> leaderships(it).absence().now().toMillis())
        .description("How long this member has known no leader; 0 while it knows a leader")
        .register(registry);
    for (Loss cause : Loss.values()) {
      FunctionCounter.builder(
              "election.leaderships.lost",
              election,
              it -> leaderships(it).lost().getOrDefault(cause, 0L))
          .description("The leaderships of this member that have ended, by cause")
          .tag("cause", cause.name().toLowerCase(Locale.ROOT))
          .register(registry);
    }
  }

  private void bindTasks(MeterRegistry registry) {
    flag("election.task.failing", "a failure keeps work undone", it -> it.tasks().failing())
        .register(registry);
    flag(
            "election.task.hanging",
            "a run continues after its leadership and the grace period have ended",
            it -> it.tasks().hanging())
        .register(registry);
    Gauge.builder("election.jobs.stuck", election, it -> named(it, "jobs-stuck"))
        .description("The scheduled jobs whose run takes far too long, or that cannot start")
        .register(registry);
    FunctionCounter.builder("election.task.failures", election, it -> it.tasks().failures())
        .description("The runs of tasks and jobs that have failed")
        .register(registry);
    FunctionCounter.builder("election.runs.cut.short", election, Election::runsCutShort)
        .description("The runs of jobs that the end of a leadership has stopped")
        .register(registry);
  }

  private void bindRisks(MeterRegistry registry) {
    Gauge.builder("election.voters.unavailable", election, ElectionMeters::unavailableVoters)
        .description("The voters that do not answer this leader or have no vote; 0 on a follower")
        .register(registry);
    flag(
            "election.replica.stalled",
            "this replica has been unable to join or bootstrap a cluster for too long (it is"
                + " stalled)",
            it -> named(it, "replica-stalled") == 1)
        .register(registry);
    TimeGauge.builder(
            "election.certificate.expiry",
            election,
            TimeUnit.SECONDS,
            it -> named(it, "certificate-expires-epoch-seconds"))
        .description("When this member's certificate expires, since 1970; NaN without TLS")
        .register(registry);
    for (String counter : election.namedCounters().byName().keySet()) {
      if (counter.startsWith(CAUTION)) {
        flag("election.caution", "this member reports the warning", it -> named(it, counter) == 1)
            .tag("name", counter.substring(CAUTION.length()))
            .register(registry);
      }
    }
  }

  private Gauge.Builder<Election> flag(String name, String meaning, Predicate<Election> holds) {
    return Gauge.builder(name, election, it -> holds.test(it) ? 1 : 0)
        .description("1 while " + meaning + "; otherwise 0");
  }

  private static Leaderships leaderships(Election election) {
    return election.status().counters().leaderships();
  }

  /** Only a leader contacts its peers, so a follower's view of them may be old. */
  private static double unavailableVoters(Election election) {
    ElectionStatus status = election.status();
    return status.active()
        ? status.peers().stream().filter(peer -> peer.member().voter() && !peer.isOfUse()).count()
        : 0;
  }

  /** NaN if the member lacks the counter, because NaN exceeds no threshold of an alert. */
  private static double named(Election election, String counter) {
    Long value = election.namedCounters().byName().get(counter);
    return value == null ? Double.NaN : value.doubleValue();
  }
}
