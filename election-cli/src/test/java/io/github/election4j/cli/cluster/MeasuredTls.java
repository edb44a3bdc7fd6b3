/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.transport.socket.SocketTls;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.stream.Stream;

/** The certificates for a test cluster, in a temporary folder that {@link #close} deletes. */
record MeasuredTls(TemporaryFolder folder, SocketTls operator) implements AutoCloseable {

  static MeasuredTls make() throws IOException, GeneralSecurityException {
    TemporaryFolder folder = new TemporaryFolder("measured-tls-");
    TestAuthority authority = TestAuthority.named("measured");
    Path trusted = TestAuthority.trust(folder.path().resolve("ca.pem"), authority);
    for (String id : List.of("a", "b", "c")) {
      authority
          .issue("election://%s/%s".formatted(LocalCluster.GROUP, id))
          .write(folder.path().resolve(id + ".pem"));
    }
    Path operator =
        authority
            .issue("election://%s?role=operator".formatted(LocalCluster.GROUP))
            .write(folder.path().resolve("operator.pem"));
    return new MeasuredTls(
        folder, SocketTls.builder().certificate(operator, operator).authority(trusted).build());
  }

  /** Returns the additional options that start the member {@code id} with TLS. */
  List<String> options(String id) {
    return Stream.concat(Stream.of("--allow-admin", "tls"), identity(id).stream()).toList();
  }

  /**
   * Returns the TLS options that specify the trusted certificate authority and the certificate of
   * {@code name}, which is a member id or {@code operator}.
   */
  List<String> identity(String name) {
    return List.of(
        "--tls-cert",
        folder.path().resolve(name + ".pem").toString(),
        "--tls-ca",
        folder.path().resolve("ca.pem").toString());
  }

  @Override
  public void close() {
    folder.close();
  }
}
