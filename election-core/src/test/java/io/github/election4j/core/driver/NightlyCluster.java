/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Leadership;
import io.github.election4j.Member;
import io.github.election4j.Schedule;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.records.RecordFile;
import io.github.election4j.core.replicas.ReplicaPolicy;
import io.github.election4j.core.replicas.facts.Listing;
import io.github.election4j.core.replicas.facts.ReplicaSettings;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.OutgoingTransport;
import io.github.election4j.core.testkit.SimulatedPlatform;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.work.TaskLauncher;
import io.github.election4j.internal.engine.ReplicaList;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Speaker;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Processes in virtual time with the default settings, each of which is a member of every group.
 * The first process leads all groups. Unlike in a {@link VirtualCluster}, the groups of a process
 * share its {@link Environment}, calls time out, and the records of jobs are replicated.
 */
final class NightlyCluster {

  enum Kind {
    PERSISTENT,
    REPLICAS
  }

  private static final String NIGHTLY = "nightly";
  private static final Duration TICK = Duration.ofSeconds(20);
  private static final long LATENCY_NANOS = 5_000_000;
  private static final long FSYNC_NANOS = 5_000_000;

  private final Timeline timeline = new Timeline();
  private final TestPlan plan;
  private final List<Member> addresses;
  private final List<SimulatedPlatform> processes = new ArrayList<>();

  /** The members of each group, in the order of the processes. */
  private final List<List<Node>> groups = new ArrayList<>();

  NightlyCluster(Kind kind, int processCount, int groupCount) {
    addresses =
        IntStream.rangeClosed(1, processCount)
            .mapToObj(number -> ReplicaList.memberAt("10.0.0." + number))
            .toList();
    ElectionBuilder defaults = Election.builder("a");
    plan =
        TestPlan.of(defaults.settings())
            .stretchUpTo(defaults.stretchUpTo())
            .minimumFounders(processCount)
            .jobGrace(Duration.ofMinutes(5));
    for (int seed = 0; seed < processCount; seed++) {
      NodeClock clock = new NodeClock(0, NodeClock.TRUE_RATE);
      processes.add(new SimulatedPlatform(timeline, clock, new SplittableRandom(seed)));
    }
    List<Environment> environments = processes.stream().map(Environment::start).toList();
    for (int group = 0; group < groupCount; group++) {
      List<Node> members = new ArrayList<>();
      groups.add(members);
      for (int process = 0; process < processCount; process++) {
        members.add(new Node(kind, members, process, environments.get(process)));
      }
    }
  }

  List<Node> group(int index) {
    return groups.get(index);
  }

  /**
   * Returns when the first {@code running} groups are in a run of a daily job, which never ends.
   */
  void beginRuns(int running) {
    Schedule daily = Schedule.daily(LocalTime.MIDNIGHT.plus(TICK), ZoneOffset.UTC);
    groups.subList(0, running).forEach(members -> schedule(members, NIGHTLY, daily));
    pass(TICK);
    groups.forEach(members -> members.forEach(Node::becomeEligible));
    pass(Duration.ofSeconds(2));
  }

  /** Each run of a job other than the daily job ends at once. */
  static void schedule(List<Node> members, String name, Schedule schedule) {
    for (Node member : members) {
      var _ = member.wired.driver().work().schedule(name, schedule, _ -> member.finishedRuns++);
    }
  }

  void pass(Duration time) {
    timeline.runUntil(timeline.now() + time.toNanos());
  }

  /** Pauses the first process from now on, while the caller lets the time pass. */
  void pauseLeader(Duration time) {
    processes.getFirst().pause();
    timeline.after(time.toNanos(), processes.getFirst()::resume);
  }

  /** Ends the first process without evidence, as when its machine fails. */
  void failLeader() {
    processes.getFirst().kill();
  }

  /** The member of one group in one process. */
  final class Node {

    final WiredDriver wired;
    final List<String> warnings = new ArrayList<>();
    int finishedRuns;

    private final List<Node> peers;
    private final Member self;
    private final SimulatedPlatform platform;

