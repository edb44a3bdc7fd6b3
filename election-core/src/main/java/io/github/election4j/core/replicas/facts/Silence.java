/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

import java.util.List;
import java.util.stream.Stream;

/** An address that does not answer, and why the latest call to it has failed. */
public record Silence(String address, String reason) {
  /** The only reason that a replica which has not started yet always explains. */
  public static final String NOTHING_LISTENS = "connection refused";

  /** Those of some addresses that are silent now. */
  public static List<Silence> among(Stream<Contact> contacts, long nowNanos) {
    return contacts
        .flatMap(
            each -> each.silence(nowNanos).map(why -> new Silence(each.address(), why)).stream())
        .toList();
  }
}
