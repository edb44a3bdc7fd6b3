/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** HAProxy sends the requests to the members in turn, and each member checks the client's token. */
@DisplayName("The active/standby service behind HAProxy")
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs signals and HAProxy")
class StandbyBalancerProcessTest {

  private static final int CLIENTS = 4;
  private static final int MIN_SERVED = 5_000;

  @TempDir private Path folder;

  private final URI balancer = ServiceProcess.freeAddress();
  private final AtomicInteger numbers = new AtomicInteger();
  private final AtomicInteger served = new AtomicInteger();
  private final Map<String, Integer> statuses = new ConcurrentHashMap<>();
  private volatile boolean isSending = true;
  private ServiceCluster cluster;
  private Process haproxy;

  private enum Fault {
    KILL,
    TERM,
    PAUSE
  }

  private void start(String lease) throws Exception {
    cluster = new ServiceCluster(folder, lease);
    cluster.start();
    StringBuilder configuration =
        new StringBuilder(
            """
            global
              maxconn 100
            listen service
              mode http
              bind %s
              balance roundrobin
              option redispatch 1
              timeout connect 10s
              timeout client 60s
              timeout server 60s
            """
                .formatted(balancer.getAuthority()));
    for (ServiceProcess member : cluster.members()) {
      configuration.append("  server " + member.id + " " + member.address.getAuthority() + "\n");
    }
    Path file = Files.writeString(folder.resolve("haproxy.cfg"), configuration);
    // An ordinary user's PATH lacks /usr/sbin.
    String command = "PATH=$PATH:/usr/sbin exec haproxy -db -f \"$0\"";
    Path log = folder.resolve("haproxy.log");
    haproxy =
        new ProcessBuilder("sh", "-c", command, file.toString())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    Await.until(
        "HAProxy answers or exits",
        () -> !haproxy.isAlive() || cluster.post(balancer, "entry").join() > 0);
    assertTrue(haproxy.isAlive(), "HAProxy must be installed. " + Files.readString(log));
  }

  @AfterEach
  void end() {
    if (haproxy != null) {
      haproxy.destroyForcibly().onExit().join();
    }
    cluster.close();
  }

  @Test
  @DisplayName("A client with a token is served 30 of 30 times, also after a rolling deployment")
  void servesAll() throws Exception {
    // This lease outlasts a stall of the machine, so only the test moves the leadership.
    start("5s");
    assertEquals(Collections.nCopies(30, 200), postThirty());

    for (ServiceProcess member : cluster.members()) {
      member.signal("TERM");
      member.awaitExit();
      cluster.restart(member);
      cluster.awaitLeader();
    }

    assertEquals(Collections.nCopies(30, 200), postThirty());
  }

  private List<Integer> postThirty() {
    return Stream.generate(() -> cluster.post(balancer, "entry").join()).limit(30).toList();
  }

  @Test
  @DisplayName("Under kills, stops and pauses, no request runs twice, each 200 ran, and no 503 ran")
  void runsAtMostOnce() throws Exception {
    start("1s");
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        Collections.<Runnable>nCopies(CLIENTS, this::sendNumbered).forEach(clients::execute);
        for (Fault fault : Fault.values()) {
          inject(fault, cluster.awaitLeader());
        }
        inject(Fault.KILL, cluster.without(cluster.awaitLeader()).getFirst());
        inject(Fault.TERM, cluster.without(cluster.awaitLeader()).getFirst());
        awaitServed(MIN_SERVED);
      } finally {
        isSending = false;
      }
    }

    Map<String, Long> runs =
        cluster.started().stream()
            .flatMap(process -> process.lines(RecordingStore.NUMBERED))
            .collect(groupingBy(identity(), counting()));
    statuses.forEach((entry, status) -> {
      Set<Long> allowed = status == 200 ? Set.of(1L) : status == 503 ? Set.of(0L) : Set.of(0L, 1L);
      long count = runs.getOrDefault(entry, 0L);
      assertTrue(allowed.contains(count), () -> entry + " got " + status + ", and ran " + count);
    });
    assertTrue(statuses.containsValue(503), "no request met a fault");
  }

  private void sendNumbered() {
    while (isSending) {
      String entry = RecordingStore.NUMBERED + numbers.incrementAndGet();
      int status = cluster.post(balancer, entry).join();
      statuses.put(entry, status);
      served.addAndGet(status == 200 ? 1 : 0);
    }
  }

  /** Waits for progress, with a new timeout for each hundred, because a busy machine is slow. */
  private void awaitServed(int count) {
    while (served.get() < count) {
      int next = served.get() + 100;
      Await.until("requests are served", () -> served.get() >= next, served::get);
    }
  }

  /** Ends the fault once the other two members serve without {@code victim}. */
  private void inject(Fault fault, ServiceProcess victim) throws IOException, InterruptedException {
    awaitServed(served.get() + 100);
    victim.signal(fault == Fault.PAUSE ? "STOP" : fault.name());
    cluster.awaitLeader(cluster.without(victim));
    if (fault == Fault.PAUSE) {
      victim.signal("CONT");
    } else {
      victim.awaitExit();
      cluster.restart(victim);
    }
  }
}
