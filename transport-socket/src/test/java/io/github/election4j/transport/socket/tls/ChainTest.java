/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.testkit.TestAuthority.Issued;
import io.github.election4j.testkit.TestAuthority.Validity;
import io.github.election4j.transport.socket.frame.Hello;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** The links of these chains do not sign each other, because only their dates matter here. */
@DisplayName("Certificate chains")
class ChainTest {

  private static final long DAY = 86_400;
  private static final Hello OWN = new Hello("g", "a", 1);

  private TestAuthority authority;
  private PeerCheck check;

  @BeforeEach
  void makeAuthority() throws Exception {
    authority = TestAuthority.named("ours");
    check = PeerCheck.authorities(List.of(endingIn(999).certificate()));
  }

  private Issued endingIn(long days) throws Exception {
    return authority.issue(new Validity(-100 * DAY, days * DAY), "election://g/a");
  }

  private static Keys keys(Issued own, X509Certificate next, PeerCheck check) throws Exception {
    return Keys.create(new KeyPairFile.KeyPair(own.key(), List.of(own.certificate(), next)), check);
  }

  @Test
  @DisplayName(
      "A certificate chain expires with its earliest-expiring certificate, and the expiry warning"
          + " identifies that certificate")
  void endsWithItsEarliestCertificate() throws Exception {
    X509Certificate intermediate = endingIn(5).certificate();
    Keys keys = keys(endingIn(90), intermediate, check);
    assertEquals(Optional.of(PeerCheck.end(intermediate)), keys.expiry());
    String warning = keys.expiryWarning(Instant.now()).orElseThrow();
    assertTrue(warning.contains("intermediate certificate 'CN=subject' expires within 7"), warning);
  }

  @Test
  @DisplayName(
      "An intermediate certificate that expires soon causes a warning, even if the leaf certificate"
          + " is renewed every hour")
  void warnsBehindAShortLivedCertificate() throws Exception {
    Keys keys = keys(authority.issue("election://g/a"), endingIn(5).certificate(), check);
    assertTrue(keys.expiryWarning(Instant.now()).orElseThrow().contains("intermediate"));
  }

  @Test
  @DisplayName(
      "Both client and server report a certificate chain as expired if an intermediate certificate"
          + " has expired")
  void isCalledExpired() throws Exception {
    Keys keys = keys(endingIn(90), endingIn(-1).certificate(), check);
    Proof proof = new Proof(Set.of("a"), false, "");
    X509Certificate[] sent = keys.chain().toArray(X509Certificate[]::new);
    for (String text :
        List.of(
            assertThrows(IOException.class, () -> keys.requireUsable(OWN, proof)).toString(),
            assertThrows(CertificateException.class, () -> check.checkClientTrusted(sent, "EC"))
                .toString(),
            keys.describeOwn())) {
      assertTrue(text.contains("intermediate certificate 'CN=subject' expired at"), text);
    }
  }

  @Test
  @DisplayName(
      "A certificate chain's expiry time ignores certificates whose validity period is not checked"
          + " by peers")
  void ignoresUncheckedDates() throws Exception {
    Issued own = endingIn(90);
    X509Certificate expired = endingIn(-1).certificate();
    for (PeerCheck lenient :
        List.of(PeerCheck.pins(Set.of()), PeerCheck.authorities(List.of(expired)))) {
      assertEquals(
          Optional.of(PeerCheck.end(own.certificate())), keys(own, expired, lenient).expiry());
    }
  }
}
