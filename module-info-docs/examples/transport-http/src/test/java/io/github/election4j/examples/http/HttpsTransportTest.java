/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples.http;

import io.github.election4j.spi.Speaker;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.testkit.TestAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The transport over HTTPS keeps the contract of a transport")
class HttpsTransportTest extends HttpTransportTest {

  private static final char[] NO_PASSWORD = {};

  /** By whom they name; made once, since what they cost is not what is tested. */
  private static final Map<String, SSLContext> MADE = new ConcurrentHashMap<>();

  private static TestAuthority authority;
  private static Certificate trusted;

  @BeforeAll
  static void makeAuthority(@TempDir Path folder) throws Exception {
    authority = TestAuthority.named("ours");
    try (InputStream file =
        Files.newInputStream(TestAuthority.trust(folder.resolve("ca.pem"), authority))) {
      trusted = CertificateFactory.getInstance("X.509").generateCertificate(file);
    }
  }

  /** Gives each member that is opened the certificate that names it. */
  @Override
  protected TransportProvider provider() {
    return new TransportProvider() {
      private final TransportProvider any = new HttpTransportProvider(contextFor("any", "any"));

      @Override
      public String name() {
        return any.name();
      }

      @Override
      public Optional<String> addressFault(String address) {
        return any.addressFault(address);
      }

      @Override
      public Transport open(TransportContext context) throws IOException {
        SSLContext tls = contextFor(context.group(), context.self().id());
        return new HttpTransportProvider(tls).open(context);
      }
    };
  }

  @Override
  protected String freshAddress() {
    return "https://localhost:" + FreePorts.next();
  }

  @Override
  protected Speaker speaker(String memberId) {
    return new Speaker.Proved(Set.of(memberId), false);
  }

  private static SSLContext contextFor(String group, String memberId) {
    return MADE.computeIfAbsent(
        "election://%s/%s".formatted(group, memberId), HttpsTransportTest::contextThatNames);
  }

  private static SSLContext contextThatNames(String member) {
    try {
      TestAuthority.Issued issued = authority.issue(member, "localhost");
      KeyStore store = KeyStore.getInstance("PKCS12");
      store.load(null, null);
      store.setKeyEntry(
          "member", issued.key(), NO_PASSWORD, new Certificate[] {issued.certificate()});
      store.setCertificateEntry("authority", trusted);
      KeyManagerFactory keys =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      keys.init(store, NO_PASSWORD);
      TrustManagerFactory authorities =
          TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      authorities.init(store);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(keys.getKeyManagers(), authorities.getTrustManagers(), null);
      return context;
    } catch (GeneralSecurityException | IOException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
