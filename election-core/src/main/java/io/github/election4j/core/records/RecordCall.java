/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.records;

/**
 * A request for another member. The caller sends the request to {@code peer}, and reports the
 * result to {@code receiver}.
 */
public record RecordCall(String peer, RecordMessage request, Receiver receiver) {

  /** Receives the result of a call. Exactly one of these methods must be called. */
  public interface Receiver {

    void onReply(RecordMessage reply, long nowNanos);

    void onFailure(long nowNanos);
  }
}
