/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.listeners;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.github.election4j.Election;
import io.github.election4j.testkit.FreePorts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ConfigurableApplicationContext;

/** What the recipe does with each broker, with Spring Boot's default container and retries. */
@Timeout(60)
abstract class ListenerContract {

  private final List<ConfigurableApplicationContext> services = new ArrayList<>();
  private final CountDownLatch begun = new CountDownLatch(1);
  private final CountDownLatch mayFinish = new CountDownLatch(1);
  private final CountDownLatch interrupted = new CountDownLatch(1);
  private final BlockingQueue<String> booked = new LinkedBlockingQueue<>();
  @TempDir private Path folder;

  @EnableAutoConfiguration
  static class Service {}

  abstract Class<? extends OrderListener> listener();

  /** The broker's address, and the manual's property that keeps the container from starting. */
  abstract String[] properties();

  abstract void send(ConfigurableApplicationContext service, String order);

  /** The brokers log before an application has configured the logging. */
  @BeforeAll
  static void silenceBrokers() {
    LoggingSystem.get(Service.class.getClassLoader()).setLogLevel("ROOT", LogLevel.OFF);
  }

  @AfterEach
  void closeServices() {
    mayFinish.countDown();
    services.forEach(ConfigurableApplicationContext::close);
  }

  @ParameterizedTest
  @ValueSource(strings = {"resign", "close", "stop"})
  @DisplayName(
      "In the message listener example, the next leader waits for the message in progress, and"
          + " each message is handled once")
  void handOver(String cause) throws Exception {

    String members =
        "a=127.0.0.1:%d,b=127.0.0.1:%d,c=127.0.0.1:%d".formatted(FreePorts.next(3).toArray());
    Map<String, String> voter =
        Map.of("id", "c", "members", members, "state", state("c"), "timing", "wide");
    try (Election third = Election.builderFrom(voter, "").eligible(false).start()) {
      ConfigurableApplicationContext first = startMember("a", members);
      ConfigurableApplicationContext second = startMember("b", members);
      List<String> orders = IntStream.range(10, 30).mapToObj(Integer::toString).toList();
      orders.subList(0, 19).forEach(order -> send(second, order));
      election(first).eligible(true);
      begun.await();
      CountDownLatch succeeded = new CountDownLatch(1);
      election(second).whileLeader(leadership -> succeeded.countDown());
      election(second).eligible(true);

      FutureTask<Void> ending = new FutureTask<>(() -> endLeadership(first, cause));
      Thread.ofPlatform().start(ending);
      assertFalse(succeeded.await(700, MILLISECONDS), "the next leader has not waited");
      mayFinish.countDown();
      ending.get();
      succeeded.await();
      send(second, orders.getLast());

      List<String> handled = new ArrayList<>();
      while (!handled.containsAll(orders)) {
        handled.add(booked.take());
      }
      assertEquals(orders, handled.stream().sorted().toList());
      assertFalse(isListening(first));
      assertFalse(third.isLeader());
    }
  }

  private static Void endLeadership(ConfigurableApplicationContext service, String cause)
      throws Exception {
    switch (cause) {
      case "resign" -> election(service).resign(Duration.ofMinutes(1));
      case "close" -> service.close();
      default -> service.stop();
    }
    return null;
  }

  @Test
  @DisplayName(
      "A message listener container that is started on a follower stops itself, and leaves the"
          + " message for the leader")
  void startedOnAFollower() throws Exception {
    mayFinish.countDown();
    ConfigurableApplicationContext service = start("election.standalone=true");
    // The start() of a context does this to a JMS container, whatever auto-startup says.
    service.getBean(OrderListener.class).container().start();
    send(service, "refused");
    awaitStopped(service);
    assertEquals(List.of(), List.copyOf(booked));

    election(service).eligible(true);
    assertEquals("refused", booked.take());
  }

  @Test
  @DisplayName(
      "A message is redelivered if the message listener is still handling it when the grace period"
          + " expires")
  void cutShort() throws Exception {
    ConfigurableApplicationContext service =
        start("election.standalone=true", "election.task-grace=200ms");
    election(service).eligible(true);
    send(service, "slow");
    begun.await();
    election(service).eligible(false);
    interrupted.await();
    awaitStopped(service);

    mayFinish.countDown();
    election(service).eligible(true);
    assertEquals("slow", booked.take());
  }

  private void book(String order, long term) throws InterruptedException {
    begun.countDown();
    try {
      mayFinish.await();
    } catch (InterruptedException e) {
      interrupted.countDown();
      throw e;
    }
    booked.add(order);
  }

  /** The lease is long, because a pause that ended it would deliver a message twice. */
  private ConfigurableApplicationContext startMember(String id, String members) {
    return start(
        "election.id=" + id,
        "election.members=" + members,
        "election.state=" + state(id),
        "election.timing=wide",
        "election.task-grace=30s");
  }

  private String state(String id) {
    return folder.resolve(id).toString();
  }

  private ConfigurableApplicationContext start(String... settings) {
    Store store = this::book;
    services.add(
        new SpringApplicationBuilder(Service.class, listener())
            .web(WebApplicationType.NONE)
            .initializers(context -> context.getBeanFactory().registerSingleton("store", store))
            .properties(properties())
            .properties(settings)
            .properties(
                "election.eligible=false", "spring.main.banner-mode=off", "logging.level.root=off")
            .run());
    return services.getLast();
  }

  private static Election election(ConfigurableApplicationContext service) {
    return service.getBean(Election.class);
  }

  private static boolean isListening(ConfigurableApplicationContext service) {
    return service.isActive() && service.getBean(OrderListener.class).container().isRunning();
  }

  private static void awaitStopped(ConfigurableApplicationContext service) {
    while (isListening(service)) {
      assertFalse(Thread.interrupted(), "the container has not stopped");
      LockSupport.parkNanos(1_000_000);
    }
  }
}
