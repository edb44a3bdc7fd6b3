/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.awaitWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.testkit.Commands;
import io.github.election4j.internal.engine.ReplicaList;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.SocketTransport;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import io.github.election4j.wire.MemberRole;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@DisplayName("The election command and findLeader() against running replicas")
class ReplicasTest {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final List<Election> running = new ArrayList<>();
  private List<String> addresses = List.of();
  private String list = "";

  @AfterEach
  void close() {
    Election.closeAll(running);
  }

  private void list(int size) {
    addresses = Stream.generate(FreePorts::nextAddress).limit(size).sorted().toList();
    list = String.join(",", addresses);
  }

  /**
   * Returns a builder with short timeouts. These timeouts speed up the bootstrap, but a machine
   * stall may cause a failover.
   */
  private ElectionBuilder replica() {
    return Election.builderFrom(Map.of("replicas", list, "replica-staleness", "0")::get)
        .transport("socket")
        .timing(Timing.SHARED)
        .rehearse(false);
  }

  private void start(int count) {
    IntStream.range(0, count).forEach(number -> running.add(replica().start()));
  }

  /**
   * Waits until all replicas are ready. Polling the replicas directly uses far less processor time
   * than running a command repeatedly.
   */
  private void awaitLeaders() {
    Await.until("all know a leader", () -> running.stream().allMatch(one -> one.health().ready()));
  }

  /** Runs a command. The replica list comes from the environment, as in a pod. */
  private int election(String line) {
    output.reset();
    CommandLine commandLine =
        new CommandLine(
            List.of(
                new StatusSubcommand(),
                new HealthSubcommand(),
                new MembersSubcommand(),
                AdminSubcommand.transfer(),
                AdminSubcommand.reset()),
            new Terminal(output, output),
            Map.of("ELECTION_REPLICAS", list));
    return Commands.runPatiently(commandLine, List.of(line.split(" ")));
  }

  private String printed() {
    return output.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
  }

  /**
   * Returns the sentence in the output in which the first replica explains why it is waiting for
   * the last replica. Addresses and numbers are masked.
   */
  private String diagnosis() {
    return printed()
        .replace(list, "LIST")
        .replace(addresses.getLast(), "LAST")
        .replaceFirst(".* %s: (.*?LAST [^.]*).*".formatted(addresses.getFirst()), "$1")
        .replaceAll("\\d+", "N");
  }

  /**
   * Polls until the command succeeds and {@code isRightFor} accepts the current leader's address.
   */
  private void awaitSuccess(String line, Predicate<String> isRightFor) {
    Await.until(
        "'%s' describes the cluster".formatted(line),
        () ->
            election(line) == 0
                && running.stream()
                    .filter(Election::isLeader)
                    .anyMatch(leader -> isRightFor.test(leader.status().memberId())),
        this::printed);
  }

  @Test
  @DisplayName(
      "The subcommands status, members list, health and reset succeed against a cluster of"
          + " replicas")
  void led() throws Exception {
    list(4);
    start(4);
    awaitLeaders();
    awaitSuccess(
        "status --all",
        leader -> printed().contains(leader + " leads ") && printed().contains(" 3 of 3 "));
    assertTrue(printed().startsWith("ADDRESS ROLE "), this::printed);
    awaitSuccess(
        "status --json",
        leader -> printed().contains("\"address\":\"%s\",\"members\":".formatted(leader)));
    assertTrue(printed().contains("\"elections-won\":"), this::printed);
    awaitSuccess("members list", leader -> printed().split(" observer ", -1).length - 1 == 1);
    for (String address : addresses) {
      Await.until("ready", () -> election("health --ready --replica-address " + address) == 0);
    }
    assertEquals(0, election("reset --id " + addresses.getFirst()), this::printed);
  }

  /**
   * This test depends on real time, because the short lease must not expire before the transfer.
   * {@link OperatorTest} tests a transfer with a long lease.
   */
  @Test
  @Tag("real-time")
  @DisplayName(
      "In a cluster of replicas, election transfer moves the leadership to the replica at the given"
          + " address")
  void transfers() throws Exception {
    list(3);
    start(3);
    awaitLeaders();
    Await.until("all vote", () -> election("status --all") == 0);
    String leader = SocketTransport.findLeader("default", list, TIMEOUT).address();
    assertTrue(printed().contains(leader + " leads "), this::printed);
    Election next =
        running.stream()
            .filter(one -> one.status().role() == Role.FOLLOWER)
            .findFirst()
            .orElseThrow();
    assertEquals(0, election("transfer --to " + next.status().memberId()), this::printed);
    assertTrue(next.isLeader());
  }

