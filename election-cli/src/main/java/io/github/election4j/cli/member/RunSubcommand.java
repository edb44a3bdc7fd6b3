/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.member;

import io.github.election4j.ConfigurationException;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.ElectionSettings;
import io.github.election4j.cli.console.Arguments;
import io.github.election4j.cli.console.GroupNames;
import io.github.election4j.cli.console.LineQueue;
import io.github.election4j.cli.console.Options;
import io.github.election4j.cli.console.OptionsFile;
import io.github.election4j.cli.console.Subcommand;
import io.github.election4j.cli.console.Terminal;
import io.github.election4j.cli.console.UsageException;
import io.github.election4j.cli.supervision.LeaderProgram;
import io.github.election4j.cli.supervision.SupervisorMessage;
import io.github.election4j.internal.engine.SupervisingMember;
import io.github.election4j.spi.PropertyValues;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

public final class RunSubcommand extends Subcommand {

  public RunSubcommand() {
    super(
        "run",
        "Run one member, and optionally a program while it leads",
        "(--replicas NAME:PORT | --id ID (--member ID=HOST:PORT ... [--joining] | --expect N"
            + " --discover NAME:PORT) --state DIR) [--config FILE] [--check] [options] [-- PROGRAM"
            + " ARG ...]",
        () ->
            RunOptions.all()
                .add("config FILE | read further options from this properties file")
                .add("check | check the options, print the settings or the errors, and exit"));
  }

  /**
   * Refuses the variable, because a member must not start without an option that the user gave.
   * Without {@code joining}, for example, it would bootstrap a second cluster, and without {@code
   * groups} it would run in the group "default".
   */
  @Override
  protected void onUnreadVariable(Options.Option option, String message, Arguments arguments) {
    arguments.addFault(message + ", or unset the variable");
  }

  @Override
  public int run(Arguments arguments, Terminal terminal)
      throws UsageException, InterruptedException {
    Optional<Path> file = arguments.optional("config", PropertyValues::file);
    arguments.collectFaults();
    if (file.isPresent()) {
      OptionsFile.read(file.get(), RunOptions.all(), arguments);
    }
    Map<String, ElectionBuilder> members = RunOptions.describe(arguments);
    Optional<LeaderProgram.Plan> plan = RunOptions.program(arguments, members.values());
    // A custom transport authenticates operators in its own way, for which it needs this value too.
    if (arguments.values("allow-admin").stream().anyMatch("tls"::equalsIgnoreCase)
        && !arguments.has("tls-cert")
        && arguments.values("transport").stream().allMatch(name -> name.strip().equals("socket"))) {
      terminal.printMessage(
          "election run: %s is tls, but TLS is off, so all admin commands are refused; add --tls-cert, or use loopback or none"
              .formatted(arguments.source("allow-admin")));
    }
    if (arguments.hasFaults() || arguments.has("check")) {
      Optional<String> found = arguments.attempt(() -> RunOptions.check(arguments, members));
      arguments.refuseFaults();
      terminal.print(found.orElseThrow());
      if (members.size() > 1) {
        // Print the group names, so that the user notices if a header line in the groups file was
        // read as a group.
        terminal.print(
            "It would run %s.".formatted(GroupNames.some(List.copyOf(members.keySet()))));
      }
      return EXIT_DONE;
    }
    if (arguments.has("stop-on-eof")) {
      Thread.ofPlatform()
          .daemon()
          .name("await-end-of-input")
          .start(RunSubcommand::exitOnEndOfInput);
    }
    Optional<String> id = arguments.optional("id", PropertyValues::name);
    boolean json = arguments.has("json");
    // If a program is run, print text events to standard error, so that the events do not mix with
    // the program's output.
    LineQueue lines = plan.isPresent() && !json ? terminal.messageQueue() : terminal.resultQueue();
    Map<String, EventPrinter> printers = new LinkedHashMap<>();
    members.forEach((group, member) -> {
      String suffix = members.size() == 1 ? "" : "  " + group;
      EventPrinter printer =
          new EventPrinter(
              group, Optional.of(suffix).filter(text -> !json), lines, member.settings());
      id.ifPresent(given -> printer.setMember(() -> given));
      member.listener(printer);
      printers.put(group, printer);
    });
    Consumer<SupervisorMessage> reports =
        report -> Objects.requireNonNull(printers.get(report.group())).onReport(report);
    Optional<LeaderProgram> program = Optional.empty();
    if (plan.isPresent()) {
      program = Optional.of(new LeaderProgram(plan.get(), json, reports, terminal));
    }
    return new MemberRun(members, printers, terminal, program, arguments).run();
  }

