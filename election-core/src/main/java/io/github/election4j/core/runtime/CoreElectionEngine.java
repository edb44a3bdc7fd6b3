/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.Recovered;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.machine.Recovery;
import io.github.election4j.core.store.FileVoteStore;
import io.github.election4j.core.store.NonBlockingVoteStore;
import io.github.election4j.spi.ElectionEngine;
import io.github.election4j.spi.ElectionPlan;
import io.github.election4j.spi.ElectionPlan.Storage;
import io.github.election4j.spi.RecoveryPlan;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.VoteRecord;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Starts members: opens their store and transport, and closes them if the start fails. Recovers
 * those that have lost their majority.
 */
public final class CoreElectionEngine implements ElectionEngine {

  private static final long HIGHEST_DRAWN_INCARNATION = 1L << 40;

  /** Where Linux and other systems like it have the numbers that the JDK's own generator reads. */
  private static final Path RANDOM = Path.of("/dev/urandom");

  /** Drawn together, so that a thousand elections do not each open that file. */
  private static final Queue<Long> SECRETS = new ConcurrentLinkedQueue<>();

  private static final int SECRETS_AT_ONCE = 64;

  /** Each further election of a process yields so much later. */
  private static final Duration YIELD_STEP = Duration.ofMillis(3);

  private final Supplier<Host> hosts;

  /** Made by {@code ServiceLoader}. All elections that it starts share the host of this process. */
  public CoreElectionEngine() {
    this(Host::join);
  }

  /** Takes hosts that count each election as a user. */
  CoreElectionEngine(Supplier<Host> hosts) {
    this.hosts = hosts;
  }

  @Override
  public Election start(ElectionPlan plan) throws ElectionException {
    return start(plan, Duration.ZERO);
  }

  @Override
  public Election start(ElectionPlan plan, Duration yieldAfter) throws ElectionException {
    Deque<Runnable> opened = new ArrayDeque<>();
    try {
      NonBlockingVoteStore store =
          open(plan, "its vote store cannot be opened", () -> openStore(plan));
      opened.push(store::close);
      ElectionMachine machine =
          machine(plan, yieldAfter, open(plan, "its vote record cannot be read", store::load));
      TransportContext context =
          new TransportContext(
              plan.settings().group(), plan.self(), machine.sender().incarnation());
      Transport transport =
          open(plan, "its address cannot be taken", () -> plan.seams().transport().open(context));
      opened.push(transport::close);
      GroupDriver driver =
          new GroupDriver(
              hosts.get(), machine, store, transport, plan.settings(), plan.users(), Clock.SYSTEM);
      DefaultElection node = new DefaultElection(driver, plan.seams().transport()::addressFault);
      opened.push(node::close);
      begin(plan, driver, node);
      return node;
    } catch (Throwable fault) {
      opened.forEach(Runnable::run);
      throw fault;
    }
  }

  private static void begin(ElectionPlan plan, GroupDriver driver, DefaultElection node) {
    Optional<String> otherMembers =
        OperatorMessages.givenMembers(plan, driver.views.current().cluster().configuration());
    if (plan.settings().handOver().onShutdown()) {
      // Before it takes part: it may lead before its start returns.
      node.closeOnShutdown();
    }
    // They see the member from its first event on.
    driver.subscribers.startObservers(plan.users().observers(), node);
    driver.start();
    Optional<String> failure = driver.views.current().cluster().failure();
    if (failure.isPresent()) {
      throw new ElectionException(
          "member '%s' cannot start: %s".formatted(driver.self, failure.get()));
    }
    otherMembers.ifPresent(driver::warn);
    driver.transport.serve(new Requests(driver, node));
    plan.users().expected().ifPresent(expected -> Discovery.found(driver, plan, expected));
    Rehearsal.prepare(driver, plan);
  }

  private interface Opener<T> {

    T open() throws IOException;
  }

  private static <T> T open(ElectionPlan plan, String fault, Opener<T> opener) {
    try {
      return opener.open();
    } catch (IOException failed) {
      throw new ElectionException(
          "member '%s' cannot start, %s: %s"
              .formatted(plan.self().id(), fault, failed.getMessage()),
          failed);
    }
  }

  private static NonBlockingVoteStore openStore(ElectionPlan plan) throws IOException {
    String group = plan.settings().group();
    String self = plan.self().id();
    return switch (plan.seams().storage()) {
      case Storage.Volatile ignored -> new NonBlockingVoteStore.Volatile();
      case Storage.Custom custom ->
          new NonBlockingVoteStore.Blocking(() -> custom.provider().open(group, self));
      case Storage.Directory where -> FileVoteStore.open(where.directory(), group, self);
    };
  }

  private static ElectionMachine machine(
      ElectionPlan plan, Duration yieldAfter, Optional<VoteRecord> loaded) {
    return new ElectionMachine(
        loaded.isPresent()
            ? new NodeIdentity(plan.self(), 1, ConfigurationMember.UNKNOWN_IDENTITY)
            : newIdentity(plan),
        MachineSettings.of(beatingEarly(plan.settings()), staggered(yieldAfter, Host.elections())),
        loaded,
        Configurations.founding(plan.founders()),
        // Before JDK 23 the default generator is in a module that small images lack.
        new SplittableRandom());
  }

