/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import static java.util.Objects.requireNonNull;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.examples.udp.UdpTransport;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.socket.SocketTransport;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures the CPU time of three idle processes over sockets and over the UDP example. Both
 * clusters run at the same time, so that they meet the same load.
 */
final class IdleCostMeasurement {

  private static final Duration SPAN = Duration.ofSeconds(30);

  private IdleCostMeasurement() {}

  /**
   * The arguments are the seconds between the first election and the measurement, and then numbers
   * of elections.
   */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    for (String elections : List.of(arguments).subList(1, arguments.length)) {
      List<Process> sockets = start("socket", elections);
      List<Process> udp = start("udp", elections);
      List<Process> all = Stream.concat(sockets.stream(), udp.stream()).toList();
      for (Process each : all) {
        requireNonNull(each.inputReader().readLine(), "a member has ended without a leader");
      }
      requireAliveFor(all.getFirst(), Duration.ofSeconds(Long.parseLong(arguments[0])));
      double socketsBefore = cpuPerMinute(sockets);
      double udpBefore = cpuPerMinute(udp);
      requireAliveFor(all.getFirst(), SPAN);
      double overSockets = cpuPerMinute(sockets) - socketsBefore;
      double overUdp = cpuPerMinute(udp) - udpBefore;
      System.out.printf(
          "%s elections, CPU seconds a minute: sockets %.1f, UDP %.1f, ratio %.1f%n",
          elections, overSockets, overUdp, overUdp / overSockets);
      all.forEach(Process::destroyForcibly);
    }
  }

  private static void requireAliveFor(Process member, Duration time) throws InterruptedException {
    if (member.waitFor(time)) {
      throw new IllegalStateException("a member has ended");
    }
  }

  private static double cpuPerMinute(List<Process> cluster) {
    return cluster.stream()
            .mapToLong(each -> each.info().totalCpuDuration().orElseThrow().toMillis())
            .sum()
        * 60.0
        / SPAN.toMillis();
  }

  private static List<Process> start(String transport, String elections) throws IOException {
    String java = ProcessHandle.current().info().command().orElseThrow();
    String classPath = System.getProperty("java.class.path");
    List<String> addresses = Stream.generate(FreePorts::nextAddress).limit(3).toList();
    List<Process> cluster = new ArrayList<>();
    for (String own : addresses) {
      cluster.add(
          new ProcessBuilder(
                  java,
                  "-cp",
                  classPath,
                  IdleMember.class.getName(),
                  transport,
                  elections,
                  own,
                  String.join(",", addresses))
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start());
    }
    return cluster;
  }

  /** Prints a line when all its elections have leaders, and ends with its input. */
  static final class IdleMember {
    public static void main(String[] arguments) throws Exception {
      List<Election> all = new ArrayList<>();
      for (int group = 0; group < Integer.parseInt(arguments[1]); group++) {
        ElectionBuilder builder =
            Election.builder(arguments[2]).group("g" + group).volatileVotes().rehearse(false);
        List.of(arguments[3].split(",")).forEach(address -> builder.member(address, address));
        builder.transport(arguments[0].equals("udp") ? new UdpTransport() : new SocketTransport());
        all.add(builder.start());
      }
      for (Election each : all) {
        each.awaitLeader(Duration.ofMinutes(1));
      }
      System.out.println("ready");
      System.in.readAllBytes();
      Runtime.getRuntime().halt(0);
    }
  }
}
