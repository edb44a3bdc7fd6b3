/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.operator;

import io.github.election4j.transport.socket.connection.Handshake;
import io.github.election4j.transport.socket.frame.CorrelationId;
import io.github.election4j.transport.socket.frame.Frame;
import io.github.election4j.transport.socket.io.NioPlatform;
import io.github.election4j.transport.socket.limit.ProtocolException;
import io.github.election4j.transport.socket.log.Failures;
import io.github.election4j.transport.socket.tls.Proof;
import io.github.election4j.wire.Reply;
import io.github.election4j.wire.Request;
import io.github.election4j.wire.WireLimits;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;

/**
 * One open connection of an operator, with a stream for each group. Callers write their own frames,
 * and one thread reads the answers. Thread-safe.
 */
final class OperatorStreams {

  /** Well below {@code Limit.IDLE_TIME}, so that no request meets the member's idle timeout. */
  private static final Duration MAX_IDLE = Duration.ofSeconds(10);

  private final OperatorCall.Link link;
  private final ReentrantLock writeLock = new ReentrantLock();
  private final AtomicInteger callers = new AtomicInteger();
  private volatile long lastUseNanos;

  /** Guards the fields below. Never held during I/O. */
  private final ReentrantLock lock = new ReentrantLock();

  /** The stream number of each group. A group keeps it when its stream is refused or ends. */
  private final Map<String, Integer> numbers = new HashMap<>();

  /** The answer to the hello of each stream that is open or opening. */
  private final Map<Integer, CompletableFuture<Optional<Frame>>> hellos = new HashMap<>();

  /** By correlation id. */
  private final NavigableMap<Long, CompletableFuture<Frame>> pending = new TreeMap<>();

  /** Call number 1 is that of the hellos. */
  private long lastCall = 1;

  private Optional<IOException> closeReason = Optional.empty();

  private OperatorStreams(OperatorCall.Link link, OperatorCall first) {
    this.link = link;
    lastUseNanos = first.deadline().clock().nanoTime();
    numbers.put(first.own().group(), 0);
    hellos.put(0, CompletableFuture.completedFuture(Optional.empty()));
  }

  /** Takes over the link that {@code first} has opened. */
  static OperatorStreams start(OperatorCall.Link link, OperatorCall first) {
    OperatorStreams streams = new OperatorStreams(link, first);
    NioPlatform.DEFAULT.startThread(
        "election-socket-replies-" + first.address(), streams::readAnswers);
    return streams;
  }

  /** Whether the connection is open, and the member is not about to close it as idle. */
  boolean isUsable(long nowNanos) {
    return !link.plain().isClosed()
        && (callers.get() > 0 || nowNanos - lastUseNanos < MAX_IDLE.toNanos());
  }

  Reply ask(OperatorCall call, Request request) throws IOException, InterruptedException {
    boolean late = false;
    callers.incrementAndGet();
    try {
      return call.inTime(() -> call.replyTo(request, exchange(call, openStream(call), request)));
    } catch (SocketTimeoutException timeout) {
      late = true;
      throw timeout;
    } finally {
      lastUseNanos = call.deadline().clock().nanoTime();
      // The member's host may be gone without a reset, and only a new connection finds its
      // successor. Other callers keep this one, because their admin commands may take long.
      if (callers.decrementAndGet() == 0 && late) {
        close(call.late());
      }
    }
  }

