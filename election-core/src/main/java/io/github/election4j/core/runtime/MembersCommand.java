/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.ElectionException;
import io.github.election4j.Member;
import io.github.election4j.MembershipRules;
import io.github.election4j.NotLeaderException;
import io.github.election4j.Role;
import io.github.election4j.core.driver.GroupDriver;
import io.github.election4j.core.driver.context.PublishedView;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Effect.MembersProgress;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.platform.Deadline;
import io.github.election4j.internal.settings.Abridged;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** {@code Election.updateMembers}: proposes a list of members, and waits until it is in force. */
final class MembersCommand {

  private final GroupDriver driver;
  private final BlockingDriver blocking;
  private final PublishedView published;
  private final Function<String, Optional<String>> addressFault;

  /**
   * Allows one change at a time, so that each caller gets the outcome of its own. A caller waits
   * for the lock in {@link BlockingDriver#awaitView}, and so must be notified of each unlock.
   */
  private final ReentrantLock lock = new ReentrantLock();

  /** {@code addressFault} is the transport's check of an address. */
  MembersCommand(Components parts, Function<String, Optional<String>> addressFault) {
    this.driver = parts.driver();
    this.blocking = parts.blocking();
    this.published = parts.view();
    this.addressFault = addressFault;
  }

  /**
   * Returns the members once they are in force.
   *
   * @param basedOn the configuration that must still be in force, or {@link ConfigurationId#NONE}
   */
  List<Member> run(List<Member> wanted, ConfigurationId basedOn, Deadline deadline)
      throws InterruptedException, TimeoutException {
    requireNoReplica();
    long term = blocking.requireLeader().term();
    checkMembers(wanted);
    if (blocking.awaitView(any -> lock.tryLock(), deadline).isEmpty()) {
      throw new TimeoutException(
          "another membership change is in progress; try again when it has ended; " + inForce());
    }
    try {
      MembersProgress progress =
          blocking.ask(
              MembersProgress.class,
              () -> {
                requireInForce(basedOn);
                return new Input.MembersProposed(List.copyOf(wanted));
              },
              deadline);
      NodeView now = blocking.requireRunning();
      return switch (progress.outcome()) {
        case DONE, STEP_CONFIRMED ->
            Configurations.of(published.current().cluster().configuration());
        case LEFT_TO_SUCCESSOR -> awaitInForce(wanted, term, progress, deadline);
        case REFUSED -> throw new ElectionException(progress.detail());
        case NOT_LEADER -> throw notLeader(progress, now);
      };
    } catch (TimeoutException late) {
      TimeoutException unfinished = new TimeoutException(notFinished());
      unfinished.initCause(late);
      throw unfinished;
    } catch (InterruptedException cancelled) {
      InterruptedException unfinished = new InterruptedException(notFinished());
      unfinished.initCause(cancelled);
      throw unfinished;
    } finally {
      lock.unlock();
      published.notifyWatchers();
    }
  }

  void requireNoReplica() {
    if (driver.isReplica()) {
      throw new ElectionException(
          "the members of replicas cannot be set, because their leader takes them from the replica"
              + " list. Start or stop processes instead");
    }
  }

  /** Throws an {@link ElectionException} that names each rule which {@code wanted} violates. */
  void checkMembers(List<Member> wanted) {
    // The minimum quorum is 1 here, because the machine checks the configured one.
    List<Fault> faults = MembershipRules.faults(wanted, 1, addressFault);
    if (!faults.isEmpty()) {
      throw new ElectionException(String.join("; ", Abridged.errors(faults)));
    }
  }

  /** The change was based on a configuration that is no longer in force. */
  static final class OutdatedException extends ElectionException {

    private static final long serialVersionUID = 1L;

    private OutdatedException(String message) {
      super(message);
    }
  }

  private void requireInForce(ConfigurationId basedOn) {
    if (!basedOn.equals(ConfigurationId.NONE)
        && !basedOn.equals(published.current().cluster().configuration().id())) {
      throw new OutdatedException(
          "nothing was changed, because the request is based on the outdated configuration %s; %s"
              .formatted(basedOn, inForce()));
    }
  }

  /** A leader that removes itself is removed last, and hears of it as an observer. */
  private List<Member> awaitInForce(
      List<Member> wanted, long term, MembersProgress progress, Deadline deadline)
      throws InterruptedException, TimeoutException {
    Predicate<NodeView> inForce =
        view ->
            Set.copyOf(wanted)
                .equals(Set.copyOf(Configurations.of(view.cluster().configuration())));
    NodeView last =
        blocking
            .awaitView(
                view ->
                    view.isEnded()
                        || inForce.test(view)
                        || isAbandoned(progress.successor(), term, view),
                deadline)
            .orElseThrow(() -> new TimeoutException(progress.detail()));
    if (last.isEnded()) {
      throw blocking.endedException();
    }
    if (!inForce.test(last)) {
      throw notLeader(progress, last);
    }
    return Configurations.of(last.cluster().configuration());
  }

  /**
   * Whether a change that the leader of a term has left to its successor stays unfinished. The
   * successor campaigns in the next term at once, so any other leader means that it did not win.
   */
  static boolean isAbandoned(Optional<String> successor, long term, NodeView view) {
    return view.leader()
        .filter(leader -> leader.term() > term)
        .filter(
            leader -> leader.term() > term + 1 || !successor.map(leader.id()::equals).orElse(true))
        .isPresent();
  }

  private NotLeaderException notLeader(MembersProgress progress, NodeView now) {
    return new NotLeaderException(
        progress.detail() + "; members: " + describeMembers(), now.leader());
  }

  private String notFinished() {
    return "the membership change is not finished; "
        + inForce()
        + describeWait().map(what -> ". The next step waits for " + what).orElse("")
        + ". The leader continues the change, and it is safe to repeat the request";
  }

  /** After a hand-over, only the successor knows what the change waits for. */
  private Optional<String> describeWait() {
    NodeView view = published.current();
    if (view.role() == Role.LEADER) {
      return driver.changeWait();
    }
    return Optional.of(
        view.leader().map(next -> "the new leader, '" + next.id() + "'").orElse("the next leader"));
  }

  String inForce() {
    return "configuration %s is in force here: %s"
        .formatted(published.current().cluster().configuration().id(), describeMembers());
  }

  private String describeMembers() {
    return published.current().cluster().configuration().members().stream()
        .map(ConfigurationMember::describe)
        .collect(Collectors.joining(", "));
  }
}
