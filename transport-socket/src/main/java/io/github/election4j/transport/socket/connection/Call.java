/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.connection;

import io.github.election4j.spi.ReplyReceiver;
import io.github.election4j.transport.socket.io.Deadline;
import io.github.election4j.transport.socket.io.EventLoop;
import io.github.election4j.transport.socket.log.Failures;
import io.github.election4j.transport.socket.log.Log;
import io.github.election4j.wire.Envelope;
import io.github.election4j.wire.Request;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * An outgoing request and the receiver of its reply. It completes once: with the reply, a failure
 * or its timeout, whichever comes first. For any thread.
 */
public final class Call {

  /** The stream on which a call waits for its reply. */
  interface Listener {

    /** On any thread, and perhaps twice. */
    void onCompleted(Call call);

    /** On the event loop, before the call fails. */
    void onTimeout(Call call);
  }

  /** Empty if the receiver is an {@link Exchange}. */
  private final Optional<Request> request;

  private final long startNanos;
  private final Deadline deadline;
  private final ReplyReceiver receiver;
  private final long repeatEveryNanos;
  private final EventLoop loop;
  private final AtomicBoolean done = new AtomicBoolean();
  private volatile EventLoop.Timer timer = EventLoop.Timer.NONE;
  private volatile Optional<Listener> listener = Optional.empty();
  private volatile long number;
  private volatile boolean timedOut;

  public Call(Request request, Duration timeout, ReplyReceiver receiver, EventLoop loop) {
    this(Optional.of(request), timeout, receiver, loop);
  }

  public Call(
      Envelope request, Duration timeout, CompletableFuture<Envelope> reply, EventLoop loop) {
    this(Optional.empty(), timeout, new Exchange(request, reply), loop);
  }

  private Call(
      Optional<Request> request, Duration timeout, ReplyReceiver receiver, EventLoop loop) {
    this.request = request;
    this.deadline = Deadline.after(loop, timeout);
    this.startNanos = loop.nanoTime();
    this.receiver = receiver;
    this.repeatEveryNanos = TimeUnit.NANOSECONDS.convert(receiver.repeatEvery());
    this.loop = loop;
  }

  void startTimer() {
    // The timer only queues a task. A thousand calls may time out together, and the timer of a beat
    // would otherwise wait behind their receivers.
    timer = loop.schedule(deadline, () -> loop.execute(this::timeOut));
  }

  void attach(Listener stream, long callNumber) {
    number = callNumber;
    listener = Optional.of(stream);
    // complete() sets done and then reads the listener, so at least one of the two notifies it.
    if (isDone()) {
      stream.onCompleted(this);
    }
  }

  private void timeOut() {
    timedOut = true;
    if (!isDone()) {
      listener.ifPresent(stream -> stream.onTimeout(this));
    }
    fail(new SocketTimeoutException("request timed out"));
  }

  public void fail(IOException reason) {
    if (complete()) {
      notifyReceiver(to -> to.failed(new CallFailedException(reason)));
    }
  }

  /** Returns true to the first caller, who must then notify the receiver. */
  boolean complete() {
    boolean first = done.compareAndSet(false, true);
    if (first) {
      timer.cancel();
      listener.ifPresent(stream -> stream.onCompleted(this));
    }
    return first;
  }

  void notifyReceiver(Consumer<ReplyReceiver> result) {
    try {
      result.accept(receiver);
    } catch (RuntimeException | Error failed) {
      Log.SHARED.warning("A reply callback failed", failed);
    }
  }

  public boolean isDone() {
    return done.get();
  }

  boolean hasTimedOut() {
    return timedOut;
  }

  Request request() {
    return request.orElseThrow();
  }

  ReplyReceiver receiver() {
    return receiver;
  }

  long number() {
    return number;
  }

  long startNanos() {
    return startNanos;
  }

  /** Zero if the request is to be sent only once. */
  long repeatEveryNanos() {
    return repeatEveryNanos;
  }

  /**
   * Has no stack trace, because a dead peer fails a call of every election. The message omits the
   * member and its address, which the caller adds to its own log line.
   */
  private static final class CallFailedException extends IOException {

    private static final long serialVersionUID = 1L;

    CallFailedException(IOException reason) {
      super(Failures.describe(reason), reason);
    }

    @Override
    public Throwable fillInStackTrace() {
      return this;
    }
  }
}
