/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.demonstration;

import io.github.election4j.Member;
import io.github.election4j.cli.cluster.LeaderHistory;
import io.github.election4j.cli.cluster.LeaderHistory.Failover;
import io.github.election4j.cli.cluster.LeaderHistory.Tenure;
import io.github.election4j.cli.cluster.LocalCluster;
import io.github.election4j.cli.console.Arguments;
import io.github.election4j.cli.console.Options;
import io.github.election4j.cli.console.Subcommand;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.console.UsageException;
import io.github.election4j.cli.demonstration.DemoSummary.Kill;
import io.github.election4j.cli.drawing.Picture;
import io.github.election4j.cli.member.RunOptions;
import io.github.election4j.cli.process.OwnLauncher;
import io.github.election4j.spi.PropertyValues;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

public final class DemoSubcommand extends Subcommand {

  /**
   * How long to wait for a leader to be elected. The timeout includes JVM startup, which can take
   * half a minute on an overloaded machine.
   */
  private static final Duration ELECTION_WAIT = Duration.ofSeconds(60);

  /** Added to {@link #ELECTION_WAIT} for each group, to allow for a slow machine. */
  private static final Duration WAIT_PER_GROUP = Duration.ofMillis(100);

  /**
   * The pause before each kill, equal to the maximum lease duration under the default timing. A
   * member that has just restarted must assume that it granted such a lease before the restart, so
   * without the pause it could delay the failover by up to that duration.
   */
  private static final Duration PAUSE_BEFORE_KILL = Duration.ofSeconds(2);

  /**
   * The maximum number of voters in a cluster of replicas. The leader keeps the number of voters
   * odd.
   */
  private static final int MAX_REPLICA_VOTERS = 5;

  private final Class<?> main;

  public DemoSubcommand(Class<?> main) {
    super(
        "demo",
        "Start a local cluster, kill its leaders, and show the failovers",
        "[--replicas] [--members N] [--groups N] [--kills K] [--events] [--json] [--draw FILE]"
            + " [timing options]",
        () ->
            RunOptions.addTiming(
                    Options.COMMON.add(
                        """
                        replicas | run replicas (no ids or disks), and replace each killed replica
                        members N | number of members, from 3 to 15; default: 3
                        groups N | number of groups (elections), up to 1000; default: 1
                        kills K | number of leaders to kill; default: 3\
                        """))
                .add(
                    """
                    events | print every event, not only leader changes
                    json | print JSON lines instead of a timeline
                    draw FILE | also write an HTML timeline, as election draw does\
                    """));
    this.main = main;
  }

  @Override
  public int run(Arguments arguments, Terminal terminal)
      throws UsageException, InterruptedException {
    int members = arguments.get("members", PropertyValues.wholeNumber(3, 15), 3);
    int groups = arguments.get("groups", PropertyValues.wholeNumber(1, 1_000), 1);
    int kills = arguments.get("kills", PropertyValues.wholeNumber(0, 10_000), 3);
    List<String> timing = RunOptions.timingWords(arguments);
    Optional<Path> drawing = arguments.optional("draw", PropertyValues::file);
    Optional<Picture> picture = drawing.map(file -> new Picture());
    DemoReport report =
        new DemoReport(
            terminal, groups > 1, arguments.has("events"), arguments.has("json"), picture);
    try {
      if (drawing.isPresent()) {
        // Create the file now, so that an unwritable path is reported before any process is
        // started.
        Files.writeString(drawing.get(), "");
      }
      try {
        List<Kill> done = new ArrayList<>();
        int lost = 0;
        int defaultKills = kills - kills / 2;
        for (Mode mode : kills < 2 ? List.of(Mode.DEFAULT) : List.of(Mode.values())) {
          try (LocalCluster cluster =
              new LocalCluster(
                  mode.group,
                  arguments.has("replicas"),
                  members,
                  groups,
                  launcher(mode, timing),
                  report::event)) {
            Runtime.getRuntime().addShutdownHook(new Thread(cluster::close, "end-demo"));
            ClusterRun part = new ClusterRun(mode, cluster, report, kills);
            done.addAll(
                mode == Mode.DEFAULT
                    ? part.run(1, defaultKills)
                    : part.run(defaultKills + 1, kills));
            lost += cluster.histories().stream().mapToInt(LeaderHistory::ended).sum();
          }
        }
        DemoSummary summary = new DemoSummary(done, lost);
        report.finish(summary);
        return summary.isGood() ? EXIT_DONE : EXIT_NOT_DONE;
      } finally {
        if (drawing.isPresent()) {
          picture.orElseThrow().writeTo(drawing.get(), false);
        }
      }
    } catch (IOException failed) {
      terminal.printMessage("election demo: " + UsageException.describe(failed));
      return EXIT_NOT_DONE;
    }
  }