  /**
   * Exits when standard input is closed. If standard input is a pipe from the parent process, this
   * makes the member exit when the parent dies.
   */
  private static void exitOnEndOfInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException unreadable) {
      // A read error is treated as the end of the input.
    }
    System.exit(EXIT_DONE);
  }

  /**
   * Starts one member and runs it until the process exits. On a signal, a shutdown hook closes the
   * member and halts the JVM, because the exit status would otherwise be determined by the signal.
   */
  private record MemberRun(
      Map<String, ElectionBuilder> members,
      Map<String, EventPrinter> printers,
      Terminal terminal,
      Optional<LeaderProgram> program,
      Arguments arguments) {

    private static final long LAST_EVENT_SECONDS = 2;

    /**
     * How long the shutdown hook waits for the member to finish starting. Startup can be slow if,
     * for example, the disk is unresponsive.
     */
    private static final long START_SECONDS = 5;

    private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(1);

    /**
     * Runs the member until it stops or its program finishes, and returns the exit status. After a
     * termination signal, the shutdown hook halts the process.
     */
    int run() throws UsageException, InterruptedException {
      CompletableFuture<List<Election>> started = new CompletableFuture<>();
      Runtime.getRuntime().addShutdownHook(new Thread(() -> closeAndHalt(started), "close-member"));
      start(started);
      Stream<CompletableFuture<?>> ends =
          Stream.concat(
              printers.values().stream().map(EventPrinter::stopped),
              program.stream().map(LeaderProgram::ended));
      CompletableFuture.anyOf(ends.toArray(CompletableFuture[]::new)).join();
      failure().ifPresent(why -> terminal.printMessage("election run: the member failed: " + why));
      return status();
    }

    private void start(CompletableFuture<List<Election>> started) throws UsageException {
      List<Election> elections = List.of();
      try {
        if (!arguments.has("replicas")) {
          warnOfNewGroups();
        }
        elections = Election.startAll(members.values());
      } catch (ConfigurationException refused) {
        throw RunOptions.toUsageException(refused, arguments);
      } catch (ElectionException cannotStart) {
        throw new UsageException(UsageException.describe(cannotStart));
      } finally {
        started.complete(elections);
      }
      Iterator<String> groups = members.keySet().iterator();
      for (Election election : elections) {
        String group = groups.next();
        EventPrinter printer = Objects.requireNonNull(printers.get(group));
        printer.useTimingOf(election::timing);
        Optional<String> given = arguments.properties().value("id");
        Supplier<String> id = () -> given.orElseGet(() -> election.status().memberId());
        printer.setMember(id);
        ElectionSettings settings = Objects.requireNonNull(members.get(group)).settings();
        program.ifPresent(toLead -> toLead.lead(group, id, (SupervisingMember) election, settings));
      }
    }

    /**
     * Warns if the state directory contains state for other groups but not for any of the requested
     * groups. This usually indicates a mistyped group name, which would create a separate group
     * whose fencing tokens start at 1.
     */
    private void warnOfNewGroups() throws UsageException {
      Path state = arguments.required("state", PropertyValues::directory);
      List<String> onRecord;
      try {
        onRecord = Election.groupsOnRecord(state);
      } catch (ElectionException reportedByStart) {
        return;
      }
      if (!onRecord.isEmpty() && onRecord.stream().noneMatch(members::containsKey)) {
        terminal.printMessage(
            "election run: warning: state directory '%s' has no record of %s, only of %s. A new group starts at term 1, unless --first-term-from-clock is set; if the name is mistyped, stop this member and remove the group with election retire"
                .formatted(
                    state,
                    GroupNames.some(List.copyOf(members.keySet())),
                    GroupNames.some(onRecord)));
      }
    }

    private Optional<String> failure() {
      return printers.values().stream()
          .flatMap(printer -> printer.stopped().getNow(Optional.empty()).stream())
          .findFirst();
    }

    private int status() {
      return failure().isPresent()
          ? EXIT_NOT_DONE
          : program.map(LeaderProgram::exitStatus).orElse(EXIT_DONE);
    }

    private void closeAndHalt(CompletableFuture<List<Election>> started) {
      List<Election> elections;
      try {
        elections = started.copy().orTimeout(START_SECONDS, TimeUnit.SECONDS).join();
      } catch (CompletionException neverStarts) {
        Runtime.getRuntime().halt(EXIT_NOT_DONE);
        return;
      }
      if (elections.isEmpty()) {
        return;
      }
      Election.closeAll(elections);
      program.ifPresent(LeaderProgram::close);
      CompletableFuture<?>[] lastEvents =
          printers.values().stream().map(EventPrinter::stopped).toArray(CompletableFuture[]::new);
      CompletableFuture.allOf(lastEvents)
          .completeOnTimeout(null, LAST_EVENT_SECONDS, TimeUnit.SECONDS)
          .join();
      flushOutput();
      Runtime.getRuntime().halt(status());
    }

    /**
     * Waits for the remaining output to be written. The wait has a short timeout, so that the
     * process exits even if nobody reads the output.
     */
    private void flushOutput() {
      try {
        printers.values().iterator().next().awaitWritten(FLUSH_TIMEOUT);
        terminal.flushMessages();
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
