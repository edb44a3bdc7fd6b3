/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.Role;
import io.github.election4j.Schedule;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A process loses classes if a deployment overwrites its jar. */
@DisplayName("A leader that cannot load a class")
class MissingClassTest {

  @ParameterizedTest
  @Tag("thorough")
  @ValueSource(
      strings = {
        "schedule.TickPlanner",
        "schedule.Ticks$Due",
        "work.JobRun",
        "work.TimetableTrigger$RunByHand",
        "work.Outcomes$Failure"
      })
  @DisplayName("A class of the library fails the member")
  void ofLibrary(String missing) throws Exception {
    List<URL> path = new ArrayList<>();
    for (String place : OtherJvm.classPath(FailingMember.class)) {
      path.add(Path.of(place).toUri().toURL());
    }
    try (URLClassLoader loader =
        new URLClassLoader(path.toArray(URL[]::new), /* parent= */ null) {
          @Override
          protected Class<?> findClass(String name) throws ClassNotFoundException {
            if (name.endsWith(missing)) {
              throw new ClassNotFoundException(name);
            }
            return super.findClass(name);
          }
        }) {
      var constructor = loader.loadClass(FailingMember.class.getName()).getDeclaredConstructor();
      constructor.setAccessible(true);
      FutureTask<?> failure = new FutureTask<>((Callable<?>) constructor.newInstance());
      Thread thread = Thread.ofPlatform().daemon().unstarted(failure);
      thread.setContextClassLoader(loader);
      thread.start();

      String reason = failure.get().toString();
      assertTrue(reason.contains(missing.replace('.', '/')), reason);
    }
  }

  /** Runs a job that throws and a job by hand, and returns why the member has failed. */
  static final class FailingMember implements Callable<String> {
    @Override
    public String call() {
      try (Election election = start()) {
        election.schedule("rare", Schedule.every(Duration.ofDays(36_500)), run -> {});

        election.schedule(
            "job",
            Schedule.every(Duration.ofMillis(10)),
            run -> {
              throw new IOException("on purpose");
            });
        election.eligible(true);
        Await.until(
            "it has led", () -> election.isLeader() || election.status().role() == Role.FAILED);
        // The future discards the error that the call may throw.
        new FutureTask<>(() -> election.runJobIfLeader("rare", job -> {})).run();
        Await.until("the member fails", () -> election.status().role() == Role.FAILED);
        return election.status().failure().orElseThrow();
      }
    }

    static Election start() {
      return ShutdownHookTest.ShutdownProcess.member()
          .handOverOnShutdown(false)
          .rehearse(false)
          .eligible(false)
          .start();
    }
  }

  /** A transport whose {@code exchange} lacks a class until {@code errorsLeft} is used up. */
  private record FailingExchange(TransportProvider intact, AtomicInteger errorsLeft)
      implements TransportProvider {
    @Override
    public String name() {
      return "failing";
    }

    @Override
    public Transport open(TransportContext context) throws IOException {
      Transport inner = intact.open(context);
      InvocationHandler handler =
          (proxy, method, arguments) -> {
            if (method.getName().equals("exchange") && errorsLeft.getAndDecrement() > 0) {
              throw new NoClassDefFoundError("com/example/Client");
            }
            try {
              return method.invoke(inner, arguments);
            } catch (InvocationTargetException failure) {
              throw failure.getCause();
            }
          };
      return (Transport)
          Proxy.newProxyInstance(
              Transport.class.getClassLoader(), new Class<?>[] {Transport.class}, handler);
    }
  }

  @Test
  @DisplayName("A class of the application's transport fails only that exchange of records")
  void ofTransport() {
    AtomicInteger errorsLeft = new AtomicInteger(2);
    TransportProvider transport = new FailingExchange(new DirectBytes(), errorsLeft);
    List<Election> members = new ArrayList<>();
    try {
      for (String id : List.of("a", "b")) {
        members.add(
            Clusters.configure(
                    Election.builder(id)
                        .member("a", "missing-class-a")
                        .member("b", "missing-class-b"),
                    Clusters.QUICK)
                .volatileVotes()
                .rehearse(false)
                .transport(transport)
                .start());
        members.getLast().schedule("job", Schedule.every(Duration.ofMillis(10)), run -> {});
      }
      Supplier<List<String>> failures =
          () -> members.stream().flatMap(member -> member.status().failure().stream()).toList();
      Await.until(
          "the job succeeds, or a member fails",
          () ->
              members.getFirst().jobs().getFirst().lastSuccess().isPresent()
                  || !failures.get().isEmpty());

      assertEquals(List.of(), failures.get());
      assertTrue(errorsLeft.get() < 0);
    } finally {
      Election.closeAll(members);
    }
  }

  @Test
  @DisplayName("A class of a job or of a schedule fails only that job")
  void ofApplication() throws InterruptedException {
    Thread registering = Thread.currentThread();
    Schedule broken =
        Schedule.of(
            after -> {
              if (!Thread.currentThread().equals(registering)) {
                throw new NoClassDefFoundError("com/example/Cron");
              }
              return after.plusSeconds(1);
            },
            ZoneOffset.UTC);
    try (Election election = FailingMember.start()) {
      election.eligible(true);
      election.schedule("cron", broken, run -> {});
      election.schedule(
          "export",
          Schedule.fixedDelay(Duration.ofDays(1)),
          run -> {
            throw new NoClassDefFoundError("com/example/Export");
          });
      Await.until(
          "both have failed",
          () -> election.health().detail().matches(".*'export' has failed.*'cron' has failed.*"),
          election::health);

      CountDownLatch runs = new CountDownLatch(3);
      election.schedule("healthy", Schedule.every(Duration.ofMillis(10)), run -> runs.countDown());
      assertTrue(runs.await(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS));
      assertTrue(election.isLeader());
    }
  }
}
