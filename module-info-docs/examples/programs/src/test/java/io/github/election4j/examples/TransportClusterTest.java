/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Member;
import io.github.election4j.Registration;
import io.github.election4j.Schedule;
import io.github.election4j.ScheduledJob;
import io.github.election4j.ScheduledRun;
import io.github.election4j.examples.http.HttpTransport;
import io.github.election4j.examples.udp.UdpTransport;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** What every transport must support. The members have the default lease of a second. */
@DisplayName("A cluster over an example transport")
@ParameterizedClass
@ValueSource(strings = {"http", "udp", "udp with 10% loss"})
@Tag("real-time")
class TransportClusterTest {

  private static final Duration WINDOW = Duration.ofHours(6);

  @Parameter private String kind;
  @TempDir private Path folder;

  private final List<String> addresses = Stream.generate(FreePorts::nextAddress).limit(3).toList();
  private final Map<String, HttpServer> servers = new HashMap<>();
  private final Set<String> crashed = ConcurrentHashMap.newKeySet();
  private final List<Election> members = new ArrayList<>();

  @AfterEach
  void closeAll() {
    Election.closeAll(members);
    servers.values().forEach(server -> server.stop(0));
  }

  /** A crashed member sends and answers nothing, so the others cannot tell it from a dead one. */
  private final class Crashable implements ByteTransport {
    private final String self;
    private final ByteTransport real;

    Crashable(String self) {
      this.self = self;
      real =
          switch (kind) {
            case "http" ->
                new HttpTransport(
                    servers.computeIfAbsent(self, TransportClusterTest::startApplicationServer),
                    System.getenv("HTTP_TRANSPORT_SECRET"));
            case "udp" -> new UdpTransport();
            default -> new LossyUdp();
          };
    }

    @Override
    public String name() {
      return real.name();
    }

    @Override
    public int maxMessageBytes() {
      return real.maxMessageBytes();
    }

    @Override
    public byte[] call(String address, byte[] request, Duration timeout) throws Exception {
      return crashed.contains(self) || crashed.contains(address)
          ? null
          : real.call(address, request, timeout);
    }

    @Override
    public AutoCloseable serve(String address, Handler handler) throws Exception {
      return real.serve(address, handler);
    }
  }

