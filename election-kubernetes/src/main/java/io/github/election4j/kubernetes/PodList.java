/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import io.github.election4j.spi.PodSource.Pod;
import java.io.IOException;
import java.io.InputStream;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the pods of one list from its pages. A list that exceeds a limit, or has a pod that
 * cannot be read, fails as a whole: the pod that was left out might be the leader's.
 */
final class PodList {

  static final int MAX_PODS = 1_000;

  /** Two pages hold {@link #MAX_PODS}, but a server may return fewer pods than asked for. */
  static final int MAX_PAGES = 50;

  /** A pod with sidecars and its {@code managedFields} has some tens of KiB. */
  static final int MAX_MEBIBYTES = 64;

  private final int port;
  private final List<Pod> pods = new ArrayList<>();
  private long remainingBytes = (long) MAX_MEBIBYTES << 20;
  private int pages;
  private int items;

  PodList(int port) {
    this.port = port;
  }

  /** Reads a page, and returns the {@code continue} token of the next; empty after the last. */
  String readPage(InputStream body) throws IOException {
    JsonReader json = new JsonReader(body, remainingBytes);
    String next;
    try {
      next = readDocument(json);
    } catch (JsonReader.TooLargeException e) {
      throw exceeds(MAX_MEBIBYTES + " MiB");
    }
    remainingBytes -= json.bytesRead();
    if (++pages == MAX_PAGES && !next.isEmpty()) {
      throw exceeds(MAX_PAGES + " pages");
    }
    return next;
  }

  List<Pod> pods() {
    return List.copyOf(pods);
  }

  private String readDocument(JsonReader json) throws IOException {
    String kind = "";
    String next = "";
    boolean hasItems = false;
    for (json.beginObject(); json.hasNext(); ) {
      switch (json.nextName()) {
        case "kind" -> kind = json.nextString();
        case "metadata" -> next = json.nextStringField("continue");
        case "items" -> {
          readItems(json);
          hasItems = true;
        }
        default -> json.skipValue();
      }
    }
    json.endDocument();
    // Any other object, such as a proxy's, would pass as a list without pods.
    if (!kind.equals("PodList") || !hasItems) {
      throw new ProtocolException("it is no PodList with items");
    }
    return next;
  }

  private void readItems(JsonReader json) throws IOException {
    for (json.beginArray(); json.hasNext(); ) {
      if (++items > MAX_PODS) {
        throw exceeds(MAX_PODS + " pods");
      }
      pods.addAll(PodItem.read(json).addresses(port));
    }
  }

  private static IOException exceeds(String limit) {
    return new IOException(
        ("the list has more than " + limit + ".")
            + " Use a selector that matches only the replicas of this application");
  }
}
