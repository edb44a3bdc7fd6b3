/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.Member;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.platform.Platform;
import io.github.election4j.core.replicas.ReplicaPolicy;
import io.github.election4j.internal.settings.OwnAddresses;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Moves a replica without a cluster to the address of this machine that its list names (design,
 * section 8 rule 1). Binding blocks, so it works on a worker, with one answer at a time.
 *
 * <p>A replica moves only if the user has not set its address, and never to a loopback address,
 * which every machine has. To the protocol, one process ends and another starts, so the replica's
 * uptime and its waits begin again. For that reason, a replica that had to guess among several
 * addresses takes part only once its list has included it.
 */
final class ReplicaMover {

  /**
   * The elections of a process move one after another, so that each finds the first one's choice.
   */
  private static final ReentrantLock MOVING = new ReentrantLock();

  private final Components parts;
  private final ReplicaDriver replica;
  private final TransportProvider provider;
  private final RequestHandler handler;
  private final Function<Member, ReplicaPolicy> policies;
  private final long stalenessNanos;

  /** Set while an answer is handled. It guards the fields below. */
  private final AtomicBoolean busy = new AtomicBoolean();

  /** Whether any answer has named the present address. */
  private boolean wasListed;

  /** Since when all answers have omitted the present address. */
  private OptionalLong omittedSinceNanos = OptionalLong.empty();

  /** The latest address that was in use even after this replica had released its own. */
  private Optional<Member> occupied = Optional.empty();

  /** {@code policies} makes the policy of a new process at an address. */
  ReplicaMover(
      DefaultElection election,
      ReplicaDriver replica,
      TransportProvider provider,
      Function<Member, ReplicaPolicy> policies,
      long stalenessNanos) {
    parts = election.parts();
    handler = new RequestRouter(election);
    this.replica = replica;
    this.provider = provider;
    this.policies = policies;
    this.stalenessNanos = stalenessNanos;
  }

  /** Takes the answer of a lookup. Does not block. */
  void onListed(List<Member> listed) {
    if (listed.isEmpty() || !busy.compareAndSet(false, true)) {
      return;
    }
    if (isOmitted(listed) && mayMove()) {
      parts.threads().executeBlocking("move", () -> moveOrFail(listed));
    } else {
      busy.set(false);
    }
  }

  /**
   * An address that was listed must be omitted for the staleness. Otherwise a replica would follow
   * each of two caches that disagree, and never finish its bootstrap wait.
   */
  private boolean isOmitted(List<Member> listed) {
    if (listed.stream().anyMatch(each -> each.id().equals(parts.self()))) {
      onNamed();
      return false;
    }
    long now = parts.platform().nanoTime();
    omittedSinceNanos = OptionalLong.of(omittedSinceNanos.orElse(now));
    return !wasListed || now - omittedSinceNanos.getAsLong() >= stalenessNanos;
  }

  private void onNamed() {
    wasListed = true;
    omittedSinceNanos = OptionalLong.empty();
  }

  /** Only saves work. The machine decides, in the step of {@link Input.Moved}. */
  private boolean mayMove() {
    return !parts.view().current().isEnded()
        && parts.view().current().cluster().configuration().members().isEmpty();
  }

  private void moveOrFail(List<Member> listed) {
    try {
      List<Member> targets = OwnAddresses.alternatives(parts.monitor().self(), listed);
      MOVING.lock();
      try {
        moveToOneOf(OwnAddresses.boundFirst(targets));
      } finally {
        MOVING.unlock();
      }
    } catch (IOException | RuntimeException | Error failure) {
      // A failed move may leave no open transport, so the member fails: no leader could reach it.
      parts.log().warning("The move to another address failed", failure);
      parts
          .driver()
          .submit(new Input.Failed("it could not move to its listed address: " + failure));
    } finally {
      busy.set(false);
    }
  }

  private void moveToOneOf(List<Member> targets) throws IOException {
    Member before = parts.monitor().self();
    for (Member target : targets) {
      NodeIdentity next = newIdentity(target);
      Optional<Transport> opened = tryOpen(next);
      if (opened.isPresent()) {
        if (endProcess(next)) {
          startProcess(opened.get());
          onMoved(before, target);
        } else {
          opened.get().close();
        }
        return;
      }
    }
    if (targets.size() == 1 && !occupied.equals(Optional.of(targets.getFirst()))) {
      moveWithinPort(before, targets.getFirst());
    }
  }

  /**
   * With the option {@code bind}, this replica's own transport occupies the port of every address.
   * If another process does, the attempt costs the bootstrap wait so far, so it is not repeated.
   */
  private void moveWithinPort(Member before, Member target) throws IOException {
    NodeIdentity next = newIdentity(target);
    if (!endProcess(next)) {
      return;
    }
    Optional<Transport> opened = tryOpen(next);
    if (opened.isPresent()) {
      startProcess(opened.get());
      onMoved(before, target);
      return;
    }
    occupied = Optional.of(target);
    NodeIdentity back = newIdentity(before);
    if (endProcess(back)) {
      startProcess(open(back));
    }
  }

  /** Gives the machine its next identity and frees the address, unless the machine refuses. */
  private boolean endProcess(NodeIdentity next) {
    CompletableFuture<Boolean> moved = replica.move(next, policies.apply(next.self()));
    CompletableFuture.anyOf(moved, parts.driver().ended()).join();
    if (!moved.getNow(false)) {
      return false;
    }
    parts.transport().release();
    return true;
  }

  private void startProcess(Transport opened) {
    parts.transport().replace(opened, handler);
    replica.start();
  }

  private void onMoved(Member before, Member now) {
    onNamed();
    occupied = Optional.empty();
    OwnAddresses.onBound(now);
    parts
        .log()
        .info(
            "moved",
            "This replica has moved from %s to %s, this machine's address in the replica list."
                .formatted(before.address(), now.address()));
  }

  private NodeIdentity newIdentity(Member self) {
    Platform platform = parts.platform();
    return NodeIdentity.ofReplica(self, platform.wallTime().toEpochMilli(), platform.nextSecret());
  }

  private Transport open(NodeIdentity identity) throws IOException {
    return provider.open(
        new TransportContext(parts.plan().group(), identity.self(), identity.incarnationHint()));
  }

  private Optional<Transport> tryOpen(NodeIdentity identity) {
    try {
      return Optional.of(open(identity));
    } catch (IOException unavailable) {
      if (occupied.equals(Optional.of(identity.self()))) {
        parts
            .log()
            .warning(
                "listed address unavailable",
                "This replica cannot move to %s, this machine's address in the replica list: %s"
                    .formatted(identity.self().address(), unavailable.getMessage()));
      }
      return Optional.empty();
    }
  }
}
