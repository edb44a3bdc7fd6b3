/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The words for listed addresses that do not answer. */
final class Silences {

  /** The most addresses in one message. */
  private static final int MAX_NAMED = 10;

  private Silences() {}

  /** Explains a wait for the {@code silent} ones of {@code total} replicas. */
  static Explanation waitingFor(
      List<Address> silent, int total, ReplicaSettings settings, long nowNanos) {
    return new Explanation(
        "Waiting for %d of %d replicas to start: %s."
            .formatted(silent.size(), total, join(silent, each -> each.member.address())),
        "No reply from %s. If this lasts, %s"
            .formatted(describe(silent, nowNanos), wayOut(settings)));
  }

  /** Each address with its reason. */
  private static String describe(List<Address> silent, long nowNanos) {
    return join(
        silent,
        each ->
            "%s (%s)".formatted(each.member.address(), each.silence(nowNanos).orElse("no reply")));
  }

  private static String join(List<Address> silent, Function<Address, String> text) {
    String named = silent.stream().limit(MAX_NAMED).map(text).collect(Collectors.joining(", "));
    return silent.size() > MAX_NAMED
        ? "%s and %d more".formatted(named, silent.size() - MAX_NAMED)
        : named;
  }

  /** What an operator can do, as the end of a sentence. */
  private static String wayOut(ReplicaSettings settings) {
    return switch (settings.source()) {
      case FIXED_LIST ->
          "start a replica there, or stop all replicas and start them with a list without that"
              + " address.";
      case DNS_NAME ->
          "start a replica there, or delete its pod or container, by force only if its machine is off. An address counts for %d s after the name has dropped it."
              .formatted(settings.leaseWaitSeconds());
      case PODS ->
          "start a replica there, or delete that pod, by force only if its node is off. A pod that"
              + " runs no replica must not match the selector.";
      case SUPPLIER ->
          "start a replica there, or let the supplier drop the address once its process has certainly ended. It counts for %d s after that."
              .formatted(settings.leaseWaitSeconds());
    };
  }
}
