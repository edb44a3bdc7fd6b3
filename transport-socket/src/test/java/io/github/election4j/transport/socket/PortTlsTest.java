/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.github.election4j.testkit.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The files of TLS")
class PortTlsTest {

  private static final Hello OWN = new Hello(Node.GROUP, "a", 1);

  @TempDir private Path folder;

  private TestAuthority authority;
  private Path file;
  private SocketTls tls;

  @BeforeEach
  void write() throws Exception {
    authority = TestAuthority.named("ours");
    file = folder.resolve("pair");
    replace();
    tls = TlsMember.tls(file, TestAuthority.trust(folder.resolve("ca.pem"), authority));
  }

  /** In one step, so that nobody reads a file that is half written. */
  private void replace() throws Exception {
    Path next =
        authority.issue(CertificateNames.uri(Node.GROUP, "a")).write(folder.resolve("next"));
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private PortTls open(PortTls.Reader reader, Duration every) throws IOException {
    return new PortTls(OWN, tls, Thread.ofPlatform().daemon().factory(), reader, every);
  }

  @Test
  @DisplayName("are read again when they have changed, and not before")
  void changed() throws Exception {
    PortTls port = open(tls::read, Duration.ZERO);
    SocketTls.Keys first = port.keys();
    assertSame(first, port.keys());
    replace();
    Node.awaitThat("it is read again", () -> !port.keys().equals(first));
  }

  @Test
  @DisplayName("that cannot be used leave in force what they held before, until they change again")
  void broken() throws Exception {
    AtomicInteger looks = new AtomicInteger();
    PortTls port =
        open(
            speakers -> {
              looks.incrementAndGet();
              return tls.read(speakers);
            },
            Duration.ZERO);
    SocketTls.Keys first = port.keys();
    int before = looks.get();
    Files.writeString(file, "broken");
    Node.awaitThat(
        "it was looked at",
        () -> {
          assertSame(first, port.keys());
          return looks.get() > before + 1;
        });
    Files.delete(file);
    assertSame(first, port.keys());
    replace();
    Node.awaitThat("it is read again", () -> !port.keys().equals(first));
  }

  @Test
  @DisplayName("are looked at no more often than once in a while")
  void seldom() throws Exception {
    PortTls port = open(tls::read, Duration.ofHours(1));
    SocketTls.Keys first = port.keys();
    replace();
    assertSame(first, port.keys());
    assertNotEquals(first, tls.read(List.of(OWN)));
  }

  @Test
  @DisplayName("on a disk that hangs keep no handshake waiting, and are asked for once")
  void hanging() throws Exception {
    CountDownLatch disk = new CountDownLatch(1);
    AtomicInteger looks = new AtomicInteger();
    PortTls port =
        open(
            speakers -> {
              if (looks.getAndIncrement() > 0) {
                awaitDisk(disk);
              }
              return tls.read(speakers);
            },
            Duration.ZERO);
    SocketTls.Keys first = port.keys();
    replace();
    for (int handshake = 0; handshake < 100; handshake++) {
      assertSame(first, port.keys());
    }
    assertEquals(2, looks.get());
    disk.countDown();
    Node.awaitThat("it is read again", () -> !port.keys().equals(first));
  }

  private static void awaitDisk(CountDownLatch disk) {
    try {
      boolean unused = disk.await(Node.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }
}
