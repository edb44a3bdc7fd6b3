/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.fail;

import io.github.election4j.Member;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.transport.socket.frame.CorrelationId;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.frame.Frames;
import io.github.election4j.transport.socket.frame.Hello;
import io.github.election4j.transport.socket.io.Address;
import io.github.election4j.transport.socket.wiring.Endpoint;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireCodec;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Replays the recorded bytes of two members: a hello each, a heartbeat that was granted, and one
 * that was refused. A change of these bytes would break rolling upgrades, which {@code
 * system-tests/upgrade/run} tests with whole clusters.
 */
@DisplayName("Wire compatibility with a recorded conversation")
class ReleasedPeerTest {

  private static final List<String> CALLER =
      List.of(
          "00000022000000000171beeff945344a53000100066f72646572730001610000000000000005",
          "0000005701000000000000000145344a4d010300066f72646572730001610000000000000005000000000000"
              + "000b00000001000000000000000300000000000000010000000008f0d180000000000000000000000000"
              + "0000000100",
          "0000005701000000000000000245344a4d010300066f72646572730001610000000000000005000000000000"
              + "000b00000001000000000000000300000000000000020000000008f0d180000000000000000000000000"
              + "0000000100");

  private static final List<String> CALLED =
      List.of(
          "00000022000000000771beeff945344a53000100066f72646572730001620000000000000007",
          "0000005102000000000000000145344a4d011300066f72646572730001620000000000000007000000000000"
              + "0016000000010000000000000003000000000000000100000000000000000000000000000000000001",
          "00000015030000000000000002697420697320636c6f736564");

  private static final WireCodec CODEC = new WireCodec("orders");

  private static Frame frame(String hex) throws IOException {
    return Frames.reader(1 << 16).next(ByteBuffer.wrap(HexFormat.of().parseHex(hex))).orElseThrow();
  }

  private static String read(Socket socket) throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int length = in.readInt();
    byte[] rest = new byte[length];
    in.readFully(rest);
    return "%08x".formatted(length) + HexFormat.of().formatHex(rest);
  }

  private static void write(Socket socket, String hex) throws IOException {
    socket.getOutputStream().write(HexFormat.of().parseHex(hex));
  }

  private static Endpoint open(Member member, long incarnation) throws IOException {
    return (Endpoint) Patient.transport().open(new TransportContext("orders", member, incarnation));
  }

  @Test
  @DisplayName("A member replies with exactly the recorded bytes")
  void answersWithTheRecordedBytes() throws Exception {
    Member self = Member.of("b", FreePorts.nextAddress());
    try (Endpoint member = open(self, 7);
        Socket caller =
            new Socket(InetAddress.getLoopbackAddress(), Address.parse(self.address()).port())) {
      member.serve(
          new RequestsOnly() {
            @Override
            public Reply handle(Request request, Origin origin) throws RequestRefusedException {
              if (((Heartbeat) request).header().round() == 2) {
                throw new RequestRefusedException("it is closed");
              }
              try {
                return (Reply) CODEC.decode(frame(CALLED.get(1)).body());
              } catch (IOException impossible) {
                throw new IllegalStateException(impossible);
              }
            }
          });
      for (int at = 0; at < CALLER.size(); at++) {
        write(caller, CALLER.get(at));
        assertEquals(CALLED.get(at), read(caller));
      }
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "other  | b | group is 'other'; expected another, which the log of the member here names",
        "orders | c | member 'b' is at this address"
      })
  @DisplayName("A member refuses a hello with exactly the texts that a caller recognizes")
  void refusals(String group, String expectedId, String reason) throws Exception {
    Member self = Member.of("b", FreePorts.nextAddress());
    try (Endpoint member = open(self, 7);
        Socket caller =
            new Socket(InetAddress.getLoopbackAddress(), Address.parse(self.address()).port())) {
      member.serve((RequestsOnly) (request, origin) -> fail("no request is sent"));

      caller
          .getOutputStream()
          .write(new Hello(group, "a", 5).toFrame(CorrelationId.ofHello(0, expectedId)).toBytes());

      String body = HexFormat.of().formatHex(reason.getBytes(UTF_8));
      assertEquals("%08x030000000000000000%s".formatted(9 + reason.length(), body), read(caller));
    }
  }

  @Test
  @DisplayName("A member calls a peer with exactly the recorded bytes")
  void callsWithTheRecordedBytes() throws Exception {
    try (ServerSocket released = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
        Endpoint member = open(Member.of("a", FreePorts.nextAddress()), 5)) {
      Member peer = Member.of("b", "127.0.0.1:" + released.getLocalPort());
      FutureTask<List<String>> answering = new FutureTask<>(() -> answer(released));
      Thread.ofVirtual().start(answering);
      Request granted = (Request) CODEC.decode(frame(CALLER.get(1)).body());
      Request refused = (Request) CODEC.decode(frame(CALLER.get(2)).body());
      member.peersChanged(List.of(peer));
      assertEquals(
          CODEC.decode(frame(CALLED.get(1)).body()), member.call(peer, granted, Node.TIMEOUT));
      IOException told =
          assertThrows(IOException.class, () -> member.call(peer, refused, Node.TIMEOUT));
      assertEquals(true, told.getMessage().endsWith("request refused: it is closed"));
      assertEquals(CALLER, answering.get(30, TimeUnit.SECONDS));
    }
  }

  private static List<String> answer(ServerSocket released) throws IOException {
    try (Socket socket = released.accept()) {
      List<String> heard = new ArrayList<>();
      for (String answer : CALLED) {
        heard.add(read(socket));
        write(socket, answer);
      }
      return heard;
    }
  }
}
