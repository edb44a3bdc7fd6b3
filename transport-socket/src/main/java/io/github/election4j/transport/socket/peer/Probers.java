/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.peer;

import io.github.election4j.transport.socket.io.EventLoop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Chooses, for each address that refuses, the one connector of a port that keeps trying it. The
 * others wait for its success, so a dead process costs one attempt per back-off, not one per
 * election. Changed on the event loop; any thread may read.
 */
public final class Probers {

  /** A connector, which may probe its address or wait for another. */
  public interface Candidate {

    /** Connects when the back-off has passed, and becomes the prober if there is none. */
    void keepConnected();

    /** The address accepts connections again: resets the back-off and reconnects. */
    void reconnectNow();
  }

  private final EventLoop loop;
  private final Function<String, List<? extends Candidate>> candidatesAt;
  private final Map<String, Candidate> byAddress = new ConcurrentHashMap<>();

  /** {@code candidatesAt} finds the connectors of all members at the port for an address. */
  public Probers(EventLoop loop, Function<String, List<? extends Candidate>> candidatesAt) {
    this.loop = loop;
    this.candidatesAt = candidatesAt;
  }

  public Optional<Candidate> proberOf(String address) {
    return Optional.ofNullable(byAddress.get(address));
  }

  boolean isProber(String address, Candidate candidate) {
    return candidate.equals(byAddress.get(address));
  }

  /** Makes the candidate the prober, unless the address has one. */
  void offer(String address, Candidate candidate) {
    byAddress.putIfAbsent(address, candidate);
  }

  /** The address no longer refuses. Each connector gets its own task, so that beats can pass. */
  void onReachable(String address) {
    if (byAddress.remove(address) != null) {
      for (Candidate waiting : candidatesAt.apply(address)) {
        loop.execute(waiting::reconnectNow);
      }
    }
  }

  /** If the candidate is the prober, lets one of those that wait take over. */
  void withdraw(String address, Candidate candidate) {
    if (byAddress.remove(address, candidate)) {
      for (Candidate waiting : candidatesAt.apply(address)) {
        waiting.keepConnected();
        if (byAddress.containsKey(address)) {
          return;
        }
      }
    }
  }
}