  @Test
  @DisplayName(
      "While a new cluster waits for a replica to start, election status and findLeader() report"
          + " that replica's address")
  void bootstrap() throws Exception {
    list(2);
    start(1);
    awaitWording(
        "replicas: bootstrap waits", () -> election("status --all") == 1 ? diagnosis() : "");
    for (String advice : List.of("disk", "directory", "election members", "--member")) {
      assertFalse(printed().contains(advice), this::printed);
    }
    assertEquals(0, election("health --replica-address " + addresses.getFirst()));
    assertEquals(1, election("health --ready --id " + addresses.getFirst()));
    assertEquals(1, election("health --replica-address " + addresses.getLast()));
    TimeoutException late =
        assertThrows(
            TimeoutException.class,
            () -> SocketTransport.findLeader("default", list, Duration.ofMillis(200)));
    assertTrue(String.valueOf(late.getMessage()).contains(addresses.getLast()));
  }

  @ParameterizedTest
  @EnumSource(names = {"LOOPBACK", "NONE"})
  @Tag("thorough")
  @DisplayName(
      "election health --ready-or-stalled succeeds for a replica that has had no leader for the"
          + " stall timeout, regardless of allow-admin")
  void stalled(AllowAdmin allowed) {
    list(2);
    Election first = replica().allowAdmin(allowed).start();
    running.add(first);
    String probe = "health --replica-address " + addresses.getFirst();

    Await.until("it stalls", () -> stall(first) == 1);
    assertEquals(0, election(probe + " --ready-or-stalled"), this::printed);
    assertTrue(printed().startsWith("stalled: "), this::printed);
    assertEquals(allowed == AllowAdmin.LOOPBACK, printed().contains(addresses.getLast()));
    assertEquals(1, election(probe + " --ready"));
    assertFalse(first.health().ready());

    start(1);
    awaitLeaders();
    Await.until(
        "it is ready",
        () -> election(probe + " --ready-or-stalled") == 0 && printed().startsWith("ready: "));
    assertEquals(0, stall(first));
  }

  @Test
  @DisplayName(
      "election health --ready-or-stalled fails for a replica that is still within its bootstrap"
          + " delay, and for an address without a replica")
  void notStalled() {
    list(2);
    running.add(replica().replicaStaleness(Duration.ofMinutes(5)).start());
    for (String address : addresses) {
      assertEquals(1, election("health --ready-or-stalled --replica-address " + address));
      assertTrue(printed().startsWith("not ready: "), this::printed);
    }
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "The replica-stalled counter returns to 0 when a replica that has been waiting too long for a"
          + " leader is closed")
  void closedAfterAStall() {
    list(2);
    start(1);
    Election only = running.getFirst();
    Await.until("it stalls", () -> stall(only) == 1);
    only.close();
    assertEquals(0, stall(only));
  }

  private static long stall(Election replica) {
    return replica.namedCounters().byName().get("replica-stalled");
  }

  @Test
  @DisplayName(
      "findLeader(), election status and election health accept a DNS name as the replica list")
  void byName() throws Exception {
    list(1);
    list = list.replace("127.0.0.1", "localhost");
    // The name may also resolve to an IPv6 address, at which no replica runs.
    running.add(replica().replicas(addresses.getFirst()).start());
    Leader leader = SocketTransport.findLeader("default", list, TIMEOUT);
    assertEquals(addresses.getFirst(), leader.address());
    assertEquals(0, election("status"), this::printed);
    assertEquals(0, election("health --ready --replica-address 127.0.0.1"), this::printed);
    list = addresses.getFirst();
    assertEquals(0, election("health --ready"), this::printed);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "All groups in one process use the same address from the replica list, and election"
          + " status --all finds the groups at that address")
  void groups() throws Exception {
    list(2);
    List<ElectionBuilder> groups =
        IntStream.range(0, 8).mapToObj(number -> replica().group("g" + number)).toList();
    running.addAll(Election.startAll(groups));
    assertEquals(1, running.stream().map(one -> one.status().memberId()).distinct().count());
    running.addAll(Election.startAll(groups));
    assertEquals(2, running.stream().map(one -> one.status().memberId()).distinct().count());
    awaitLeaders();
    Await.until("both are led", () -> election("status --all --group g0 --group g7") == 0);
  }

