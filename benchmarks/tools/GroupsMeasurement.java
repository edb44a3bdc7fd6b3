/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionCounters.Loss;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Member;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Measures what many elections cost in three processes on loopback, with vote files. Run it by
 * {@code benchmarks/tool groups}, on a machine that does nothing else. {@code 1000} means a
 * thousand elections with default settings, and {@code 1000:local} as many with that fixed timing;
 * likewise {@code shared} and {@code wide}. Words that begin with a dash are options of the JVMs,
 * which otherwise have none. The option {@code -Dgroups.yield=SECONDS} sets {@code yieldAfter}. A
 * member is replaced in more than 100 groups only with {@code -Dgroups.replace=true}.
 */
final class GroupsMeasurement {

  private static final List<String> IDS = List.of("a", "b", "c");
  private static final String NEWCOMER = "d";
  private static final List<String> ALL_IDS = List.of("a", "b", "c", NEWCOMER);
  private static final long TIMEOUT_NANOS = Duration.ofMinutes(2).toNanos();
  private static final Path TCP = Path.of("/proc/net/snmp");

  private GroupsMeasurement() {}

  /**
   * Measures and prints a row for each number of elections.
   *
   * @param words the numbers; 1, 100 and 1000 if left out
   * @throws Exception if a process fails, or an election has no leader in time
   */
  public static void main(String[] words) throws Exception {
    if (words.length > 0 && ALL_IDS.contains(words[0])) {
      serve(words);
      return;
    }
    List<String> options = Stream.of(words).filter(word -> word.startsWith("-")).toList();
    List<String> counts = Stream.of(words).filter(word -> !word.startsWith("-")).toList();
    System.out.println(
        "  elections  led after  lost  most led  CPU per process  packets/s  threads  files  lost"
            + " at rest  led after kill  lost at return  replaced in  lost  closed in  lost at"
            + " close           heap");
    for (String count : counts.isEmpty() ? List.of("1", "100", "1000") : counts) {
      measure(count, options, false);
      measure(count, options, true);
    }
  }

  /** The close has processes of its own, because after a kill none leads a third. */
  private static void measure(String count, List<String> options, boolean closes) throws Exception {
    Path folder = Files.createTempDirectory("election-groups-");
    List<Served> processes = new ArrayList<>();
    try {
      String[] ports = freePorts();
      long begun = System.nanoTime();
      for (String id : IDS) {
        processes.add(new Served(id, count, options, folder, ports));
      }
      long groups = numberOf(count);
      awaitLeaders(processes, groups);
      long ledMillis = (System.nanoTime() - begun) / 1_000_000;
      // A process is busy for 15 s after a start, and forgets the delays of that time in a minute.
      pause(closes ? 20_000 : 60_000);
      if (closes) {
        measureClose(processes, groups);
        return;
      }
      long most = 0;
      for (Served process : processes) {
        most = Math.max(most, process.ask("leads")[0]);
      }
      System.out.printf("%11s %7d ms %5d %9d", count, ledMillis, losses(processes), most);
      measureRest(processes, groups > 1_000 ? 60_000 : 10_000);
      Served lost = typical(processes, groups);
      processes.remove(lost);
      long killed = System.nanoTime();
      lost.end();
      awaitLeaders(processes, groups);
      long againMillis = (System.nanoTime() - killed) / 1_000_000;
      long before = losses(processes);
      processes.add(new Served(lost.id, count, options, folder, ports));
      pause(8_000);
      awaitLeaders(processes, groups);
      System.out.printf(" %12d ms %15d", againMillis, losses(processes) - before);
      if (groups > 100 && !options.contains("-Dgroups.replace=true")) {
        System.out.printf(" %12s %5s", "-", "-");
        return;
      }
      before = losses(processes);
      processes.add(new Served(NEWCOMER, count, options, folder, ports));
      long replacedMillis = replaceMember(processes, groups);
      System.out.printf(" %9d ms %5d", replacedMillis, losses(processes) - before);
    } finally {
      processes.forEach(Served::end);
      try (Stream<Path> files = Files.walk(folder)) {
        files.sorted((one, other) -> other.compareTo(one)).forEach(file -> file.toFile().delete());
      }
    }
  }

