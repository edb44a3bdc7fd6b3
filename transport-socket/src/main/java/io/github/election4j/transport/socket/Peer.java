/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket;

import io.github.election4j.Member;
import io.github.election4j.spi.Evidence;
import io.github.election4j.transport.socket.ProtocolException.Fault;
import io.github.election4j.transport.socket.Way.Call;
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
final class Peer {

  private static final String CLOSED = "the transport is closed, or the peer was removed";

  /**
   * After a connection that had lasted, so many attempts follow at once. A process that ends may
   * close its port a moment after its connections; a peer that connects in between is cut off, and
   * would learn a whole pause later than others that nobody listens there.
   */
  private static final int MOMENTS = 4;

  private static final long FIRST_MOMENT_NANOS = 1_000_000;

  /** With the usual pauses they take some seconds. */
  private static final int MANY_FAILURES = 12;

  /** Made once, since each peer of each election would keep a stack trace. */
  private static final Pause UNTRIED =
      new Pause(new IOException("it was not tried"), System.nanoTime(), 0, false);

  /** A way, made or not, or why there is none. */
  sealed interface State permits Way, Pause {}

  /** After it a way is looked for, unless the peer was given up for good. */
  private record Pause(IOException reason, long sinceNanos, long nanos, boolean forGood)
      implements State {}

  private final Endpoint endpoint;
  final Member member;
  final Contact contact;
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
  private boolean lookingUp;

  private int failures;
  private int momentsLeft;
  private EventLoop.Alarm nextAttempt = EventLoop.Alarm.NONE;

  Peer(Endpoint endpoint, Member member, Contact contact) {
    this.endpoint = endpoint;
    this.member = member;
    this.contact = contact;
    this.loop = endpoint.port.loop;
  }

  boolean hasId(String memberId) {
    return member.id().equals(memberId);
  }

  /** Whether it is forgotten when its last call has ended, since only others were named. */
  boolean isTemporary() {
    return !kept && endpoint.areNamed;
  }

  /** Whether so few attempts have failed that it may still be starting. */
  boolean isNew() {
    return failures < MANY_FAILURES;
  }

  boolean isUp() {
    return state instanceof Way way && way.isMade();
  }

  private boolean isClosed() {
    return state instanceof Pause pause && pause.forGood();
  }

  /** Sends a request, or fails it, if that needs nothing but the state. From any thread. */
  boolean sendNow(Call call) {
    State now = state;
    if (now instanceof Way way && way.isMade()) {
      way.send(call);
    } else if (now instanceof Pause pause
        && (pause.forGood() || failsCalls(pause) || isTriedByAnother(pause))) {
      call.fail(pause.reason());
    } else {
      return false;
    }
    return true;
  }

  /** Calls fail at once so soon after a failure; later each makes an attempt of its own. */
  private boolean failsCalls(Pause pause) {
    long shortest = endpoint.port.options.patience().shortestPause().toNanos();
    return System.nanoTime() - pause.sinceNanos() < Math.min(pause.nanos(), shortest);
  }

  /** One member of this process tries an address that refuses. The others wait for its success. */
  private boolean isTriedByAnother(Pause pause) {
    return pause.reason() instanceof ConnectException
        && !equals(endpoint.port.trying.getOrDefault(member.address(), this));
  }

  /** Sends a request now, or when the connection is made that it needs. */
  void send(Call call) {
    if (sendNow(call)) {
      return;
    }
    dial();
    if (state instanceof Way way) {
      way.send(call);
    } else if (state instanceof Pause pause) {
      call.fail(pause.reason());
    }
  }

  private void dial() {
    if (state instanceof Way) {
      return;
    }
    try {
      if (address.isEmpty()) {
        address = Optional.of(Address.read(member.address()));
        literal = address.get().literal();
      }
      Way way = new Way(endpoint, this, address.get());
      state = way;
      if (literal.isPresent()) {
        way.found(List.of(literal.get()));
      } else if (!lookingUp) {
        lookUp(way.address);
      }
    } catch (IOException | RuntimeException | Error fault) {
      // The peer is tried again, whatever it was.
      IOException reason = Failures.of(fault);
      if (state instanceof Way way) {
        way.fail(reason);
      } else {
        notMade(reason, Set.of());
      }
    }
  }

  /** The attempt that waits when the answer comes is told, which may be a later one. */
  private void lookUp(Address address) {
    if (!endpoint.port.lookingUp.containsKey(address.toString())) {
      askNameService(address);
    }
    endpoint
        .port
        .lookingUp
        .computeIfAbsent(address.toString(), unused -> new ArrayList<>())
        .add(this);
    lookingUp = true;
  }