  private UnaryOperator<List<String>> launcher(Mode mode, List<String> timing) {
    List<String> options = new ArrayList<>(timing);
    if (mode == Mode.FAST) {
      options.add("--refused-means-dead");
    }
    return words ->
        OwnLauncher.words(main, Stream.concat(words.stream(), options.stream()).toList());
  }

  /**
   * The part of the demo that runs on one cluster. {@code kills} is the total number of leaders to
   * kill across all clusters.
   */
  private record ClusterRun(Mode mode, LocalCluster cluster, DemoReport report, int kills) {

    /**
     * Starts the members and then repeatedly kills the leader. The kills are numbered from {@code
     * first} to {@code last}.
     */
    List<Kill> run(int first, int last) throws IOException, InterruptedException {
      startAll();
      List<Kill> done = new ArrayList<>();
      for (int number = first; number <= last; number++) {
        cluster.takeUntil(() -> false, PAUSE_BEFORE_KILL);
        List<Failover> failovers = killLeader("Kill %d of %d".formatted(number, kills));
        failovers.forEach(failover -> done.add(new Kill(mode, failover)));
        String victim = failovers.getFirst().before().leader();
        if (cluster.isOfReplicas()) {
          replace(victim);
        } else if (number < last) {
          report.restarted(Instant.now(), victim);
          cluster.start(victim);
          awaitLeaders();
        }
      }
      return done;
    }

    /**
     * Starts a replica in place of the killed replica, and waits until the cluster is back to its
     * full number of voters, so that a majority survives the next kill.
     */
    private void replace(String victim) throws IOException, InterruptedException {
      report.begin(Instant.now(), "A new replica replaces " + victim);
      report.started(Member.of(victim, victim), cluster.start(victim).pid());
      int size = cluster.members().size();
      int voters = Math.min(MAX_REPLICA_VOTERS, size % 2 == 0 ? size - 1 : size);
      await(() -> cluster.histories().stream().allMatch(group -> group.voters() == voters));
      report.admitted(Instant.now(), victim, voters, size);
    }

    private void startAll() throws IOException, InterruptedException {
      int groups = cluster.histories().size();
      report.beginCluster(
          Instant.now(),
          mode,
          cluster.members().size()
              + (cluster.isOfReplicas() ? " replicas" : " members")
              + (groups == 1 ? "" : ", " + groups + " groups"));
      for (Member member : cluster.members()) {
        report.started(member, cluster.start(member.id()).pid());
      }
      report.elected(cluster.running(), awaitLeaders());
    }

    /**
     * Kills the member that leads the most groups, and waits until every group has a leader again.
     */
    private List<Failover> killLeader(String title) throws IOException, InterruptedException {
      List<Tenure> leaders = awaitLeaders();
      Map<String, List<Tenure>> ledBy =
          leaders.stream()
              .collect(Collectors.groupingBy(Tenure::leader, TreeMap::new, Collectors.toList()));
      List<Tenure> led = Collections.max(ledBy.values(), Comparator.comparingInt(List::size));
      String victim = led.getFirst().leader();
      // Print pending output now, so that printing is not measured as part of the failover.
      report.end();
      String subject =
          leaders.size() == 1 ? "term " + led.getFirst().term() : led.size() + " groups";
      Instant killedAt = Instant.now();
      report.begin(killedAt, title + ": " + victim + ", the leader of " + subject);
      cluster.kill(victim);
      // Look up the leaderships again, because kill() has read the member's final events, which may
      // contain a later term.
      List<Tenure> lost =
          led.stream()
              .map(known -> cluster.history(known.group()).lastTenureOf(victim).orElse(known))
              .toList();
      lost.forEach(tenure -> report.killed(killedAt, tenure));
      List<Tenure> next = awaitLeaders();
      List<Failover> failovers =
          lost.stream()
              .map(before -> cluster.history(before.group()).after(before, killedAt))
              .toList();
      report.replaced(cluster.running(), next, failovers);
      return failovers;
    }

    private List<Tenure> awaitLeaders() throws IOException, InterruptedException {
      return await(() -> true);
    }

    /** Waits until every group has a leader and the condition {@code also} is true. */
    private List<Tenure> await(BooleanSupplier also) throws IOException, InterruptedException {
      int groups = cluster.histories().size();
      Duration timeout = ELECTION_WAIT.plus(WAIT_PER_GROUP.multipliedBy(groups));
      if (!cluster.takeUntil(() -> leaders().size() == groups && also.getAsBoolean(), timeout)) {
        report.end();
        throw new IOException(
            "timed out: the running members %s agree on a leader in only %d of %d groups after %d s; the machine may be overloaded"
                .formatted(cluster.running(), leaders().size(), groups, timeout.toSeconds()));
      }
      return leaders();
    }

    private List<Tenure> leaders() {
      Set<String> running = cluster.running();
      return cluster.histories().stream()
          .flatMap(history -> history.leaderOf(running).stream())
          .toList();
    }
  }
}
