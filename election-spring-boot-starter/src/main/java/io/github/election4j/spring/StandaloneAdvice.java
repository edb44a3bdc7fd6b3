/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import io.github.election4j.internal.adapter.HostedMember;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides whether a message advises {@code election.standalone}. Safety: in a deployment that
 * setting makes every copy lead, so it is advised only if every listed address is on this machine,
 * and no other replica has ever answered.
 */
final class StandaloneAdvice {
  private static final String TEXT =
      "To run a single copy, on a laptop or in tests, set election.standalone=true.";

  /**
   * An address whose host needs no name service, which could block or give another answer later.
   */
  private static final Pattern LITERAL = Pattern.compile("(localhost|[\\d.]+|\\[.+]):\\d+");

  private StandaloneAdvice() {}

  /** {@code replicas} is the value of {@code election.replicas}, or empty. */
  static Election addTo(Election election, String replicas) {
    if (election instanceof HostedMember member
        && Stream.of(replicas.strip().split("[,\\s]+")).allMatch(StandaloneAdvice::isLocal)) {
      member.setAdviceIfAlone(TEXT);
    }
    return election;
  }

  private static boolean isLocal(String address) {
    Matcher literal = LITERAL.matcher(address);
    try {
      return literal.matches()
          && (literal.group(1).equals("localhost")
              || isLocal(InetAddress.ofLiteral(literal.group(1))));
    } catch (IOException | IllegalArgumentException unknown) {
      return false;
    }
  }

  private static boolean isLocal(InetAddress host) throws IOException {
    return host.isLoopbackAddress() || NetworkInterface.getByInetAddress(host) != null;
  }
}
