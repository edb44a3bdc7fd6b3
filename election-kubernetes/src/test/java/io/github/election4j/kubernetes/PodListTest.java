/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import static io.github.election4j.kubernetes.Samples.RUNNING;
import static io.github.election4j.kubernetes.Samples.page;
import static io.github.election4j.kubernetes.Samples.pod;
import static io.github.election4j.kubernetes.Samples.stream;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spi.PodSource.Pod;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The parsing of Kubernetes pod lists")
class PodListTest {

  private static final String POD = pod("a", "10.0.0.1");
  private static final List<String> LISTED = List.of("10.0.0.1:7400");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | "state":{"running":{}},"lastState":{},"restartCount":0
          true  | "state":{"terminated":{"exitCode":1}},"lastState":{},"restartCount":0
          true  | "state":{"waiting":{"reason":"CrashLoopBackOff"}},"lastState":{"terminated":{}}
          true  | "state":{"waiting":{"reason":"ImagePullBackOff"}},"lastState":{},"restartCount":1
          true  | "state":{"waiting":{}},"lastState":{},"restartCount":0,"containerID":"cri-o://1"
          false | "state":{"waiting":{"reason":"ImagePullBackOff"}},"lastState":{},"restartCount":0
          false | "state":{"waiting":{"reason":"ContainerCreating"}},"containerID":""
          """)
  @DisplayName(
      "A pod list includes a pod once its container has been created, whatever the container's"
          + " current state")
  void containerStates(boolean listed, String status) throws IOException {
    String pod = POD.replace(RUNNING, "{\"name\":\"app\"," + status + "}");
    assertEquals(listed ? LISTED : List.of(), addresses(pod));
  }

  @Test
  @DisplayName(
      "A pod list omits a pod until all of the pod's containers, except init and ephemeral"
          + " containers, have been created")
  void allContainers() throws IOException {
    String two = POD.replace("\"containers\":[", "\"containers\":[{\"name\":\"proxy\"},");
    assertEquals(List.of(), addresses(two));
    assertEquals(List.of(), addresses(two.replace(RUNNING, RUNNING + "," + RUNNING)));
    assertEquals(
        LISTED, addresses(two.replace(RUNNING, RUNNING + "," + RUNNING.replace("app", "proxy"))));
    for (String kind : List.of("init", "ephemeral")) {
      String extra = "\"" + kind + "Containers\":[{\"name\":\"extra\"}],\"containers\"";
      assertEquals(LISTED, addresses(POD.replace("\"containers\"", extra)));
      assertEquals(
          List.of(), addresses(POD.replace("containerStatuses", kind + "ContainerStatuses")));
    }
  }

  @ParameterizedTest
  @CsvSource({"Running,true", "Pending,true", "Unknown,true", "Succeeded,false", "Failed,false"})
  @DisplayName(
      "A pod list includes a pod until the pod's phase is Succeeded or Failed, even while the pod"
          + " is terminating")
  void phases(String phase, boolean listed) throws IOException {
    String terminating = "\"deletionTimestamp\":\"2026-01-01T00:00:00Z\",\"creationTimestamp\"";
    String pod = POD.replace("Running", phase).replace("\"creationTimestamp\"", terminating);
    assertEquals(listed ? LISTED : List.of(), addresses(pod));
  }

  @Test
  @DisplayName(
      "A pod list contains each of a pod's addresses once, in the format that InetAddress uses")
  void addressForms() throws IOException {
    assertEquals(
        List.of("10.0.0.1:7400", "[fd00:0:0:0:0:0:0:a]:7400"),
        addresses(POD.replace("\"10.0.0.1\"}]", "\"10.0.0.1\"},{\"ip\":\"FD00::A\"}]")));
    assertEquals(LISTED, addresses(POD.replace("podIPs", "other")));
    assertEquals(LISTED, addresses(POD.replace("\"podIP\"", "\"other\"")));
    assertEquals(LISTED, addresses(pod("a", "::ffff:10.0.0.1")));
    assertEquals(List.of(), addresses(pod("a", "")));
    assertEquals(List.of(), addresses("{\"metadata\":{\"name\":\"unscheduled\",\"uid\":\"1\"}}"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"localhost", "cafe", "1.2.3", "1.2.3.256", "01.2.3.4", ":::", "::1%lo", "[::1]"})
  @DisplayName("The entire pod list is rejected if any pod's address is not an IP literal")
  void malformedAddress(String ip) {
    assertThrows(ProtocolException.class, () -> addresses(POD, pod("b", ip)));
  }

  @Test
  @DisplayName(
      "The entire pod list is rejected if any pod's name or UID is empty, malformed or too long")
  void malformedNames() {
    for (String value : List.of("\"a\"", "\"uid-a\"", "\"node-1\"", "\"app\"")) {
      for (String bad : List.of("", "a\\nb", "a b", "a".repeat(254))) {
        String pod = POD.replace(":" + value, ":\"" + bad + "\"");
        assertThrows(ProtocolException.class, () -> addresses(pod), pod);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{}",
        "[]",
        "{\"kind\":\"Status\",\"items\":[]}",
        "{\"items\":[]}",
        "{\"kind\":\"PodList\"}",
        "{\"kind\":\"PodList\",\"items\":null}",
        "{\"kind\":\"PodList\",\"items\":[{}]}",
        "{\"kind\":\"PodList\",\"items\":[]}{}"
      })
  @DisplayName("An API server response that is not a valid pod list is rejected")
  void otherReply(String body) {
    assertThrows(ProtocolException.class, () -> new PodList(7400).readPage(stream(body)));
  }

  @Test
  @DisplayName("A pod list is refused if its pages contain more than 1,000 pods in total")
  void podLimit() throws IOException {
    PodList list = new PodList(7400);
    list.readPage(stream(page("next", String.join(",", Collections.nCopies(1_000, POD)))));
    assertEquals(1_000, list.pods().size());
    assertExceeds("1000 pods", () -> list.readPage(stream(page("", POD))));
  }

  @Test
  @DisplayName("A pod list is refused if it has more than 50 pages")
  void pageLimit() throws IOException {
    PodList list = new PodList(7400);
    for (int i = 1; i < PodList.MAX_PAGES; i++) {
      assertEquals("next", list.readPage(stream(page("next"))));
    }
    assertExceeds("50 pages", () -> list.readPage(stream(page("next"))));
  }

  @Test
  @Tag("thorough")
  @DisplayName("A pod list is refused if its pages total more than 64 MiB")
  void byteLimit() throws IOException {
    String page = page("next", POD.replace("owner\"", "x".repeat(2 << 20) + "\""));
    PodList list = new PodList(7400);
    for (int i = 0; i < 31; i++) {
      list.readPage(stream(page));
    }
    assertExceeds("64 MiB", () -> list.readPage(stream(page)));
  }

  @Test
  @DisplayName(
      "A pod list is refused if a pod has more than 256 containers or more than 8 addresses")
  void podParts() {
    String names = repeat("{\"name\":\"c%d\"},", PodItem.MAX_CONTAINERS);
    String ips = repeat("{\"ip\":\"10.1.0.%d\"},", PodItem.MAX_ADDRESSES);
    assertExceeds("256 containers", () -> addresses(POD.replace("ners\":[", "ners\":[" + names)));
    assertExceeds("8 addresses", () -> addresses(POD.replace("IPs\":[", "IPs\":[" + ips)));
  }

  private static String repeat(String format, int count) {
    return IntStream.range(0, count).mapToObj(i -> format.formatted(i)).collect(joining());
  }

  private static void assertExceeds(String limit, Executable call) {
    String message = assertThrows(IOException.class, call).getMessage();
    assertTrue(message.contains("more than " + limit), message);
  }

  private static List<String> addresses(String... pods) throws IOException {
    PodList list = new PodList(7400);
    assertEquals("", list.readPage(stream(page("", pods))));
    return list.pods().stream().map(Pod::address).toList();
  }
}
