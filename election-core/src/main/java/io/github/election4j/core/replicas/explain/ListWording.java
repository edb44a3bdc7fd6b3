/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.explain;

import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Times;
import java.util.Optional;

/**
 * The remedies that depend on the kind of list.
 *
 * @param forSilence what to do about a listed address that does not answer; ends a sentence
 * @param forLongWait how to shorten the bootstrap wait
 * @param forSoleAddress a warning for a list with one address, if such a list may hide replicas
 */
record ListWording(String forSilence, String forLongWait, Optional<String> forSoleAddress) {

  private static final String LOWER_STALENESS =
      "To shorten the wait, lower replica-staleness to the longest lag of the list.";

  static ListWording of(ReplicaSettings settings) {
    long leaseSeconds = Math.ceilDiv(settings.times().leaseWaitNanos(), Times.SECOND);
    return switch (settings.source()) {
      case FIXED_LIST ->
          new ListWording(
              "start a replica there, or stop all replicas and start them with a list without that"
                  + " address.",
              LOWER_STALENESS,
              Optional.empty());
      case DNS_NAME ->
          new ListWording(
              "start a replica there, or delete its pod or container, by force only if its machine is off. An address counts for %d s after the name has dropped it."
                  .formatted(leaseSeconds),
              "To avoid the wait, use a list that cannot lag: kubernetes:SELECTOR:PORT, or fixed"
                  + " addresses. With Docker Compose on one engine, set replica-staleness to 2s,"
                  + " and start the JVM with -Dsun.net.inetaddr.ttl=1.",
              Optional.of(
                  "This is a cluster of one, because %s has no other address. If other replicas run, the name hides them, and each will lead. Set minimumFounders (--minimum-founders) to 2 unless one replica is intended."
                      .formatted(settings.listName())));
      case PODS ->
          new ListWording(
              "start a replica there, or delete that pod, by force only if its node is off. A pod"
                  + " that runs no replica must not match the selector.",
              LOWER_STALENESS,
              Optional.empty());
      case SUPPLIER ->
          new ListWording(
              "start a replica there, or let the supplier drop the address once its process has certainly ended. It counts for %d s after that."
                  .formatted(leaseSeconds),
              LOWER_STALENESS,
              Optional.empty());
    };
  }
}
