/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Member;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("A second transport on an address that this process already uses")
class SecondTransportTest {

  @TempDir private Path folder;

  private final Member member = Member.of("a", FreePorts.nextAddress());
  private Path pair;
  private Path trusted;
  private Node first;

  @BeforeEach
  void serve() throws Exception {
    TestAuthority authority = TestAuthority.named("ours");
    trusted = TestAuthority.trust(folder.resolve("ca.pem"), authority);
    pair = authority.issue("election://x/a", "election://y/a").write(folder.resolve("a.pem"));
    first = Node.serve(with(pair, trusted).build(), "x", member, 1);
  }

  @AfterEach
  void close() {
    first.close();
  }

  private static SocketTransport.Builder with(Path pair, Path trusted) throws IOException {
    return SocketTransport.builder()
        .tls(SocketTls.builder().certificate(pair, pair).authority(trusted).build());
  }

  private void assertRefused(SocketTransport.Builder second, String group, String reason) {
    String message =
        assertThrows(IOException.class, () -> Node.serve(second.build(), group, member, 1))
            .getMessage();
    assertTrue(message.contains("is in use by this process") && message.contains(reason), message);
  }

  @Test
  @DisplayName(
      "A second transport at the same address shares the port if both transports have equal"
          + " options, even if built separately")
  void shares() throws Exception {
    SocketTransport equal = with(pair, trusted).bind(member.address()).maxHandshakes(64).build();
    try (Node second = Node.serve(equal, "y", member, 1)) {
      assertSame(first.transport.port(), second.transport.port());
    }
  }

  @Test
  @DisplayName(
      "Opening a second transport at the same address fails if its options differ, and the"
          + " message states the difference")
  void differs() throws Exception {
    Path copy = Files.copy(pair, folder.resolve("copy.pem"));
    Path others = TestAuthority.trust(folder.resolve("other.pem"), TestAuthority.named("other"));
    assertRefused(SocketTransport.builder(), "y", "the use of TLS");
    assertRefused(with(copy, trusted), "y", "the source of the TLS certificate");
    assertRefused(with(pair, others), "y", "the TLS authorities or pins");
    assertRefused(with(pair, trusted).maxHandshakes(3), "y", "(64 and 3)");
  }

  @Test
  @DisplayName(
      "Opening a second transport at the same address fails if a member of the same group already"
          + " uses that address")
  void sameGroup() throws Exception {
    assertRefused(with(pair, trusted), "x", "another member of group 'x'");
  }
}
