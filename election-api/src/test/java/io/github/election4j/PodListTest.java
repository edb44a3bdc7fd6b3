/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spi.ReplicaList;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("A list of pods")
class PodListTest {

  private static ClassLoader withSource;

  private final ClassLoader contextLoader = Thread.currentThread().getContextClassLoader();

  @BeforeAll
  static void compile(@TempDir Path folder) throws IOException {
    withSource =
        new Plugins(folder)
            .engine()
            .podSource()
            .transport("Any", "\"any\"")
            .installAsModule(
                "provides io.github.election4j.spi.ElectionEngine with plugins.Engine;",
                "provides io.github.election4j.spi.PodSource with plugins.Pods;",
                "provides io.github.election4j.spi.TransportProvider with plugins.Any;");
  }

  @BeforeEach
  void install() {
    Thread.currentThread().setContextClassLoader(withSource);
  }

  @AfterEach
  void restoreLoader() {
    Thread.currentThread().setContextClassLoader(contextLoader);
  }

  private static List<String> addresses(ReplicaList list) {
    return list.members().stream().map(Member::address).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "kubernetes:app=report:7400 | kubernetes:app=report:7400",
        "' Kubernetes: app=report : 7400 ' | kubernetes:app=report:7400",
        "kubernetes:app.kubernetes.io/name=report,tier!=web:1 |"
            + " kubernetes:app.kubernetes.io/name=report,tier!=web:1",
        "kubernetes:app in (a, b),!canary:1 | kubernetes:app in (a,b),!canary:1"
      })
  @DisplayName("is read as people type it, and has no staleness")
  void isRead(String text, String read) {
    ReplicaList list = ReplicaList.parse(text);
    assertEquals(read, list.toString());
    assertTrue(list.isPods());
    assertFalse(list.isDnsName() || list.isFixed());
    assertEquals(Duration.ZERO, list.staleness());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kubernetes:",
        "kubernetes::7400",
        "kubernetes:app=report",
        "kubernetes:app=report:0",
        "kubernetes:app=report:65536",
        "kubernetes://app=report:7400",
        "kubernetes:app=a&watch=1:7400"
      })
  @DisplayName("is refused with an example if the selector or the port is missing or wrong")
  void isRefused(String text) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> ReplicaList.parse(text)).getMessage();
    assertTrue(message.contains("kubernetes:app=report:7400"), message);
  }

  @Test
  @DisplayName("does not take the place of a host named kubernetes")
  void leavesHostNames() {
    assertTrue(ReplicaList.parse("kubernetes:7400").isDnsName());
    assertTrue(ReplicaList.parse("kubernetes:7400, other:7400").isFixed());
  }

  @Test
  @DisplayName("has each pod once, also one without an address of the preferred family")
  void hasEachPodOnce() {
    ReplicaList list = ReplicaList.parse("kubernetes:app=report:1");
    assertEquals(List.of("127.0.0.1:1", "127.0.0.3:1", "[fd00:0:0:0:0:0:0:2]:1"), addresses(list));
    assertEquals(
        List.of("127.0.0.3:1", "[fd00:0:0:0:0:0:0:1]:1", "[fd00:0:0:0:0:0:0:2]:1"),
        addresses(list.preferringIpv6()));
  }

  @Test
  @DisplayName("fails with the message of its source")
  void fails() {
    ReplicaList list = ReplicaList.parse("kubernetes:down:1");
    assertEquals("no reply", assertThrows(UncheckedIOException.class, list::members).getMessage());
  }

  @Test
  @DisplayName("gives a replica the address of its own pod, by a call and by a property")
  void givesOwnAddress() {
    String text = "kubernetes:app=report,tier=worker:1";
    for (ElectionBuilder builder :
        List.of(
            Election.builder().replicas(text),
            Election.builderFrom(Map.of("replicas", text)::get))) {
      assertEquals("127.0.0.3:1 over any", builder.start().toString());
    }
  }

  @Test
  @DisplayName("is requested again for the own address if the first request fails")
  void repeatsTheFirstRequest() {
    assertEquals(
        "127.0.0.3:1 over any",
        Election.builder().replicas("kubernetes:slow:1").start().toString());
  }

  @Test
  @DisplayName("names the artifact that is missing")
  void namesMissingArtifact() {
    restoreLoader();
    ElectionBuilder builder =
        Election.builder().replicas("kubernetes:app=report:7400").transport(new PlainTransport());
    String message = assertThrows(ConfigurationException.class, builder::start).getMessage();
    assertTrue(message.contains("the artifact election-kubernetes"), message);
  }
}
