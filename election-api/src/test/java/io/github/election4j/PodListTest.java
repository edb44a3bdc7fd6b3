/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.internal.engine.ReplicaList;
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

@DisplayName("A replica list of Kubernetes pods")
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
  @DisplayName(
      "A 'kubernetes:' replica list ignores extra spaces and the letter case of the prefix,"
          + " and has a staleness of zero")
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
  @DisplayName(
      "A 'kubernetes:' replica list with a missing or invalid selector or port is refused, and the"
          + " error message gives an example")
  void isRefused(String text) {
    String message =
        assertThrows(IllegalArgumentException.class, () -> ReplicaList.parse(text)).getMessage();
    assertTrue(message.contains("kubernetes:app=report:7400"), message);
  }

  @Test
  @DisplayName(
      "The address of a host named 'kubernetes' is not mistaken for a replica list of Kubernetes"
          + " pods")
  void leavesHostNames() {
    assertTrue(ReplicaList.parse("kubernetes:7400").isDnsName());
    assertTrue(ReplicaList.parse("kubernetes:7400, other:7400").isFixed());
  }

  @Test
  @DisplayName(
      "A Kubernetes replica list contains each pod exactly once, even if the pod has no address of"
          + " the preferred IP version")
  void hasEachPodOnce() {
    ReplicaList list = ReplicaList.parse("kubernetes:app=report:1");
    assertEquals(List.of("127.0.0.1:1", "127.0.0.3:1", "[fd00:0:0:0:0:0:0:2]:1"), addresses(list));
    assertEquals(
        List.of("127.0.0.3:1", "[fd00:0:0:0:0:0:0:1]:1", "[fd00:0:0:0:0:0:0:2]:1"),
        addresses(list.preferringIpv6()));
  }

  @Test
  @DisplayName(
      "If the pods cannot be listed, a Kubernetes replica list throws an exception with the"
          + " PodSource's error message")
  void fails() {
    ReplicaList list = ReplicaList.parse("kubernetes:down:1");
    assertEquals("no reply", assertThrows(UncheckedIOException.class, list::members).getMessage());
  }

  @Test
  @DisplayName(
      "A replica with a Kubernetes replica list uses its own pod's address, whether the list is"
          + " set by replicas() or by a property")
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
  @DisplayName(
      "If a replica cannot list the Kubernetes pods to find its own address at start-up, the"
          + " replica retries")
  void repeatsTheFirstRequest() {
    assertEquals(
        "127.0.0.3:1 over any",
        Election.builder().replicas("kubernetes:slow:1").start().toString());
  }

  @Test
  @DisplayName(
      "If no PodSource is installed, the error for a Kubernetes replica list refers to the"
          + " artifact election-kubernetes")
  void namesMissingArtifact() {
    restoreLoader();
    ElectionBuilder builder =
        Election.builder().replicas("kubernetes:app=report:7400").transport(new PlainTransport());
    String message = assertThrows(ConfigurationException.class, builder::start).getMessage();
    assertTrue(message.contains("the artifact election-kubernetes"), message);
  }
}
