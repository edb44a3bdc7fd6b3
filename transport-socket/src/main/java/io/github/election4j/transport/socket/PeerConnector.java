/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.Member;
import io.github.election4j.spi.Evidence;
import io.github.election4j.transport.socket.ClientStream.Call;
import io.github.election4j.transport.socket.ProtocolException.Fault;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A peer at one address: the way to it, or the pause until another one is looked for. The loop's
 * thread alone changes it. Other threads read the state, and write to the connection if there is
 * one.
 *
 * <p>The code that runs when a leader has died runs for the first time in the life of most
 * processes, and an election waits for it: each lambda that is met for the first time would cost a
 * millisecond.
 */
final class PeerConnector {

  private static final String CLOSED = "the transport is closed, or the peer was removed";

  /**
   * After a connection that had lasted, so many attempts follow at once. A process that ends may
   * close its port a moment after its connections; a peer that connects in between is cut off, and
   * would learn a whole pause later than others that nobody listens there.
   */
  private static final int FAST_RETRIES = 4;

  private static final long FIRST_FAST_RETRY_NANOS = 1_000_000;

  /** With the usual pauses they take some seconds. */
  private static final int MANY_FAILURES = 12;

  /** Made once, since each peer of each election would keep a stack trace. */
  private static final Backoff UNTRIED =
      new Backoff(new IOException("it was not tried"), System.nanoTime(), 0, false);

  /** A way, made or not, or why there is none. */
  sealed interface State permits ClientStream, Backoff {}

  /** After it a way is looked for, unless the peer was given up for good. */
  private record Backoff(IOException reason, long sinceNanos, long nanos, boolean closed)
      implements State {}

  private final Endpoint endpoint;
  final Member member;
  final FailureDetector detector;
  private final EventLoop loop;
  private final Runnable keepingConnected = this::keepConnected;
  private volatile State state = UNTRIED;

  /** Whether it was named as a peer: a connection that is lost is made again without a call. */
  volatile boolean kept;

  /** That of the member, once it was read. */
  private Optional<Address> address = Optional.empty();

  /** The place that it names, unless it has a name to look up. */
  private Optional<InetSocketAddress> literal = Optional.empty();

  /** Whether the name service is at work. One that never answers holds one thread, and no other. */
  private boolean resolving;

  private int failures;
  private int fastRetriesLeft;
  private EventLoop.Timer nextAttempt = EventLoop.Timer.NONE;

  PeerConnector(Endpoint endpoint, Member member, FailureDetector detector) {
    this.endpoint = endpoint;
    this.member = member;
    this.detector = detector;
    this.loop = endpoint.port.loop;
  }

  boolean hasId(String memberId) {
    return member.id().equals(memberId);
  }

  /** Whether it is forgotten when its last call has ended, since only others were named. */
  boolean isTemporary() {
    return !kept && endpoint.peersKnown;
  }

  /** Whether so few attempts have failed that it may still be starting. */
  boolean isNew() {
    return failures < MANY_FAILURES;
  }

  boolean isConnected() {
    return state instanceof ClientStream stream && stream.isOpen();
  }

  private boolean isClosed() {
    return state instanceof Backoff backoff && backoff.closed();
  }

  /** Sends a request, or fails it, if that needs nothing but the state. From any thread. */
  boolean sendNow(Call call) {
    State now = state;
    if (now instanceof ClientStream stream && stream.isOpen()) {
      stream.send(call);
    } else if (now instanceof Backoff backoff
        && (backoff.closed() || failsCalls(backoff) || isTriedByAnother(backoff))) {
      call.fail(backoff.reason());
    } else {
      return false;
    }
    return true;
  }

  /** Calls fail at once so soon after a failure; later each makes an attempt of its own. */
  private boolean failsCalls(Backoff backoff) {
    long shortest = endpoint.port.options.timeouts().minBackoff().toNanos();
    return System.nanoTime() - backoff.sinceNanos() < Math.min(backoff.nanos(), shortest);
  }

  /** One member of this process tries an address that refuses. The others wait for its success. */
  private boolean isTriedByAnother(Backoff backoff) {
    return backoff.reason() instanceof ConnectException
        && !equals(endpoint.port.probers.getOrDefault(member.address(), this));
  }

