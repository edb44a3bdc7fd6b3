/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.github.election4j.testkit.TestAuthority;
import io.github.election4j.transport.socket.SocketTls;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The names in a certificate")
class CertificateNamesTest {

  private static TestAuthority authority;

  @BeforeAll
  static void makeAuthority() throws Exception {
    authority = TestAuthority.named("ours");
  }

  private static Proof proof(CertificateNames names, String group, String... alternatives)
      throws Exception {
    return names.proofsOf(authority.issue(alternatives).certificate()).apply(group);
  }

  private static Set<String> ids(String... alternatives) throws Exception {
    Proof proof = proof(CertificateNames.URIS, "g", alternatives);
    assertEquals(false, proof.operator());
    return proof.memberIds();
  }

  @Test
  @DisplayName(
      "A certificate identifies a member by a URI that contains the group and the member id")
  void uriNamesAMemberOfOneGroup() throws Exception {
    assertEquals(
        Set.of("a", "B_2.x"), ids("election://g/a", "election://g/B_2.x", "election://h/c"));
    assertEquals(Set.of("a:b"), ids("election://g/a%3Ab"));
    assertEquals("election://x%3Ay/a%3Ab", CertificateNames.uri("x:y", "a:b"));
    for (String group : List.of("x:y", "g.", "x_1.y:.")) {
      Proof proof = proof(CertificateNames.URIS, group, CertificateNames.uri(group, "a:b."));
      assertEquals(Set.of("a:b."), proof.memberIds());
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "election://h/a",
        "election://G/a",
        "election://g/",
        "election://g",
        "http://g/a",
        "election:g/a",
        "election://g?role=member",
        "election://g/a?role=operator",
        "election://h?role=operator",
        "a.g.example.org"
      })
  @DisplayName(
      "A certificate name that is not a valid member URI for a group does not identify any member"
          + " of that group")
  void otherNamesProveNothing(String name) throws Exception {
    assertEquals(Set.of(), ids(name));
  }

  @Test
  @DisplayName(
      "A wildcard URI in a certificate matches every member of one group, but does not match an"
          + " operator")
  void wildcardNamesEveryMemberOfOneGroup() throws Exception {
    assertEquals("election://g/*", CertificateNames.anyMemberUri("g"));
    Proof proof = proof(CertificateNames.URIS, "g", "election://g/*");
    assertEquals(true, proof.provesMember("a") && proof.provesMember("10.0.0.1:7400"));
    assertEquals(false, proof.operator() || proof.isEmpty());
    assertEquals(true, proof(CertificateNames.URIS, "h", "election://g/*").isEmpty());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "election://g/b",
        "election://g/a*",
        "election://g/**",
        "election://g/*/a",
        "election://g/%2A",
        "election://g/*?role=operator",
        "election://g?role=operator",
        "election://%2A/*",
        "election://%2A/a",
        "election://G/*",
        "*.g.example.org"
      })
  @DisplayName(
      "A certificate name that merely resembles the wildcard URI does not act as a wildcard")
  void nothingElseIsAWildcard(String name) throws Exception {
    CertificateNames names =
        new CertificateNames(Optional.of("{id}.{group}.example.org"), Optional.empty());
    assertEquals(false, proof(names, "g", name).provesMember("a"));
  }

  @Test
  @DisplayName("A certificate identifies an operator by a URI with role=operator")
  void uriNamesAnOperator() throws Exception {
    String uri = CertificateNames.operatorUri("g");
    assertEquals("election://g?role=operator", uri);
    assertEquals(true, proof(CertificateNames.URIS, "g", uri).operator());
    assertEquals(Set.of(), proof(CertificateNames.URIS, "g", uri).memberIds());
    assertEquals(true, proof(CertificateNames.URIS, "g", "election://g/?role=operator").operator());
  }

  @Test
  @DisplayName(
      "A certificate identifies members and operators by DNS names if DNS name patterns are"
          + " configured")
  void dnsNamesCountByPattern() throws Exception {
    CertificateNames names =
        new CertificateNames(
            Optional.of("{id}.{group}.example.org"), Optional.of("ops.{group}.example.org"));
    Proof proof = proof(names, "G", "Node-1.g.example.org", "x.y.g.example.org", "b.h.example.org");
    assertEquals(Set.of("node-1"), proof.memberIds());
    assertEquals(false, proof.operator());
    assertEquals(Set.of(), proof(names, "g", "*.g.example.org", "ag-example.org").memberIds());
    assertEquals(true, proof(names, "g", "ops.g.example.org").operator());
    assertThrows(
        IllegalArgumentException.class, () -> SocketTls.builder().memberDnsName("example.org"));
  }
}
