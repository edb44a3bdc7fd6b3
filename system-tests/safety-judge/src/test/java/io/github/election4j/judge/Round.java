/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One cluster from its bootstrap to its end, with a few episodes. The seed fixes the topology, the
 * episodes and their faults, but not the scheduling, so a race may need several runs of its seed.
 */
final class Round {

  private static final int EPISODES_OF_ONE_KIND = 3;
  private static final int MAX_PRINTED_VIOLATIONS = 5;

  private final long seed;
  private final Options options;
  private final Summary summary;
  private final SplittableRandom random;
  private final Topology topology;
  private final History history;
  private String phase = "bootstrap";

  Round(long seed, Options options, Summary summary) {
    this.seed = seed;
    this.options = options;
    this.summary = summary;
    random = new SplittableRandom(seed);
    topology = Topology.draw(random, options.elections());
    history = new History(topology.groups());
  }

  /**
   * Adds the result to the summary, and returns one line about it. Only a good round deletes its
   * logs.
   */
  String run() throws IOException, InterruptedException {
    long start = System.nanoTime();
    Path directory = Files.createTempDirectory("election-judge-");
    List<Cluster.Host> hosts = drawHosts();
    boolean completed;
    List<String> log;
    try (Network network = new Network(topology.hosts());
        Cluster cluster = new Cluster(topology, hosts, network, history, directory)) {
      Faults faults = new Faults(cluster, network, summary);
      completed = runEpisodes(cluster, network, faults);
      log = faults.log();
    }
    List<Violation> violations = history.violations();
    summary.countRound(history.leaderships(), !completed && violations.isEmpty());
    String result = completed ? "ok" : "abandoned in " + phase + "; logs in " + directory;
    Files.write(directory.resolve("faults.log"), log);
    if (violations.isEmpty() && completed) {
      delete(directory);
    } else if (!violations.isEmpty()) {
      summary.addFinding(describe(violations, directory));
      result = violations.getFirst().kind() + " in " + phase;
    }
    return "seed %d, %s, %s, timeouts up to %d ms, %d leaderships, %d s: %s"
        .formatted(
            seed,
            topology,
            hosts.stream().map(Cluster.Host::stretching).toList(),
            Math.max(history.longestTimeout().toMillis(), topology.timeouts(1).toMillis()),
            history.leaderships(),
            (System.nanoTime() - start) / 1_000_000_000,
            result);
  }

  /** Host 0 always has a slow disk; most others use the library's own vote store. */
  private List<Cluster.Host> drawHosts() {
    return IntStream.range(0, topology.hosts())
        .mapToObj(host ->
            new Cluster.Host(
                options.classPath(host),
                host == 0 || random.nextInt(4) == 0,
                Stretching.draw(random)))
        .toList();
  }

  private List<Episode> drawEpisodes() {
    if (options.episode().isPresent()) {
      return Collections.nCopies(EPISODES_OF_ONE_KIND, options.episode().get());
    }
    List<Episode> episodes = new ArrayList<>(List.of(Episode.values()));
    episodes.add(Episode.RANDOM);
    Collections.shuffle(episodes, random);
    return episodes;
  }

  /** Returns whether all episodes were run. */
  private boolean runEpisodes(Cluster cluster, Network network, Faults faults)
      throws IOException, InterruptedException {
    try {
      cluster.installFounders();
      new EpisodeContext(topology, cluster, network, faults, history, random).recover();
      for (Episode episode : drawEpisodes()) {
        phase = episode.toString();
        // Each episode has its own generator, so that its draws do not depend on earlier timing.
        EpisodeContext context =
            new EpisodeContext(topology, cluster, network, faults, history, random.split());
        if (!context.oneIn(4) || episode == Episode.STRETCH) {
          context.restartStretchedMembers();
        }
        faults.note("episode %s, timeout %d ms".formatted(episode, cluster.timeout().toMillis()));
        summary.countEpisode(episode, !cluster.stretchedHosts().isEmpty());
        episode.run(context);
        context.recover();
      }
      return true;
    } catch (EpisodeContext.RoundEnded ended) {
      return false;
    }
  }

  private String describe(List<Violation> violations, Path directory) {
    StringJoiner text = new StringJoiner("\n  ");
    text.add("%d violations in %s; logs in %s".formatted(violations.size(), phase, directory));
    violations.stream().limit(MAX_PRINTED_VIOLATIONS).forEach(each -> text.add(each.toString()));
    return text.add("repeat: system-tests/safety-judge/run 0 " + seed + options.format())
        .toString();
  }

  private static void delete(Path directory) throws IOException {
    try (Stream<Path> tree = Files.walk(directory)) {
      for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
