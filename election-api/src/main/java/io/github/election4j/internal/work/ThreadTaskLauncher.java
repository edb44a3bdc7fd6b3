/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.work;

import io.github.election4j.Leadership;
import io.github.election4j.LeadershipTask;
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
  private final ClassLoader loader = Thread.currentThread().getContextClassLoader();

  /** Empty from the start of a run until its thread runs, and if that could not be started. */
  private volatile Optional<Unstarted> next = Optional.empty();

  public ThreadTaskLauncher(Threads threads) {
    this.threads = threads;
  }

  @Override
  public TaskLauncher withCallerContext() {
    ThreadTaskLauncher launcher = new ThreadTaskLauncher(threads);
    launcher.constructNext();
    return launcher;
  }

  private void constructNext() {
    next = Optional.of(new Unstarted(true));
  }

  @Override
  public OwnThread prepare(LeadershipTask task, Leadership leadership, Runnable onEnd) {
    Unstarted unstarted = next.orElseGet(() -> new Unstarted(false));
    next = Optional.empty();
    unstarted.thread.setName(threads.name("task-of-term-" + leadership.term()));
    unstarted.thread.setContextClassLoader(loader);
    ThreadRun run = new ThreadRun(unstarted.thread);
    unstarted.body = () -> run.run(task, leadership, onEnd);
    return run;
  }

  @Override
  public Borrowed borrow() {
    return new CallerThread();
  }

  private final class CallerThread extends InterruptibleThread implements Borrowed {

    private final Runnable untrack = threads.track("call-on-" + Thread.currentThread().getName());

    CallerThread() {
      super(interrupt -> threads.executeBlocking("interrupt", interrupt), Thread.currentThread());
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

    private final Thread own;

    ThreadRun(Thread own) {
      super(interrupt -> threads.executeBlocking("interrupt", interrupt), own);
      this.own = own;
    }

    @Override
    public void start() {
      threads.start(own);
    }

    private void run(LeadershipTask task, Leadership leadership, Runnable onEnd) {
      try {
        constructNext();
        enter();
        task.run(leadership);
      } catch (Exception unexpected) {
        throw new IllegalStateException("the failure of a task could not be reported", unexpected);
      } finally {
        onEnd.run();
        leave();
      }
    }
  }
}
