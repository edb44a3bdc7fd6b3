/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import io.github.election4j.Activation;
import io.github.election4j.ConfigurationException;
import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.Member;
import io.github.election4j.Recovered;
import io.github.election4j.cli.console.Arguments;
import io.github.election4j.cli.console.ClusterOptions;
import io.github.election4j.cli.console.Options;
import io.github.election4j.cli.console.Options.Option;
import io.github.election4j.cli.console.Table;
import io.github.election4j.cli.console.TlsOptions;
import io.github.election4j.cli.console.UsageException;
import io.github.election4j.cli.console.Values;
import io.github.election4j.cli.supervision.LeaderProgram;
import io.github.election4j.spi.ElectionEngine;
import io.github.election4j.spi.ElectionPlan;
import io.github.election4j.spi.ElectionProperties;
import io.github.election4j.spi.PropertySource;
import io.github.election4j.spi.PropertyValues;
import io.github.election4j.spi.RecoveryPlan;
import io.github.election4j.spi.ReplicaList;
import io.github.election4j.spi.StartOptions;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.transport.socket.SocketTransport;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

public final class RunOptions {

  private static final Duration DEFAULT_GRACE = Duration.ofSeconds(5);

  /** Bounded, because the library limits the timeouts that are computed from it. */
  private static final Function<String, Duration> GRACE =
      PropertyValues.duration(
          Duration.ofNanos(1), Duration.ofMinutes(15), "1us to 15m, such as 5s");

  /** From SIGKILL until the supervisor has reported the end of all processes. */
  private static final Duration AFTER_FORCE = Duration.ofSeconds(1);

  /** The help of an option, and the text that shows its value in force. */
  private record Setting(String line, Function<ElectionBuilder, String> inForce) {

    String name() {
      return line.substring(0, line.indexOf(' '));
    }
  }

  /** These must be the same for all members of a cluster. */
  private static final List<Setting> TIMING =
      List.of(
          new Setting(
              "timing PRESET | heartbeat and election timeout: local (50ms, 150ms..300ms), shared"
                  + " (150ms, 500ms..1s) or wide (500ms, 2s..4s); the options below override single"
                  + " values; a preset or any given time fixes all times; default: start at local,"
                  + " and stretch the times after delays",
              builder -> ""),
          new Setting(
              "stretch-up-to TIME | upper limit for the minimum election timeout when delays"
                  + " stretch it and the lease; a time or a preset; default: 2s if no other time is"
                  + " given",
              builder -> Values.text(builder.stretchUpTo())),
          new Setting(
              "heartbeat TIME | interval between the leader's heartbeats; local: 50ms",
              builder -> Values.text(builder.settings().timing().heartbeatInterval())),
          new Setting(
              "election-timeout MIN..MAX | time without a heartbeat before an election starts;"
                  + " local: 150ms..300ms",
              builder ->
                  Values.text(builder.settings().timing().minElectionTimeout())
                      + ".."
                      + Values.text(builder.settings().timing().maxElectionTimeout())),
          new Setting(
              "lease TIME | how long after a heartbeat no other member can become the active"
                  + " leader; local: 150ms",
              builder -> Values.text(builder.settings().lease().promise())),
          new Setting(
              "drift FRACTION | largest error of a clock's rate; default: 0.1",
              builder -> Double.toString(builder.settings().lease().maxClockDrift())),
          new Setting(
              "rpc-timeout TIME | timeout of one request; local: 150ms",
              builder -> Values.text(builder.settings().timing().rpcTimeout())));

  private static final List<Setting> ROLE =
      List.of(
          new Setting(
              "priority N | preference as leader, higher first; 0 never leads; default: 1",
              builder -> "1"),
          new Setting(
              "minimum-quorum N | fewest voters that can elect a leader; default: 1",
              builder -> Integer.toString(builder.settings().minimumQuorum())),
          new Setting(
              "activation WHEN | when a new leader becomes active: exclusive (after the previous"
                  + " lease has expired) or elected (at once; only if your resources check the"
                  + " fencing token); default: exclusive",
              builder ->
                  builder.settings().lease().activation() == Activation.WHEN_EXCLUSIVE
                      ? "exclusive"
                      : "elected"),
          new Setting(
              "refused-means-dead | treat a refused connection as proof that a member is dead, and"
                  + " do not wait for its lease; safe only if no proxy, load balancer, port"
                  + " mapping, NAT or rejecting firewall is between the members",
              builder -> ""),
          new Setting(
              "allow-admin FROM | who may send admin commands (resign, transfer, reset, members):"
                  + " loopback, none or tls; default: loopback",
              builder -> Values.word(builder.settings().handOver().allowAdmin())),
          new Setting(
              "yield-after TIME | hand over to a member of higher priority once it has been"
                  + " reachable for this long, or never; default: never",
              builder -> ""),
          new Setting(
              "first-term-from-clock | begin a new cluster at a term from the wall clock instead of"
                  + " 1, so that fencing tokens also rise when it is created again; replicas always"
                  + " do",
              builder -> ""),
          new Setting(
              "no-rehearsal | skip the in-memory election that warms up the JVM for the first"
                  + " failover",
              builder -> ""));

