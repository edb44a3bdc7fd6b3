/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.spi.TransportProvider;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.Security;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A member process. It reads the commands of {@link MemberJvm} from standard input, writes a {@link
 * Report} per line to standard output, and logs to standard error. It halts at the end of its
 * input, so it cannot outlive the judge.
 */
final class MemberMain {

  private final Topology topology;
  private final Stretching stretching;
  private final SlowDisk slowDisk;
  private final LeaseSampler sampler;
  private final List<Election> elections = new ArrayList<>();
  private final Map<String, GroupOperator> operators = new LinkedHashMap<>();

  private MemberMain(Topology topology, Stretching stretching, Path directory) {
    this.stretching = stretching;
    this.topology = topology;
    slowDisk = new SlowDisk(directory);
    sampler = new LeaseSampler(topology.timeouts(0.4));
  }

  /**
   * Takes: topology, state directory, {@link Stretching}, whether to use {@link SlowDisk}, id,
   * address, [founders].
   */
  public static void main(String[] args) {
    // A look-up that times out on a busy machine must not make the name unknown for the next one.
    Security.setProperty("networkaddress.cache.negative.ttl", "0");
    try {
      Path directory = Path.of(args[1]);
      MemberMain member =
          new MemberMain(Topology.parse(args[0]), Stretching.valueOf(args[2]), directory);
      List<Member> founders = args.length > 6 ? MemberList.parse(args[6]) : List.of();
      member.start(Member.of(args[4], args[5]), founders, directory, Boolean.parseBoolean(args[3]));
      BufferedReader input =
          new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        member.onCommand(line.split(" "));
      }
    } catch (IOException | InterruptedException | RuntimeException | Error failed) {
      System.getLogger("judge").log(System.Logger.Level.ERROR, "the member ends", failed);
    } finally {
      Runtime.getRuntime().halt(0);
    }
  }

  private void start(Member self, List<Member> founders, Path directory, boolean useSlowDisk)
      throws IOException {
    // Loads the class, so that the debugger can set breakpoints in it.
    HoldPoint.onRequest();
    // The first look-up loads the resolver, which can take longer than the library waits for it.
    InetAddress.getByName(self.address().split(":")[0]);
    TransportProvider transport = InstrumentedTransport.provider();
    List<String> groups = topology.groups();
    List<ElectionBuilder> builders = new ArrayList<>();
    for (String group : groups) {
      ElectionBuilder builder =
          stretching
              .configure(Election.builder(self.id()), topology)
              .group(group)
              .transport(transport)
              .rehearse(false)
              .listener((at, event) -> onEvent(group, event));
      builder = useSlowDisk ? builder.voteStore(slowDisk) : builder.stateDirectory(directory);
      builders.add(
          founders.isEmpty()
              ? builder.joining(self.address())
              : builder.members(topology.membersOf(group, founders)));
    }
    Thread.ofPlatform().daemon().name("sampler").start(sampler);
    elections.addAll(Election.startAll(builders));
    for (int i = 0; i < groups.size(); i++) {
      String group = groups.get(i);
      elections.get(i).whileLeader(leadership -> sampler.add(group, leadership));
      operators.put(group, new GroupOperator(group, elections.get(i)));
    }
    Stretching.startReporting(elections);
    new Report.Ready().send();
  }

  private void onCommand(String[] words) throws InterruptedException {
    switch (words[0]) {
      case "members" -> {
        List<Member> members = MemberList.parse(words[2]);
        for (Map.Entry<String, GroupOperator> each : operators.entrySet()) {
          each.getValue()
              .setMembers(Long.parseLong(words[1]), topology.membersOf(each.getKey(), members));
        }
      }
      case "transfer" -> operators.values().forEach(each -> each.handOver(Optional.of(words[1])));
      case "resign" -> operators.values().forEach(each -> each.handOver(Optional.empty()));
      case "disk" -> slowDisk.setDelay(Duration.parse(words[1]));
      case "close" -> {
        operators.values().forEach(GroupOperator::announceHandOver);
        Election.closeAll(elections);
        Runtime.getRuntime().halt(0);
      }
      default -> throw new IllegalArgumentException("unknown command: " + words[0]);
    }
  }

  private static void onEvent(String group, ElectionEvent event) {
    switch (event) {
      case ElectionEvent.Started started -> new Report.Started(group, started.term()).send();
      case ElectionEvent.RoleChanged changed -> {
        new Report.RoleChanged(group, changed.term()).send();
        if (changed.to() == Role.LEADER) {
          new Report.Elected(group, changed.term(), System.nanoTime(), changed.votes()).send();
        }
      }
      case ElectionEvent.Stopped stopped when stopped.failure().isPresent() ->
          new Report.Failed(group).send();
      default -> {}
    }
    log(group, event.toString());
  }

  static void log(String group, String message) {
    System.err.println(Time.format(System.nanoTime()) + " " + group + " " + message);
  }
}
