/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

import io.github.election4j.wire.Envelope;

/**
 * All kinds of {@link Envelope}, with their codes on the wire. A new feature takes a new code,
 * which earlier versions refuse. {@code GroupDriver.exchange} chooses who answers each kind.
 */
public enum EnvelopeKind {
  /** Stands for every code that this version lacks, and is never sent. */
  UNKNOWN(0),

  // RecordCodec specifies the bodies of these kinds.
  READ(1),
  SOME_RECORDS(2),
  LAST_RECORDS(3),
  APPEND(4),
  APPENDED(5),
  NOT_FOLLOWING(6),
  PROBE(7),

  // InMemoryTransport answers this question for a stopped member. It cannot see the core, so it has
  // copies of these two codes, and of the byte with which RunningJobsCodec marks a complete list.
  RUNNING_JOBS_QUESTION(8),
  RUNNING_JOBS_ANSWER(9),

  SERVICE_ADDRESS_QUESTION(10),
  SERVICE_ADDRESS_ANSWER(11);

  private final int code;

  EnvelopeKind(int code) {
    this.code = code;
  }

  public static EnvelopeKind of(Envelope envelope) {
    for (EnvelopeKind kind : values()) {
      if (kind.code == envelope.kind()) {
        return kind;
      }
    }
    return UNKNOWN;
  }

  public Envelope newEnvelope(String sender, byte[] body) {
    return new Envelope(sender, code, body);
  }
}
