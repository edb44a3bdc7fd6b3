/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.testkit;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.github.election4j.Member;
import io.github.election4j.spi.Evidence;
import io.github.election4j.spi.RequestHandler;
import io.github.election4j.spi.RequestRefusedException;
import io.github.election4j.spi.Speaker;
import io.github.election4j.spi.Transport;
import io.github.election4j.spi.TransportContext;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply.HeartbeatReply;
import io.github.election4j.wire.PeerRequest.Heartbeat;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.WireLimits;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;

/**
 * Declares the methods that a subclass of {@link TransportContract} must implement, and provides
 * helpers for the tests. After each test, this class closes every transport that the test opened
 * and stops every thread that the test started.
 */
public abstract class TransportHarness {

  /** How long a test waits for an expected event: long enough for a slow machine. */
  protected static final Duration PATIENCE = Duration.ofSeconds(30);

  /** The timeout for a call that is expected to succeed. */
  protected static final Duration LONG = Duration.ofSeconds(20);

  /** The timeout for a call that is expected to fail, or that the test retries. */
  protected static final Duration SHORT = Duration.ofMillis(250);

  /**
   * The timeout for a call that is expected to fail, but only after its request has arrived. The
   * value is long enough that the timeout does not expire if the machine stalls before the request
   * is sent.
   */
  static final Duration OUTLASTS_STALL = Duration.ofSeconds(6);

  /** The default group of the members in these tests. */
  protected static final String GROUP = "transport-contract";

  private final Queue<Transport> opened = new ConcurrentLinkedQueue<>();
  private final Queue<CountDownLatch> gates = new ConcurrentLinkedQueue<>();
  private final ExecutorService tasks = Executors.newVirtualThreadPerTaskExecutor();

  /**
   * Returns the provider of the transport under test. A test may call this method several times,
   * and all transports that the providers open must be able to reach each other.
   *
   * @return the provider
   */
  protected abstract TransportProvider provider();

  /**
   * Returns a free address that no other member uses. Nothing listens there until a test opens a
   * transport at that address.
   *
   * @return the address, in the form that the transport expects
   */
  protected abstract String freshAddress();

  /**
   * Returns an address that {@link TransportProvider#addressFault} must refuse.
   *
   * @return a string that is not a valid address for this transport
   */
  protected abstract String malformedAddress();

  /**
   * Returns the kinds of {@link Evidence} that the transport reports for a failed peer. The tests
   * trigger each of these kinds and wait until the transport reports it. The tests fail if the
   * transport reports any other kind.
   *
   * @return any of the kinds; empty if the transport reports nothing
   */
  protected abstract Set<Evidence> reportedEvidence();

  /**
   * Returns the names of all live threads, platform and virtual, that transports of {@link
   * #provider()} have started. {@link #platformThreads} finds platform threads by name. The JDK
   * cannot list virtual threads, so a transport that starts virtual threads must count them and
   * expose the count to its tests.
   *
   * @return a name for each thread; empty when all have ended
   */
  protected abstract Collection<String> liveThreads();

  /**
   * Returns the identity that the transport, as configured by the subclass, passes to a handler for
   * a calling member.
   *
   * @param memberId the id of the calling member
   * @return what {@link RequestHandler.Origin#speaker()} must return; by default the id that the
   *     caller claims, without authentication
   */
  protected Speaker speaker(String memberId) {
    return new Speaker.Greeted(memberId);
  }

  /**
   * Returns whether the transport can verify that a request comes from the local machine. Local
   * callers may send admin commands. A transport behind a proxy, a broker or a browser cannot
   * verify this, so this method must return false for such a transport.
   *
   * @return what {@link RequestHandler.Origin#loopback()} must return here, where all members are
   *     on one machine; by default true
   */
  protected boolean seesLoopback() {
    return true;
  }

  /**
   * Returns the size of the largest message that the transport carries, as encoded by {@link
   * io.github.election4j.wire.WireCodec}. A datagram transport may have a smaller limit than {@code
   * WireLimits}, and must then refuse a larger request immediately.
   *
   * @return the limit in bytes; by default the limit of {@code WireLimits}
   */
  protected int largestMessageBytes() {
    return WireLimits.MAX_MESSAGE_BYTES;
  }

  /**
   * Closes the subclass's resources, such as a test network. This method is called after each test,
   * once the test's transports are closed. An {@code @AfterEach} method in the subclass would run
   * too early.
   */
  protected void endNetwork() {}

