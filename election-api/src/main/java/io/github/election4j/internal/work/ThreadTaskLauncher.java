/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.Leadership;
import io.github.election4j.wire.PlainText;
import java.util.List;
import java.util.Optional;

/**
 * Runs each task of the application on a thread of its own, with the context of the code that has
 * registered it.
 *
 * <p>A thread inherits thread locals only from the thread that constructs it, and runs are started
 * by steps. So the registering thread constructs the thread of the first run, and that one
 * constructs the thread of the next run before it calls the task.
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

  private final Threads threads;

  /** The job comes last in a name, because logs show the end of a long name. */
  private final String nameSuffix;

  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** Empty from the start of a run until its thread runs, and if that could not be started. */
  private volatile Optional<Unstarted> next = Optional.empty();

  public ThreadTaskLauncher(Threads threads) {
    this(threads, "");
  }

  private ThreadTaskLauncher(Threads threads, String nameSuffix) {
    this.threads = threads;
    this.nameSuffix = nameSuffix;
  }

  @Override
  public TaskLauncher withCallerContext(Optional<String> job) {
    ThreadTaskLauncher launcher =
        new ThreadTaskLauncher(threads, job.map(name -> "-" + PlainText.line(name)).orElse(""));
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
      Unstarted unstarted = next.orElseGet(() -> new Unstarted(false));
      next = Optional.empty();
      unstarted.thread.setName(threads.name("task-of-term-" + term + nameSuffix));
      unstarted.thread.setContextClassLoader(loader);
      unstarted.body = this::run;
      threads.start(unstarted.thread);
    }

    private void run() {
      try {
        enter();
        constructNext();
        body.run();
      } finally {
        onEnd.run();
        leave();
      }
    }
  }
}