  /** On a thread of its own, for all members at this port. */
  private void askNameService(Address address) {
    FutureTask<List<InetSocketAddress>> question = new FutureTask<>(address::lookUp);
    Runnable asking =
        () -> {
          question.run();
          loop.execute(() -> tellAll(address, question));
        };
    Thread thread = endpoint.port.options.threads().newThread(asking);
    thread.setName("election-socket-name-" + address.host());
    thread.start();
  }

  /** One task for each, so that beats go between them. */
  private void tellAll(Address address, FutureTask<List<InetSocketAddress>> question) {
    for (Peer waiting :
        Objects.requireNonNull(endpoint.port.lookingUp.remove(address.toString()))) {
      loop.execute(() -> waiting.lookedUp(question));
    }
  }

  private void lookedUp(FutureTask<List<InetSocketAddress>> question) {
    lookingUp = false;
    if (state instanceof Way way && question.state() == Future.State.SUCCESS) {
      way.found(question.resultNow());
    } else if (state instanceof Way way) {
      way.fail(Failures.of(question.exceptionNow()));
    }
  }

  void made(Way way) {
    endpoint.port.reached(member.address());
    contact.answered(way.where(), way.greeting());
    closeIfUnused();
  }

  /** There is no connection, since each place that was tried has failed. */
  void notMade(IOException reason, Set<InetSocketAddress> tried) {
    if (isClosed()) {
      return;
    }
    boolean refused = reason instanceof ConnectException;
    // The attempts of others are older than the refusal, and there may be a thousand of them.
    if (!refused && equals(endpoint.port.trying.get(member.address()))) {
      endpoint.port.reached(member.address());
    }
    boolean momentary = momentsLeft > 0 && !refused && !isAbsent(reason);
    pause(
        reason,
        momentary ? FIRST_MOMENT_NANOS << (MOMENTS - momentsLeft--) : pauseAfterFailure(reason));
    // The next attempt follows in a moment, and says more.
    if (!kept || !momentary || momentsLeft == 0) {
      contact.missed(reason, tried);
    }
    closeIfUnused();
  }

  /**
   * From the shortest to the longest pause, twice as long each time, each shortened at random by up
   * to a half so that those that failed together do not come back together. A member that is absent
   * from a running process gets the longest pause, because it greets when it starts.
   */
  private long pauseAfterFailure(IOException reason) {
    momentsLeft = 0;
    long longest = endpoint.port.options.patience().longestPause().toNanos();
    long shortest = endpoint.port.options.patience().shortestPause().toNanos();
    long pause =
        failures < 20 && !isAbsent(reason) ? Math.min(longest, shortest << failures) : longest;
    failures++;
    return pause - ThreadLocalRandom.current().nextLong(pause / 2 + 1);
  }

  /** Whether a running process has said that it has no such member. */
  private static boolean isAbsent(IOException reason) {
    return reason instanceof ProtocolException wrong && wrong.fault == Fault.GROUP;
  }

  void lost(Way way, IOException reason, boolean byOtherSide) {
    if (state == way && isAbsent(reason)) {
      // Another attempt would bring the same answer.
      notMade(reason, Set.of());
    } else if (state == way) {
      if (way.lastedNanos() < endpoint.port.options.patience().longestPause().toNanos()) {
        // It counts as a failed attempt, or two that disagree would connect without end.
        pause(reason, pauseAfterFailure(reason));
      } else {
        // A call may try again at once: the peer may be back already.
        failures = 0;
        momentsLeft = MOMENTS;
        pause(reason, 0);
      }
    }
    if (byOtherSide) {
      contact.parted(kept);
    }
  }

  private void pause(IOException reason, long nanos) {
    state = new Pause(reason, System.nanoTime(), nanos, false);
    keepConnected();
  }

  /** It is named as a peer from now on, or no longer. */
  void keep(boolean named) {
    kept = named;
    if (!kept) {
      endpoint.port.triesNoMore(this);
    }
    keepConnected();
    closeIfUnused();
  }

