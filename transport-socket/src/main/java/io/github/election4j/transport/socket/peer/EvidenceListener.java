/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.peer;

import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.RequestHandler;

/** Receives what the failure detectors of one member conclude, on the event loop. */
public interface EvidenceListener {

  /** As {@link RequestHandler#suspect}. */
  void suspect(String memberId, Evidence evidence);

  /** As {@link RequestHandler#refused}. */
  void refused(String memberId, long incarnation);

  /** As {@link RequestHandler#acquit}. */
  void acquit(String memberId);
}
