/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Election;
import io.github.election4j.spi.ElectionObserver;
import io.github.election4j.spi.ElectionObserverProvider;
import io.github.election4j.spi.Observation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** An observer that keeps what it is told, and its provider. */
public final class Observed implements ElectionObserver, ElectionObserverProvider {

  private final List<Observation> observations = new CopyOnWriteArrayList<>();
  private volatile Optional<Election> election = Optional.empty();
  private volatile boolean closed;

  @Override
  public ElectionObserver observe(Election observed) {
    election = Optional.of(observed);
    return this;
  }

  @Override
  public void observe(Instant at, Observation observation) {
    observations.add(observation);
  }

  @Override
  public void close() {
    closed = true;
  }

  public Optional<Election> election() {
    return election;
  }

  public boolean isClosed() {
    return closed;
  }

  public List<Observation> observations() {
    return List.copyOf(observations);
  }

  public <O extends Observation> List<O> observations(Class<O> kind) {
    return observations.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  @Override
  public String toString() {
    return observations.toString();
  }
}
