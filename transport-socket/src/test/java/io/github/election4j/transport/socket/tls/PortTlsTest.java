/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.transport.socket.frame.Hello;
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

@DisplayName("Reloading of TLS files")
class PortTlsTest {

  private static final Hello OWN = new Hello("test", "a", 1);

  @TempDir private Path folder;

  private TestAuthority authority;
  private Path file;
  private TlsConfig tls;

  @BeforeEach
  void write() throws Exception {
    authority = TestAuthority.named("ours");
    file = folder.resolve("pair");
    replace();
    Path trusted = TestAuthority.trust(folder.resolve("ca.pem"), authority);
    TlsConfig.Source<Keys> source =
        () ->
            Keys.create(
                KeyPairFile.pem(file, file),
                PeerCheck.authorities(KeyPairFile.certificates(trusted)));
    tls =
        new TlsConfig(
            new TlsConfig.Origin(List.of(file), List.of(trusted)),
            source,
            List.of(file, trusted),
            CertificateNames.URIS,
            false);
  }

  /** In one step, so that nobody reads a file that is half written. */
  private void replace() throws Exception {
    Path next = authority.issue(CertificateNames.uri("test", "a")).write(folder.resolve("next"));
    Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private PortTls open(PortTls.Reader reader, Duration every) throws IOException {
    return new PortTls(OWN, tls, reader, every);
  }

  @Test
  @DisplayName("The TLS keys are reloaded when the key files change, and are reused otherwise")
  void reloadsChangedFiles() throws Exception {
    PortTls port = open(tls::read, Duration.ZERO);
    Keys first = port.keys();
    assertSame(first, port.keys());
    replace();
    Await.until("it is read again", () -> !port.keys().equals(first));
  }

  @Test
  @DisplayName(
      "If the TLS files become unusable, the previous keys stay in use until the files are valid"
          + " again")
  void keepsTheKeysIfNewFilesAreUnusable() throws Exception {
    AtomicInteger looks = new AtomicInteger();
    PortTls port =
        open(
            speakers -> {
              looks.incrementAndGet();
              return tls.read(speakers);
            },
            Duration.ZERO);
    Keys first = port.keys();
    int before = looks.get();
    Files.writeString(file, "broken");
    Await.until(
        "it was looked at",
        () -> {
          assertSame(first, port.keys());
          return looks.get() > before + 1;
        });
    Files.delete(file);
    assertSame(first, port.keys());
    replace();
    Await.until("it is read again", () -> !port.keys().equals(first));
  }

  @Test
  @DisplayName("The TLS files are checked for changes at most once per interval")
  void reloadsAtMostOncePerInterval() throws Exception {
    PortTls port = open(tls::read, Duration.ofHours(1));
    Keys first = port.keys();
    replace();
    assertSame(first, port.keys());
    assertNotEquals(first, tls.read(List.of(OWN)));
  }

  @Test
  @DisplayName(
      "If reading the TLS files hangs, handshakes continue with the previous keys, and no second"
          + " read is started")
  void hangingDiskDoesNotBlockHandshakes() throws Exception {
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
    Keys first = port.keys();
    replace();
    for (int handshake = 0; handshake < 100; handshake++) {
      assertSame(first, port.keys());
    }
    Await.until("the reload has reached the disk", () -> looks.get() > 1);
    assertEquals(2, looks.get());
    disk.countDown();
    Await.until("it is read again", () -> !port.keys().equals(first));
  }

  private static void awaitDisk(CountDownLatch disk) {
    try {
      disk.await(Await.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }
}
