/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas;

import java.util.List;
import java.util.stream.Collectors;

/** The words for listed addresses that do not answer. */
final class Silences {

  /** The most addresses in one message. */
  private static final int MAX_NAMED = 10;

  private Silences() {}

  /** Each address with its reason. */
  static String describe(List<Address> silent, long nowNanos) {
    String named =
        silent.stream()
            .limit(MAX_NAMED)
            .map(
                each ->
                    "%s (%s)"
                        .formatted(
                            each.member.address(), each.silence(nowNanos).orElse("no reply")))
            .collect(Collectors.joining(", "));
    return silent.size() > MAX_NAMED
        ? "%s and %d more".formatted(named, silent.size() - MAX_NAMED)
        : named;
  }

  /** What an operator can do, as sentences. */
  static String wayOut(ReplicaSettings settings) {
    return switch (settings.source()) {
      case FIXED_LIST ->
          "Start a replica there, or stop all replicas and start them with a list without that"
              + " address.";
      case DNS_NAME ->
          "Start a replica there, or delete its pod or container, by force only if its machine is off. An address counts for %d s after the name has dropped it."
              .formatted(settings.leaseWaitSeconds());
      case PODS ->
          "Start a replica there, or delete that pod, by force only if its node is off. A pod that"
              + " runs no replica must not match the selector.";
      case SUPPLIER ->
          "Start a replica there, or let the supplier drop the address once its process has certainly ended. It counts for %d s after that."
              .formatted(settings.leaseWaitSeconds());
    };
  }
}