  /** Returns how long it took until no other process has the first member in any group. */
  private static long replaceMember(List<Served> processes, long groups) throws Exception {
    awaitLeaders(processes, groups);
    long begun = System.nanoTime();
    long open;
    do {
      open = 0;
      for (Served process : processes) {
        long left = process.ask("replace")[0];
        open += process.id.equals(IDS.getFirst()) ? 0 : left;
      }
      if (System.nanoTime() - begun > TIMEOUT_NANOS) {
        throw new IllegalStateException("groups still have the old member: " + open);
      }
      pause(20);
    } while (open > 0);
    awaitLeaders(processes, groups);
    return (System.nanoTime() - begun) / 1_000_000;
  }

  private static void measureRest(List<Served> processes, long millis) throws Exception {
    long lost = losses(processes);
    long used = sum(processes, "use")[0];
    long packets = packets();
    long since = System.nanoTime();
    pause(millis);
    double seconds = (System.nanoTime() - since) / 1e9;
    long sent = packets() - packets;
    double percent = (sum(processes, "use")[0] - used) / seconds / 10 / IDS.size();
    long[] sizes = sum(processes, "size");
    System.out.printf(
        " %15.2f%% %10.0f %8d %6d %13d",
        percent,
        sent / seconds,
        sizes[0] / IDS.size(),
        sizes[1] / IDS.size(),
        losses(processes) - lost);
  }

  /** Counts the leaderships that the other processes lose meanwhile. */
  private static void measureClose(List<Served> processes, long groups) throws Exception {
    Served closing = typical(processes, groups);
    List<Served> others = processes.stream().filter(other -> !other.equals(closing)).toList();
    long before = losses(others);
    long closedMillis = closing.ask("close")[0];
    awaitLeaders(others, groups);
    System.out.printf(" %7d ms %14d", closedMillis, losses(others) - before);
    // Last, since it collects the heap, which can take longer than a lease.
    System.out.printf(" %9d KiB%n", others.getFirst().ask("heap")[0] >> 10);
  }

  private static long losses(List<Served> processes) throws IOException {
    return sum(processes, "lost")[0];
  }

