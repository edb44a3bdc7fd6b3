/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.Leadership;
import io.github.election4j.wire.PlainText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs each task of the application on a thread of its own, with the context of the code that has
 * registered it.
 *
 * <p>A thread inherits thread locals only from the thread that constructs it, and runs are started
 * by steps. So the registering thread constructs the thread of the first run, and that one
 * constructs the thread of the next run before it calls the task.
 *
 * <p>Starting a platform thread costs more than a short run, so the platform thread of a scheduled
 * job waits for a while and takes the next run too.
 */
public final class ThreadTaskLauncher implements TaskLauncher {

  /** Makes the threads. A host may track them, so that its close can wait for them. */
  public interface Threads {

    /** An unstarted thread for the application's code, with the context of the calling thread. */
    Thread newUserThread(String purpose, Runnable body);

    /** An unstarted daemon thread that inherits nothing from the calling thread. */
    Thread newPlatformThread(String purpose, Runnable body);

    String name(String purpose);

    default void start(Thread thread) {
      thread.start();
    }

    /** Notes that work is under way on another thread, until the result is run. */
    default Runnable track(String purpose) {
      return () -> {};
    }

    /** Runs a task that may block on another thread, and returns at once. */
    void executeBlocking(String purpose, Runnable task);
  }

  /** How long the platform thread of a scheduled job waits for the job's next run. */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(15);

  private static final CompletableFuture<Optional<ThreadRun>> NO_RUN =
      CompletableFuture.completedFuture(Optional.empty());

  /** Bounds the waiting threads of an election, which may have 10,000 jobs. */
  private static final int MAX_IDLE_THREADS = 64;

  private final Threads threads;

  /** Shared by the launchers of an election. */
  private final IdleThreads idleThreads;

  /** Completing it gives the next run to the thread of the previous one, unless that has ended. */
  private volatile CompletableFuture<Optional<ThreadRun>> nextRun = NO_RUN;

  /** The job comes last in a name, because logs show the end of a long name. */
  private final String nameSuffix;

  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** Empty from the start of a run until its thread runs, and if that could not be started. */
  private volatile Optional<Unstarted> next = Optional.empty();

  public ThreadTaskLauncher(Threads threads) {
    this(threads, new IdleThreads(), "");
  }

  private ThreadTaskLauncher(Threads threads, IdleThreads idleThreads, String nameSuffix) {
    this.threads = threads;
    this.idleThreads = idleThreads;
    this.nameSuffix = nameSuffix;
  }

  @Override
  public TaskLauncher withCallerContext(Optional<String> job) {
    ThreadTaskLauncher launcher =
        new ThreadTaskLauncher(
            threads, idleThreads, job.map(name -> "-" + PlainText.line(name)).orElse(""));
    launcher.constructNext();
    return launcher;
  }

  private void constructNext() {
    next = Optional.of(new Unstarted(true));
  }

  @Override
  public OwnThread prepare(Runnable body, Leadership run, Runnable onEnd) {
    return new ThreadRun(body, run, onEnd);
  }

  @Override
  public Borrowed borrow(Leadership run) {
    return new CallerThread(run);
  }

  @Override
  public List<Leadership> currentRuns() {
    return InterruptibleThread.currentRuns();
  }

  @Override
  public void executeInterrupts(Runnable interrupts) {
    threads.executeBlocking("interrupt", interrupts);
  }

  @Override
  public void close() {
    idleThreads.closed = true;
    idleThreads.waiting.forEach(wait -> wait.complete(Optional.empty()));
  }

  private static final class IdleThreads {
    private final Set<CompletableFuture<Optional<ThreadRun>>> waiting =
        ConcurrentHashMap.newKeySet();
    private volatile boolean closed;
  }

  private void runWhileNeeded(ThreadRun first) {
    Optional<ThreadRun> run = awaitRun(first.run(true));
    while (run.isPresent()) {
      run = awaitRun(run.get().run(false));
    }
  }

  /** Called before the end of a run is reported, because the next run may follow at once. */
  private CompletableFuture<Optional<ThreadRun>> offerThread() {
    if (Thread.currentThread().isVirtual()
        || nameSuffix.isEmpty()
        || idleThreads.waiting.size() >= MAX_IDLE_THREADS) {
      return NO_RUN;
    }
    CompletableFuture<Optional<ThreadRun>> offer = new CompletableFuture<>();
    idleThreads.waiting.add(offer);
    nextRun = offer;
    // Read after the offer is in the set: close() writes, and then looks into the set.
    if (idleThreads.closed) {
      offer.complete(Optional.empty());
    }
    return offer;
  }

  @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
  private Optional<ThreadRun> awaitRun(CompletableFuture<Optional<ThreadRun>> offer) {
    // A flag that the job has left set must not reach its next run.
    Thread.interrupted();
    try {
      return offer.get(IDLE_NANOS, TimeUnit.NANOSECONDS);
    } catch (InterruptedException | ExecutionException | TimeoutException unneeded) {
      offer.complete(Optional.empty());
      return offer.join();
    } finally {
      idleThreads.waiting.remove(offer);
    }
  }

  private final class CallerThread extends InterruptibleThread implements Borrowed {

    private final Runnable untrack = threads.track("call-on-" + Thread.currentThread().getName());

    CallerThread(Leadership run) {
      super(run);
      enter();
    }

    @Override
    public boolean giveBack() {
      try {
        return leave();
      } finally {
        untrack.run();
      }
    }
  }

  /** A thread that gets its body after its construction. */
  private final class Unstarted {

    private volatile Runnable body = () -> {};
    private final Thread thread;

    Unstarted(boolean inherits) {
      Runnable later = () -> body.run();
      thread =
          inherits
              ? threads.newUserThread("task", later)
              : threads.newPlatformThread("task", later);
    }
  }

  private final class ThreadRun extends InterruptibleThread implements OwnThread {

    private final Runnable body;
    private final long term;
    private final Runnable onEnd;

    ThreadRun(Runnable body, Leadership run, Runnable onEnd) {
      super(run);
      this.body = body;
      term = run.term();
      this.onEnd = onEnd;
    }

    /** Takes {@link #next} only now, so that a run that may not start does not lose the context. */
    @Override
    public void start() {
      if (!nextRun.complete(Optional.of(this))) {
        Unstarted unstarted = next.orElseGet(() -> new Unstarted(false));
        next = Optional.empty();
        adopt(unstarted.thread);
        unstarted.body = () -> runWhileNeeded(this);
        threads.start(unstarted.thread);
      }
    }

    private void adopt(Thread thread) {
      thread.setName(threads.name("task-of-term-" + term + nameSuffix));
      thread.setContextClassLoader(loader);
    }

    /** Returns the offer of this thread to the next run. */
    private CompletableFuture<Optional<ThreadRun>> run(boolean isFirst) {
      try {
        enter();
        if (isFirst) {
          constructNext();
        } else {
          adopt(Thread.currentThread());
        }
        body.run();
        return offerThread();
      } finally {
        onEnd.run();
        leave();
      }
    }
  }
}