  /** Sends a request now, or when the connection is made that it needs. */
  void send(Call call) {
    if (sendNow(call)) {
      return;
    }
    dial();
    if (state instanceof ClientStream stream) {
      stream.send(call);
    } else if (state instanceof Backoff backoff) {
      call.fail(backoff.reason());
    }
  }

  private void dial() {
    if (state instanceof ClientStream) {
      return;
    }
    try {
      if (address.isEmpty()) {
        address = Optional.of(Address.read(member.address()));
        literal = address.get().literal();
      }
      ClientStream stream = new ClientStream(endpoint, this, address.get());
      state = stream;
      if (literal.isPresent()) {
        stream.onResolved(List.of(literal.get()));
      } else if (!resolving) {
        resolve(stream.address);
      }
    } catch (IOException | RuntimeException | Error error) {
      // The peer is tried again, whatever it was.
      IOException reason = Failures.of(error);
      if (state instanceof ClientStream stream) {
        stream.fail(reason);
      } else {
        onConnectFailed(reason, Set.of());
      }
    }
  }

  /** The attempt that waits when the answer comes is told, which may be a later one. */
  private void resolve(Address address) {
    if (!endpoint.port.lookups.containsKey(address.toString())) {
      askNameService(address);
    }
    endpoint
        .port
        .lookups
        .computeIfAbsent(address.toString(), unused -> new ArrayList<>())
        .add(this);
    resolving = true;
  }

  /** On a thread of its own, for all members at this port. */
  private void askNameService(Address address) {
    FutureTask<List<InetSocketAddress>> question = new FutureTask<>(address::lookUp);
    Runnable asking =
        () -> {
          question.run();
          loop.execute(() -> notifyResolved(address, question));
        };
    Thread thread = endpoint.port.options.threads().newThread(asking);
    thread.setName("election-socket-name-" + address.host());
    thread.start();
  }

  /** One task for each, so that beats go between them. */
  private void notifyResolved(Address address, FutureTask<List<InetSocketAddress>> question) {
    for (PeerConnector waiting :
        Objects.requireNonNull(endpoint.port.lookups.remove(address.toString()))) {
      loop.execute(() -> waiting.onResolved(question));
    }
  }

  private void onResolved(FutureTask<List<InetSocketAddress>> question) {
    resolving = false;
    if (state instanceof ClientStream stream && question.state() == Future.State.SUCCESS) {
      stream.onResolved(question.resultNow());
    } else if (state instanceof ClientStream stream) {
      stream.fail(Failures.of(question.exceptionNow()));
    }
  }

  void onOpened(ClientStream stream) {
    endpoint.port.onReachable(member.address());
    detector.onConnected(stream.socketAddress(), stream.peerHello());
    closeIfUnused();
  }

  /** There is no connection, since each place that was tried has failed. */
  void onConnectFailed(IOException reason, Set<InetSocketAddress> tried) {
    if (isClosed()) {
      return;
    }
    boolean refused = reason instanceof ConnectException;
    // The attempts of others are older than the refusal, and there may be a thousand of them.
    if (!refused && equals(endpoint.port.probers.get(member.address()))) {
      endpoint.port.onReachable(member.address());
    }
    boolean momentary = fastRetriesLeft > 0 && !refused && !isAbsent(reason);
    backOff(
        reason,
        momentary
            ? FIRST_FAST_RETRY_NANOS << (FAST_RETRIES - fastRetriesLeft--)
            : nextBackoffNanos(reason));
    // The next attempt follows in a moment, and says more.
    if (!kept || !momentary || fastRetriesLeft == 0) {
      detector.onConnectFailed(reason, tried);
    }
    closeIfUnused();
  }

  /**
   * From the shortest to the longest pause, twice as long each time, each shortened at random by up
   * to a half so that those that failed together do not come back together. A member that is absent
   * from a running process gets the longest pause, because it greets when it starts.
   */
  private long nextBackoffNanos(IOException reason) {
    fastRetriesLeft = 0;
    long longest = endpoint.port.options.timeouts().maxBackoff().toNanos();
    long shortest = endpoint.port.options.timeouts().minBackoff().toNanos();
    long pause =
        failures < 20 && !isAbsent(reason) ? Math.min(longest, shortest << failures) : longest;
    failures++;
    return pause - ThreadLocalRandom.current().nextLong(pause / 2 + 1);
  }

