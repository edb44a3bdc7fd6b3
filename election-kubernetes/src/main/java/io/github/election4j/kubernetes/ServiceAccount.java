/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.github.election4j.wire.PlainText;
import java.io.ByteArrayInputStream;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.CertPathTrustManagerParameters;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * The credentials that the kubelet mounts into a pod. It replaces the token before that expires,
 * and {@code ca.crt} when the cluster's authority rotates, so each request reads both again.
 * Thread-safe.
 */
final class ServiceAccount {

  static final String PROPERTY = "io.github.election4j.kubernetes.serviceAccount";
  static final String DEFAULT_DIRECTORY = "/var/run/secrets/kubernetes.io/serviceaccount";

  /** The limit of a ConfigMap, from which {@code ca.crt} comes. */
  private static final int MAX_FILE_BYTES = 1 << 20;

  private record Trust(String certificates, SSLContext context) {}

  private final String directory;
  private volatile Optional<Token.Claims> firstClaims = Optional.empty();
  private volatile Optional<Trust> trust = Optional.empty();

  ServiceAccount(String directory) {
    this.directory = directory;
  }

  /** Returns the claims that all tokens of this pod share. */
  Token.Claims claims() throws IOException {
    Optional<Token.Claims> known = firstClaims;
    return known.isPresent() ? known.get() : token().claims();
  }

  Token token() throws IOException {
    String text = read("token");
    Token token;
    try {
      token = Token.parse(text.strip());
    } catch (ProtocolException e) {
      throw new IOException(
          (describe("token") + " holds no token that is bound to a pod (" + e.getMessage() + ").")
              + " Use the token that Kubernetes mounts by default, or a projected"
              + " serviceAccountToken, and not one from a Secret",
          e);
    }
    if (firstClaims.isEmpty()) {
      firstClaims = Optional.of(token.claims());
    }
    // A process that was restored from a checkpoint would otherwise take another pod for its own.
    if (!firstClaims.equals(Optional.of(token.claims()))) {
      throw new IOException(
          describe("token") + " now belongs to another pod than at first. Restart this process");
    }
    return token;
  }

  /** Returns the same context while {@code ca.crt} is unchanged, so that TLS sessions resume. */
  SSLContext tls() throws IOException {
    String certificates = read("ca.crt");
    Optional<Trust> known = trust;
    if (known.isPresent() && known.get().certificates().equals(certificates)) {
      return known.get().context();
    }
    try {
      SSLContext context = trusting(certificates);
      trust = Optional.of(new Trust(certificates, context));
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException(
          (describe("ca.crt") + " must hold the certificates of the cluster's authority, as PEM.")
              + " Mount it from the ConfigMap kube-root-ca.crt",
          e);
    }
  }

  private static SSLContext trusting(String certificates) throws GeneralSecurityException {
    InputStream pem = new ByteArrayInputStream(certificates.getBytes(US_ASCII));
    Set<TrustAnchor> anchors = new HashSet<>();
    for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
      anchors.add(new TrustAnchor((X509Certificate) each, null));
    }
    PKIXBuilderParameters parameters = new PKIXBuilderParameters(anchors, null);
    // Kubernetes publishes no revocations, so the check would refuse every certificate.
    parameters.setRevocationEnabled(false);
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(new CertPathTrustManagerParameters(parameters));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, factory.getTrustManagers(), null);
    return context;
  }

  private String read(String name) throws IOException {
    File file = new File(directory, name);
    byte[] bytes;
    try (InputStream in = new FileInputStream(file)) {
      bytes = in.readNBytes(MAX_FILE_BYTES + 1);
    } catch (IOException e) {
      String problem =
          file.exists()
              ? " cannot be read. Give this process's user access, as by securityContext.fsGroup"
              : " is missing. Set automountServiceAccountToken: true in the pod's spec";
      throw new IOException(describe(name) + problem, e);
    }
    if (bytes.length > MAX_FILE_BYTES) {
      throw new IOException(
          describe(name) + " is larger than 1 MiB. Use the file that Kubernetes mounts by default");
    }
    return new String(bytes, US_ASCII);
  }

  private String describe(String name) {
    return "the file " + PlainText.line(new File(directory, name).getPath());
  }
}
