/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.Member;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.NonBlockingTransport;
import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.transport.socket.Way.Call;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireCodec;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;

/**
 * The transport of one member. The loop's thread of its port alone changes which peers there are;
 * other threads read them.
 */
final class Endpoint implements NonBlockingTransport {

  /** Handlers may finish their work; those that still run then are interrupted. */
  private static final Duration HANDLER_GRACE = Duration.ofMillis(600);

  private static final Duration CLOSE_LIMIT = Duration.ofMillis(900);

  private final Member self;
  final Hello own;
  final WireCodec codec;
  final Refusals refusals;
  final Port port;
  private final EventLoop loop;
  private final CountDownLatch ended = new CountDownLatch(1);
  volatile boolean closing;
  volatile Optional<RequestHandler> handler = Optional.empty();

  /** The virtual threads on which the handler works out replies. */
  final Set<Thread> working = ConcurrentHashMap.newKeySet();

  /** Greetings that came before it serves. */
  private final List<Runnable> early = new ArrayList<>();

  /** The conversations that others have begun. */
  final List<Incoming.Talk> talks = new ArrayList<>();

  /**
   * All that are called: more than one with the same id only while a member moves. Those that
   * nobody has named are forgotten when their calls have ended.
   */
  final List<Peer> peers = new CopyOnWriteArrayList<>();

  /** Whether it can be greeted. On the loop's thread, which has then heard of the peers too. */
  boolean serves;

  /** Whether the peers were named; until then none is forgotten. */
  volatile boolean areNamed;

  Endpoint(TransportContext context, Refusals refusals, Port port) {
    this.self = context.self();
    this.own = new Hello(context.group(), self.id(), context.incarnation());
    this.codec = new WireCodec(own.group());
    this.refusals = refusals;
    this.port = port;
    this.loop = port.loop;
  }

  @Override
  public void serve(RequestHandler newHandler) {
    if (closing) {
      throw new IllegalStateException("the transport is closed; it cannot serve");
    }
    if (handler.isPresent()) {
      throw new IllegalStateException("serve was called already; it is called once");
    }
    handler = Optional.of(newHandler);
    loop.execute(
        () -> {
          serves = true;
          port.listen();
          greetEarly();
        });
  }

  private void greetEarly() {
    List<Runnable> greetings = List.copyOf(early);
    early.clear();
    greetings.forEach(Runnable::run);
  }

  /** Has something done when it serves, or is closed. On the loop's thread. */
  void whenServing(Runnable greeting) {
    early.add(greeting);
  }