  /** Returns the number of the stream of the call's group, after the member has accepted it. */
  private int openStream(OperatorCall call) throws IOException, InterruptedException {
    String group = call.own().group();
    Optional<Proof> proof = link.proofs().map(inGroup -> inGroup.apply(group));
    call.keys();
    try {
      Handshake.requireProof(proof, call.own(), call.expectedId());
      int number;
      boolean opens;
      CompletableFuture<Optional<Frame>> answer;
      lock.lock();
      try {
        number = numberOf(group);
        opens = !hellos.containsKey(number);
        answer =
            hellos.computeIfAbsent(
                number,
                stream -> expect(CorrelationId.ofOperatorHello(stream)).thenApply(Optional::of));
      } finally {
        lock.unlock();
      }
      if (opens) {
        write(call.own().toFrame(CorrelationId.ofOperatorHello(number)));
      }
      Optional<Frame> hello = await(answer);
      if (hello.isPresent()) {
        Handshake.readAnswer(hello.get(), call.own(), call.expectedId(), proof);
      }
      return number;
    } catch (ProtocolException violation) {
      throw OperatorCall.markAsRefusal(violation);
    }
  }

  private int numberOf(String group) throws IOException {
    if (numbers.size() > CorrelationId.MAX_STREAM && !numbers.containsKey(group)) {
      throw new IOException(
          "the connection has been used for %d groups, which is the limit; open another"
              .formatted(numbers.size()));
    }
    return numbers.computeIfAbsent(group, _ -> numbers.size());
  }

  private Frame exchange(OperatorCall call, int stream, Request request)
      throws IOException, InterruptedException {
    long correlation;
    CompletableFuture<Frame> answer;
    lock.lock();
    try {
      correlation = CorrelationId.of(stream, ++lastCall);
      answer = expect(correlation);
    } finally {
      lock.unlock();
    }
    write(call.frameOf(request, correlation));
    return await(answer);
  }

  /** Requires the lock. */
  private CompletableFuture<Frame> expect(long correlation) {
    CompletableFuture<Frame> answer = new CompletableFuture<>();
    closeReason.ifPresentOrElse(
        answer::completeExceptionally, () -> pending.put(correlation, answer));
    return answer;
  }

  private static <T> T await(CompletableFuture<T> answer) throws IOException, InterruptedException {
    try {
      return answer.get();
    } catch (ExecutionException failed) {
      throw Failures.of(failed);
    }
  }

  /** An interrupted caller has timed out, so its admin command must not leave afterwards. */
  private void write(Frame frame) throws InterruptedException {
    if (frame.kind() == Frame.Kind.HELLO) {
      // Later callers wait for the answer to this hello, so it must leave in any case.
      writeLock.lock();
    } else {
      writeLock.lockInterruptibly();
    }
    try {
      link.socket().getOutputStream().write(frame.toBytes());
    } catch (IOException broken) {
      close(broken);
    } finally {
      writeLock.unlock();
    }
  }

  private void readAnswers() {
    try {
      while (true) {
        deliver(OperatorCall.read(link.socket(), WireLimits.MAX_MESSAGE_BYTES));
      }
    } catch (EOFException ended) {
      close(new IOException("connection closed by the member", ended));
    } catch (IOException broken) {
      close(broken);
    }
  }

  private void deliver(Frame frame) throws IOException {
    boolean refused = frame.kind() == Frame.Kind.REFUSED;
    if (refused && frame.correlation() == 0) {
      throw new IOException("connection closed by the member: " + frame.reason());
    }
    int stream = CorrelationId.stream(frame.correlation());
    lock.lock();
    try {
      if (frame.endsStream()
          || (refused && frame.correlation() == CorrelationId.ofOperatorHello(stream))) {
        hellos.remove(stream);
        Map<Long, CompletableFuture<Frame>> waiting = CorrelationId.ofStream(pending, stream);
        waiting.values().forEach(answer -> answer.complete(frame));
        waiting.clear();
      } else {
        Optional.ofNullable(pending.remove(frame.correlation()))
            .ifPresent(answer -> answer.complete(frame));
      }
    } finally {
      lock.unlock();
    }
  }

  /** Fails the calls that wait, and ends the reading thread. */
  void close(IOException reason) {
    lock.lock();
    try {
      closeReason = closeReason.or(() -> Optional.of(reason));
      OperatorCall.close(link.plain());
      pending.values().forEach(answer -> answer.completeExceptionally(reason));
      pending.clear();
    } finally {
      lock.unlock();
    }
  }
}
