/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.tls;

import io.github.election4j.transport.socket.log.Failures;
import io.github.election4j.wire.PlainText;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.PublicKey;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/**
 * Trusts a certificate by its authority, or by a pinned fingerprint. {@link CertificateNames}
 * checks its names later. The messages of the exceptions are for the local log; the other side gets
 * only an alert.
 */
public final class PeerCheck implements X509TrustManager {

  /** Empty where certificates are pinned. */
  private final Optional<X509TrustManager> authorities;

  private final List<X509Certificate> anchors;
  private final Set<String> pins;

  /** The key that all members share; present only if this side is its own authority. */
  private final Optional<PublicKey> sharedKey;

  private PeerCheck(
      Optional<X509TrustManager> authorities,
      List<X509Certificate> anchors,
      Set<String> pins,
      Optional<PublicKey> sharedKey) {
    this.authorities = authorities;
    this.anchors = anchors;
    this.pins = pins;
    this.sharedKey = sharedKey;
  }

  /** Trusts the certificates that these authorities have issued. */
  public static PeerCheck authorities(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    return new PeerCheck(
        Optional.of(trustManager(authorities)), authorities, Set.of(), Optional.empty());
  }

  /**
   * Trusts this side's self-signed certificate as an authority. Also trusts every certificate with
   * the same key, because the JDK rejects a renewal if the subject has changed, or if the old
   * certificate is not marked as an authority.
   */
  public static PeerCheck ownAuthority(X509Certificate own)
      throws GeneralSecurityException, IOException {
    if (!isSelfSigned(own)) {
      throw new IOException(
          "the certificate is not self-signed; expected its authority, or a pin for each peer");
    }
    List<X509Certificate> anchors = List.of(own);
    return new PeerCheck(
        Optional.of(trustManager(anchors)), anchors, Set.of(), Optional.of(own.getPublicKey()));
  }

  /** Trusts these certificates and no other. */
  public static PeerCheck pins(Set<String> pins) {
    return new PeerCheck(Optional.empty(), List.of(), pins, Optional.empty());
  }

  private static X509TrustManager trustManager(List<X509Certificate> authorities)
      throws GeneralSecurityException, IOException {
    KeyStore anchors = KeyStore.getInstance("PKCS12");
    anchors.load(null, null);
    for (X509Certificate authority : authorities) {
      anchors.setCertificateEntry(fingerprint(authority), authority);
    }
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(anchors);
    return (X509TrustManager) factory.getTrustManagers()[0];
  }

  private static boolean isSelfSigned(X509Certificate certificate) {
    try {
      certificate.verify(certificate.getPublicKey());
      return true;
    } catch (GeneralSecurityException signedByAnother) {
      return false;
    }
  }

  /**
   * The certificates of a chain whose dates decide whether it is trusted, its owner's first. The
   * JDK ignores the dates of a trusted authority, of all that follows it, and of an intermediate
   * that the chain also has in a renewed form. A pin stands for the first certificate alone.
   */
  List<X509Certificate> datedPart(List<X509Certificate> chain) {
    Stream<X509Certificate> intermediates =
        chain.stream()
            .skip(1)
            .takeWhile(
                link -> authorities.isPresent() && sameHolder(link, anchors).findAny().isEmpty())
            .filter(
                link -> sameHolder(link, chain).noneMatch(other -> end(other).isAfter(end(link))));
    return Stream.concat(Stream.of(chain.getFirst()), intermediates).toList();
  }

  private static Stream<X509Certificate> sameHolder(
      X509Certificate link, List<X509Certificate> among) {
    return among.stream()
        .filter(other -> other.getSubjectX500Principal().equals(link.getSubjectX500Principal()))
        .filter(other -> hasKey(other, link.getPublicKey()));
  }

  private static boolean hasKey(X509Certificate certificate, PublicKey key) {
    return Arrays.equals(certificate.getPublicKey().getEncoded(), key.getEncoded());
  }