  /**
   * Returns the names of the live platform threads whose names begin with a prefix.
   *
   * @param prefix the prefix of the transport's thread names
   * @return the names
   */
  protected static List<String> platformThreads(String prefix) {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.startsWith(prefix))
        .toList();
  }

  @AfterEach
  void endEverything() throws InterruptedException {
    gates.forEach(CountDownLatch::countDown);
    tasks.shutdownNow();
    opened.forEach(Transport::close);
    endNetwork();
    assertTrue(
        tasks.awaitTermination(PATIENCE.toSeconds(), TimeUnit.SECONDS),
        "a call goes on after its transport was closed");
  }

  /** A member together with the member's transport and request handler. */
  record Peer(Member member, Transport transport, ScriptedHandler handler) {}

  /** The arguments of a recorded call of {@link RequestHandler#suspect}. */
  record Suspicion(String memberId, Evidence evidence) {}

  /** The arguments of a recorded call of {@link RequestHandler#refused}. */
  record Refusal(String memberId, long incarnation) {}

  /** Computes a {@link ScriptedHandler}'s reply to a request. */
  @FunctionalInterface
  interface Script {
    Reply to(Request request) throws RequestRefusedException;
  }

  /**
   * A handler that replies according to a {@link Script}, and records the calls that it receives.
   */
  static final class ScriptedHandler implements RequestsOnly {

    final AtomicInteger begun = new AtomicInteger();
    final LinkedBlockingQueue<Request> received = new LinkedBlockingQueue<>();
    final Queue<Origin> origins = new ConcurrentLinkedQueue<>();
    final LinkedBlockingQueue<Suspicion> suspicions = new LinkedBlockingQueue<>();
    final Queue<Refusal> refusals = new ConcurrentLinkedQueue<>();
    private final Script answer;

    ScriptedHandler(Script answer) {
      this.answer = answer;
    }

    @Override
    public Reply handle(Request request, Origin origin) throws RequestRefusedException {
      begun.incrementAndGet();
      received.add(request);
      origins.add(origin);
      return answer.to(request);
    }

    @Override
    public void suspect(String memberId, Evidence evidence) {
      suspicions.add(new Suspicion(memberId, evidence));
    }

    @Override
    public void refused(String memberId, long incarnation) {
      refusals.add(new Refusal(memberId, incarnation));
    }
  }

  /** Starts a member of the default group at a free address. The member accepts every heartbeat. */
  final Peer serve(String id) throws IOException {
    return serve(id, TransportHarness::granted);
  }

  /**
   * Starts a member of the default group at a free address. The member replies according to {@code
   * answer}.
   */
  final Peer serve(String id, Script answer) throws IOException {
    return serve(new TransportContext(GROUP, Member.of(id, freshAddress()), 1), answer);
  }

  /** Opens a transport for {@code context}, and serves requests with a {@link ScriptedHandler}. */
  final Peer serve(TransportContext context, Script answer) throws IOException {
    Transport transport = open(context);
    ScriptedHandler handler = new ScriptedHandler(answer);
    transport.serve(handler);
    return new Peer(context.self(), transport, handler);
  }

  /**
   * Opens a transport. The harness closes the transport after the test, unless the test has already
   * closed it.
   */
  final Transport open(TransportContext context) throws IOException {
    Transport transport = provider().open(context);
    opened.add(transport);
    return transport;
  }

  /** Returns a latch that is released after the test, so that no handler remains blocked on it. */
  final CountDownLatch gate(int count) {
    CountDownLatch gate = new CountDownLatch(count);
    gates.add(gate);
    return gate;
  }

  /** Runs {@code call} on a virtual thread, just as the engine runs its transport calls. */
  final <T> Future<T> async(Callable<T> call) {
    return tasks.submit(call);
  }

  /** Invokes {@link Transport#call} on a virtual thread. */
  final Future<Reply> callAsync(Peer from, Member to, Request request, Duration timeout) {
    return async(() -> from.transport().call(to, request, timeout));
  }

  /**
   * Repeats a call until the request has arrived, and returns the pending call. Retries are needed
   * because, on a busy machine, a short timeout may expire while the connection is being opened.
   */
  final Future<Reply> callThatArrives(Peer from, Peer to, Duration timeout) {
    BooleanSupplier arrived = () -> to.handler().begun.get() > 0;
    long start = System.nanoTime();
    while (System.nanoTime() - start < PATIENCE.toNanos()) {
      Future<Reply> call = callAsync(from, to.member(), heartbeat(1), timeout);
      Await.until(
          "the request has arrived or failed", () -> arrived.getAsBoolean() || call.isDone());
      if (arrived.getAsBoolean()) {
        return call;
      }
    }
    return fail("no request has arrived");
  }

  /**
   * Repeats a call until it is answered, because the transport may first have to notice a lost
   * connection.
   */
  final Reply callUntilAnswered(Peer from, Member to, Request request) throws Exception {
    long start = System.nanoTime();
    while (true) {
      try {
        return get(callAsync(from, to, request, Duration.ofSeconds(1)));
      } catch (ExecutionException failed) {
        if (!(failed.getCause() instanceof IOException)
            || System.nanoTime() - start > PATIENCE.toNanos()) {
          throw failed;
        }
        LockSupport.parkNanos(1_000_000);
      }
    }
  }

  /**
   * Waits for the future's result, and fails the test if the future does not complete within {@link
   * #PATIENCE}.
   */
  static <T> T get(Future<T> future) throws InterruptedException, ExecutionException {
    try {
      return future.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      future.cancel(true);
      return fail("not finished after %s: it blocks without a bound".formatted(PATIENCE), e);
    }
  }

  /** Asserts that the call fails with an {@code IOException}. */
  static void assertFailsWithIo(Future<?> call) {
    ExecutionException failed = assertThrows(ExecutionException.class, () -> get(call));
    assertInstanceOf(IOException.class, failed.getCause());
  }

  /**
   * Waits for a latch without throwing {@code InterruptedException}, which a handler cannot throw.
   */
  static void pass(CountDownLatch gate) {
    boolean interrupted = false;
    while (true) {
      try {
        gate.await();
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns a heartbeat with the given round number. The tests use this number to identify the
   * request and its reply.
   */
  static Heartbeat heartbeat(long round) {
    return new Heartbeat(header(round), 150_000_000, ConfigurationId.FIRST, Optional.empty());
  }

  /** Returns a reply that accepts the heartbeat and contains the heartbeat's round number. */
  static Reply granted(Request request) {
    return new HeartbeatReply(replyHeader(request, ReplyHeader.Hints.NONE), ConfigurationId.FIRST);
  }

  /** Returns a heartbeat that contains a configuration. */
  static Heartbeat heartbeat(long round, Configuration carried) {
    return new Heartbeat(header(round), 150_000_000, carried.id(), Optional.of(carried));
  }

  /** Returns a reply that accepts the heartbeat and contains a configuration. */
  static Reply granted(Request request, Configuration carried) {
    return new HeartbeatReply(
        replyHeader(
            request,
            new ReplyHeader.Hints(Optional.empty(), Optional.of(carried), Optional.empty())),
        carried.id());
  }

  /**
   * Returns a configuration of {@code size} members, each with an id and an address of the maximum
   * length.
   */
  static Configuration configuration(int size) {
    String address = "x".repeat(WireLimits.MAX_ADDRESS_BYTES);
    List<ConfigurationMember> members = new ArrayList<>();
    for (int i = 0; i < size; i++) {
      String id = String.format(Locale.ROOT, "%0" + WireLimits.MAX_NAME_BYTES + "d", i);
      members.add(
          new ConfigurationMember(id, address, WireLimits.MAX_PRIORITY, true, Long.MIN_VALUE + i));
    }
    return new Configuration(ConfigurationId.FIRST, members);
  }

  /** Returns the largest configuration that fits within the transport's maximum message size. */
  final Configuration largestConfiguration() {
    int bytesForMembers = largestMessageBytes() - 512;
    int bytesOfEach = WireLimits.MAX_NAME_BYTES + WireLimits.MAX_ADDRESS_BYTES + 17;
    return configuration(Math.min(WireLimits.MAX_MEMBERS, bytesForMembers / bytesOfEach));
  }

  static long round(Reply reply) {
    return ((HeartbeatReply) reply).header().round();
  }

  static long round(Request request) {
    return ((Heartbeat) request).header().round();
  }

  private static RequestHeader header(long round) {
    return new RequestHeader(new Sender("caller", 1, 11), 3, round);
  }

  private static ReplyHeader replyHeader(Request request, ReplyHeader.Hints hints) {
    return new ReplyHeader(
        new Sender("answerer", 1, 12), 3, round(request), Verdict.GRANTED, hints);
  }
}
