/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.spi.ForeignPeerException;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.log.Failures;
import io.github.election4j.wire.ControlReply.OrderReply;
import io.github.election4j.wire.ControlRequest.StatusRequest;
import io.github.election4j.wire.Reply;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("An operator's connection")
class OperatorConnectionTest {

  private final Member member = Member.of("a", FreePorts.nextAddress());
  private final SocketTransport provider = Patient.transport();
  private final List<Node> nodes = new ArrayList<>();
  private final OperatorConnection connection = OperatorConnection.to(member);

  @AfterEach
  void closeAll() {
    connection.close();
    nodes.forEach(Node::close);
  }

  private Node serve(String group) throws IOException {
    nodes.add(Node.serve(provider, group, member, 1));
    return nodes.getLast();
  }

  private Reply ask(String group) throws IOException, InterruptedException {
    return connection.ask(group, new StatusRequest(), Node.TIMEOUT);
  }

  private void assertAbsent(String group) {
    IOException refused = assertThrows(IOException.class, () -> ask(group));
    assertTrue(
        Failures.causes(refused).anyMatch(ForeignPeerException.class::isInstance),
        refused::toString);
  }

  @Test
  @DisplayName(
      "An OperatorConnection serves many groups and threads over one socket, without exceeding the"
          + " member's limits")
  void isSharedByGroupsAndThreads() throws Exception {
    List<Callable<Reply>> questions = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      String group = "group-" + i;
      serve(group);
      questions.addAll(List.of(() -> ask(group), () -> ask(group)));
    }
    try (ExecutorService threads = Executors.newCachedThreadPool()) {
      for (Future<Reply> reply : threads.invokeAll(questions)) {
        assertInstanceOf(OrderReply.class, reply.get());
      }
    }
    nodes.forEach(node -> assertEquals(2, node.origins.size()));
    assertEquals(new SocketTransport.Statistics(1, 0, 0), provider.statistics());

    connection.close();
    Await.until("only the port is left", () -> Resources.sockets(nodes.getFirst().transport) == 1);
    assertThrows(IOException.class, () -> ask("group-0"));
  }

  @Test
  @DisplayName(
      "An OperatorConnection stays open when a queried group does not exist, starts later or is"
          + " closed")
  void outlivesGroups() throws Exception {
    serve("lasting");
    assertAbsent("passing");
    ask("lasting");
    assertAbsent("passing");
    Node passing = serve("passing");
    ask("passing");
    passing.close();
    // The reply follows the end of the other stream.
    ask("lasting");
    assertAbsent("passing");
    serve("passing");
    ask("passing");
    assertEquals(1, provider.statistics().accepted());
  }

  @Test
  @DisplayName("An OperatorConnection reconnects after the member has restarted")
  void reconnects() throws Exception {
    Node before = serve("g");
    ask("g");
    before.close();
    assertThrows(IOException.class, () -> ask("g"));
    Node after = serve("g");
    ask("g");
    assertEquals(1, after.origins.size());
  }

  @Test
  @DisplayName("A request on an OperatorConnection times out if the member does not reply")
  void timesOut() throws Exception {
    nodes.add(Node.openOnly(member));
    assertThrows(
        SocketTimeoutException.class,
        () -> connection.ask(Node.GROUP, new StatusRequest(), Duration.ofMillis(50)));
  }
}
