/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.explain;

import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.replicas.facts.Times;

/**
 * The remedies that depend on the kind of list.
 *
 * @param forSilence what to do about a listed address that does not answer; ends a sentence
 * @param forLongWait how to shorten the bootstrap wait
 */
record ListWording(String forSilence, String forLongWait) {

  private static final String LOWER_STALENESS =
      "To shorten the wait, lower replica-staleness to the longest time by which the replica list"
          + " can lag.";

  static ListWording of(ReplicaSettings settings) {
    long leaseSeconds = Math.ceilDiv(settings.times().leaseWaitNanos(), Times.SECOND);
    return switch (settings.source()) {
      case FIXED_LIST ->
          new ListWording(
              "or start a replica at that address. Only if its process has certainly ended, stop"
                  + " all replicas and start them without that address. That loses the job records,"
                  + " so atLeastOnceWithin then repeats a finished run.",
              LOWER_STALENESS);
      case DNS_NAME ->
          new ListWording(
              "start a replica at that address, or delete its pod or container (force the deletion only if its machine is off). Replicas still wait for an address for %d s after it has left the DNS name."
                  .formatted(leaseSeconds),
              "To avoid the wait, use a replica list that cannot lag: kubernetes:SELECTOR:PORT, or"
                  + " fixed addresses. With Docker Compose on one engine, set replica-staleness to"
                  + " 2s, and start the JVM with -Dsun.net.inetaddr.ttl=1.");
      case PODS ->
          new ListWording(
              "start a replica at that address, or delete that pod (force the deletion only if its"
                  + " node is off). The selector must match only pods that run a replica.",
              LOWER_STALENESS);
      case SUPPLIER ->
          new ListWording(
              "start a replica at that address, or make the supplier omit the address once its process has definitely ended. Replicas still wait for the address for %d s after that."
                  .formatted(leaseSeconds),
              LOWER_STALENESS);
    };
  }
}
