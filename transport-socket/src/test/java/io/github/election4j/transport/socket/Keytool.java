/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.testkit.TestAuthority.Issued;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;

/** Creates certificates with the JDK's {@code keytool}, which marks none as an authority. */
record Keytool(Path store) {

  private static final String PASSWORD = "password";

  /** Creates a key, and a certificate with the subject {@code CN=alias}. */
  Issued create(String alias, String options) throws Exception {
    return run(alias, "-genkeypair -keyalg EC -dname CN=%s %s".formatted(alias, options));
  }

  /** Creates another self-signed certificate for an existing key. */
  Issued renew(String alias, String options) throws Exception {
    return run(alias, "-selfcert " + options);
  }

  private Issued run(String alias, String options) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of(options.split(" ", -1)));
    command.addAll(List.of("-alias", alias, "-keystore", store.toString(), "-storepass", PASSWORD));
    command.add("-J-XX:TieredStopAtLevel=1");
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, keytool.waitFor(), output);
    KeyStore keys = KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray());
    return new Issued(
        (X509Certificate) keys.getCertificate(alias),
        (PrivateKey) keys.getKey(alias, PASSWORD.toCharArray()));
  }
}