  /** Hundreds of hand-overs to a process that has returned would be too much for it at once. */
  static Duration staggered(Duration yieldAfter, int earlierElections) {
    return yieldAfter.isZero()
        ? yieldAfter
        : yieldAfter.plus(YIELD_STEP.multipliedBy(earlierElections));
  }

  /**
   * Leaves time to wait for the heartbeats of other elections, see {@link
   * ElectionTimer#alignToBeat}.
   */
  private static ElectionSettings beatingEarly(ElectionSettings settings) {
    ElectionSettings.Timing timing = settings.timing();
    Duration interval = timing.heartbeatInterval();
    return settings.withTiming(
        new ElectionSettings.Timing(
            interval.minusNanos(interval.toNanos() / ElectionTimer.EARLY_DIVISOR),
            timing.minElectionTimeout(),
            timing.maxElectionTimeout(),
            timing.rpcTimeout()));
  }

  /**
   * What the member is known by if it has no record. A volatile member has none after each start:
   * its number is random, since a clock may have been set back. If that is lower than the last one,
   * peers refuse it, and the member takes a higher one.
   */
  private static NodeIdentity newIdentity(ElectionPlan plan) {
    return plan.seams().storage() instanceof Storage.Volatile
        ? new NodeIdentity(
            plan.self(),
            1 + Math.floorMod(secret(), HIGHEST_DRAWN_INCARNATION - 1),
            ConfigurationMember.VOLATILE_IDENTITY)
        // Never one of the constants, which are small.
        : new NodeIdentity(plan.self(), 1, secret() | Long.MIN_VALUE);
  }

  /** A number that nobody can guess. To load the JDK's generator takes 18 ms of a first start. */
  private static long secret() {
    Long drawn = SECRETS.poll();
    if (drawn != null) {
      return drawn;
    }
    try (InputStream random = Files.newInputStream(RANDOM)) {
      ByteBuffer numbers = ByteBuffer.wrap(random.readNBytes(SECRETS_AT_ONCE * Long.BYTES));
      while (numbers.remaining() > Long.BYTES) {
        SECRETS.add(numbers.getLong());
      }
      return numbers.getLong();
    } catch (IOException | BufferUnderflowException noSuchFile) {
      return new SecureRandom().nextLong();
    }
  }

  // ---- recovery, in the state directory of a member that does not run

  @Override
  public Recovered recover(RecoveryPlan plan) throws ElectionException {
    return recover(
            plan,
            known -> {
              if (known.size() > 1) {
                throw new ElectionException(
                    "state directory '%s' has elections of %d groups, such as '%s'; expected the names of those to recover, or that all are meant"
                        .formatted(plan.directory(), known.size(), known.get(0)));
              }
              return known;
            })
        .get(0);
  }

  @Override
  public List<Recovered> recoverGroups(RecoveryPlan plan, Set<String> groups)
      throws ElectionException {
    return recover(
        plan,
        known -> {
          for (String group : groups) {
            if (!known.contains(group)) {
              throw new ElectionException(
                  "state directory '%s' has no election of group '%s'; expected one of its %d groups, such as '%s'"
                      .formatted(plan.directory(), group, known.size(), known.get(0)));
            }
          }
          return known.stream().filter(each -> groups.isEmpty() || groups.contains(each)).toList();
        });
  }

  private static List<Recovered> recover(RecoveryPlan plan, UnaryOperator<List<String>> choice) {
    List<Recovered> recovered = new ArrayList<>();
    try {
      FileVoteStore.change(
          plan.directory(),
          (member, records) -> {
            requireAmongMembers(member, plan);
            Map<String, VoteRecord> changed = new HashMap<>();
            for (String group : choice.apply(List.copyOf(records.keySet()))) {
              VoteRecord record = recovered(plan, requireNonNull(records.get(group)));
              changed.put(group, record);
              recovered.add(
                  new Recovered(
                      member,
                      group,
                      record.ballot().term(),
                      record.configuration().id().toString()));
            }
            return changed;
          });
      return recovered;
    } catch (IOException failed) {
      throw new ElectionException("nothing was recovered: " + failed.getMessage(), failed);
    }
  }

  private static VoteRecord recovered(RecoveryPlan plan, Optional<VoteRecord> found) {
    VoteRecord old =
        found.orElseThrow(
            () ->
                new ElectionException(
                    "state directory '%s' holds no vote record yet; start the member with its members instead"
                        .formatted(plan.directory())));
    long lease = plan.longestLease().toNanos();
    if (plan.era().isPresent()) {
      return Recovery.distrusting(old, plan.members(), lease, plan.era().getAsInt());
    }
    if (Recovery.eraAfter(old).isEmpty()) {
      throw new ElectionException(
          "nothing was recovered: the record in '%s' holds term %d, after which there is no era of terms left; expected a term that elections lead to; name the era to begin, later than any that the cluster really had: 1 if it was never recovered before"
              .formatted(plan.directory(), old.ballot().term()));
    }
    return Recovery.recovered(old, plan.members(), lease);
  }

  private static void requireAmongMembers(String owner, RecoveryPlan plan) {
    if (plan.members().stream().noneMatch(member -> member.id().equals(owner))) {
      throw new ElectionException(
          "state directory '%s' belongs to member '%s'; expected it among the members %s"
              .formatted(
                  plan.directory(), owner, plan.members().stream().map(Member::id).toList()));
    }
  }
}
