/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import io.github.election4j.Member;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.simulation.bytes.network.NameService;
import io.github.election4j.simulation.bytes.network.Network;
import io.github.election4j.simulation.bytes.network.TransportPlatform;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.transport.socket.wiring.SocketProvider;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.RequestHeader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A process that says hello under an id of its own, and then sends a leader's release to a
 * follower. If the follower believed it, it would be active within that leader's lease.
 */
final class Impostor implements ReplyReceiver {

  private final RunContext run;
  private final Member self;
  private final SocketProvider provider;
  private final Map<String, NonBlockingTransport> transports = new HashMap<>();

  Impostor(RunContext run, Network network, NameService names, int host) {
    this.run = run;
    self = Member.of("impostor", NameService.aliasesOf(host).getFirst());
    SimulatedProcess process = new SimulatedProcess(run, new NodeClock(0, NodeClock.TRUE_RATE));
    provider = new TransportPlatform(run, network, names, process, host).newProvider();
  }

  /** {@code heartbeat} is the header of a real heartbeat, as every follower knows it. */
  void forgeRelease(String group, RequestHeader heartbeat, Member follower) {
    PeerRequest.Release release =
        new PeerRequest.Release(heartbeat.sender().id(), heartbeat.term());
    transports
        .computeIfAbsent(group, this::open)
        .send(
            follower,
            new PeerRequest.TimeoutNow(heartbeat, release, Optional.empty()),
            Duration.ofSeconds(1),
            this);
  }

  private NonBlockingTransport open(String group) {
    try {
      return provider.open(new TransportContext(group, self, 1));
    } catch (IOException notBound) {
      throw new UncheckedIOException(notBound);
    }
  }

  @Override
  public void replied(Reply reply) {
    run.trace().add(self.id(), reply);
  }

  @Override
  public void failed(IOException reason) {
    run.trace().add(self.id(), reason);
  }
}