  private RunOptions() {}

  public static Options addTiming(Options options) {
    return options.add(lines(TIMING));
  }

  private static String lines(List<Setting> settings) {
    return String.join("\n", settings.stream().map(Setting::line).toList());
  }

  public static List<String> timingWords(Arguments arguments) throws UsageException {
    arguments.collectFaults();
    List<String> words = new ArrayList<>();
    ElectionProperties.readTimes(arguments.properties(), Election.builder("checks-the-values"));
    for (Setting setting : TIMING) {
      String name = setting.name();
      arguments.values(name).forEach(value -> words.addAll(List.of("--" + name, value)));
    }
    arguments.refuseFaults();
    return words;
  }

  static Options all() {
    Options identity =
        ClusterOptions.addGroupsTo(
                Options.COMMON.add("id ID | the id of this member"),
                "a member; repeat for each, including this one")
            .add(
                """
                joining | join a running cluster; --member then names only this member
                state DIR | state directory for the term and the vote; never share or delete it
                bind HOST:PORT | address to listen on, such as 0.0.0.0:7400 in a container or \
                behind NAT; default: the member's address
                expect N | bootstrap a cluster of N members, found with --discover
                discover NAME:PORT | a DNS name that resolves to all members, and their port\
                """);
    Options replica =
        ClusterOptions.addReplicasTo(identity, "run a replica, without --id, --member and --state")
            .add(
                """
                replica-address HOST:PORT | the address of this replica; or in \
                ELECTION_REPLICA_ADDRESS; default: the first listed address of this machine that is \
                free, or the address of its host name | ELECTION_REPLICA_ADDRESS
                replica-staleness TIME | how far the list of replicas may lag behind the running \
                processes; too short a time can make two leaders active; default: 70s for a DNS \
                name, 0ms for a list\
                """);
    return addTiming(TlsOptions.addTo(replica))
        .add(lines(ROLE))
        .add(
            "grace TIME | time between SIGTERM and SIGKILL for the program; no effect on Windows;"
                + " default: 5s")
        .add("restart | keep the member running when the program exits")
        .program()
        .add("json | print events as JSON lines")
        .add("stop-on-eof | shut down, as on SIGTERM, when standard input is closed");
  }

  /** Describes the member for each group. With faults, the result serves only to find others. */
  static Map<String, ElectionBuilder> describe(Arguments arguments) {
    List<String> groups =
        arguments.attempt(() -> ClusterOptions.groups(arguments)).orElse(List.of("default"));
    PropertySource properties = arguments.properties();
    TransportProvider port = new SocketTransport().withProperties(properties, groups);
    Map<String, ElectionBuilder> members = new LinkedHashMap<>();
    for (String group : groups) {
      // Spreads the leaders of many groups over the members.
      UnaryOperator<List<Member>> rank =
          groups.size() == 1 ? UnaryOperator.identity() : all -> Member.rankedFor(group, all);
      ElectionBuilder builder = ElectionProperties.builder(properties, rank);
      if (lacksState(arguments)) {
        // The fault of --state is reported already, and the builder would report it again.
        builder.volatileVotes();
      }
      members.put(group, builder.group(group).transport(port));
      if (arguments.hasFaults()) {
        // Each further group would find the same faults.
        break;
      }
    }
    if (arguments.isRefused("state") || lacksState(arguments)) {
      nameExistingState(arguments);
    }
    return members;
  }

  private static boolean lacksState(Arguments arguments) {
    return !arguments.has("replicas")
        && arguments.properties().read("state", PropertyValues::directory).isEmpty();
  }

  /**
   * Earlier releases took a refused value literally, so the corrected path would lack the votes.
   */
  private static void nameExistingState(Arguments arguments) {
    for (String value : arguments.values("state")) {
      File directory = new File(value);
      if (!value.isBlank() && directory.isDirectory()) {
        arguments.addFault(
            "%s refers to the existing directory %s, which may hold this member's votes; move it to the corrected path before the next start"
                .formatted(arguments.source("state"), directory.getAbsolutePath()));
      }
    }
  }

