/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.records;

/** A request for another member. The caller sends it, and reports the result to its receiver. */
public record RecordCall(String peer, RecordMessage request, Receiver receiver) {

  /** Exactly one of these methods must be called. */
  public interface Receiver {

    void onReply(RecordMessage reply, long nowNanos);

    void onFailure(long nowNanos);

    /** The peer is a <em>legacy</em> member: its release or its transport has no envelopes. */
    void onUnsupported();
  }
}
