/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Election;
import io.github.election4j.Role;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

@DisplayName("Replica readiness with the Spring Boot starter, configured as in the manual")
@Timeout(300)
class ReadinessTest {

  private static final List<String> CHECKS =
      List.of("/actuator/health/readiness", "/actuator/health");

  private final HttpClient http =
      HttpClient.newBuilder().proxy(HttpClient.Builder.NO_PROXY).build();
  private final List<ConfigurableApplicationContext> services = new ArrayList<>();

  @EnableAutoConfiguration
  static class Web {}

  @AfterEach
  void stop() {
    services.forEach(ConfigurableApplicationContext::close);
    http.close();
  }

  @Test
  @DisplayName("A replica's readiness check is UP whether the replica is an observer or a voter")
  void observer() throws Exception {
    String list = twoFreeAddresses();
    start(list, "0");
    start(list, "0");
    List<Election> both = services.stream().map(ReadinessTest::election).toList();
    // Of two replicas only one keeps its vote.
    await(() -> both.stream().anyMatch(each -> each.status().role() == Role.OBSERVER));
    await(() -> both.stream().allMatch(each -> each.health().ready()));

    for (ConfigurableApplicationContext service : services) {
      assertChecks(200, service);
    }
  }

  @Test
  @DisplayName(
      "A replica's readiness check is DOWN while the replica is waiting to bootstrap the cluster")
  void waiting() throws Exception {
    assertChecks(503, start(twoFreeAddresses(), "10m"));
  }

  @Test
  @DisplayName(
      "A replica's readiness check is UP once the wait to bootstrap the cluster times out, even if"
          + " a listed replica never responds")
  void stalled() throws Exception {
    ConfigurableApplicationContext service = start(twoFreeAddresses(), "0");
    await(() -> election(service).namedCounters().byName().get("replica-stalled") == 1);

    assertChecks(200, service);
    assertFalse(election(service).health().ready());
  }

  /** The class's timeout ends the wait by an interrupt. */
  private static void await(BooleanSupplier condition) throws InterruptedException {
    while (!condition.getAsBoolean()) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      LockSupport.parkNanos(10_000_000);
    }
  }

  private void assertChecks(int expected, ConfigurableApplicationContext service) throws Exception {
    for (String path : CHECKS) {
      assertEquals(expected, status(service, path), path);
    }
  }

  private ConfigurableApplicationContext start(String list, String staleness) throws IOException {
    services.add(
        new SpringApplicationBuilder(Web.class)
            .properties(Page.properties().toArray(String[]::new))
            .run(
                "--election.replicas=" + list,
                "--election.replica-staleness=" + staleness,
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.main.banner-mode=off",
                "--logging.level.root=off"));
    return services.getLast();
  }

  private static Election election(ConfigurableApplicationContext service) {
    return service.getBean(Election.class);
  }

  private int status(ConfigurableApplicationContext service, String path) throws Exception {
    String port = service.getEnvironment().getRequiredProperty("local.server.port");
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
    return http.send(request, BodyHandlers.discarding()).statusCode();
  }

  private static String twoFreeAddresses() {
    return FreePorts.nextAddress() + "," + FreePorts.nextAddress();
  }
}
