/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.Activation;
import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.testkit.NodeClock;
import io.github.election4j.core.testkit.OutgoingTransport;
import io.github.election4j.core.testkit.SimulatedPlatform;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.Speaker;
import io.github.election4j.testkit.RequestsOnly;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Real drivers in virtual time, on one thread, over a network that the test controls. A call ends
 * only by its reply or when a message is lost, so no timeout interferes with a script. After each
 * step the guarantees of the design's section 1 are checked.
 */
public final class VirtualCluster {

  /** Is notified of effects and messages, in order. */
  public interface Observer {

    Observer NONE = new Observer() {};

    default void onEffect(VirtualMember member, Effect effect, long nowNanos) {}

    default void onSent(Message message, long nowNanos) {}

    default void onLost(Message message, long nowNanos) {}

    default void onRefused(Message request, String reason, long nowNanos) {}
  }

  /**
   * What all members share.
   *
   * @param randoms gives each member the source of its election timeouts
   * @param latency how long a message takes
   */
  public record Setup(
      ElectionSettings settings,
      MachineSettings machine,
      boolean firstTermFromClock,
      Function<String, RandomGenerator> randoms,
      Duration latency) {}

  /** One direction between two members. */
  public record Link(String from, String to) {}

  /** A request, and the process that waits for its result. */
  public record Call(
      String caller,
      String callee,
      PeerRequest request,
      SimulatedPlatform process,
      ReplyReceiver receiver) {}

  /** The request of a call, or its reply. */
  public record Message(Call call, Optional<PeerReply> reply, long dueAt) {

    public boolean isRequest() {
      return reply.isEmpty();
    }

    public String from() {
      return isRequest() ? call.caller() : call.callee();
    }

    public String to() {
      return isRequest() ? call.callee() : call.caller();
    }

    public Link link() {
      return new Link(from(), to());
    }
  }

  private final Timeline timeline = new Timeline();
  private final Setup setup;
  private final Observer observer;
  private final Map<String, VirtualMember> members = new TreeMap<>();
  private final List<Message> underWay = new ArrayList<>();
  private final Set<Link> cuts = new HashSet<>();
  private final Map<Long, String> leaders = new HashMap<>();

  /** What the members' clocks read when the timeline begins. */
  private long originNanos;

  public VirtualCluster(Setup setup, Observer observer) {
    this.setup = setup;
    this.observer = observer;
  }

  /** Founders that have not started yet. */
  public static VirtualCluster of(List<Member> founders, TestPlan plan) {
    VirtualCluster cluster =
        new VirtualCluster(
            new Setup(
                plan.settings(),
                plan.machineSettings(),
                plan.build().members().firstTermFromClock(),
                id -> new SplittableRandom(id.hashCode()),
                Duration.ofNanos(500_000)),
            Observer.NONE);
    cluster.add(founders);
    return cluster;
  }

  Setup setup() {
    return setup;
  }

  Timeline timeline() {
    return timeline;
  }

  NodeClock newClock() {
    return new NodeClock(originNanos, NodeClock.TRUE_RATE);
  }

  /** What the members' clocks read. */
  public long nowNanos() {
    return originNanos + timeline.now();
  }

  // ---- members

  private void add(List<Member> founders) {
    Configuration first = Configurations.bootstrap(founders);
    founders.forEach(member -> members.put(member.id(), new VirtualMember(this, member, first)));
  }

  public void startAll() {
    members().forEach(member -> member.start(true));
  }

  /** Starts founders that reach each other at once. */
  public void meet(List<Member> founders) {
    add(founders);
    startAll();
  }

  /**
   * Starts founders whose first requests are lost, and whose contact wait ends at time 0. The
   * election timeouts therefore decide the first leader.
   */
  public void bootstrap(List<Member> founders) {
    originNanos = -setup.machine().contactWaitNanos();
    meet(founders);
    members().forEach(member -> member.submit(new Input.EligibilityChanged(false)));
    passWithoutMessages(Duration.ofNanos(-originNanos));
    underWay().forEach(this::lose);
    for (VirtualMember member : members()) {
      member.submit(new Input.EligibilityChanged(true));
      member.submit(new Input.ResetRequested());
      member.submit(new Input.TimerFired());
    }
  }

  public void join(Member member) {
    members.put(member.id(), new VirtualMember(this, member, Configuration.NONE));
    member(member.id()).start(true);
  }

  /** Starts replicas. No policy runs, so the test chooses founders, members and caretakers. */
  public void startReplicas(List<Member> replicas) {
    replicas.forEach(each -> members.put(each.id(), VirtualMember.replica(this, each)));
    startAll();
  }

  /** Ends a process. The calls that wait for its replies fail. */
  public void crash(String id) {
    member(id).platform.kill();
    underWay.removeIf(message -> message.call().caller().equals(id));
    underWay().stream().filter(message -> message.from().equals(id)).forEach(this::lose);
  }

  public VirtualMember member(String id) {
    return Optional.ofNullable(members.get(id))
        .orElseThrow(
            () -> new AssertionError("no member '%s' in %s".formatted(id, members.keySet())));
  }

  public Collection<VirtualMember> members() {
    return members.values();
  }