    private Node(Kind kind, List<Node> peers, int process, Environment environment) {
      this.peers = peers;
      self = addresses.get(process);
      platform = processes.get(process);
      long secret = platform.nextSecret();
      boolean isReplica = kind == Kind.REPLICAS;
      ElectionMachine machine =
          new ElectionMachine(
              isReplica
                  ? NodeIdentity.ofReplica(self, platform.wallTime().toEpochMilli(), secret)
                  : new NodeIdentity(self, 1, secret),
              plan.machineSettings(),
              Optional.empty(),
              isReplica ? Configuration.NONE : Configurations.bootstrap(addresses),
              platform.newRandom());
      wired =
          WiredDriver.wire(
              environment,
              machine,
              plan.build(),
              (_, _, _) -> {},
              (_, monitor) ->
                  new Outputs(
                      new Wire(),
                      _ -> write(),
                      RecordFile.NONE,
                      new Launcher(/* isNightly= */ false),
                      (_, event, _) -> onEvent(event),
                      monitor,
                      () -> {}));
      wired.monitor().sendWarningsTo(wired.driver()::warn);
      if (isReplica) {
        Listing listed = Listing.ofAddresses(addresses);
        wired.steer(newPolicy(), () -> CompletableFuture.completedFuture(listed)).start();
      }
      var _ = wired.driver().start(/* eligible= */ process == 0);
    }

    private ReplicaPolicy newPolicy() {
      return new ReplicaPolicy(
          new ReplicaSettings(
              self,
              /* guessedAddress= */ false,
              ReplicaSettings.Source.FIXED_LIST,
              "the list",
              /* stalenessNanos= */ 0,
              Optional.empty(),
              Optional.empty(),
              plan.machineSettings()));
    }

    private CompletableFuture<Long> write() {
      long sinceNanos = timeline.now();
      CompletableFuture<Long> durable = new CompletableFuture<>();
      platform.runAfter(FSYNC_NANOS, () -> durable.complete(timeline.now() - sinceNanos));
      return durable;
    }

    private void onEvent(ElectionEvent event) {
      if (event instanceof ElectionEvent.Warning warning) {
        warnings.add(warning.message());
      }
    }

    private void becomeEligible() {
      var _ = wired.driver().setEligible(true);
    }

    boolean isActive() {
      return !platform.isKilled() && wired.view().current().isActive(platform.nanoTime());
    }

    long runsCutShort() {
      return wired.driver().work().runsCutShort();
    }

    private final class Launcher implements TaskLauncher {

      private final boolean isNightly;

      Launcher(boolean isNightly) {
        this.isNightly = isNightly;
      }

      @Override
      public TaskLauncher withCallerContext(Optional<String> job) {
        return new Launcher(job.equals(Optional.of(NIGHTLY)));
      }

      @Override
      public OwnThread prepare(Runnable body, Leadership run, Runnable onEnd) {
        return new FakeTaskThread(onEnd) {
          @Override
          public void start() {
            if (!isNightly) {
              onInterrupt();
            }
          }

          @Override
          protected void onInterrupt() {
            platform.runAfter(0, () -> wired.whenDecided(() -> end(body)));
          }
        };
      }
    }

    /** After a pause, a reply that has arrived in time is delivered late. An envelope times out. */
    private final class Wire implements OutgoingTransport {

      private final RequestHandler.Origin origin =
          new RequestHandler.Origin("", false, new Speaker.Greeted(self.id()));

      @Override
      public void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
        CompletableFuture<Runnable> result = new CompletableFuture<>();
        var _ = result.thenAccept(platform::run);
        timeline.after(
            timeout.toNanos(),
            () -> result.complete(() -> receiver.failed(new SocketTimeoutException("timed out"))));
        RequestHandler.Answer answer =
            new RequestHandler.Answer() {
              @Override
              public void reply(Reply reply) {
                timeline.after(LATENCY_NANOS, () -> result.complete(() -> receiver.replied(reply)));
              }

              @Override
              public void refuse(String reason) {
                result.complete(() -> receiver.failed(new IOException(reason)));
              }
            };
        Node peer = nodeOf(member);
        peer.platform.runAfter(
            LATENCY_NANOS,
            () -> peer.wired.handler().receive((PeerRequest) request, origin, answer));
      }

      @Override
      public CompletableFuture<Envelope> exchange(
          Member member, Envelope request, Duration timeout) {
        CompletableFuture<Envelope> result = new CompletableFuture<>();
        long deadline = timeline.now() + timeout.toNanos();
        platform.runAfter(
            timeout.toNanos(), () -> result.completeExceptionally(new SocketTimeoutException()));
        Node peer = nodeOf(member);
        peer.platform.runAfter(
            LATENCY_NANOS,
            () -> {
              var _ =
                  peer.wired
                      .handler()
                      .exchange(request, origin)
                      .thenAccept(reply -> deliverBy(deadline, () -> result.complete(reply)));
            });
        return result;
      }

      private void deliverBy(long deadline, Runnable delivery) {
        platform.runAfter(
            LATENCY_NANOS,
            () -> {
              if (timeline.now() < deadline) {
                delivery.run();
              }
            });
      }

      private Node nodeOf(Member member) {
        return peers.stream()
            .filter(peer -> peer.self.id().equals(member.id()))
            .findAny()
            .orElseThrow();
      }
    }
  }
}