  /** Whether a running process has said that it has no such member. */
  private static boolean isAbsent(IOException reason) {
    return reason instanceof ProtocolException violation && violation.fault == Fault.GROUP;
  }

  void onLost(ClientStream stream, IOException reason, boolean byOtherSide) {
    if (state == stream && isAbsent(reason)) {
      // Another attempt would bring the same answer.
      onConnectFailed(reason, Set.of());
    } else if (state == stream) {
      if (stream.lastedNanos() < endpoint.port.options.timeouts().maxBackoff().toNanos()) {
        // It counts as a failed attempt, or two that disagree would connect without end.
        backOff(reason, nextBackoffNanos(reason));
      } else {
        // A call may try again at once: the peer may be back already.
        failures = 0;
        fastRetriesLeft = FAST_RETRIES;
        backOff(reason, 0);
      }
    }
    if (byOtherSide) {
      detector.onConnectionLost(kept);
    }
  }

  private void backOff(IOException reason, long nanos) {
    state = new Backoff(reason, System.nanoTime(), nanos, false);
    keepConnected();
  }

  /** It is named as a peer from now on, or no longer. */
  void keep(boolean named) {
    kept = named;
    if (!kept) {
      endpoint.port.stopProbing(this);
    }
    keepConnected();
    closeIfUnused();
  }

  /** Begins an attempt if it is due, or sees to it that it will be. */
  void keepConnected() {
    if (!kept || !(state instanceof Backoff backoff) || backoff.closed()) {
      return;
    }
    if (backoff.reason() instanceof ConnectException) {
      PeerConnector unused = endpoint.port.probers.putIfAbsent(member.address(), this);
    }
    if (isTriedByAnother(backoff)) {
      return;
    }
    Deadline next = new Deadline(backoff.sinceNanos() + backoff.nanos());
    if (next.remainingNanos() > 0) {
      loop.cancel(nextAttempt);
      nextAttempt = loop.schedule(next, keepingConnected);
    } else {
      dial();
    }
  }

  /**
   * The peer has connected to this side, so it lives: a pause ends, and a connection to an earlier
   * process of it is given up, to be made again. But that only if it was proved: a stranger that
   * merely says so must not keep this side from its peer, and the rest of an earlier process
   * answers the next request with a reset, or with silence.
   */
  void onInboundHello(Hello hello, boolean vouched) {
    detector.onHello(hello, vouched);
    if (state instanceof Backoff backoff && !backoff.closed()) {
      OutboundConnection.forgetRefusals(endpoint.port);
      reconnectNow();
    } else if (state instanceof ClientStream stream
        && stream.isOpen()
        && vouched
        && stream.peerHello().incarnation() < hello.incarnation()) {
      IOException reason = new IOException("the peer has been started anew");
      stream.close(reason);
      onLost(stream, reason, false);
    }
  }

  /** Somebody is there again. */
  void reconnectNow() {
    if (state instanceof Backoff backoff && !backoff.closed()) {
      failures = 0;
      fastRetriesLeft = 0;
      backOff(new IOException("it is tried again"), 0);
    }
  }

  /** Forgets it, if nobody has named it and no call needs it. */
  void closeIfUnused() {
    boolean used = state instanceof ClientStream stream && stream.isUsed();
    if (isTemporary() && !used && !isClosed()) {
      close();
      endpoint.peers.remove(this);
    }
  }

  /** Gives the peer up for good: all calls fail, now and later. */
  void close() {
    State last = state;
    IOException reason = new IOException(CLOSED);
    state = new Backoff(reason, System.nanoTime(), 0, true);
    endpoint.port.stopProbing(this);
    loop.cancel(nextAttempt);
    if (last instanceof ClientStream stream) {
      stream.close(reason);
    }
  }

  /**
   * All that was seen of one member, at whatever address, and the evidence for the death of its
   * process that follows. On the loop's thread.
   */
  static final class FailureDetector {