  /** Begins an attempt if it is due, or sees to it that it will be. */
  void keepConnected() {
    if (!kept || !(state instanceof Pause pause) || pause.forGood()) {
      return;
    }
    if (pause.reason() instanceof ConnectException) {
      Peer unused = endpoint.port.trying.putIfAbsent(member.address(), this);
    }
    if (isTriedByAnother(pause)) {
      return;
    }
    Deadline next = new Deadline(pause.sinceNanos() + pause.nanos());
    if (next.remainingNanos() > 0) {
      loop.cancel(nextAttempt);
      nextAttempt = loop.at(next, keepingConnected);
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
  void hasConnected(Hello hello, boolean vouched) {
    contact.greeted(hello, vouched);
    if (state instanceof Pause pause && !pause.forGood()) {
      Trunk.forgetRefusals(endpoint.port);
      tryNow();
    } else if (state instanceof Way way
        && way.isMade()
        && vouched
        && way.greeting().incarnation() < hello.incarnation()) {
      IOException reason = new IOException("the peer has been started anew");
      way.leave(reason);
      lost(way, reason, false);
    }
  }

  /** Somebody is there again. */
  void tryNow() {
    if (state instanceof Pause pause && !pause.forGood()) {
      failures = 0;
      momentsLeft = 0;
      pause(new IOException("it is tried again"), 0);
    }
  }

  /** Forgets it, if nobody has named it and no call needs it. */
  void closeIfUnused() {
    boolean used = state instanceof Way way && way.isUsed();
    if (isTemporary() && !used && !isClosed()) {
      close();
      endpoint.peers.remove(this);
    }
  }

  /** Gives the peer up for good: all calls fail, now and later. */
  void close() {
    State last = state;
    IOException reason = new IOException(CLOSED);
    state = new Pause(reason, System.nanoTime(), 0, true);
    endpoint.port.triesNoMore(this);
    loop.cancel(nextAttempt);
    if (last instanceof Way way) {
      way.leave(reason);
    }
  }

  /**
   * All that was seen of one member, at whatever address, and the evidence for the death of its
   * process that follows. On the loop's thread.
   */
  static final class Contact {

    /** The place where this side has met a start of the member by a connection of its own. */
    private record Meeting(InetSocketAddress where, long start) {}

    private final Endpoint endpoint;
    private final String memberId;

    /** Its latest start that is known, or {@link Hello#NOT_TOLD}. */
    private long start = Hello.NOT_TOLD;

    boolean met;
    private Optional<Meeting> lastMeeting = Optional.empty();

    /** Why the last attempt to reach it has failed, since it was last met. */
    private Optional<IOException> failure = Optional.empty();

    /** The places that refused then, if all did that were tried. */
    private Set<InetSocketAddress> refusing = Set.of();

    /** Since it was last met. */
    private final Set<Evidence> told = EnumSet.noneOf(Evidence.class);

    Contact(Endpoint endpoint, String memberId) {
      this.endpoint = endpoint;
      this.memberId = memberId;
    }

    /** This side has called it, and it was there. */
    void answered(InetSocketAddress where, Hello hello) {
      greeted(hello, true);
      if (hello.incarnation() != Hello.NOT_TOLD) {
        lastMeeting = Optional.of(new Meeting(where, hello.incarnation()));
      }
    }

    /** It lives. Its start is believed if it was proved, or told where this side has called. */
    void greeted(Hello hello, boolean believed) {
      met = true;
      failure = Optional.empty();
      if (!told.isEmpty()) {
        told.clear();
        endpoint.acquit(memberId);
      }
      long now = hello.incarnation();
      if (!believed) {
        if (lastMeeting.isPresent() && lastMeeting.get().start() < now) {
          lastMeeting = Optional.empty();
        }
        return;
      }
      long before = start;
      start = Math.max(before, now);
      if (before != Hello.NOT_TOLD && before < now) {
        tell(Evidence.NEW_INCARNATION);
        logEvidence();
      }
    }

    /** One of its connections, in either direction, has ended, and not by this side. */
    void parted(boolean triedAgain) {
      met = true;
      judge(triedAgain);
    }

    /** It cannot be reached. */
    void missed(IOException reason, Set<InetSocketAddress> tried) {
      failure = Optional.of(reason);
      refusing = isRefused() ? Set.copyOf(tried) : Set.of();
      judge(false);
    }

    /**
     * Decides whether its process is gone, when a connection with it has ended or could not be
     * made. A process that is gone has left no connection, and takes no new one. Less than that is
     * no evidence: one connection that ends while that of the other direction goes on, one that can
     * be made again at once, an address that refuses while its member is connected to this side.
     * One broken link must not cost a healthy leader its leadership.
     */
    private void judge(boolean triedAgain) {
      if (endpoint.isConnected(memberId)) {
        return;
      }
      if (isRefusedWhereMet()) {
        // Once is enough: a process that is dead stays dead.
        lastMeeting = Optional.empty();
        // First, so that the member knows all when it acts on the evidence.
        endpoint.refused(memberId, start);
      }
      int before = told.size();
      // The result of another attempt is waited for.
      if (met && (failure.isPresent() || !triedAgain)) {
        tell(Evidence.CONNECTION_ENDED);
      }
      if (isRefused()) {
        tell(Evidence.CONNECT_REFUSED);
      }
      if (told.size() > before) {
        logEvidence();
      }
    }

    /** After it was told: an election waits for the evidence, and for the log nobody does. */
    private void logEvidence() {
      Log.SHARED.add(Level.DEBUG, "Evidence about %s: %s", memberId, Set.copyOf(told));
    }

    private boolean isRefused() {
      return failure.isPresent() && failure.get() instanceof ConnectException;
    }

    private void tell(Evidence evidence) {
      if (told.add(evidence)) {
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
          && refusing.contains(lastMeeting.get().where())
          && lastMeeting.get().start() == start;
    }
  }
}
