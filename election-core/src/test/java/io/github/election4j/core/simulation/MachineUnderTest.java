/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import io.github.election4j.core.machine.Confirmations;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.VoteRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;

/** The real machine, or one with a deliberate fault, whose class loader needs this public. */
public interface MachineUnderTest {

  List<Effect> step(Input input, long nowNanos);

  NodeView view();

  Sender sender();

  boolean countsConfirmations(String peer, PeerRequest request);

  boolean endsRepeatedReply(Input input);

  /** {@link io.github.election4j.core.machine.LeaseRenewal} with this machine's settings. */
  NodeView renew(NodeView view, Confirmations confirmations, long nowNanos);

  /** The same machine; each input and its effects pass through a function of a test's. */
  default MachineUnderTest through(BiFunction<Input, List<Effect>, List<Effect>> filter) {
    MachineUnderTest machine = this;
    return new MachineUnderTest() {
      @Override
      public List<Effect> step(Input input, long nowNanos) {
        return filter.apply(input, machine.step(input, nowNanos));
      }

      @Override
      public NodeView view() {
        return machine.view();
      }

      @Override
      public Sender sender() {
        return machine.sender();
      }

      @Override
      public boolean countsConfirmations(String peer, PeerRequest request) {
        return machine.countsConfirmations(peer, request);
      }

      @Override
      public boolean endsRepeatedReply(Input input) {
        return machine.endsRepeatedReply(input);
      }

      @Override
      public NodeView renew(NodeView view, Confirmations confirmations, long nowNanos) {
        return machine.renew(view, confirmations, nowNanos);
      }
    };
  }

  @FunctionalInterface
  interface Factory {

    MachineUnderTest create(
        NodeIdentity identity,
        MachineSettings settings,
        Optional<VoteRecord> loaded,
        Configuration founders,
        RandomGenerator random);
  }
}
