/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static io.github.election4j.cli.testkit.Golden.awaitWording;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Member;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.operator.MembersEdit.Verb;
import io.github.election4j.cli.testkit.StallProof;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.testkit.Await;
import io.github.election4j.wire.ControlRequest.PeersRequest;
import io.github.election4j.wire.WireCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The command runs on the machine of {@code a}. Over loopback every member would be on that
 * machine, so a transport in memory tells the members where a request comes from.
 */
@DisplayName("election members with several groups, whose members run on separate machines")
class SeparateMachinesTest {

  private static final Member A = Member.of("a", "host-a");
  private static final Member B = Member.of("b", "host-b");
  private static final Member C = Member.of("c", "host-c");
  private static final Member D = Member.of("d", "host-d");

  private final Machines machines = new Machines();
  private final List<String> groups = new ArrayList<>();
  private final List<Election> running = new ArrayList<>();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  private static final class Machines implements ByteTransport {

    private final Map<String, Handler> handlers = new ConcurrentHashMap<>();

    private volatile boolean losesReports;

    @Override
    public String name() {
      return "machines";
    }

    @Override
    public byte[] call(String address, byte[] request, Duration timeout) throws IOException {
      Handler handler = handlers.get(address);
      if (handler == null || (losesReports && asksForReport(request))) {
        throw new IOException("timed out");
      }
      Caller caller = Caller.at(A.address());
      return handler.handle(request, address.equals(A.address()) ? caller.onThisMachine() : caller);
    }

    private static boolean asksForReport(byte[] frame) {
      byte[] body = new WireCodec("eu").encode(new PeersRequest());
      int start = Math.max(0, frame.length - body.length);
      return Arrays.equals(frame, start, frame.length, body, 0, body.length);
    }

    @Override
    public AutoCloseable serve(String address, Handler handler) {
      handlers.put(address, handler);
      return () -> handlers.remove(address);
    }
  }

  @AfterEach
  void closeAll() {
    Election.closeAll(running);
  }

  /** Starts a group in which only {@code leader} may lead. */
  private void bootstrap(String group, Member leader, Member... others) {
    bootstrap(
        group,
        Stream.concat(Stream.of(leader), Stream.of(others).map(other -> other.withPriority(0)))
            .toList());
  }

  private void bootstrap(String group, List<Member> members) {
    List<ElectionBuilder> builders = new ArrayList<>();
    for (Member member : members) {
      builders.add(
          Election.builder(member.id())
              .group(group)
              .members(members)
              .timing(StallProof.TIMING)
              .rehearse(false)
              .transport(machines)
              .volatileVotes());
    }
    List<Election> started = Election.startAll(builders);
    running.addAll(started);
    groups.add(group);
    Await.until(
        "all follow a leader",
        () -> started.stream().allMatch(one -> one.leader().isPresent() && one.health().ready()));
  }

  private interface Action {
    int run(ManyGroups command) throws InterruptedException;
  }

  /** Returns the exit status. */
  private int run(Duration timeout, Action action) {
    output.reset();
    Connections connections = new Connections(Optional.of(machines), Optional.empty());
    try (Client client =
        new Client(List.of(A, B, C), Optional.empty(), "default", connections, timeout)) {
      Terminal terminal = new Terminal(output, output);
      int status = action.run(new ManyGroups(client, groups, false, terminal));
      while (!terminal.flushMessages()) {
        // The wait is short, so a stall of the machine can end it.
      }
      return status;
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
  }

  private int replace(Member old, Member replacement, Duration timeout) {
    MembersEdit edit =
        new MembersEdit(Verb.REPLACE, old.id(), List.of(replacement), Optional.empty(), true);
    return run(timeout, command -> command.change(edit));
  }

  private List<String> listedRows() {
    assertEquals(0, run(Await.TIMEOUT, ManyGroups::list), this::printed);
    return output.toString(UTF_8).lines().skip(1).map(row -> row.replaceAll(" +", " ")).toList();
  }

  private String printed() {
    return output.toString(UTF_8).replaceAll("\\s+", " ");
  }

  @Test
  @DisplayName("members list prints a member once for each kind, although leaders hide addresses")
  void listsOnce() {
    bootstrap("eu", A, B, C);
    bootstrap("us", B, A, C);
    // No member of this group shows its addresses.
    bootstrap("asia", B, C);

    assertEquals(
        List.of(
            "a host-a voter 1 1 1",
            "a host-a witness 1 0 0",
            "b host-b voter 2 2 2",
            "b host-b witness 1 0 0",
            "c host-c witness 3 0 0"),
        listedRows());
  }

  @Test
  @DisplayName("members list shows both addresses of a member that has moved in only some groups")
  void listsMovedMember() {
    bootstrap("eu", A, B, C);
    bootstrap("us", B, A, Member.of("c", "host-d"));
    List<String> expected = List.of("c host-c witness 1 0 0", "c host-d witness 1 0 0");

    // The addresses of the second group are known once a has its leader's configuration.
    Await.until("both are listed", () -> listedRows().containsAll(expected), this::printed);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @DisplayName("Without the leader's peer report, members replace changes nothing and says why")
  void replaceWithoutReport(boolean sameId) {
    bootstrap("eu", A, B, C);
    Await.until("c has its vote", () -> replace(C, C, Await.TIMEOUT) == 0, this::printed);
    List<Member> before = running.getFirst().status().members();
    machines.losesReports = true;

    awaitWording(
        "members: no peer report",
        () -> {
          assertEquals(1, replace(C, sameId ? C : D, Duration.ofMillis(300)), this::printed);
          return printed();
        });

    assertEquals(before, running.getFirst().status().members());
  }

  @Test
  @DisplayName("The summary of a failure in several groups advises the command for many groups")
  void failureSummary() {
    bootstrap("eu", A, B, C.asObserver());
    assertEquals(1, replace(C, D, Await.TIMEOUT));
    assertTrue(printed().contains("members add c=host-c --priority 0 --group eu "), this::printed);

    bootstrap("us", A, B, C.asObserver());
    assertEquals(1, replace(C, D, Await.TIMEOUT));

    assertWording("members: a failure in several groups", printed());

    bootstrap("asia", B, A, C.asObserver());
    assertEquals(1, replace(C, D, Await.TIMEOUT));
    assertFalse(printed().contains("--group "), this::printed);
  }

  @Test
  @DisplayName("Groups in which a member has different roles get different commands, without ranks")
  void failureSummaryByRole() {
    bootstrap("eu", A, B, C.asObserver());
    bootstrap("us", List.of(A, B.withPriority(0), C.withPriority(2).asObserver()));
    bootstrap("asia", List.of(A, B.withPriority(0), C.withPriority(3).asObserver()));

    assertEquals(1, replace(C, D, Await.TIMEOUT));

    assertWording("members: a failure in groups with different roles", printed());
  }
}
