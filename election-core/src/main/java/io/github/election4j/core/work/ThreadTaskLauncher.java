/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.work;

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
 * Runs each application task on a dedicated thread, with the context of the thread that registered
 * the task.
 *
 * <p>A thread inherits thread locals only from the thread that creates it, but runs are started by
 * the library's threads. So the registering thread creates the thread for the first run, and each
 * run's thread creates the thread for the next run before calling the task.
 *
 * <p>Starting a platform thread takes longer than a short run. So the platform thread of a
 * scheduled job waits for a while after a run, and is reused for the job's next run.
 */
public final class ThreadTaskLauncher implements TaskLauncher {

  /**
   * Creates the launcher's threads. An implementation may track the threads, in order to wait for
   * their termination when the {@code Election} is closed.
   */
  public interface Threads {

    /**
     * Returns an unstarted thread for application code. The thread inherits the calling thread's
     * context.
     */
    Thread newUserThread(String purpose, Runnable body);

    /** Returns an unstarted daemon thread that inherits nothing from the calling thread. */
    Thread newPlatformThread(String purpose, Runnable body);

    String name(String purpose);

    default void start(Thread thread) {
      thread.start();
    }

    /**
     * Records that work is under way on another thread. The caller runs the returned {@code
     * Runnable} when that work has ended.
     */
    default Runnable track(String purpose) {
      return () -> {};
    }

    /** Runs a task on another thread, and returns at once. The task may block. */
    void executeBlocking(String purpose, Runnable task);
  }

  /** How long the platform thread of a scheduled job waits for the job's next run. */
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(15);

  private static final CompletableFuture<Optional<ThreadRun>> NO_RUN =
      CompletableFuture.completedFuture(Optional.empty());

  /**
   * The maximum number of idle threads per {@code Election}. A limit is needed because an {@code
   * Election} may have 10,000 jobs.
   */
  private static final int MAX_IDLE_THREADS = 64;

  private final Threads threads;

  /**
   * The threads that are waiting for another run. Shared by all launchers of one {@code Election}.
   */
  private final IdleThreads idleThreads;

  /**
   * Completing this future passes the next run to the thread of the previous run. The future is
   * already complete if that thread is not waiting for a run.
   */
  private volatile CompletableFuture<Optional<ThreadRun>> nextRun = NO_RUN;

  /**
   * The thread name's suffix, which contains the job's name. The job's name comes last, because log
   * formats often keep only the end of a long thread name.
   */
  private final String nameSuffix;

  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /**
   * The unstarted thread for the next run. Starting a run consumes the thread, and this field stays
   * empty until that thread has created its successor. A thread that could not be started is put
   * back, so that the registration's thread locals are not lost.
   */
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

  /**
   * Makes the current thread available for the job's next run. Called before the end of the current
   * run is reported, because the next run may follow at once.
   */
  private CompletableFuture<Optional<ThreadRun>> offerThread() {
    if (Thread.currentThread().isVirtual()
        || nameSuffix.isEmpty()
        || idleThreads.waiting.size() >= MAX_IDLE_THREADS) {
      return NO_RUN;
    }
    CompletableFuture<Optional<ThreadRun>> offer = new CompletableFuture<>();
    idleThreads.waiting.add(offer);
    nextRun = offer;
    // Read closed after adding the offer. close() sets closed and then reads the set, so the offer
    // cannot be missed.
    if (idleThreads.closed) {
      offer.complete(Optional.empty());
    }
    return offer;
  }

  @SuppressWarnings("CollectionUndefinedEquality") // Futures are compared by identity.
  private Optional<ThreadRun> awaitRun(CompletableFuture<Optional<ThreadRun>> offer) {
    // Clear the interrupt flag, so that a flag left by this run does not affect the next run.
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

  /** An unstarted thread whose body is set after its construction. */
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

    /**
     * Starts the run. {@link #next} is consumed here and not in {@code prepare}, so that the thread
     * with the inherited context is not lost if a prepared run is never started.
     */
    @Override
    public void start() {
      if (!nextRun.complete(Optional.of(this))) {
        Unstarted unstarted = next.orElseGet(() -> new Unstarted(false));
        next = Optional.empty();
        adopt(unstarted.thread);
        unstarted.body = () -> runWhileNeeded(this);
        try {
          threads.start(unstarted.thread);
        } catch (RuntimeException | Error noThread) {
          next = Optional.of(unstarted).filter(it -> it.thread.getState() == Thread.State.NEW);
          throw noThread;
        }
        hasVirtualThread = unstarted.thread.isVirtual();
      }
    }

    private void adopt(Thread thread) {
      thread.setName(threads.name("task-of-term-" + term + nameSuffix));
      thread.setContextClassLoader(loader);
    }

    /** Executes the run, and returns the future through which this thread receives its next run. */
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
