/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import java.io.IOException;
import java.util.Map;

/**
 * The address of the API server, as the kubelet tells it to each container.
 *
 * @param host an IP address, without brackets; some providers put a DNS name there
 */
record ServerAddress(String host, int port) {

  private static final String HOST = "KUBERNETES_SERVICE_HOST";
  private static final String PORT = "KUBERNETES_SERVICE_PORT";

  static ServerAddress from(Map<String, String> environment) throws IOException {
    String host = variable(environment, HOST);
    String port = variable(environment, PORT);
    if (!host.matches("[\\w.:-]{1,254}")) {
      throw new IOException(
          "the variable " + HOST + " must be an IP address without brackets, or a host name");
    }
    if (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65_535) {
      throw new IOException("the variable " + PORT + " must be a number from 1 to 65535");
    }
    return new ServerAddress(host, Integer.parseInt(port));
  }

  private static String variable(Map<String, String> environment, String name) throws IOException {
    String value = environment.getOrDefault(name, "").strip();
    if (value.isEmpty()) {
      throw new IOException(
          ("the variable " + name + " is not set, so this process seems to run outside of a pod.")
              + " Run it in a pod and pass the pod's environment on to it, or list the replicas by"
              + " a DNS name or by their addresses");
    }
    return value;
  }

  /** Returns the value of the header {@code Host}. */
  String authority() {
    return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
  }
}