  /**
   * Whether peers check the extended key usage of this side's certificate. They do not if they
   * trust the certificate itself: by a pin, or as an authority.
   */
  boolean isUsageChecked(X509Certificate own) {
    return authorities.isPresent() && !anchors.contains(own) && !isSelfSigned(own);
  }

  static Instant end(X509Certificate certificate) {
    return certificate.getNotAfter().toInstant();
  }

  static String describeIntermediate(X509Certificate link) {
    return "intermediate certificate '%s'"
        .formatted(PlainText.line(link.getSubjectX500Principal().getName()));
  }

  private static void requireCurrent(X509Certificate certificate, String name)
      throws CertificateException {
    Instant now = Instant.now();
    Instant begin = certificate.getNotBefore().toInstant();
    if (now.isAfter(end(certificate))) {
      throw dated("%s expired at %s".formatted(name, end(certificate)));
    }
    if (now.isBefore(begin)) {
      throw dated(
          "%s is not valid before %s; check the clocks of both machines".formatted(name, begin));
    }
  }

  private void check(X509Certificate[] chain, String kind, boolean ofClient)
      throws CertificateException {
    // Checked here, because no trust manager of the JDK sees a pinned certificate.
    requireCurrent(chain[0], "its certificate");
    if (authorities.isEmpty() && !pins.contains(fingerprint(chain[0]))) {
      throw new CertificateException(
          "its certificate has the fingerprint %s; expected one of the pinned fingerprints"
              .formatted(fingerprint(chain[0])));
    }
    // Safety: the handshake proves that the peer holds the private key, with which it could sign
    // any certificate anyway. The holder of a key that an authority has certified could not.
    if (sharedKey.filter(key -> hasKey(chain[0], key)).isPresent()) {
      return;
    }
    try {
      if (authorities.isPresent() && ofClient) {
        authorities.get().checkClientTrusted(chain, kind);
      } else if (authorities.isPresent()) {
        authorities.get().checkServerTrusted(chain, kind);
      }
    } catch (CertificateException untrusted) {
      // The JDK reports an expired intermediate like a missing one.
      for (X509Certificate link : datedPart(List.of(chain))) {
        requireCurrent(link, "its " + describeIntermediate(link));
      }
      throw new CertificateException(
          "its certificate, issued by '%s', is not signed by a trusted certificate authority (%s)"
              .formatted(
                  PlainText.line(chain[0].getIssuerX500Principal().getName()),
                  PlainText.line(Failures.describe(Failures.causes(untrusted).toList().getLast()))),
          untrusted.getCause());
    }
  }

  /**
   * The JDK derives the alert from the reason. It is the same for "expired" and "not yet valid".
   */
  private static CertificateException dated(String text) {
    return new CertificateException(
        text, new CertPathValidatorException(text, null, null, -1, BasicReason.EXPIRED));
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
    check(chain, kind, true);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
    check(chain, kind, false);
  }

  /** Empty, so that the handshake does not reveal the trusted authorities. */
  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return new X509Certificate[0];
  }

  /**
   * Normalizes the output of {@code openssl x509 -fingerprint -sha256} or {@code keytool
   * -printcert} to the form of {@link #fingerprint}.
   */
  public static String pin(String text) {
    String digits = text.replace(":", "").toLowerCase(Locale.ROOT);
    if (!digits.matches("[0-9a-f]{64}")) {
      throw new IllegalArgumentException(
          "pin is '%s'; expected the SHA-256 of a certificate: 64 hexadecimal digits, with or without colons"
              .formatted(text));
    }
    return digits;
  }

  public static String fingerprint(X509Certificate certificate) {
    try {
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
      return HexFormat.of().formatHex(digest);
    } catch (GeneralSecurityException broken) {
      throw new IllegalStateException("every Java runtime has SHA-256", broken);
    }
  }
}
