/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.operator;

import io.github.election4j.Member;
import io.github.election4j.cli.console.Arguments;
import io.github.election4j.cli.console.ClusterOptions;
import io.github.election4j.cli.console.Json;
import io.github.election4j.cli.console.Options;
import io.github.election4j.cli.console.Subcommand;
import io.github.election4j.cli.console.Table;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.console.Timestamps;
import io.github.election4j.cli.console.TransportArguments;
import io.github.election4j.cli.console.UsageException;
import io.github.election4j.internal.settings.ReplicaIds;
import io.github.election4j.spi.PropertyValues;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

public final class StatusSubcommand extends Subcommand {

  /** Parses {@code --every}. The lower bound protects the members from too many requests. */
  private static final Function<String, Duration> INTERVAL =
      PropertyValues.duration(
          Duration.ofMillis(100), Duration.ofHours(1), "100ms to 60m, such as 1s");

  public StatusSubcommand() {
    super(
        "status",
        "Show each member's role, and whether a majority agrees on a leader",
        "(--member ID=HOST:PORT ... | --replicas NAME:PORT) [--group G] [--timeout 1s]"
            + " [--all | --watch [--every 1s]] [--json]",
        () ->
            TransportArguments.addTo(
                    Replicas.addTo(
                        ClusterOptions.addGroupsTo(
                            Options.COMMON, "a member to ask; repeat for each")))
                .add(
                    """
                    timeout TIME | how long to wait for each reply; default: 1s, or 5s with TLS or a custom transport
                    all | exit with 0 only if every vote counts and the further checks below pass
                    watch | keep running and show changes; without a terminal, one line for each \
                    change
                    every TIME | polling interval of --watch; default: 1s
                    json | print one JSON object instead of a table; with --watch one for each \
                    change\
                    """));
  }

  @Override
  public int run(Arguments arguments, Terminal terminal)
      throws UsageException, InterruptedException {
    try (Client client = Client.of(arguments, 1, 5)) {
      return run(client, arguments, terminal);
    }
  }

  private static int run(Client named, Arguments arguments, Terminal terminal)
      throws UsageException, InterruptedException {
    boolean all = arguments.has("all");
    List<String> groups = ClusterOptions.groups(arguments);
    Client client = arguments.has("groups") ? named.to(groups.getFirst()) : named;
    Optional<Duration> every = arguments.optional("every", INTERVAL);
    if (arguments.has("watch")) {
      if (all) {
        throw new UsageException("--all and --watch cannot be used together");
      }
      if (groups.size() > 1) {
        throw new UsageException(
            "--watch works with one group, but %d are given".formatted(groups.size()));
      }
      new StatusWatch(client, every.orElse(Duration.ofSeconds(1)))
          .run(terminal, arguments.has("json"));
      return EXIT_DONE;
    }
    if (every.isPresent()) {
      throw new UsageException("--every requires --watch");
    }
    if (groups.size() > 1) {
      GroupsReport report = GroupsReport.query(client, groups, all);
      terminal.print(arguments.has("json") ? report.toJson() : report.toText());
      return report.isHealthy() ? EXIT_DONE : EXIT_NOT_DONE;
    }
    ClusterReport report =
        ClusterReport.survey(client)
            .withPodNames(Replicas.podNames(client.replicas(), arguments::warn));
    if (!all) {
      terminal.print(arguments.has("json") ? report.toJson() : report.toText());
      return report.leader().isPresent() ? EXIT_DONE : EXIT_NOT_DONE;
    }
    List<String> missing = VoterCheck.missing(report, client.members());
    List<String> cautions = VoterCheck.cautions(report);
    Json json = report.json().put("missing", missing);
    terminal.print(
        arguments.has("json")
            ? VoterCheck.addCautions(json, report.memberCautions(), cautions).toString()
            : report.toText()
                + "\n"
                + VoterCheck.verdict(missing, cautions, VoterCheck.reservations(report)));
    return missing.isEmpty() ? EXIT_DONE : EXIT_NOT_DONE;
  }

