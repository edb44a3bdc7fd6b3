/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static io.github.election4j.cli.testkit.Golden.assertWording;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.spi.ForeignPeerException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@DisplayName("The error message for a member that does not reply")
class NoAnswerTest {

  static Stream<Arguments> failures() {
    return Stream.of(
        Arguments.of(new ConnectException("Connection refused"), "refused"),
        Arguments.of(new SocketTimeoutException("Connection timed out"), "timeout"),
        Arguments.of(new NoRouteToHostException("No route to host"), "no route"),
        Arguments.of(new UnknownHostException("nowhere"), "unknown host"),
        Arguments.of(new ForeignPeerException("group is 'x'", true), "other group"),
        Arguments.of(new ForeignPeerException("member 'b' is here", false), "other member"));
  }

  @ParameterizedTest
  @MethodSource("failures")
  @DisplayName(
      "The error message for a failed request includes advice based on the type of the"
          + " exception or of the exception's cause")
  void remedies(IOException failure, String entry) {
    String remedy = Client.NoAnswer.of(failure, false).remedy().orElseThrow();
    assertWording("no answer: " + entry, remedy);
    Client.NoAnswer wrapped = Client.NoAnswer.of(new IOException("no call", failure), false);
    assertTrue(wrapped.sentence().contains("no call; "), wrapped.sentence());
    assertTrue(wrapped.sentence().contains(remedy), wrapped.sentence());
    assertEquals(entry.equals("other group"), wrapped.isOfOtherGroup());
  }

  @Test
  @DisplayName(
      "The error message for a failed request contains only the exception's message if there is no"
          + " advice for that exception")
  void reasons() {
    assertEquals("broken", Client.NoAnswer.of(new IOException("broken"), false).sentence());
  }

  @Test
  @DisplayName(
      "If a member's address is unknown, the error message advises the operator to specify the"
          + " address with --member")
  void noAddress() throws InterruptedException {
    Client client =
        new Client(
            List.of(),
            Optional.empty(),
            "g",
            new Connections(Optional.empty(), Optional.empty()),
            Duration.ofSeconds(1));
    assertWording(
        "no answer: no address", MemberAnswer.query(Member.of("b", ""), client).describeRole());
  }

  @ParameterizedTest
  @MethodSource("failures")
  @DisplayName("A custom transport's error gets advice only if a member has answered")
  void customTransport(IOException failure, String entry) {
    Connections broker = new Connections(Optional.of(new Broker()), Optional.empty());
    try (Client client = new Client(List.of(), Optional.empty(), "g", broker, Duration.ZERO)) {
      Client.NoAnswer explained = client.explain(failure);

      assertEquals(failure.getMessage(), explained.reason());
      assertEquals(entry.startsWith("other"), explained.remedy().isPresent());
    }
  }

  private static final class Broker implements ByteTransport {

    @Override
    public String name() {
      return "broker";
    }

    @Override
    public byte[] call(String address, byte[] request, Duration timeout) throws IOException {
      throw new ConnectException("Connection refused");
    }

    @Override
    public AutoCloseable serve(String address, Handler handler) throws IOException {
      throw new ConnectException("Connection refused");
    }
  }

  @Test
  @DisplayName("The commands that a report advises name the custom transport")
  void advisedTransport() throws InterruptedException {
    Connections broker = new Connections(Optional.of(new Broker()), Optional.empty());
    Member a = Member.of("a", "gateway-a");
    try (Client client =
        new Client(List.of(a), Optional.empty(), "g", broker, Duration.ofMinutes(1))) {
      ClusterReport report = client.queryAll();

      assertEquals(List.of("member 'a': Connection refused"), report.unreachable());
      assertTrue(report.commands().add(a).endsWith(" --transport broker"));
      assertTrue(report.forManyGroups().commands().add(a).contains(" --transport broker "));
    }
  }

  @Test
  @DisplayName("A longer --timeout also lengthens the timeout for finding the leader")
  void searchGrowsWithTimeout() {
    assertEquals(
        List.of(1L, 2L, 10L), Stream.of(1, 15, 80).map(NoAnswerTest::searchSeconds).toList());
  }

  private static long searchSeconds(int timeoutSeconds) {
    try (Client client =
        new Client(
            List.of(),
            Optional.empty(),
            "g",
            new Connections(Optional.empty(), Optional.empty()),
            Duration.ofSeconds(timeoutSeconds))) {
      return client.withSearchTimeout().timeout().toSeconds();
    }
  }

  @Test
  @DisplayName("The deepest known cause of a failure decides the remedy")
  void wrapped() {
    IOException noRoute = new NoRouteToHostException();
    IOException wrapper = (IOException) new ConnectException().initCause(noRoute);
    assertEquals(
        Client.NoAnswer.of(noRoute, false).remedy(), Client.NoAnswer.of(wrapper, false).remedy());
  }
}