  @Override
  public void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("timeout is %s; it must be positive".formatted(timeout));
    }
    Call call = new Call(member, request, Deadline.after(timeout), receiver, loop);
    Optional<Peer> peer = find(member);
    // One that may be forgotten at any time is left to the loop's thread.
    if (peer.isEmpty() || peer.get().isTemporary() || !peer.get().sendNow(call)) {
      loop.execute(() -> send(call));
    }
    // Read after the call was handed over: close() writes, then does all that was handed over.
    if (closing) {
      call.fail(new IOException("the transport is closed"));
    }
  }

  private void send(Call call) {
    if (closing) {
      call.fail(new IOException("the transport is closed"));
    } else if (!call.isOver()) {
      peer(call.member).send(call);
    }
  }

  private Peer peer(Member member) {
    return find(member)
        .orElseGet(
            () -> {
              Peer peer = new Peer(this, member, contact(member.id()));
              peers.add(peer);
              return peer;
            });
  }

  private Peer.Contact contact(String memberId) {
    for (Peer peer : peers) {
      if (peer.hasId(memberId)) {
        return peer.contact;
      }
    }
    return new Peer.Contact(this, memberId);
  }

  Stream<Peer> peersAt(String address) {
    return peers.stream().filter(peer -> peer.member.address().equals(address));
  }

  private Optional<Peer> find(Member member) {
    for (Peer peer : peers) {
      if (peer.hasId(member.id()) && peer.member.address().equals(member.address())) {
        return Optional.of(peer);
      }
    }
    return Optional.empty();
  }

  @Override
  public void peersChanged(Collection<Member> members) {
    List<Member> named = List.copyOf(members);
    loop.execute(() -> name(named));
  }

  private void name(List<Member> members) {
    if (closing) {
      return;
    }
    Set<Peer> kept = new HashSet<>();
    for (Member member : members) {
      kept.add(peer(member));
    }
    areNamed = true;
    peers.forEach(peer -> peer.keep(kept.contains(peer)));
  }

  /** Whether this is a member, as far as this side has been told. */
  boolean knows(String memberId) {
    return peers.stream().anyMatch(peer -> peer.hasId(memberId));
  }

  /** The answer to a hello; without the incarnation for callers that do not need it. */
  Hello answerTo(Hello hello, boolean vouched) {
    boolean needed = !hello.isOperator() && (vouched || !areNamed || knows(hello.memberId()));
    return needed ? own : own.withoutIncarnation();
  }

  /** A member has connected to this side, and has not asked anything yet. */
  void met(Hello hello, boolean vouched) {
    for (Peer peer : peers) {
      if (peer.hasId(hello.memberId())) {
        peer.hasConnected(hello, vouched);
      }
    }
  }

  /** A member's connection has ended, and not by this side. It is not counted any longer. */
  void parted(Hello hello) {
    for (Peer peer : peers) {
      if (peer.hasId(hello.memberId())) {
        peer.contact.parted(peer.kept);
      }
    }
  }

  /** Whether there is a connection with a member, in either direction. */
  boolean isConnected(String memberId) {
    for (Peer peer : peers) {
      if (peer.hasId(memberId) && peer.isUp()) {
        return true;
      }
    }
    for (Incoming.Talk talk : talks) {
      if (talk.isWith(memberId)) {
        return true;
      }
    }
    return false;
  }

  void refused(String memberId, long incarnation) {
    tell(memberId, Optional.empty(), incarnation);
  }

  void suspect(String memberId, Evidence evidence) {
    tell(memberId, Optional.of(evidence), Hello.NOT_TOLD);
  }

  void acquit(String memberId) {
    try {
      handler.ifPresent(told -> told.acquit(memberId));
    } catch (RuntimeException | Error failed) {
      Log.SHARED.warning("The handler failed on the end of evidence", failed);
    }
  }

  private void tell(String memberId, Optional<Evidence> evidence, long refusedIncarnation) {
    if (handler.isEmpty() || closing) {
      return;
    }
    try {
      if (evidence.isPresent()) {
        handler.get().suspect(memberId, evidence.get());
      } else {
        handler.get().refused(memberId, refusedIncarnation);
      }
    } catch (RuntimeException | Error failed) {
      Log.SHARED.warning("The handler failed on evidence", failed);
    }
  }

  /**
   * A peer is at these places. Warns once if this member listens on loopback, where others on other
   * machines do not reach it: its name leads to 127.0.1.1 on the machine itself, as Debian has it
   * for a machine's own name.
   */
  void noted(List<InetSocketAddress> places) {
    InetSocketAddress here = port.where;
    if (port.options.bind().isPresent() || !here.getAddress().isLoopbackAddress()) {
      return;
    }
    for (InetSocketAddress place : places) {
      if (!Port.isOfThisMachine(place.getAddress())) {
        refusals.warnOnce(
            "loopback " + self.id(),
            ("member '%s' listens at %s, where %s leads to on this machine, and other machines do"
                 + " not reach it there; yet another member is at %s. Let the name lead to an"
                 + " address that others reach (Debian's /etc/hosts has 127.0.1.1 for a machine's"
                 + " own name), or listen elsewhere: --bind 0.0.0.0:%d, or bind of the transport's"
                 + " builder")
                .formatted(
                    self.id(),
                    Address.text(here),
                    self.address(),
                    Address.text(place),
                    here.getPort()));
      }
    }
  }

  /** Of all transports of the same provider, but for the certificate. */
  @Override
  public Map<String, Long> counters() {
    Map<String, Long> counters = new LinkedHashMap<>(refusals.counters());
    port.tls
        .flatMap(PortTls::certificateEnd)
        .ifPresent(end -> counters.put("certificate-expires-epoch-seconds", end.getEpochSecond()));
    return counters;
  }

  /** Has a virtual thread do something that may block, unless the transport is closed. */
  void work(Runnable work, Runnable whenClosed) {
    Runnable handling =
        () -> {
          working.add(Thread.currentThread());
          try {
            // Read after the thread is in the set: close() writes, then looks into the set.
            (closing ? whenClosed : work).run();
          } finally {
            working.remove(Thread.currentThread());
          }
        };
    Thread unused =
        Thread.ofVirtual()
            .name("election-socket-%s-request".formatted(own.memberId()))
            .start(handling);
  }

  /**
   * Nothing is sent, received or answered from now on: better ended, and known to be, than deaf.
   * The member is told first, and stops being active before the port is closed: a refusal may be
   * taken for its death (design, section 6 rule 7). Before it is served it cannot be active.
   */
  void loopHasDied(String reason) {
    try {
      handler.ifPresent(told -> told.failed(reason));
    } catch (RuntimeException broken) {
      Log.SHARED.warning("The handler failed when it was told that it is deaf", broken);
    }
    closing = true;
    end();
  }

  private void end() {
    greetEarly();
    List.copyOf(talks).forEach(Incoming.Talk::leave);
    peers.forEach(Peer::close);
    peers.clear();
    ended.countDown();
  }

  @Override
  public void close() {
    closing = true;
    // A handler that closes its own transport is not waited for.
    working.remove(Thread.currentThread());
    if (loop.ownsCurrent()) {
      end();
    } else {
      loop.execute(this::end);
    }
    port.leave(this);
    try {
      if (loop.ownsCurrent()) {
        // It waits for nobody: it serves other members, or ends when this returns.
        interruptWork();
      } else {
        awaitEnd(Deadline.after(CLOSE_LIMIT));
      }
    } catch (InterruptedException impatient) {
      interruptWork();
      Thread.currentThread().interrupt();
    }
  }

  private void awaitEnd(Deadline limit) throws InterruptedException {
    boolean portEnded = port.awaitEnd(limit.atMost(HANDLER_GRACE), ended);
    if (!awaitWork(limit.atMost(HANDLER_GRACE))) {
      interruptWork();
    }
    if (!awaitWork(limit) || !portEnded) {
      Log.SHARED.add(
          Level.WARNING,
          "Threads of the transport of member '%s' have not ended in time",
          own.memberId());
    }
  }

  private boolean awaitWork(Deadline deadline) throws InterruptedException {
    for (Thread thread : working) {
      if (!thread.join(Duration.ofNanos(deadline.remainingNanos()))) {
        return false;
      }
    }
    return true;
  }

  private void interruptWork() {
    working.forEach(Thread::interrupt);
  }
}