  /** The program to run while the member leads. Faults are collected in the arguments. */
  static Optional<LeaderProgram.Plan> program(
      Arguments arguments, Collection<ElectionBuilder> members) {
    if (arguments.program().isEmpty()) {
      for (String name : List.of("grace", "restart")) {
        if (arguments.has(name)) {
          arguments.addFault(
              arguments.source(name)
                  + " applies only to a program; add -- PROGRAM, or remove the option");
        }
      }
      return Optional.empty();
    }
    for (String word : arguments.program()) {
      // Java replaces unreadable characters by this one, so a different program would run.
      if (word.indexOf('\uFFFD') >= 0) {
        arguments.addFault(
            "the program's argument '%s' cannot be decoded in this locale; use UTF-8 arguments and a UTF-8 locale, such as LC_ALL=C.UTF-8"
                .formatted(word));
      }
    }
    if (arguments.has("refused-means-dead")) {
      // After a kill, the program outlives its member until the supervisor notices. During this
      // time only the lease keeps the next program from starting.
      arguments.addFault(
          arguments.source("refused-means-dead")
              + " cannot be used with a program: the program outlives a killed member for a moment,"
              + " so two could run at once; remove the option");
    }
    Duration grace =
        arguments.attempt(() -> arguments.get("grace", GRACE, DEFAULT_GRACE)).orElse(DEFAULT_GRACE);
    Duration taskGrace = grace.plus(AFTER_FORCE);
    // The close timeout also covers the work before and after the tasks.
    Duration closeTimeout = taskGrace.plus(taskGrace).plus(AFTER_FORCE);
    members.forEach(member -> member.taskGrace(taskGrace).closeTimeout(closeTimeout));
    return Optional.of(
        new LeaderProgram.Plan(
            arguments.program(), grace, arguments.has("restart"), arguments.has("replicas")));
  }

  /** Starts nothing. The builder checks the member before it calls the engine. */
  private static final class NoEngine implements ElectionEngine {

    private String address = "";
    private Optional<ReplicaList> replicas = Optional.empty();

    @Override
    public Election start(ElectionPlan plan, StartOptions options) {
      address = plan.self().address();
      replicas = options.replicas();
      return start(plan);
    }

    /** The values that the builder has worked out for a replica. */
    Optional<String> inForce(String name) {
      return replicas.map(
          list ->
              switch (name) {
                case "replica-address" -> address;
                case "replica-staleness" -> Values.text(list.staleness());
                case "priority", "minimum-quorum" -> "";
                default -> null;
              });
    }

    @Override
    public Election start(ElectionPlan plan) {
      throw new ElectionException("nothing is started");
    }

    @Override
    public Recovered recover(RecoveryPlan plan) {
      throw new ElectionException("nothing is recovered");
    }
  }

  /** Lists each option with its value and source, after the checks of a start. Starts nothing. */
  static String check(Arguments arguments, Map<String, ElectionBuilder> members)
      throws UsageException {
    ElectionBuilder builder = members.values().iterator().next();
    NoEngine engine = new NoEngine();
    try {
      builder.engine(engine).start();
    } catch (ConfigurationException refused) {
      throw inWordsOfOptions(refused, arguments);
    } catch (ElectionException notStarted) {
      // Expected from this engine.
    }
    // A value with a fault may be no valid path.
    arguments.refuseFaults();
    Table table = new Table();
    for (Option option : all().all()) {
      String name = option.name();
      boolean ranked = name.equals("priority") && members.size() > 1;
      String inForce =
          engine.inForce(name).orElse(ranked ? "differs by group" : inForce(name, builder));
      if (name.equals("group") && arguments.has("groups")) {
        inForce = "";
      }
      if (arguments.has(name)) {
        Arguments.Source source = arguments.source(name);
        String value = option.takesValue() ? String.join(", ", arguments.values(name)) : "true";
        table.row(
            "  " + name,
            source.line() > 0 ? "line " + source.line() : source.name(),
            option.isPath() ? Path.of(value).toAbsolutePath().normalize().toString() : value);
      } else if (!inForce.isEmpty()) {
        table.row("  " + name, "not given", inForce);
      }
    }
    if (!arguments.program().isEmpty()) {
      table.row("  program", "--", String.join(" ", arguments.program()));
    }
    String of =
        members.size() == 1
            ? "group '" + builder.settings().group() + "'"
            : members.size() + " groups";
    String who =
        arguments.has("replicas")
            ? "A replica"
            : "Member '%s'".formatted(arguments.required("id", PropertyValues::name));
    return "%s of %s can be started with:\n%s".formatted(who, of, table);
  }

  private static String inForce(String name, ElectionBuilder builder) {
    return Stream.concat(TIMING.stream(), ROLE.stream())
        .filter(setting -> setting.name().equals(name))
        .map(setting -> setting.inForce().apply(builder))
        .findFirst()
        .orElse(name.equals("group") ? builder.settings().group() : "");
  }

  static UsageException inWordsOfOptions(ConfigurationException refused, Arguments arguments) {
    List<String> faults = new ArrayList<>();
    for (Fault fault : refused.faults()) {
      String place = arguments.source(option(fault.setting())).place();
      faults.add(place + fault.toText(setting -> name(setting, arguments)));
    }
    return new UsageException(faults);
  }

  /** The option for a setting, for example rpc-timeout for rpcTimeout. */
  private static String option(String setting) {
    return setting.equals("taskGrace") ? "grace" : ElectionProperties.keyOf(setting);
  }

  private static String name(String setting, Arguments arguments) {
    String option = option(setting);
    if (setting.contains(" ") && arguments.has("discover")) {
      return ElectionProperties.nameOf(setting, arguments.source("discover").name());
    }
    if (all().all().stream().noneMatch(known -> known.name().equals(option))) {
      return setting;
    }
    return ElectionProperties.nameOf(setting, arguments.source(option).name());
  }
}
