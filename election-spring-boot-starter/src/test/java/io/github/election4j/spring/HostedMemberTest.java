/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.Role;
import io.github.election4j.internal.adapter.HostedMember;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.inmemory.InMemoryTransportProvider;
import io.github.election4j.transport.inmemory.ManualElection;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.CommandLineRunner;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

/** The example for Spring MVC tests the same order in Tomcat. */
@DisplayName("A member whose transport depends on a server of the Spring context")
class HostedMemberTest {

  /**
   * Has the highest phase, as a gRPC server has, and starts later than a contact wait would end.
   */
  static class Server implements ByteTransport, SmartLifecycle {
    private final ObjectProvider<Election> election;
    private final List<String> steps = new CopyOnWriteArrayList<>();

    Server(ObjectProvider<Election> election) {
      this.election = election;
    }

    @Override
    public String name() {
      return "hosted";
    }

    @Override
    public byte[] call(String address, byte[] request, Duration timeout) {
      return null;
    }

    @Override
    public AutoCloseable serve(String address, Handler handler) {
      return () -> {};
    }

    @Override
    public void start() {
      Election member = election.getObject();
      member.eligible(true);
      assertThrows(TimeoutException.class, () -> member.awaitLeader(Duration.ofMillis(1_500)));
      steps.add("started");
    }

    @Override
    public void stop() {
      steps.add("stopped with the member " + election.getObject().status().role());
    }

    @Override
    public boolean isRunning() {
      return steps.size() == 1;
    }
  }

  @Test
  @DisplayName(
      "The contact wait does not end before the server has started, and the member closes before"
          + " the server stops, even after another bean was removed")
  void order(@TempDir Path folder) {

    Server server;
    try (ConfigurableApplicationContext application =
        new JobApplication(Server.class)
            .with(context -> context.registerBean("flow", ThreadPoolTaskExecutor.class))
            .run(soleFounder(folder))) {
      server = application.getBean(Server.class);
      ElectionLifecycle lifecycle = application.getBean(ElectionLifecycle.class);
      ((BeanDefinitionRegistry) application).removeBeanDefinition("flow");
      assertSame(lifecycle, application.getBean(ElectionLifecycle.class));
      Await.until("the member leads", application.getBean(Election.class)::isLeader);
    }

    assertEquals(List.of("started", "stopped with the member CLOSED"), server.steps);
  }

  /**
   * Has the highest phase. The member does not depend on this bean, as it does on its transport.
   */
  record SeparateServer(ObjectProvider<Election> election, List<Role> rolesAtStop)
      implements Lifecycle, Phased {
    @Override
    public int getPhase() {
      return SmartLifecycle.DEFAULT_PHASE;
    }

    @Override
    public void start() {}

    @Override
    public void stop() {
      rolesAtStop.add(election.getObject().status().role());
    }

    @Override
    public boolean isRunning() {
      return rolesAtStop.isEmpty();
    }
  }

