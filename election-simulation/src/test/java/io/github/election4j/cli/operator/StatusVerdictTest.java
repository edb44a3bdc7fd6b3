/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.core.driver.VirtualCluster;
import io.github.election4j.core.driver.VirtualMember;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.runtime.StatusQueries;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.internal.report.StatusFlag;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.wire.VoteRecord;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ties the verdict of {@code election status --all} to the truth. Real members suffer random faults
 * in virtual time, and the command's own check judges their real replies. Whenever the check
 * passes, the seed is run again for each member, and that member is stopped.
 *
 * <p>The exceptions are those of the manual: the check cannot see a broken link between two
 * followers, or a restored directory that no answer reveals. The test is in the command's package,
 * because the check is not public.
 */
@DisplayName("The verdict of election status --all")
class StatusVerdictTest {
  private static final int SEEDS = Integer.getInteger("verdict.seeds", 40);

  private static final List<Fault> FAULTS = List.of(Fault.values());

  private enum Fault {
    RESTART,
    CRASH,
    RESTORE,
    WIPE,
    BREAK_DISK,
    REPAIR,
    CUT,
    INELIGIBLE,
    RESIGN
  }

  @Test
  @DisplayName("Whenever the check passes, stopping any one member leads to an active leader")
  void passesOnlyIfAnyMemberMayStop() {
    int passed = 0;
    List<String> wrong = new ArrayList<>();
    for (int seed = 1; seed <= SEEDS; seed++) {
      Story story = new Story(seed);
      if (story.passesCheck()) {
        passed++;
        wrong.addAll(errorsOfPass(seed, story));
      } else if (story.isHarmless) {
        wrong.add("seed %d fails the check after %s".formatted(seed, story.faults));
      }
    }

    assertEquals(List.of(), wrong);
    assertTrue(
        passed > SEEDS / 5 && passed < SEEDS * 4 / 5, "the check passed " + passed + " times");
  }

  @ParameterizedTest
  @ValueSource(longs = {138047659, 138050045, 138052668, 138057924})
  @DisplayName("The check may pass with a restored directory that no answer reveals")
  void hiddenCopy(long seed) {
    Story story = new Story(seed);

    assertTrue(story.passesCheck());
    assertEquals(List.of(), errorsOfPass(seed, story));
  }

  /** Returns the reasons why the check should not have passed. */
  private static List<String> errorsOfPass(long seed, Story story) {
    List<String> hiddenCopies = story.hiddenCopies();
    List<String> wrong = new ArrayList<>();
    for (Member victim : story.members) {
      if (story.passesWithLateReportOf(victim)) {
        wrong.add("seed %d passes without the report of %s".formatted(seed, victim.id()));
      }
      // The other voters may refuse a copy when they need its vote.
      boolean mustSurvive = hiddenCopies.stream().allMatch(victim.id()::equals);
      if (!new Story(seed).survivesStopOf(victim.id()) && mustSurvive) {
        wrong.add("seed %d, stop of %s after %s".formatted(seed, victim.id(), story.faults));
      }
    }
    return wrong;
  }

  @Test
  @DisplayName(
      "A caller that gets no peer report still learns whether the leader has an eligible successor")
  void eligibilityForEveryCaller() {
    Story story =
        LongStream.rangeClosed(1, SEEDS)
            .mapToObj(Story::new)
            .filter(each -> each.isHarmless)
            .findFirst()
            .orElseThrow();
    story.local.clear();
    assertTrue(story.passesCheck());

    story.cluster.members().stream()
        .filter(member -> !member.isActive())
        .forEach(follower -> follower.setEligible(false));
    assertFalse(story.passesCheck());
  }

  /** A cluster after the faults of one seed. */
  private static final class Story {
    final List<Member> members = new ArrayList<>();
    final List<String> faults = new ArrayList<>();

    /** Whether the cluster has seen only restarts and hand-overs, so that the check must pass. */
    boolean isHarmless;

    private final SplittableRandom random;
    private final Set<String> restored = new HashSet<>();
    private final VirtualCluster cluster;
    private final Map<String, Optional<VoteRecord>> backups = new HashMap<>();

    /**
     * The members that answer the command's request for their peers, as they do on their own
     * machine.
     */
    private final Set<String> local = new HashSet<>();

    Story(long seed) {
      random = new SplittableRandom(seed);
      int size = Math.max(3, random.nextInt(6));
      for (int index = 0; index < size; index++) {
        Member member = Member.of("m" + index, "m" + index);
        members.add(member.withPriority(index < 2 ? 1 + random.nextInt(2) : random.nextInt(3)));
        if (random.nextBoolean()) {
          local.add(member.id());
        }
      }
      isHarmless = random.nextInt(20) > 0;
      ElectionSettings settings = TestPlan.local().minimumQuorum(isHarmless ? 1 : size).settings();
      cluster =
          new VirtualCluster(
              new VirtualCluster.Setup(
                  settings,
                  TestPlan.of(settings).machineSettings(),
                  false,
                  id -> random.split(),
                  Duration.ofMillis(1)),
              VirtualCluster.Observer.NONE);
      cluster.meet(members);
      cluster.pass(Duration.ofSeconds(2));
      cluster.members().forEach(member -> backups.put(member.id(), member.disk()));
      for (int count = 1 + random.nextInt(5); count > 0; count--) {
        apply(
            random.nextInt(3) == 0 ? Fault.RESTART : FAULTS.get(random.nextInt(FAULTS.size())),
            any());
        cluster.pass(Duration.ofMillis(random.nextInt(3_000)));
      }
      // The time that the manual gives a member to notice a broken disk.
      cluster.pass(Duration.ofSeconds(10));
    }