  /** Without the modules for JFR and JMX, whose observers have a thread for each election. */
  private static String classPath() {
    return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(part -> part.matches(".*(/tools|-(api|core|socket)/target/classes)"))
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** The process that leads, and whose share is next to a third. */
  private static Served typical(List<Served> processes, long groups) throws IOException {
    Served typical = processes.get(0);
    long least = Long.MAX_VALUE;
    for (Served process : processes) {
      long leads = process.ask("leads")[0];
      long off = Math.abs(IDS.size() * leads - groups);
      if (leads > 0 && off < least) {
        typical = process;
        least = off;
      }
    }
    return typical;
  }

  private static int numberOf(String count) {
    return Integer.parseInt(count.replaceFirst(":.*", ""));
  }

  private static ElectionBuilder withTiming(ElectionBuilder builder, String count) {
    return switch (count.replaceFirst("^\\d+", "")) {
      case "" -> builder;
      case ":local" -> builder.timing(Timing.LOCAL);
      case ":shared" -> builder.timing(Timing.SHARED);
      case ":wide" -> builder.timing(Timing.WIDE);
      default ->
          throw new IllegalArgumentException(
              "'%s' names no timing; expected local, shared or wide".formatted(count));
    };
  }

  private static void pause(long millis) throws InterruptedException {
    new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
  }

  private static void awaitLeaders(List<Served> processes, long groups) throws Exception {
    long begun = System.nanoTime();
    while (sum(processes, "leads")[0] < groups) {
      if (System.nanoTime() - begun > TIMEOUT_NANOS) {
        throw new IllegalStateException("leaders are missing: " + sum(processes, "leads")[0]);
      }
      // The question itself takes a millisecond for a thousand elections.
      pause(groups < 100 ? 5 : 20);
    }
  }

  private static String[] freePorts() throws IOException {
    String[] ports = new String[ALL_IDS.size()];
    List<ServerSocket> held = new ArrayList<>();
    for (int i = 0; i < ports.length; i++) {
      held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
      ports[i] = Integer.toString(held.get(i).getLocalPort());
    }
    for (ServerSocket port : held) {
      port.close();
    }
    return ports;
  }

  /** Segments that left this host, or this network namespace. */
  private static long packets() throws IOException {
    List<String> lines =
        Files.readAllLines(TCP).stream().filter(l -> l.startsWith("Tcp:")).toList();
    int column = Arrays.asList(lines.get(0).split(" ")).indexOf("OutSegs");
    return Long.parseLong(lines.get(1).split(" ")[column]);
  }

  private static long[] sum(List<Served> processes, String question) throws IOException {
    long[] sum = new long[3];
    for (Served process : processes) {
      long[] answer = process.ask(question);
      IntStream.range(0, answer.length).forEach(i -> sum[i] += answer[i]);
    }
    return sum;
  }

  /** A process with a member of each election. */
  private static final class Served {

    private final String id;
    private final Process process;
    private final PrintWriter questions;
    private final BufferedReader answers;

    Served(String id, String count, List<String> options, Path folder, String[] ports)
        throws IOException {
      this.id = id;
      List<String> command =
          new ArrayList<>(
              List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
      command.addAll(options);
      command.addAll(
          List.of(
              "-cp",
              classPath(),
              GroupsMeasurement.class.getName(),
              id,
              count,
              folder.resolve(id).toString()));
      command.addAll(List.of(ports));
      process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      questions = new PrintWriter(process.outputWriter(), true);
      answers = process.inputReader();
    }

    long[] ask(String question) throws IOException {
      questions.println(question);
      String answer = answers.readLine();
      if (answer == null) {
        throw new IOException("a process has ended");
      }
      return Stream.of(answer.split(" ")).mapToLong(Long::parseLong).toArray();
    }

    void end() {
      process.destroyForcibly().onExit().join();
    }
  }

  private static void serve(String[] words) throws Exception {
    Logger.getLogger("").setLevel(Level.WARNING);
    List<Member> members =
        IntStream.range(0, ALL_IDS.size())
            .mapToObj(i -> Member.of(ALL_IDS.get(i), "127.0.0.1:" + words[3 + i]))
            .toList();
    List<Election> elections =
        Election.startAll(
            IntStream.range(0, numberOf(words[1]))
                .mapToObj(number -> "group-" + number)
                .map(group ->
                    withTiming(builder(words[0], group, members), words[1])
                        .transport("socket")
                        .yieldAfter(Duration.ofSeconds(Long.getLong("groups.yield", 0)))
                        .group(group)
                        .stateDirectory(Path.of(words[2])))
                .toList());
    BufferedReader questions = new BufferedReader(new java.io.InputStreamReader(System.in));
    for (String next = questions.readLine(); next != null; next = questions.readLine()) {
      System.out.println(
          String.join(" ", answer(next, elections, members).mapToObj(Long::toString).toList()));
    }
  }

  private static ElectionBuilder builder(String id, String group, List<Member> members) {
    return id.equals(NEWCOMER)
        ? Election.builder(id).joining(members.getLast().address())
        : Election.builder(id).members(Member.rankedFor(group, members.subList(0, IDS.size())));
  }

  /** Replaces a member by the newcomer in the groups that this process leads, all at once. */
  private static long replace(String leaving, List<Election> elections, List<Member> members) {
    List<Member> wanted = members.stream().filter(member -> !member.id().equals(leaving)).toList();
    List<Election> open = elections.stream().filter(each -> hasMember(each, leaving)).toList();
    List<Election> led = open.stream().filter(Election::isLeader).toList();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      // A failure leaves the member in its group, and the caller asks again.
      led.forEach(each ->
          threads.submit(() ->
              each.updateMembers(
                  Member.rankedFor(each.status().group(), wanted), Duration.ofMinutes(1))));
    }
    return open.size();
  }

  private static boolean hasMember(Election election, String id) {
    return election.status().members().stream().anyMatch(member -> member.id().equals(id));
  }

  private static LongStream answer(String question, List<Election> elections, List<Member> members)
      throws IOException {
    return switch (question) {
      case "replace" -> LongStream.of(replace(IDS.getFirst(), elections, members));
      case "leads" -> LongStream.of(elections.stream().filter(Election::isLeader).count());
      case "use" ->
          LongStream.of(ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis());
      case "lost" ->
          LongStream.of(
              elections.stream()
                  .flatMap(
                      each -> each.status().counters().leaderships().lost().entrySet().stream())
                  .filter(lost -> lost.getKey() != Loss.HANDED_OVER)
                  .mapToLong(Map.Entry::getValue)
                  .sum());
      case "size" -> LongStream.of(entries("/proc/self/task"), entries("/proc/self/fd"));
      case "close" -> {
        long begun = System.nanoTime();
        Election.closeAll(elections);
        yield LongStream.of((System.nanoTime() - begun) / 1_000_000);
      }
      default -> {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        yield LongStream.of(runtime.totalMemory() - runtime.freeMemory());
      }
    };
  }

  private static long entries(String folder) throws IOException {
    try (Stream<Path> entries = Files.list(Path.of(folder))) {
      return entries.count();
    }
  }
}