  @Order(Ordered.HIGHEST_PRECEDENCE)
  record CloseListener(Runnable action) implements ApplicationListener<ContextClosedEvent> {
    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
      action.run();
    }
  }

  private static void addListener(String kind, GenericApplicationContext context) {
    switch (kind) {
      case "throws" ->
          context.addApplicationListener(
              new CloseListener(() -> {
                throw new IllegalStateException("expected by the test");
              }));
      case "removes a bean" -> {
        context.registerBean("flow", ThreadPoolTaskExecutor.class);
        context.addApplicationListener(
            new CloseListener(() -> context.removeBeanDefinition("flow")));
      }
      default -> {
        // The worst executor: it starts no listener while the context closes.
        SimpleApplicationEventMulticaster multicaster =
            new SimpleApplicationEventMulticaster(context.getBeanFactory());
        multicaster.setTaskExecutor(listener -> {
          if (!context.isClosed()) {
            listener.run();
          }
        });
        context.getBeanFactory().registerSingleton("applicationEventMulticaster", multicaster);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"throws", "removes a bean", "is asynchronous"})
  @DisplayName(
      "The member closes before the server stops, even if a listener of the close throws, removes a"
          + " bean or is asynchronous")
  void listeners(String kind, @TempDir Path folder) {
    List<Role> rolesAtStop = new CopyOnWriteArrayList<>();
    new JobApplication(InMemoryTransportProvider.class)
        .with(context ->
            context.registerBean(
                SeparateServer.class,
                () -> new SeparateServer(context.getBeanProvider(Election.class), rolesAtStop)))
        .with(context -> addListener(kind, context))
        .run(soleFounder(folder))
        .close();

    assertEquals(List.of(Role.CLOSED), rolesAtStop);
  }

  /** Removes a bean and then looks up others, as Spring Integration does to remove a flow. */
  record FlowOwner(GenericApplicationContext context, AtomicBoolean removed) implements Lifecycle {
    @Override
    public void start() {}

    @Override
    public void stop() {
      context.removeBeanDefinition("flow");
      context.getBeansOfType(Lifecycle.class);
      removed.set(true);
    }

    @Override
    public boolean isRunning() {
      return !removed.get();
    }
  }

  @Test
  @DisplayName("A bean that stops after the member has closed can remove another bean")
  void removalInStop(@TempDir Path folder) {
    AtomicBoolean removed = new AtomicBoolean();
    new JobApplication(InMemoryTransportProvider.class)
        .with(context -> context.registerBean("flow", ThreadPoolTaskExecutor.class))
        .with(
            context -> context.registerBean(FlowOwner.class, () -> new FlowOwner(context, removed)))
        .run(soleFounder(folder))
        .close();

    assertTrue(removed.get());
  }

  static class PublishingClient {
    PublishingClient(ApplicationEventPublisher events) {
      events.publishEvent("created");
    }
  }

  @Test
  @DisplayName("The transport can depend on a bean that publishes an event while it is created")
  void earlyEvent(@TempDir Path folder) {
    try (ConfigurableApplicationContext application =
        new JobApplication(PublishingClient.class)
            .with(context ->
                context.registerBean(
                    InMemoryTransportProvider.class, bean -> bean.setDependsOn("jobs")))
            .run(soleFounder(folder))) {
      Await.until("the member leads", application.getBean(Election.class)::isLeader);
    }
  }

  @Test
  @DisplayName("A member with sockets closes in a phase after the web server")
  void sockets() {
    try (ConfigurableApplicationContext application =
        new JobApplication(Object.class).run("--election.replicas=" + FreePorts.nextAddress())) {
      assertEquals(
          ElectionLifecycle.PHASE, application.getBean(ElectionLifecycle.class).getPhase());
    }
  }

  private static String[] soleFounder(Path folder) {
    List<String> arguments = new ArrayList<>(JobApplication.SOLE_VOTER);
    arguments.addAll(
        List.of(
            "--election.members=a=here:1",
            "--election.id=a",
            "--election.state=" + folder,
            "--election.minimum-founders=1"));
    return arguments.toArray(String[]::new);
  }

  /** Stands for a runner that starts the server after a contact wait would have ended. */
  record LateRunner(Election election, AtomicLong endNanos) implements CommandLineRunner {
    @Override
    public void run(String... arguments) {
      assertThrows(TimeoutException.class, () -> election.awaitLeader(Duration.ofMillis(1_500)));
      endNanos.set(System.nanoTime());
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName("The contact wait begins again when the runners have returned")
  void runner(@TempDir Path folder) {
    AtomicLong endNanos = new AtomicLong();
    try (ConfigurableApplicationContext application =
        new JobApplication(LateRunner.class)
            .with(context -> {
              context.registerBean(AtomicLong.class, () -> endNanos);
              context.registerBean(TransportProvider.class, InMemoryTransportProvider::new);
            })
            .run(soleFounder(folder))) {
      Await.until("the member leads", application.getBean(Election.class)::isLeader);

      assertTrue(System.nanoTime() - endNanos.get() > Duration.ofMillis(500).toNanos());
    }
  }

  @Test
  @DisplayName("After a pause, the contact wait begins again when all servers have started")
  void resumed() {
    List<Boolean> reachable = new ArrayList<>();
    HostedMember member =
        (HostedMember)
            Proxy.newProxyInstance(
                HostedMember.class.getClassLoader(),
                new Class<?>[] {HostedMember.class},
                (proxy, method, arguments) -> reachable.add((Boolean) arguments[0]));
    try (GenericApplicationContext context = new GenericApplicationContext();
        Election election = new ManualElection("a")) {
      context.registerBean(
          ElectionLifecycle.class,
          () -> new ElectionLifecycle(election, Optional.of(member), context, true));
      context.refresh();
      reachable.clear();

      context.stop();
      context.start();

      assertEquals(List.of(false, true, true), reachable);
    }
  }
}
