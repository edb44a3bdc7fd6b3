/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The start of a replica with TLS, if several listed addresses are on its machine")
class ReplicaCertificateTest {

  @TempDir private Path folder;

  private final List<String> addresses =
      Stream.generate(FreePorts::nextAddress).limit(2).sorted().toList();

  private Election start(String certificateName) throws Exception {
    TestAuthority authority = TestAuthority.named("ours");
    Map<String, Object> settings =
        Map.of(
            "group", "report",
            "replicas", String.join(",", addresses),
            "tls-cert", authority.issue(certificateName).write(folder.resolve("own.pem")),
            "tls-ca", TestAuthority.trust(folder.resolve("ca.pem"), authority));
    return Election.builderFrom(settings, "").transport("socket").rehearse(false).start();
  }

  private void assertRefused(String certificateName, String pattern) {
    ElectionException refused =
        assertThrows(ElectionException.class, () -> start(certificateName).close());
    assertTrue(refused.getMessage().matches(pattern), refused::getMessage);
  }

  private static ServerSocket occupy(String address) throws Exception {
    int port = Integer.parseInt(address.substring(address.indexOf(':') + 1));
    return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
  }

  @Test
  @DisplayName("A certificate for another group is reported as that, even if an address is in use")
  @SuppressWarnings("try") // The socket only occupies its address.
  void otherGroup() throws Exception {
    String refusal =
        "member .* opened: the certificate names the group 'x', but not the group 'report';.*";
    assertRefused("election://x/*", refusal);
    for (String address : addresses) {
      try (ServerSocket occupied = occupy(address)) {
        assertRefused("election://x/*", refusal);
      }
    }
  }

  @Test
  @DisplayName("If all addresses are in use, the refusal says that none is free")
  @SuppressWarnings("try") // The sockets only occupy their addresses.
  void noFreeAddress() throws Exception {
    try (ServerSocket first = occupy(addresses.getFirst());
        ServerSocket last = occupy(addresses.getLast())) {
      assertRefused("election://report/*", "none of the 2 listed addresses .* is free.*");
    }
  }

  @Test
  @DisplayName("A replica whose certificate names one of the addresses takes that address")
  void certificateOfOneAddress() throws Exception {
    String own = addresses.getLast();
    try (Election replica = start("election://report/" + own.replace(":", "%3A"))) {
      assertEquals(own, replica.status().memberId());
    }
  }
}