  public List<VirtualMember> active() {
    return members().stream().filter(VirtualMember::isActive).toList();
  }

  /** The leaderships of all members so far. */
  public int leaderships() {
    return members().stream().mapToInt(member -> member.leaderships).sum();
  }

  // ---- network

  public void cut(String from, String to) {
    cuts.add(new Link(from, to));
  }

  public void heal(String from, String to) {
    cuts.remove(new Link(from, to));
  }

  public List<Message> underWay() {
    return List.copyOf(underWay);
  }

  /** Delivers a message. A message for a paused member stays in flight. */
  public void deliver(Message message) {
    VirtualMember receiver = member(message.to());
    if (cuts.contains(message.link()) || !receiver.isRunning()) {
      lose(message);
    } else if (!receiver.isPaused()) {
      underWay.remove(message);
      Call call = message.call();
      message
          .reply()
          .ifPresentOrElse(
              reply -> call.process().run(() -> call.receiver().replied(reply)),
              () ->
                  receiver.handler().receive(call.request(), originOf(call), new Answer(message)));
      settle();
    }
  }

  /** No member impersonates another here, so every caller counts as a proven member. */
  private static RequestHandler.Origin originOf(Call call) {
    return new RequestHandler.Origin(
        "where it is", false, new Speaker.Proved(Set.of(call.caller()), false));
  }

  public void duplicate(Message message) {
    underWay.add(message);
  }

  public void lose(Message message) {
    underWay.remove(message);
    observer.onLost(message, nowNanos());
    fail(message.call(), "the message was lost");
    settle();
  }

  private static void fail(Call call, String reason) {
    call.process().run(() -> call.receiver().failed(new IOException(reason)));
  }

  private void send(Message message) {
    observer.onSent(message, nowNanos());
    if (members.containsKey(message.to())) {
      underWay.add(message);
    }
  }

  NonBlockingTransport newTransport(VirtualMember caller) {
    return new OutgoingTransport() {
      @Override
      public void send(Member callee, Request request, Duration timeout, ReplyReceiver receiver) {
        Call call =
            new Call(caller.id(), callee.id(), (PeerRequest) request, caller.platform, receiver);
        Duration latency =
            members.containsKey(callee.id()) ? member(callee.id()).latency : setup.latency();
        VirtualCluster.this.send(
            new Message(call, Optional.empty(), timeline.now() + latency.toNanos()));
      }

      @Override
      public CompletableFuture<Envelope> exchange(
          Member member, Envelope request, Duration timeout) {
        return RequestsOnly.refusal();
      }
    };
  }

  private final class Answer implements RequestHandler.Answer {

    private final Message request;

    Answer(Message request) {
      this.request = request;
    }

    @Override
    public void reply(Reply reply) {
      long dueAt = timeline.now() + setup.latency().toNanos();
      send(new Message(request.call(), Optional.of((PeerReply) reply), dueAt));
    }

    @Override
    public void refuse(String reason) {
      observer.onRefused(request, reason, nowNanos());
      fail(request.call(), reason);
    }
  }

  // ---- time

  /** Lets time pass. Timers fire, and messages arrive, when they are due. */
  public void pass(Duration time) {
    long end = timeline.now() + time.toNanos();
    while (true) {
      Optional<Message> next = nextDue();
      if (next.isPresent() && next.get().dueAt() <= timeline.now()) {
        deliver(next.get());
      } else if (timeline.now() < end) {
        timeline.runUntil(
            Math.min(Math.min(end, timeline.nextTime()), next.map(Message::dueAt).orElse(end)));
      } else {
        break;
      }
    }
    checkSafety();
    settle();
  }

  private Optional<Message> nextDue() {
    Message next = null;
    for (Message message : underWay) {
      if ((next == null || message.dueAt() < next.dueAt()) && !member(message.to()).isPaused()) {
        next = message;
      }
    }
    return Optional.ofNullable(next);
  }

  public void passWithoutMessages(Duration time) {
    timeline.runUntil(timeline.now() + time.toNanos());
    checkSafety();
    settle();
  }

  /** Runs what is due now, and throws if a check has failed. */
  void settle() {
    timeline.runUntil(timeline.now());
  }

  // ---- checks

  void onEffect(VirtualMember member, Effect effect) {
    observer.onEffect(member, effect, nowNanos());
  }

  void checkSafety() {
    int active = 0;
    for (VirtualMember member : members()) {
      active += member.isActive() ? 1 : 0;
      if (member.isRunning() && member.view().role() == Role.LEADER) {
        String first = leaders.computeIfAbsent(member.view().term(), term -> member.id());
        if (!first.equals(member.id())) {
          report(
              "two leaders in term %d: %s and %s"
                  .formatted(member.view().term(), first, member.id()));
        }
      }
    }
    if (setup.machine().activation() == Activation.WHEN_EXCLUSIVE && active > 1) {
      report("active at the same instant: " + active().stream().map(VirtualMember::id).toList());
    }
  }

  /** Uses the timeline, because the driver would catch an exception and only fail the member. */
  private void report(String violation) {
    timeline.fail(
        new IllegalStateException("at %d ms: %s".formatted(nowNanos() / 1_000_000, violation)));
  }
}
