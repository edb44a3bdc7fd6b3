/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import io.github.election4j.internal.address.HostPort;
import java.net.ProtocolException;
import java.util.regex.Pattern;

/** Checks the values that go from a token or a reply into requests, logs and suggested commands. */
final class Syntax {

  /** The characters and the length of a DNS subdomain, as Kubernetes requires them of names. */
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");

  /** A UID is a UUID today, but the API promises only a string. In a report, a dot would end it. */
  private static final Pattern UID = Pattern.compile("[\\w:-]{1,64}");

  private static final int MAX_IP_LENGTH = 45;

  private Syntax() {}

  static String name(String text, String what) throws ProtocolException {
    if (!NAME.matcher(text).matches()) {
      throw new ProtocolException(what + " is missing or malformed");
    }
    return text;
  }

  static String uid(String text) throws ProtocolException {
    if (!UID.matcher(text).matches()) {
      throw new ProtocolException("the pod's UID is missing or malformed");
    }
    return text;
  }

  /** Returns an IP address as the host of {@code HOST:PORT}. Never asks DNS. */
  static String host(String ip) throws ProtocolException {
    boolean isBare = ip.length() <= MAX_IP_LENGTH && !ip.contains("[") && !ip.contains("%");
    return HostPort.of(ip, "")
        .ip()
        // The API server writes no leading zeros, which some programs read as octal.
        .filter(address -> isBare && (ip.contains(":") || address.toString().equals(ip)))
        .map(address -> HostPort.of(address.toString(), "").host())
        .orElseThrow(() -> new ProtocolException("the pod's IP address is malformed"));
  }
}
