/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import io.github.election4j.spi.PodSource.Pod;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** One item of a list, reduced to what tells whether a replica may take part in it, and where. */
final class PodItem {

  static final int MAX_CONTAINERS = 256;

  /** Kubernetes allows one address of each family. */
  static final int MAX_ADDRESSES = 8;

  private Metadata metadata = Metadata.ABSENT;
  private String node = "";
  private String phase = "";
  private final Set<String> hosts = new LinkedHashSet<>();
  private final Set<String> containers = new HashSet<>();
  private final Set<String> createdContainers = new HashSet<>();

  private PodItem() {}

  static PodItem read(JsonReader json) throws IOException {
    PodItem pod = new PodItem();
    for (json.beginObject(); json.hasNext(); ) {
      switch (json.nextName()) {
        case "metadata" -> pod.metadata = Metadata.read(json);
        case "spec" -> pod.readSpec(json);
        case "status" -> pod.readStatus(json);
        default -> json.skipValue();
      }
    }
    return pod;
  }

  /** Returns an entry for each address, or none if no replica takes part in this pod. */
  List<Pod> addresses(int port) throws ProtocolException {
    String uid = Syntax.uid(metadata.uid());
    String name = Syntax.name(metadata.name(), "the pod's name");
    List<Pod> entries = new ArrayList<>();
    if (mayHoldParticipant()) {
      for (String host : hosts) {
        entries.add(new Pod(uid, name, Syntax.name(node, "the node's name"), host + ":" + port));
      }
    }
    return entries;
  }

  /**
   * Safety: a replica takes part only after a list has shown its own pod, so a pod that has never
   * passed this test holds no participant, however late its status is. The test must therefore stay
   * true while a process can run. It does not ask whether a container runs or is ready now: the
   * status may still say {@code CrashLoopBackOff} after a restart. A terminating pod passes too.
   *
   * <p>All containers must have been created, because the list does not tell which is the
   * replica's. So a pod whose image was never pulled is skipped, even if its sidecar runs.
   */
  private boolean mayHoldParticipant() {
    boolean finished = phase.equals("Succeeded") || phase.equals("Failed");
    return !finished && createdContainers.containsAll(containers);
  }

  private void readSpec(JsonReader json) throws IOException {
    for (json.beginObject(); json.hasNext(); ) {
      switch (json.nextName()) {
        case "nodeName" -> node = json.nextString();
        case "containers" -> {
          for (json.beginArray(); json.hasNext(); ) {
            addContainer(containers, json.nextStringField("name"));
          }
        }
        default -> json.skipValue();
      }
    }
  }

  private void readStatus(JsonReader json) throws IOException {
    for (json.beginObject(); json.hasNext(); ) {
      switch (json.nextName()) {
        case "phase" -> phase = json.nextString();
        case "podIP" -> addHost(json.nextString());
        case "podIPs" -> {
          for (json.beginArray(); json.hasNext(); ) {
            addHost(json.nextStringField("ip"));
          }
        }
        case "containerStatuses" -> {
          for (json.beginArray(); json.hasNext(); ) {
            readContainerStatus(json);
          }
        }
        default -> json.skipValue();
      }
    }
  }

  private void readContainerStatus(JsonReader json) throws IOException {
    String name = "";
    boolean created = false;
    for (json.beginObject(); json.hasNext(); ) {
      switch (json.nextName()) {
        case "name" -> name = json.nextString();
        case "state", "lastState" -> created |= readHasRun(json);
        case "restartCount" -> created |= !json.nextLiteral().equals("0");
        // While the runtime reports a container's state as unknown, the kubelet can show it as
        // waiting, without a lastState or a restart, though it may run. Only its ID remains.
        case "containerID" -> created |= !json.nextString().isEmpty();
        default -> json.skipValue();
      }
    }
    if (created) {
      addContainer(createdContainers, name);
    }
  }

  /** Reads a {@code ContainerState}. An empty one stands for a missing {@code lastState}. */
  private static boolean readHasRun(JsonReader json) throws IOException {
    boolean hasRun = false;
    for (json.beginObject(); json.hasNext(); ) {
      String state = json.nextName();
      hasRun |= state.equals("running") || state.equals("terminated");
      json.skipValue();
    }
    return hasRun;
  }

  private static void addContainer(Set<String> names, String name) throws ProtocolException {
    names.add(Syntax.name(name, "a container's name"));
    if (names.size() > MAX_CONTAINERS) {
      throw new ProtocolException("a pod has more than " + MAX_CONTAINERS + " containers");
    }
  }

  private void addHost(String ip) throws ProtocolException {
    if (!ip.isEmpty()) {
      hosts.add(Syntax.host(ip));
    }
    if (hosts.size() > MAX_ADDRESSES) {
      throw new ProtocolException("a pod has more than " + MAX_ADDRESSES + " addresses");
    }
  }
}
