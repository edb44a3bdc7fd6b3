/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.OnFailure;
import io.github.election4j.core.platform.DiskExecutor;
import io.github.election4j.core.platform.SystemPlatform;
import io.github.election4j.testkit.Await;
import io.github.election4j.transport.inmemory.InMemoryCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("Inheritance of thread locals and the context class loader")
class ContextTest {

  private static final InheritableThreadLocal<String> TENANT = new InheritableThreadLocal<>();

  private static String context() {
    return TENANT.get() + "/" + Thread.currentThread().getContextClassLoader().getName();
  }

  private static void as(String tenant, Runnable work) throws InterruptedException {
    Thread request =
        new Thread(() -> {
          TENANT.set(tenant);
          work.run();
        });
    request.setContextClassLoader(new ClassLoader(tenant, ContextTest.class.getClassLoader()) {});
    request.start();
    request.join();
  }

  @Test
  @DisplayName(
      "Each run of a task uses the registering thread's thread locals and class loader, even if an"
          + " earlier run changed them")
  void tasks() throws Exception {
    try (InMemoryCluster cluster = Clusters.quick(1)) {
      Election member = cluster.member(Clusters.agreed(cluster).id());
      List<String> seen = new CopyOnWriteArrayList<>();
      as(
          "red",
          () ->
              member.whileLeader(
                  leadership -> {
                    seen.add(context());
                    TENANT.set("changed");
                    Thread.currentThread()
                        .setContextClassLoader(ClassLoader.getPlatformClassLoader());
                    if (seen.size() < 3) {
                      throw new IOException("on purpose");
                    }
                  },
                  OnFailure.retry(Duration.ofMillis(1), Duration.ofMillis(1))));
      Await.until("it has run three times", () -> seen.size() == 3);
      assertEquals(Set.of("red/red"), Set.copyOf(seen));
    }
  }

  @Test
  @DisplayName(
      "A listener or a member supplier runs with the thread locals and class loader of the thread"
          + " that registered it")
  void listenersAndSuppliers() throws Exception {
    try (InMemoryCluster cluster = Clusters.quick(1)) {
      Election member = cluster.member(Clusters.agreed(cluster).id());
      Map<String, String> seen = new ConcurrentHashMap<>();
      as("green", () -> member.addListener((at, event) -> seen.put("listener", context())));
      as(
          "blue",
          () ->
              member.syncMembers(
                  () -> {
                    seen.put("supplier", context());
                    return member.status().members();
                  },
                  Duration.ofMillis(10)));
      Await.until("the supplier is called", () -> seen.containsKey("supplier"));
      member.reset();
      Await.until("the listener is called", () -> seen.containsKey("listener"));
      assertEquals(Map.of("listener", "green/green", "supplier", "blue/blue"), seen);
    }
  }

  @Test
  @DisplayName(
      "Each call to a vote store runs with the thread locals and class loader of the thread that"
          + " opened the store")
  void stores() throws Exception {
    CompletableFuture<DiskExecutor> store = new CompletableFuture<>();
    as("red", () -> store.complete(SystemPlatform.INSTANCE.newInheritingDiskExecutor()));
    try {
      for (int call = 0; call < 3; call++) {
        CompletableFuture<Map.Entry<Thread, String>> seen = new CompletableFuture<>();
        Runnable task =
            () -> {
              seen.complete(Map.entry(Thread.currentThread(), context()));
              TENANT.set("changed");
            };
        as("blue", () -> store.join().execute(task));
        assertEquals("red/red", seen.join().getValue());
        seen.join().getKey().join();
      }
    } finally {
      store.join().shutdown();
    }
  }

  @Test
  @DisplayName(
      "The library's shared threads inherit neither thread locals nor the class loader from the"
          + " thread that starts them")
  void sharedThreads() throws Exception {
    CompletableFuture<String> seen = new CompletableFuture<>();
    as(
        "red",
        () ->
            SystemPlatform.INSTANCE
                .newPlatformThread("shared", () -> seen.complete(context()))
                .start());
    assertEquals("null/" + SystemPlatform.class.getClassLoader().getName(), seen.join());
  }
}