  /**
   * Returns a builder for a replica that starts at the address {@code first}. The replica list
   * changes to {@link #addresses} when {@code published} completes.
   */
  private ElectionBuilder listedLater(String first, CompletableFuture<?> published) {
    return Election.builder()
        .replicas(() -> published.isDone() ? addresses : List.of(first))
        .replicaStaleness(Duration.ZERO)
        .minimumFounders(2)
        .timing(Timing.SHARED)
        .rehearse(false);
  }

  @Test
  @Tag("thorough")
  @DisplayName(
      "election status and election health find a replica at its newly listed address, even if it"
          + " started at a different address")
  void secondNetwork() throws Exception {
    list(3);
    start(2);
    running.add(replica().group("other").start());
    running.add(replica().group("other").start());
    String first = FreePorts.nextAddress();
    CompletableFuture<Void> published = new CompletableFuture<>();
    running.add(listedLater(first, published).transport("socket").start());
    running.add(listedLater(first, published).transport("socket").group("other").start());
    List<Member> candidates =
        Stream.of(addresses.getLast(), first).map(ReplicaList::memberAt).toList();
    try (Client probe =
        new Client(
            candidates,
            Optional.empty(),
            "default",
            new Connections(Optional.empty(), Optional.empty()),
            TIMEOUT)) {
      assertEquals(first, Replicas.firstAnswering(probe).address());
    }

    published.complete(null);

    Await.until(
        "all vote",
        () -> election("status --all --group default --group other") == 0,
        this::printed);
    Await.until(
        "it is ready",
        () -> election("health --ready --replica-address " + addresses.getLast()) == 0,
        this::printed);
  }

  @Test
  @DisplayName(
      "election health finds a replica whose listed address has changed while the bind"
          + " address has stayed the same")
  void boundElsewhere() {
    list(1);
    List<String> first = List.of(FreePorts.nextAddress());
    AtomicBoolean started = new AtomicBoolean();
    running.add(
        replica()
            .replicas(() -> started.getAndSet(true) ? addresses : first)
            .minimumFounders(1)
            .transport(SocketTransport.builder().bind(list).build())
            .start());

    awaitLeaders();
    Await.until("it leads", () -> election("health --ready") == 0, this::printed);
  }

  @Test
  @DisplayName(
      "If a replica's status reply omits the member addresses, the election command derives"
          + " the addresses from the member ids")
  void answers() throws Exception {
    list(1);
    start(1);
    SocketTransport.findLeader("default", list, TIMEOUT);
    Member member = Member.of(list, list);
    StatusReply status;
    try (Client client =
        new Client(
            List.of(),
            Optional.empty(),
            "default",
            new Connections(Optional.empty(), Optional.empty()),
            TIMEOUT)) {
      status = (StatusReply) client.call(member, new StatusRequest());
    }
    Configuration hidden =
        status
            .configuration()
            .mapMembers(one -> new ConfigurationMember(one.id(), "", 1, true, one.identity()));
    StatusReply remote =
        new StatusReply(
            status.sender(), MemberRole.OBSERVER, 1, Optional.empty(), false, 0, hidden);
    MemberAnswer answer =
        MemberAnswer.reached(member, Replicas.withAddresses(remote), Duration.ZERO);
    assertEquals(List.of(member), answer.knownMembers());
    assertTrue(answer.hasLostVote());
    assertFalse(answer.asReplica().hasLostVote());
  }

  @Test
  @DisplayName("findLeader() refuses an invalid replica list, and quotes the list in the message")
  void invalidList() {
    for (String text : List.of("", "3", "a=127.0.0.1:1", "127.0.0.1:1,127.0.0.1:1")) {
      IllegalArgumentException refused =
          assertThrows(
              IllegalArgumentException.class,
              () -> SocketTransport.findLeader("default", text, TIMEOUT));
      assertTrue(String.valueOf(refused.getMessage()).contains("'" + text + "'"));
    }
  }
}
