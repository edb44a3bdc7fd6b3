/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.kubernetes;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.ProtocolException;
import java.net.UnknownHostException;
import java.util.regex.Pattern;

/** Checks the values that go from a token or a reply into requests, logs and suggested commands. */
final class Syntax {

  /** The characters and the length of a DNS subdomain, as Kubernetes requires them of names. */
  private static final Pattern NAME = Pattern.compile("[a-z0-9][a-z0-9.-]{0,252}");

  /** A UID is a UUID today, but the API promises only a string. In a report, a dot would end it. */
  private static final Pattern UID = Pattern.compile("[\\w:-]{1,64}");

  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
  private static final Pattern IPV6 = Pattern.compile("(?=.*:)[\\p{XDigit}:.]{2,45}");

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
    if (IPV4.matcher(ip).matches()) {
      return ip;
    }
    String malformed = "the pod's IP address is malformed";
    if (!IPV6.matcher(ip).matches()) {
      throw new ProtocolException(malformed);
    }
    try {
      // InetAddress takes a text in brackets as a literal, or refuses it.
      InetAddress address = InetAddress.getByName("[" + ip + "]");
      String host = address.getHostAddress();
      return address instanceof Inet6Address ? "[" + host + "]" : host;
    } catch (UnknownHostException e) {
      throw new ProtocolException(malformed);
    }
  }
}
