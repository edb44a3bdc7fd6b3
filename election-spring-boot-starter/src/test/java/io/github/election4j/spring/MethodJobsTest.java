/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.Registration;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;

@DisplayName("MethodJobs: the jobs of one @LeaderScheduled method")
class MethodJobsTest {

  static class Poller {

    @LeaderScheduled(fixedDelay = 1_000)
    void poll() {}
  }

  @Test
  @DisplayName(
      "A @LeaderScheduled job is cancelled if another thread stops the method's jobs during the"
          + " job's registration")
  void changeDuringUpdate() {
    DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
    MethodJobs jobs =
        new MethodJobs("poller", JobMethod.allOf(Poller.class).getFirst(), 0, List::of);
    jobs.define(beans);
    List<String> calls = new ArrayList<>();
    InvocationHandler schedule =
        (proxy, method, arguments) -> {
          calls.add(method.getName());
          CompletableFuture.runAsync(
                  () -> jobs.runWith(Optional.empty()), Thread::startVirtualThread)
              .join();
          return (Registration) () -> calls.add("close");
        };
    Election election =
        (Election)
            Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Election.class}, schedule);

    jobs.runWith(Optional.of(new JobRunner(beans, election)));

    assertEquals(List.of("schedule", "close"), calls);
  }
}
