/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver.context;

import io.github.election4j.core.machine.Input;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The reasons for which a member may not lead at present. It is eligible while there is none
 * (design, section 6 rule 10, Eligibility). Confined to the executor, except for {@link #reasons}.
 *
 * <p>Eligibility is local, and is not stored. A member that becomes ineligible ends its candidacy
 * and refuses {@code TimeoutNow}. One eligible member that reaches a quorum is enough to elect a
 * leader. A member without a leader that becomes eligible campaigns after a few heartbeat
 * intervals, or at once if it is the sole voter.
 *
 * <p>An ineligible member names its leader in each granted heartbeat reply, which otherwise has no
 * hint. So the leader can skip that member in a hand-over, without a new wire format. A leader that
 * ignores the hint has its {@code TimeoutNow} refused, and asks the next member.
 */
public final class Eligibility {

  /** Each reason is set and cleared by one owner, so none takes back another's. */
  public enum Reason {
    /** The application has said so. */
    APPLICATION("application"),

    /** A task has failed, and its policy keeps the member out for a while. */
    TASK_FAILED("task-failed"),
    /** A task of an earlier leadership has not ended, so it could not run in a new one. */
    TASK_HANGS("task-hangs");

    private final String key;

    Reason(String key) {
      this.key = key;
    }

    /** The name in reports to operators. Scripts depend on it. */
    public String key() {
      return key;
    }
  }

  private final Consumer<Input> submit;
  private final Consumer<Set<Reason>> onChanged;
  private volatile Set<Reason> reasons = Set.of();

  /** Whether the machine takes changes: after its first input, and until the close begins. */
  private boolean open;

  /** Whether the application has called before the start, which overrides its builder. */
  private boolean overridden;

  public Eligibility(Consumer<Input> submit, Consumer<Set<Reason>> onChanged) {
    this.submit = submit;
    this.onChanged = onChanged;
  }

  /** For any thread. */
  public Set<Reason> reasons() {
    return reasons;
  }

  /** The machine's first input. */
  public Input start(boolean eligible) {
    if (!overridden) {
      set(Reason.APPLICATION, !eligible);
    }
    open = true;
    return new Input.Started(reasons.isEmpty());
  }

  /** The member closes, so it must not be elected again while it waits for its end. */
  public void close() {
    if (open) {
      open = false;
      submit.accept(new Input.EligibilityChanged(false));
    }
  }

  /** Queues the machine's input, so this may be called while an effect is executed. */
  public void set(Reason reason, boolean applies) {
    overridden |= reason == Reason.APPLICATION;
    if (reasons.contains(reason) == applies) {
      return;
    }
    Set<Reason> next = EnumSet.noneOf(Reason.class);
    next.addAll(reasons);
    if (applies) {
      next.add(reason);
    } else {
      next.remove(reason);
    }
    boolean changes = next.isEmpty() || reasons.isEmpty();
    replace(Set.copyOf(next));
    if (changes && open) {
      submit.accept(new Input.EligibilityChanged(next.isEmpty()));
    }
  }

  private void replace(Set<Reason> next) {
    reasons = next;
    onChanged.accept(next);
  }
}
