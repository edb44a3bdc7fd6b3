/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import io.github.election4j.Election;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.quarkus.runtime.ShutdownDelayInitiatedEvent;
import io.quarkus.runtime.ShutdownEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Startup;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.util.HashMap;
import java.util.Map;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;

/**
 * The member of this process, as a bean of Quarkus. Copy this class with {@code ElectionReadiness},
 * the readiness check, and {@code ElectionMetrics}, the meters for Micrometer.
 *
 * <ul>
 *   <li>Inject the {@code Election}, and register your jobs in a method with the parameter
 *       {@code @Observes Startup event}.
 *   <li>Set {@code quarkus.shutdown.delay-enabled=true} at build time, and {@code
 *       quarkus.shutdown.timeout} above your longest request.
 *   <li>Use Jakarta's {@code @Transactional(rollbackOn = Exception.class)}, so that an {@code
 *       InterruptedException} rolls a job back.
 *   <li>A job has no request context, unlike a {@code @Scheduled} method. If the job needs that
 *       context, put {@code @ActivateRequestContext} on the bean's method that it calls.
 * </ul>
 *
 * <p>Every setting is then a property or a variable. Write a list as one value with commas, because
 * Quarkus merges indexed keys from all sources.
 *
 * <p>The member may lead when the application is ready. At a shutdown it hands over without waiting
 * for requests to drain. Allow time for both; the framework's shutdown timeout does not limit the
 * hand-over. On Kubernetes, add the dependency {@code election-kubernetes}, and put the probes
 * {@code /q/health/live} and {@code /q/health/ready} into the manifest {@code java.yaml}.
 */
@Dependent
class QuarkusElection {

  @Produces
  @Singleton
  Election election(Config config) {
    Map<String, String> settings = new HashMap<>();
    for (String key : config.getPropertyNames()) {
      if (key.startsWith("election.") && !isReplaced(config, key)) {
        // The value is null if an expression in it cannot be expanded, and getValue then says why.
        String value = config.getConfigValue(key).getValue();
        settings.put(key, value != null ? value : config.getValue(key, String.class));
      }
    }
    // Quarkus closes the member.
    return Election.builderFrom(settings, "election")
        .handOverOnShutdown(false)
        .eligible(false)
        .start();
  }

  /** Whether the key is an element of a list, and a higher source has that list as a text. */
  private static boolean isReplaced(Config config, String key) {
    return config.getConfigValue(key.replaceAll("\\[\\d+]$", "")).getSourceOrdinal()
        > config.getConfigValue(key).getSourceOrdinal();
  }

  // Injecting the member starts it.
  void voteAtOnce(@Observes @Priority(0) Startup event, Election election) {}

  void leadWhenReady(
      @Observes @Priority(Integer.MAX_VALUE) Startup event, Election election, Config config) {
    election.eligible(config.getOptionalValue("election.eligible", Boolean.class).orElse(true));
  }

  // Quarkus fires this event only with quarkus.shutdown.delay-enabled. The member then hands over
  // before the requests are drained, for which Quarkus waits only with quarkus.shutdown.timeout.
  void handOver(@Observes ShutdownDelayInitiatedEvent event, Election election) {
    election.eligible(false);
  }

  // Closing waits for a running job, before Quarkus destroys the beans that the job uses.
  void finishRuns(@Observes @Priority(0) ShutdownEvent event, Election election) {
    election.close();
  }

  void close(@Disposes Election election) {
    election.close();
  }

  @Produces
  @Liveness
  @ApplicationScoped
  HealthCheck liveness(Election election) {
    return () -> HealthCheckResponse.named("election").status(election.health().live()).build();
  }

  @Produces
  @Readiness
  @ApplicationScoped
  HealthCheck readiness(Election election) {
    ElectionReadiness readiness = new ElectionReadiness(election);
    return () -> HealthCheckResponse.named("electionVote").status(readiness.isUp()).build();
  }

  @Produces
  @Singleton
  MeterBinder metrics(Election election) {
    return new ElectionMetrics(election);
  }
}