  private static HttpServer startApplicationServer(String address) {
    try {
      int port = URI.create("http://" + address).getPort();
      HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 256);
      server.createContext("/orders", exchange -> exchange.close());
      server.setExecutor(Thread::startVirtualThread);
      server.start();
      return server;
    } catch (IOException inUse) {
      throw new UncheckedIOException(inUse);
    }
  }

  private Election startReplica(String address) {
    members.add(
        Election.builder()
            .replicas(String.join(",", addresses))
            .replicaAddress(address)
            .transport(new Crashable(address))
            .start());
    return members.getLast();
  }

  private List<Election> startPersistent(String group) {
    List<Election> started = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      ElectionBuilder builder = Election.builder("m" + i).group(group);
      for (int other = 0; other < 3; other++) {
        builder.member("m" + other, addresses.get(other));
      }
      builder.stateDirectory(folder.resolve("m" + i)).transport(new Crashable(addresses.get(i)));
      started.add(builder.start());
      members.add(started.getLast());
    }
    return started;
  }

  private static Election awaitLeader(List<Election> among) {
    AtomicReference<Optional<Election>> found = new AtomicReference<>();
    Await.until(
        "one member leads, and all are ready",
        () -> {
          found.set(among.stream().filter(Election::isLeader).findAny());
          return found.get().isPresent()
              && among.stream()
                  .allMatch(member ->
                      member.health().ready()
                          && member.status().members().stream().filter(Member::voter).count() > 1);
        },
        () -> among.stream().map(Election::health).toList());
    return found.get().orElseThrow();
  }

  /** A daily job whose latest tick was an hour ago, so that it is due at once. */
  private static Schedule nightly() {
    LocalTime time = LocalTime.now(ZoneOffset.UTC).minusHours(1).withNano(0);
    return Schedule.daily(time, ZoneOffset.UTC).atLeastOnceWithin(WINDOW);
  }

  private static void awaitSuccesses(List<Election> among, long jobs) {
    Await.until(
        "each member knows of all successes",
        () ->
            among.stream()
                .allMatch(member ->
                    member.jobs().stream().filter(job -> job.lastSuccess().isPresent()).count()
                        == jobs));
  }

  /** Returns when the present leader has planned its jobs, and has run another one after them. */
  private static void awaitPlan(List<Election> among) {
    Semaphore runs = new Semaphore(0);
    List<Registration> probes =
        among.stream()
            .map(each ->
                each.schedule(
                    "probe", Schedule.every(Duration.ofMillis(100)), run -> runs.release()))
            .toList();
    Await.until("two ticks have run", () -> runs.availablePermits() >= 2);
    probes.forEach(Registration::close);
  }

  @Test
  @DisplayName(
      "With an example transport, replacing the replicas one by one does not cause a finished job"
          + " run to be repeated")
  void handOvers() {
    Schedule nightly = nightly();
    AtomicInteger runs = new AtomicInteger();
    addresses.forEach(this::startReplica);
    awaitLeader(members);
    members.forEach(member -> member.schedule("report", nightly, run -> runs.incrementAndGet()));
    awaitSuccesses(members, 1);

    for (String address : addresses) {
      members.removeFirst().close();
      startReplica(address).schedule("report", nightly, run -> runs.incrementAndGet());
      awaitLeader(members);
    }
    awaitPlan(members);

    assertEquals(1, runs.get());
  }

  @Test
  @DisplayName(
      "With an example transport, a job run that was lost when the leader crashed is repeated in a"
          + " later term")
  void crash() {
    Schedule nightly = nightly();
    List<ScheduledRun> runs = new CopyOnWriteArrayList<>();
    ScheduledJob firstRunHangs =
        run -> {
          runs.add(run);
          new CountDownLatch(runs.size() == 1 ? 1 : 0).await();
        };
    addresses.forEach(this::startReplica);
    awaitLeader(members);
    members.forEach(member -> member.schedule("report", nightly, firstRunHangs));
    Await.until("the job runs", () -> runs.size() == 1);
    Election leader = awaitLeader(members);

    crashed.add(addresses.get(members.indexOf(leader)));

    awaitSuccesses(members.stream().filter(member -> !member.equals(leader)).toList(), 1);
    assertEquals(2, runs.size());
    assertEquals(runs.getFirst().scheduledTime(), runs.getLast().scheduledTime());
    assertTrue(runs.getFirst().term() < runs.getLast().term());
  }

  @Test
  @DisplayName(
      "With an example transport, each of 2,000 jobs runs once, and none is repeated after a"
          + " hand-over")
  void manyJobs() throws Exception {
    Schedule nightly = nightly();
    AtomicInteger runs = new AtomicInteger();
    awaitLeader(startPersistent("default"));
    for (Election member : members) {
      for (int job = 0; job < 2_000; job++) {
        member.schedule("tenant-" + job, nightly, run -> runs.incrementAndGet());
      }
    }
    awaitSuccesses(members, 2_000);

    awaitLeader(members).resign(Await.TIMEOUT);
    awaitPlan(members);

    assertEquals(2_000, runs.get());
  }

  @Test
  @DisplayName(
      "With an example transport, 20 groups share one address, and closing one group does not"
          + " affect the others")
  void manyElections() throws Exception {
    List<List<Election>> groups =
        IntStream.range(0, 20).mapToObj(group -> startPersistent("shard-" + group)).toList();
    groups.forEach(TransportClusterTest::awaitLeader);

    Election.closeAll(groups.getFirst());

    for (List<Election> group : groups.subList(1, 20)) {
      Election leader = awaitLeader(group);
      assertNotEquals(leader.status().memberId(), leader.resign(Await.TIMEOUT).id());
    }
  }

  @Test
  @DisplayName(
      "The subcommands 'status', 'health', 'members' and 'resign' work with an example transport")
  void command() throws Exception {
    String leader = awaitLeader(startPersistent("default")).status().memberId();

    String status = election("status", "--json");
    assertTrue(status.contains("\"leader\":\"" + leader + "\""), status);
    assertTrue(status.contains("heartbeat"), "the report of an operator is missing: " + status);
    assertFalse(election("health", "--id", leader, "--ready").isBlank());
    assertTrue(election("members", "list").contains(addresses.getLast()));
    assertTrue(election("resign").contains("leads term"));
    assertNotEquals(leader, awaitLeader(members).status().memberId());
  }

  /** Runs the command with the transport on its module path, and expects the exit status 0. */
  private String election(String... words) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    String commandClasses = Path.of("../../../election-cli/target/classes").toString();
    command.add("--module-path");
    command.add(System.getProperty("jdk.module.path") + File.pathSeparator + commandClasses);
    command.addAll(List.of("--module", "io.github.election4j.cli/io.github.election4j.cli.Main"));
    command.addAll(List.of(words));
    command.addAll(List.of("--transport", kind.split(" ")[0]));
    for (int i = 0; i < 3; i++) {
      command.addAll(List.of("--member", "m" + i + "=" + addresses.get(i)));
    }
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), output);
    return output;
  }
}
