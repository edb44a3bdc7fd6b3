/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import io.github.election4j.Leadership;
import io.github.election4j.OnFailure;
import io.github.election4j.Registration;
import io.github.election4j.core.testkit.Timeline;
import io.github.election4j.core.work.TaskLauncher;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The tasks of a {@link VirtualMember}. They have no threads, and follow a script. */
public final class VirtualTasks {

  /** A task that fails or hangs as the test configures it. */
  public static final class Job {

    /** When each run began, in milliseconds. */
    public final List<Long> starts = new ArrayList<>();

    /** The time after which a run throws, or empty if the run works until it is interrupted. */
    public Optional<Duration> failsAfter = Optional.empty();

    public Duration endsAfterInterrupt = Duration.ZERO;
    public boolean throwsWhenInterrupted;
    public boolean running;
  }

  private final Timeline timeline;
  private Job registering = new Job();

  VirtualTasks(Timeline timeline) {
    this.timeline = timeline;
  }

  TaskLauncher launcher() {
    return new Launcher(registering);
  }

  Registration register(GroupDriver driver, Job job, Optional<OnFailure> policy) {
    registering = job;
    return policy.isPresent()
        ? driver.work().whileLeader(VirtualTasks::fail, policy.get())
        : driver.work().whileLeader(VirtualTasks::fail);
  }

  Registration registerOnce(GroupDriver driver, Job job) {
    registering = job;
    return driver.work().whileLeaderOnce(VirtualTasks::fail);
  }

  private static void fail(Leadership leadership) throws IOException {
    throw new IOException("on purpose");
  }

  private final class Launcher implements TaskLauncher {

    private final Job job;

    Launcher(Job job) {
      this.job = job;
    }

    @Override
    public TaskLauncher withCallerContext(Optional<String> job) {
      return new Launcher(registering);
    }

    @Override
    public OwnThread prepare(Runnable body, Leadership run, Runnable onEnd) {
      return new ScriptedRun(job, body, onEnd);
    }
  }

  private final class ScriptedRun extends FakeTaskThread {

    private final Job job;
    private final Runnable task;

    ScriptedRun(Job job, Runnable task, Runnable onEnd) {
      super(onEnd);
      this.job = job;
      this.task = task;
    }

    @Override
    public void start() {
      job.running = true;
      job.starts.add(timeline.now() / 1_000_000);
      job.failsAfter.ifPresent(
          time -> timeline.after(time.toNanos(), () -> end(() -> finish(true))));
    }

    private void finish(boolean fails) {
      job.running = false;
      if (fails) {
        task.run();
      }
    }

    @Override
    protected void onInterrupt() {
      timeline.after(
          job.endsAfterInterrupt.toNanos(), () -> end(() -> finish(job.throwsWhenInterrupted)));
    }
  }
}