  /**
   * Implements {@code status --watch} by polling the members. Redraws a status page if the output
   * is a terminal, and otherwise prints a line for each change.
   */
  private record StatusWatch(Client client, Duration every) {

    /** The number of lines that fit on the smallest common terminal. */
    private static final int HEIGHT = 23;

    void run(Terminal terminal, boolean json) throws InterruptedException {
      boolean page = !json && terminal.canRedraw();
      List<Member> targets = client.members();
      Map<String, String> known = Map.of();
      List<String> latest = new ArrayList<>();
      while (terminal.isRead()) {
        ClusterReport report =
            ClusterReport.survey(client.with(targets, client.timeout()))
                .withPodNames(Replicas.podNames(client.replicas(), failure -> {}));
        targets = withFound(targets, report);
        client.connections().keepOnly(targets);
        Instant now = Instant.now();
        Map<String, String> seen = states(report);
        List<String> changes = changes(known, seen);
        if (page) {
          String time = Timestamps.timeOfDay(now).substring(0, 8);
          if (!known.isEmpty()) {
            changes.forEach(
                change -> latest.addFirst(time + "  " + ReplicaIds.asAddresses(change)));
          }
          latest.subList(Math.min(latest.size(), HEIGHT), latest.size()).clear();
          terminal.redraw(page(report, time, latest));
        } else if (json && !changes.isEmpty()) {
          terminal.print(report.toJson());
        } else {
          changes.forEach(change ->
              terminal.print(Timestamps.text(now) + "  " + ReplicaIds.asAddresses(change)));
        }
        known = seen;
        Thread.sleep(every);
      }
    }

    /**
     * Returns the members to poll next. The list includes members discovered in replies, so that
     * polling continues even after the member given by the operator has died.
     */
    private List<Member> withFound(List<Member> targets, ClusterReport report) {
      List<Member> mentioned =
          report.answers().stream().flatMap(answer -> answer.knownMembers().stream()).toList();
      Map<String, Member> all = new LinkedHashMap<>();
      client.listed().forEach(member -> all.put(member.id(), member));
      mentioned.forEach(member -> all.putIfAbsent(member.id(), member));
      return mentioned.isEmpty() && client.replicas().isEmpty()
          ? targets
          : List.copyOf(all.values());
    }

    /**
     * Returns a one-line status for each member, keyed by id, and a summary of the whole cluster,
     * keyed by the empty string.
     */
    private static Map<String, String> states(ClusterReport report) {
      Map<String, String> seen = new LinkedHashMap<>();
      for (MemberAnswer answer : report.answers()) {
        String id = answer.member().id();
        String term = answer.status().map(status -> " in term " + status.term()).orElse("");
        seen.put(id, id + ": " + answer.describeRole() + term);
      }
      seen.put("", report.conclusion());
      return seen;
    }

    private static List<String> changes(Map<String, String> known, Map<String, String> seen) {
      List<String> changes = new ArrayList<>(known.keySet());
      changes.removeAll(seen.keySet());
      changes.replaceAll(id -> id + ": was removed");
      seen.forEach((id, sentence) -> {
        if (!sentence.equals(known.get(id))) {
          changes.add(sentence);
        }
      });
      return changes;
    }

    private List<String> page(ClusterReport report, String time, List<String> latest) {
      List<String> lines = new ArrayList<>();
      lines.add("Group %s at %s UTC; press Ctrl-C to quit".formatted(client.group(), time));
      report.toText().lines().forEach(lines::add);
      lines.add("");
      lines.add(latest.isEmpty() ? "No changes yet" : "Latest changes");
      latest.stream().flatMap(change -> Table.fit(change, 10).lines()).forEach(lines::add);
      return lines.subList(0, Math.min(lines.size(), HEIGHT));
    }
  }
}