    private VirtualMember any() {
      return cluster.member(members.get(random.nextInt(members.size())).id());
    }

    private void apply(Fault fault, VirtualMember member) {
      faults.add(fault + " " + member.id());
      isHarmless &= Set.of(Fault.RESTART, Fault.REPAIR, Fault.RESIGN).contains(fault);
      switch (fault) {
        case RESTART -> restart(member);
        case CRASH -> cluster.crash(member.id());
        case RESTORE -> {
          for (int restarts = random.nextInt(4); restarts > 0; restarts--) {
            restart(member);
            cluster.pass(Duration.ofSeconds(1));
          }
          cluster.crash(member.id());
          member.restore(backups.get(member.id()));
          restart(member);
          restored.add(member.id());
          if (random.nextBoolean()) {
            cluster.active().forEach(this::restart);
          }
        }
        case WIPE -> {
          cluster.crash(member.id());
          member.wipe();
          restart(member);
        }
        case BREAK_DISK -> member.fillDisk();
        case REPAIR -> {
          cluster.members().forEach(VirtualMember::repairDisk);
          healLinksBetween(members);
        }
        case CUT -> cluster.cut(member.id(), any().id());
        case INELIGIBLE -> member.setEligible(false);
        case RESIGN ->
            cluster
                .active()
                .forEach(leader -> leader.submit(new Input.ResignRequested(Optional.empty())));
      }
    }

    private void restart(VirtualMember member) {
      if (!restored.isEmpty()) {
        // The member forgets that a directory is a copy, so the command must ask all the others.
        members.forEach(each -> local.add(each.id()));
      }
      cluster.crash(member.id());
      member.restart();
      cluster.members().forEach(other -> other.acquit(member.id()));
    }

    private void healLinksBetween(List<Member> ends) {
      ends.forEach(from -> ends.forEach(to -> cluster.heal(from.id(), to.id())));
    }

    boolean passesCheck() {
      return passesCheck(members.stream().map(this::ask).toList());
    }

    /**
     * Every story has three voters and two members that may lead, so nothing warrants a caution.
     */
    private boolean passesCheck(List<MemberAnswer> answers) {
      ClusterReport report = new ClusterReport(new AdvisedCommands("default"), answers);
      assertEquals(List.of(), VoterCheck.cautions(report));
      return VoterCheck.missing(report, members).isEmpty();
    }

    /** Returns the members that run on a restored directory which no answer reveals. */
    List<String> hiddenCopies() {
      List<MemberAnswer> answers = members.stream().map(this::ask).toList();
      return restored.stream().filter(id -> !reveal(answers, id)).toList();
    }

    /** Whether the leader refuses {@code id}, or two members know different processes of it. */
    private boolean reveal(List<MemberAnswer> answers, String id) {
      LongStream known = answers.stream().mapToLong(answer -> answer.restartNumberOf(id));
      return known.filter(number -> number > 0).distinct().count() > 1
          || answers.stream()
              .filter(answer -> cluster.member(answer.member().id()).isActive())
              .anyMatch(leader ->
                  leader.troubleWith(id).isPresent() || leader.has(StatusFlag.VOTER_UNCOUNTED));
    }

    boolean passesWithLateReportOf(Member late) {
      local.remove(late.id());
      Client.NoAnswer timeout = Client.NoAnswer.of(new SocketTimeoutException(), false);
      return passesCheck(
          members.stream()
              .map(each -> each.equals(late) ? ask(each).withoutReport(timeout) : ask(each))
              .toList());
    }

    private MemberAnswer ask(Member asked) {
      VirtualMember member = cluster.member(asked.id());
      if (!member.isRunning()) {
        return MemberAnswer.unreachable(
            asked, new Client.NoAnswer("connection refused", Optional.empty()));
      }
      StatusQueries queries = member.queries();
      boolean isLocal = local.contains(asked.id());
      MemberAnswer answer = MemberAnswer.reached(asked, queries.status(isLocal), Duration.ZERO);
      return isLocal ? answer.with(queries.peers(queries.monitor().namedCounters())) : answer;
    }

    boolean survivesStopOf(String victim) {
      healLinksBetween(
          members.stream().filter(each -> !cluster.member(each.id()).isActive()).toList());
      if (random.nextBoolean()) {
        cluster.member(victim).close();
      } else {
        cluster.crash(victim);
      }
      cluster.pass(Duration.ofSeconds(10));
      return cluster.active().size() == 1;
    }
  }
}
