/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.cli.console.CommandLine;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.operator.StatusSubcommand;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.ControlReply.StatusReply;
import io.github.election4j.wire.MemberRole;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.WireCodec;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@DisplayName("An attacker who listens at a member's address")
@Tag("thorough")
class FalseMemberTest {

  private static final String GROUP = LocalCluster.GROUP;

  private final ByteArrayOutputStream shown = new ByteArrayOutputStream();
  private final AtomicInteger answers = new AtomicInteger();
  private ServerSocket port;
  private Thread thread;

  @BeforeEach
  void listen() throws IOException {
    port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    thread = Thread.ofVirtual().start(this::answerAll);
  }

  @AfterEach
  void close() throws Exception {
    port.close();
    thread.join();
  }

  private void answerAll() {
    while (!port.isClosed()) {
      try (Socket operator = port.accept()) {
        answer(operator);
      } catch (IOException gone) {
        // The command has closed the connection, or the test is over.
      }
    }
  }

  private void answer(Socket operator) throws IOException {
    operator.getOutputStream().write(FloodKinds.hello(GROUP, "a", 0));
    DataInputStream in = new DataInputStream(operator.getInputStream());
    in.skipNBytes(in.readInt());
    int length = in.readInt();
    in.skipNBytes(1);
    long correlation = in.readLong();
    in.skipNBytes(length - 1 - Long.BYTES);
    byte[] reply = ForgedText.into(new WireCodec(GROUP).encode(status()));
    // Increment the counter first, because the command may read the reply, and the test may
    // continue, before write() returns.
    answers.incrementAndGet();
    operator.getOutputStream().write(FloodKinds.reply(correlation, reply));
    // Wait until the command closes the connection.
    in.readAllBytes();
  }

  private static StatusReply status() {
    Configuration members =
        new Configuration(
            ConfigurationId.FIRST,
            List.of(new ConfigurationMember("a", ForgedText.ADDRESS, 1, true, 1)));
    return new StatusReply(
        new Sender("a", 1, 1), MemberRole.LEADER, 1, Optional.of("a"), true, 1, members);
  }

  private int runStatus(List<String> more) throws InterruptedException {
    String place = "a=127.0.0.1:" + port.getLocalPort();
    List<String> words = new ArrayList<>(List.of("status", "--group", GROUP, "--member", place));
    words.addAll(more);
    return new CommandLine(List.of(new StatusSubcommand()), new Terminal(shown, shown), Map.of())
        .run(words);
  }

  private String shown() {
    return shown.toString(StandardCharsets.UTF_8);
  }

  @Test
  @DisplayName(
      "election status does not print line breaks or escape sequences from a fake member's reply")
  void plain() throws Exception {
    assertEquals(1, runStatus(List.of()));
    assertTrue(answers.get() > 0);
    ForgedText.expectNoneIn(shown());
  }

  @Test
  @DisplayName(
      "With TLS, election status does not send a request to a fake member that has no certificate")
  void secured() throws Exception {
    try (MeasuredTls tls = MeasuredTls.make()) {
      assertEquals(1, runStatus(tls.identity("operator")));
    }
    assertEquals(0, answers.get());
    ForgedText.expectNoneIn(shown());
  }
}
