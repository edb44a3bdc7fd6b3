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
import io.github.election4j.transport.socket.ClientStream.Call;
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

  private static final Duration CLOSE_TIMEOUT = Duration.ofMillis(900);

  private final Member self;
  final Hello own;
  final WireCodec codec;
  final Rejections rejections;
  final Port port;
  private final EventLoop loop;
  private final CountDownLatch ended = new CountDownLatch(1);
  volatile boolean closing;
  volatile Optional<RequestHandler> handler = Optional.empty();

  /** The virtual threads on which the handler works out replies. */
  final Set<Thread> working = ConcurrentHashMap.newKeySet();

  /** Greetings that came before it serves. */
  private final List<Runnable> deferredHellos = new ArrayList<>();

  /** The conversations that others have begun. */
  final List<InboundConnection.ServerStream> serverStreams = new ArrayList<>();

  /**
   * All that are called: more than one with the same id only while a member moves. Those that
   * nobody has named are forgotten when their calls have ended.
   */
  final List<PeerConnector> peers = new CopyOnWriteArrayList<>();

  /** Whether it can be greeted. On the loop's thread, which has then heard of the peers too. */
  boolean serves;

  /** Whether the peers were named; until then none is forgotten. */
  volatile boolean peersKnown;

  Endpoint(TransportContext context, Rejections rejections, Port port) {
    this.self = context.self();
    this.own = new Hello(context.group(), self.id(), context.incarnation());
    this.codec = new WireCodec(own.group());
    this.rejections = rejections;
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
          runDeferredHellos();
        });
  }

  private void runDeferredHellos() {
    List<Runnable> greetings = List.copyOf(deferredHellos);
    deferredHellos.clear();
    greetings.forEach(Runnable::run);
  }

  /** Has something done when it serves, or is closed. On the loop's thread. */
  void whenServing(Runnable greeting) {
    deferredHellos.add(greeting);
  }

  @Override
  public void send(Member member, Request request, Duration timeout, ReplyReceiver receiver) {
    if (timeout.isNegative() || timeout.isZero()) {
      throw new IllegalArgumentException("timeout is %s; it must be positive".formatted(timeout));
    }
    Call call = new Call(member, request, Deadline.after(timeout), receiver, loop);
    Optional<PeerConnector> peer = find(member);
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
    } else if (!call.isDone()) {
      peer(call.member).send(call);
    }
  }

  private PeerConnector peer(Member member) {
    return find(member)
        .orElseGet(
            () -> {
              PeerConnector peer = new PeerConnector(this, member, contact(member.id()));
              peers.add(peer);
              return peer;
            });
  }

  private PeerConnector.FailureDetector contact(String memberId) {
    for (PeerConnector peer : peers) {
      if (peer.hasId(memberId)) {
        return peer.detector;
      }
    }
    return new PeerConnector.FailureDetector(this, memberId);
  }

  Stream<PeerConnector> peersAt(String address) {
    return peers.stream().filter(peer -> peer.member.address().equals(address));
  }

  private Optional<PeerConnector> find(Member member) {
    for (PeerConnector peer : peers) {
      if (peer.hasId(member.id()) && peer.member.address().equals(member.address())) {
        return Optional.of(peer);
      }
    }
    return Optional.empty();
  }

  @Override
  public void peersChanged(Collection<Member> members) {
    List<Member> named = List.copyOf(members);
    loop.execute(() -> setPeers(named));
  }

  private void setPeers(List<Member> members) {
    if (closing) {
      return;
    }
    Set<PeerConnector> kept = new HashSet<>();
    for (Member member : members) {
      kept.add(peer(member));
    }
    peersKnown = true;
    peers.forEach(peer -> peer.keep(kept.contains(peer)));
  }

  /** Whether this is a member, as far as this side has been told. */
  boolean knows(String memberId) {
    return peers.stream().anyMatch(peer -> peer.hasId(memberId));
  }

  /** The answer to a hello; without the incarnation for callers that do not need it. */
  Hello answerTo(Hello hello, boolean vouched) {
    boolean needed = !hello.isOperator() && (vouched || !peersKnown || knows(hello.memberId()));
    return needed ? own : own.withoutIncarnation();
  }

  /** A member has connected to this side, and has not asked anything yet. */
  void onInboundHello(Hello hello, boolean vouched) {
    for (PeerConnector peer : peers) {
      if (peer.hasId(hello.memberId())) {
        peer.onInboundHello(hello, vouched);
      }
    }
  }

  /** A member's connection has ended, and not by this side. It is not counted any longer. */
  void onInboundLost(Hello hello) {
    for (PeerConnector peer : peers) {
      if (peer.hasId(hello.memberId())) {
        peer.detector.onConnectionLost(peer.kept);
      }
    }
  }

  /** Whether there is a connection with a member, in either direction. */
  boolean isConnected(String memberId) {
    for (PeerConnector peer : peers) {
      if (peer.hasId(memberId) && peer.isConnected()) {
        return true;
      }
    }
    for (InboundConnection.ServerStream stream : serverStreams) {
      if (stream.isWith(memberId)) {
        return true;
      }
    }
    return false;
  }

  void refused(String memberId, long incarnation) {
    report(memberId, Optional.empty(), incarnation);
  }

  void suspect(String memberId, Evidence evidence) {
    report(memberId, Optional.of(evidence), Hello.NO_INCARNATION);
  }

  void acquit(String memberId) {
    try {
      handler.ifPresent(told -> told.acquit(memberId));
    } catch (RuntimeException | Error failed) {
      Log.SHARED.warning("The handler failed on the end of evidence", failed);
    }
  }

  private void report(String memberId, Optional<Evidence> evidence, long refusedIncarnation) {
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
  void warnIfUnreachable(List<InetSocketAddress> places) {
    InetSocketAddress here = port.socketAddress;
    if (port.options.bind().isPresent() || !here.getAddress().isLoopbackAddress()) {
      return;
    }
    for (InetSocketAddress socketAddress : places) {
      if (!Port.isLocal(socketAddress.getAddress())) {
        rejections.warnOnce(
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
                    Address.text(socketAddress),
                    here.getPort()));
      }
    }
  }

  /** Of all transports of the same provider, but for the certificate. */
  @Override
  public Map<String, Long> counters() {
    Map<String, Long> counters = new LinkedHashMap<>(rejections.counters());
    port.tls
        .flatMap(PortTls::certificateExpiry)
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
  void onLoopFailed(String reason) {
    try {
      handler.ifPresent(told -> told.failed(reason));
    } catch (RuntimeException broken) {
      Log.SHARED.warning("The handler failed when it was told that it is deaf", broken);
    }
    closing = true;
    end();
  }

  private void end() {
    runDeferredHellos();
    List.copyOf(serverStreams).forEach(InboundConnection.ServerStream::close);
    peers.forEach(PeerConnector::close);
    peers.clear();
    ended.countDown();
  }

  @Override
  public void close() {
    closing = true;
    // A handler that closes its own transport is not waited for.
    working.remove(Thread.currentThread());
    if (loop.inEventLoop()) {
      end();
    } else {
      loop.execute(this::end);
    }
    port.leave(this);
    try {
      if (loop.inEventLoop()) {
        // It waits for nobody: it serves other members, or ends when this returns.
        interruptWork();
      } else {
        awaitEnd(Deadline.after(CLOSE_TIMEOUT));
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
