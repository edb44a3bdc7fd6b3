/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException;
import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.transport.socket.io.VirtualNetwork;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@DisplayName("The socket transport as a TransportProvider")
class ProviderTest {

  private static final String SERVICES =
      "/META-INF/services/io.github.election4j.spi.TransportProvider";

  /** On a virtual network, so that no query reaches a real name server. */
  private static SocketTransport withUnknownName(String host) {
    VirtualNetwork network = new VirtualNetwork(1);
    network.forgetName(host);
    return new SocketTransport(SocketProvider.on(network));
  }

  @Test
  @DisplayName(
      "The socket transport is registered under the name 'socket' for both the module path and the"
          + " class path")
  void bothListsAreEqual() throws Exception {
    Set<String> provided =
        SocketTransport.class.getModule().getDescriptor().provides().stream()
            .filter(each -> each.service().equals(TransportProvider.class.getName()))
            .flatMap(each -> each.providers().stream())
            .collect(Collectors.toSet());
    assertEquals(Set.of(SocketTransport.class.getName()), provided);
    try (InputStream services = SocketTransport.class.getResourceAsStream(SERVICES)) {
      List<String> listed =
          new String(services.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
      assertEquals(List.copyOf(provided), listed);
    }
    assertEquals("socket", new SocketTransport().name());
  }

  @Test
  @DisplayName(
      "For a malformed address, SocketTransport.addressFault() returns a message with the"
          + " expected format")
  void explainsInvalidAddresses() {
    SocketTransport transport = new SocketTransport();
    assertEquals(Optional.empty(), transport.addressFault("10.0.0.1:7400"));
    assertTrue(transport.addressFault("10.0.0.1").orElseThrow().startsWith("expected HOST:PORT"));
  }

  @Test
  @DisplayName(
      "A member fails to start if two members' addresses resolve to the same host and port, even"
          + " if they are spelled differently")
  void rejectsTwoMembersAtOneSocketAddress() {
    ElectionBuilder builder =
        Election.builder("a")
            .member("a", "127.0.0.1:7400")
            .member("b", "localhost:7400")
            .member("c", "no-such-host.invalid:7400")
            .transport(withUnknownName("no-such-host.invalid"))
            .volatileVotes();

    List<Fault> faults =
        assertThrows(ConfigurationException.class, builder::start).faults().stream()
            .filter(fault -> fault.setting().contains("address"))
            .toList();

    assertEquals(1, faults.size(), faults.toString());
    assertEquals("address of member 'b'", faults.getFirst().setting());
    assertTrue(faults.getFirst().rule().contains("member 'a'"), faults.getFirst().rule());
  }

  @Test
  @DisplayName(
      "SocketTransport.destinations() returns an empty set for an address with an unknown host"
          + " name")
  void unknownNameHasNoDestination() {
    Map<String, Set<String>> places =
        withUnknownName("no-such-host.invalid")
            .destinations(List.of("127.0.0.1:1", "no-such-host.invalid:1"));

    assertEquals(Set.of("127.0.0.1 port 1"), places.get("127.0.0.1:1"));
    assertEquals(Set.of(), places.get("no-such-host.invalid:1"));
  }
}