    /** The place where this side has met a start of the member by a connection of its own. */
    private record Meeting(InetSocketAddress socketAddress, long incarnation) {}

    private final Endpoint endpoint;
    private final String memberId;

    /** Its latest start that is known, or {@link Hello#NO_INCARNATION}. */
    private long incarnation = Hello.NO_INCARNATION;

    boolean met;
    private Optional<Meeting> lastMeeting = Optional.empty();

    /** Why the last attempt to reach it has failed, since it was last met. */
    private Optional<IOException> failure = Optional.empty();

    /** The places that refused then, if all did that were tried. */
    private Set<InetSocketAddress> refusing = Set.of();

    /** Since it was last met. */
    private final Set<Evidence> reported = EnumSet.noneOf(Evidence.class);

    FailureDetector(Endpoint endpoint, String memberId) {
      this.endpoint = endpoint;
      this.memberId = memberId;
    }

    /** This side has called it, and it was there. */
    void onConnected(InetSocketAddress socketAddress, Hello hello) {
      onHello(hello, true);
      if (hello.incarnation() != Hello.NO_INCARNATION) {
        lastMeeting = Optional.of(new Meeting(socketAddress, hello.incarnation()));
      }
    }

    /** It lives. Its start is believed if it was proved, or told where this side has called. */
    void onHello(Hello hello, boolean believed) {
      met = true;
      failure = Optional.empty();
      if (!reported.isEmpty()) {
        reported.clear();
        endpoint.acquit(memberId);
      }
      long now = hello.incarnation();
      if (!believed) {
        if (lastMeeting.isPresent() && lastMeeting.get().incarnation() < now) {
          lastMeeting = Optional.empty();
        }
        return;
      }
      long before = incarnation;
      incarnation = Math.max(before, now);
      if (before != Hello.NO_INCARNATION && before < now) {
        report(Evidence.NEW_INCARNATION);
        logEvidence();
      }
    }

    /** One of its connections, in either direction, has ended, and not by this side. */
    void onConnectionLost(boolean triedAgain) {
      met = true;
      evaluate(triedAgain);
    }

    /** It cannot be reached. */
    void onConnectFailed(IOException reason, Set<InetSocketAddress> tried) {
      failure = Optional.of(reason);
      refusing = isRefused() ? Set.copyOf(tried) : Set.of();
      evaluate(false);
    }

    /**
     * Decides whether its process is gone, when a connection with it has ended or could not be
     * made. A process that is gone has left no connection, and takes no new one. Less than that is
     * no evidence: one connection that ends while that of the other direction goes on, one that can
     * be made again at once, an address that refuses while its member is connected to this side.
     * One broken link must not cost a healthy leader its leadership.
     */
    private void evaluate(boolean triedAgain) {
      if (endpoint.isConnected(memberId)) {
        return;
      }
      if (isRefusedWhereMet()) {
        // Once is enough: a process that is dead stays dead.
        lastMeeting = Optional.empty();
        // First, so that the member knows all when it acts on the evidence.
        endpoint.refused(memberId, incarnation);
      }
      int before = reported.size();
      // The result of another attempt is waited for.
      if (met && (failure.isPresent() || !triedAgain)) {
        report(Evidence.CONNECTION_ENDED);
      }
      if (isRefused()) {
        report(Evidence.CONNECT_REFUSED);
      }
      if (reported.size() > before) {
        logEvidence();
      }
    }

    /** After it was told: an election waits for the evidence, and for the log nobody does. */
    private void logEvidence() {
      Log.SHARED.add(Level.DEBUG, "Evidence about %s: %s", memberId, Set.copyOf(reported));
    }

    private boolean isRefused() {
      return failure.isPresent() && failure.get() instanceof ConnectException;
    }

    private void report(Evidence evidence) {
      if (reported.add(evidence)) {
        endpoint.suspect(memberId, evidence);
      }
    }

    /**
     * Whether everything refuses, also the place where its latest start was met: at another address
     * it might have been another host that was asked.
     */
    private boolean isRefusedWhereMet() {
      return isRefused()
          && lastMeeting.isPresent()
          && refusing.contains(lastMeeting.get().socketAddress())
          && lastMeeting.get().incarnation() == incarnation;
    }
  }
}
