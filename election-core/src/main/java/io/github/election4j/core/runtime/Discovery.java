/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNull;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.Election;
import io.github.election4j.ElectionException;
import io.github.election4j.Member;
import io.github.election4j.MembershipRules;
import io.github.election4j.Registration;
import io.github.election4j.Role;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.spi.ElectionPlan;
import io.github.election4j.spi.ElectionPlan.ExpectedMembers;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Asks a supplier of the user's for the members, again and again. It believes an answer that came
 * twice in a row, so a discovery service that is being updated does not move members back and
 * forth.
 */
final class Discovery implements Registration {

  /** The longest time between two questions, if the election timeouts are long. */
  private static final Duration LONGEST = Duration.ofSeconds(1);

  /** The time between two questions, in longest election timeouts. */
  private static final int TIMEOUTS = 3;

  private final GroupDriver driver;
  private final Duration every;
  private final Predicate<NodeView> over;
  private final Supplier<List<Member>> question;
  private final Consumer<List<Member>> belief;
  private final Thread thread;
  private volatile boolean closed;

  /** Asks until a view says that it is over. An empty answer is none. */
  private Discovery(
      GroupDriver driver,
      Duration every,
      Predicate<NodeView> over,
      Supplier<List<Member>> question,
      Consumer<List<Member>> belief) {
    this.driver = driver;
    this.every = every;
    this.over = over;
    this.question = question;
    this.belief = belief;
    thread = driver.threads.virtual("discovery", this::run);
    driver.threads.start(thread);
  }

  private void run() {
    List<Member> before = List.of();
    try {
      while (!closed && !over.test(driver.views.current())) {
        List<Member> now = question.get();
        if (!now.isEmpty() && now.equals(before)) {
          belief.accept(now);
        }
        before = now;
        if (closed || driver.views.await(PublishedView::isEnded, Deadline.in(every)).isPresent()) {
          return;
        }
      }
    } catch (InterruptedException closing) {
      driver.log.debug(() -> "discovery ended");
    }
  }

  private static List<Member> ask(Supplier<List<Member>> supplier) {
    return requireNonNull(supplier.get(), "the members that the supplier returned").stream()
        .distinct()
        .sorted(Comparator.comparing(Member::id))
        .toList();
  }

  @Override
  public void close() {
    closed = true;
    if (!thread.equals(Thread.currentThread())) {
      thread.interrupt();
    }
  }

  // ---- the members of a cluster

  /** Keeps the members as a supplier says, as long as this member leads. */
  static Registration keep(
      GroupDriver driver, Election election, Supplier<List<Member>> supplier, Duration every) {
    return new Discovery(
        driver,
        every,
        PublishedView::isEnded,
        () -> driver.views.current().role() == Role.LEADER ? named(driver, supplier) : List.of(),
        members -> update(driver, election, members, every));
  }

  private static List<Member> named(GroupDriver driver, Supplier<List<Member>> supplier) {
    try {
      List<Member> members = ask(supplier);
      if (members.isEmpty()) {
        throw new ElectionException("it named no members; expected at least one");
      }
      return members;
    } catch (RuntimeException | Error fault) {
      driver.log.warning("the supplier of members failed: the members stay as they are", fault);
      return List.of();
    }
  }

  private static void update(
      GroupDriver driver, Election election, List<Member> members, Duration patience) {
    List<Member> inForce = Configurations.of(driver.views.current().cluster().configuration());
    if (inForce.size() == members.size() && inForce.containsAll(members)) {
      return;
    }
    try {
      List<Member> changed = election.updateMembers(members, patience);
      driver.log.info("members changed as discovered: " + changed);
    } catch (ElectionException | TimeoutException later) {
      driver.log.warning(
          "the discovered members are not in force yet, tried again: " + later.getMessage());
    } catch (InterruptedException closing) {
      Thread.currentThread().interrupt();
    }
  }

  // ---- the founders of a cluster

  /**
   * Looks for the founders of a cluster that was given no list of them, until this member belongs
   * to one (design, section 5 rule 16).
   */
  static void found(GroupDriver driver, ElectionPlan plan, ExpectedMembers expected) {
    Founders bootstrap = new Founders(driver, plan.self(), expected);
    driver.health.joinsBy(() -> bootstrap.progress);
    Duration patience = plan.settings().timing().maxElectionTimeout().multipliedBy(TIMEOUTS);
    var unused =
        new Discovery(
            driver,
            patience.compareTo(LONGEST) < 0 ? patience : LONGEST,
            view ->
                PublishedView.isEnded(view)
                    || !Configurations.mayGather(view.cluster().configuration()),
            bootstrap::look,
            // The first by id: all founders choose the same, even if more appear later.
            found ->
                driver.submitAndWait(
                    new Input.FoundersGathered(found.subList(0, expected.count()))));
  }

  private static final class Founders {

    private static final Duration WORD_EVERY = Duration.ofSeconds(30);

    private final GroupDriver driver;
    private final Member self;
    private final ExpectedMembers expected;
    private Deadline nextWord = Deadline.in(WORD_EVERY);

    /** How far it has come, for people. */
    private volatile String progress;

    Founders(GroupDriver driver, Member self, ExpectedMembers expected) {
      this.driver = driver;
      this.self = self;
      this.expected = expected;
      progress = OperatorMessages.founders(self, expected.count());
    }

    List<Member> look() {
      try {
        List<Member> found = ask(expected.supplier());
        List<Fault> faults = MembershipRules.faults(found, 1);
        note(
            faults.isEmpty()
                ? OperatorMessages.founders(self, expected.count(), found)
                : "the supplier names no members of one cluster: " + faults);
        return faults.isEmpty() && found.size() >= expected.count() ? found : List.of();
      } catch (RuntimeException | Error unknown) {
        note("the founders cannot be looked for: " + unknown.getMessage());
        return List.of();
      }
    }

    private void note(String news) {
      if (!news.equals(progress)) {
        progress = news;
        driver.log.info(news);
      }
      if (nextWord.remainingNanos() <= 0) {
        nextWord = Deadline.in(WORD_EVERY);
        driver.warn(progress);
      }
    }
  }
}
