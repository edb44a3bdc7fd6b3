/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.cluster;

import io.github.election4j.Member;
import io.github.election4j.cli.event.EventLine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A cluster on this machine, in which each member runs in its own process and communicates over
 * loopback TCP. Each member's standard input is a pipe from this process, so all members exit when
 * this process exits. Not thread-safe, except for {@link #close}.
 */
public final class LocalCluster implements AutoCloseable {

  /** The name of the first group. Additional groups use this name with a numeric suffix. */
  public static final String GROUP = "demo";

  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(5);

  private final String name;
  private final boolean replicas;
  private final Path folder;
  private final List<Member> members = new ArrayList<>();
  private final BlockingQueue<Output> outputs = new LinkedBlockingQueue<>();
  private final Map<String, LeaderHistory> histories = new LinkedHashMap<>();
  private final UnaryOperator<List<String>> launcher;
  private final Consumer<EventLine> listener;
  private final Map<String, Process> running = new ConcurrentSkipListMap<>();

  /** Held while a process is started, and while {@link #close} stops all processes. */
  private final ReentrantLock lock = new ReentrantLock();

  private volatile boolean closed;

  /** A line of output from a member's process. {@code line} is empty at the end of the stream. */
  private record Output(String id, Process process, Optional<String> line) {}

  /**
   * Chooses the addresses and creates a temporary directory, but does not start any process. Each
   * member belongs to all groups.
   */
  public LocalCluster(
      int size, int groups, UnaryOperator<List<String>> launcher, Consumer<EventLine> listener)
      throws IOException {
    this(GROUP, false, size, groups, launcher, listener);
  }

  /**
   * Creates a cluster whose first group is called {@code name} instead of {@link #GROUP}. If {@code
   * replicas} is true, the members are replicas instead of persistent members.
   */
  public LocalCluster(
      String name,
      boolean replicas,
      int size,
      int groups,
      UnaryOperator<List<String>> launcher,
      Consumer<EventLine> listener)
      throws IOException {
    this.name = name;
    this.replicas = replicas;
    this.launcher = launcher;
    this.listener = listener;
    for (int group = 1; group <= groups; group++) {
      histories.put(group == 1 ? name : name + "-" + group, new LeaderHistory());
    }
    for (int port : LoopbackPorts.find(size)) {
      String address = "127.0.0.1:" + port;
      members.add(
          Member.of(replicas ? address : Character.toString('a' + members.size()), address));
    }
    try {
      folder = Files.createTempDirectory("election-demo-");
    } catch (FileSystemException refused) {
      throw new IOException(
          "cannot create a temporary directory (%s); check the permissions and free space of java.io.tmpdir"
              .formatted(refused),
          refused);
    }
  }

  public List<Member> members() {
    return List.copyOf(members);
  }

  public LeaderHistory history(String group) {
    return Optional.ofNullable(histories.get(group)).orElseThrow();
  }

  public Collection<LeaderHistory> histories() {
    return histories.values();
  }

  public Set<String> running() {
    return new TreeSet<>(running.keySet());
  }

  public boolean isOfReplicas() {
    return replicas;
  }

  private List<String> optionsOf(String id) {
    if (replicas) {
      String list = String.join(",", members.stream().map(Member::address).toList());
      return List.of("--replicas", list, "--replica-address", id);
    }
    List<String> options =
        new ArrayList<>(List.of("--id", id, "--state", folder.resolve(id).toString()));
    for (Member member : members) {
      options.addAll(List.of("--member", member.id() + "=" + member.address()));
    }
    return List.copyOf(options);
  }

  public Process start(String id) throws IOException {
    List<String> arguments = new ArrayList<>(List.of("run"));
    arguments.addAll(optionsOf(id));
    histories.keySet().forEach(group -> arguments.addAll(List.of("--group", group)));
    arguments.addAll(List.of("--json", "--stop-on-eof"));
    ProcessBuilder builder =
        new ProcessBuilder(launcher.apply(arguments))
            .redirectError(ProcessBuilder.Redirect.appendTo(messages(id).toFile()));
    // The user's variables describe another cluster, and "election run" refuses some of them.
    builder.environment().keySet().removeIf(name -> name.startsWith("ELECTION_"));
    lock.lock();
    try {
      if (closed) {
        throw new IOException("the cluster is closed");
      }
      Process process = builder.start();
      running.put(id, process);
      // Use a platform thread, because reading a pipe may pin the carrier of a virtual thread.
      Thread.ofPlatform().daemon().name("read-" + id).start(() -> read(id, process));
      return process;
    } finally {
      lock.unlock();
    }
  }

  Path messages(String id) {
    // Windows does not allow a colon in a file name.
    return folder.resolve(id.replace(':', '-') + ".messages");
  }

  private void read(String id, Process process) {
    try (BufferedReader reader = process.inputReader(StandardCharsets.UTF_8)) {
      reader.lines().forEach(line -> outputs.add(new Output(id, process, Optional.of(line))));
    } catch (IOException | UncheckedIOException processIsGone) {
      // A read error is treated as the end of the stream.
    } finally {
      outputs.add(new Output(id, process, Optional.empty()));
    }
  }

  /**
   * Stops tracking a member's process and returns the process. After this call, the process's exit
   * is not reported as an error, and {@link #close} does not stop the process.
   */
  public Process release(String id) {
    return Optional.ofNullable(running.remove(id)).orElseThrow();
  }

  /**
   * Kills a member's process with SIGKILL. All events that the process has printed are read before
   * this method returns.
   */
  public void kill(String id) throws IOException, InterruptedException {
    Process process = release(id).destroyForcibly();
    if (!takeUntil(() -> !history(name).knows(id), EXIT_TIMEOUT)) {
      throw new IOException(
          "process %d of member %s cannot be killed".formatted(process.pid(), id));
    }
  }

  public boolean takeUntil(BooleanSupplier condition, Duration timeout)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    while (!condition.getAsBoolean()) {
      long left = timeout.toNanos() - (System.nanoTime() - start);
      Output output = outputs.poll(left, TimeUnit.NANOSECONDS);
      if (output == null) {
        return false;
      }
      if (output.line().isPresent()) {
        take(output.id(), output.line().get());
      } else {
        onEnd(output.id(), output.process());
      }
    }
    return true;
  }

  private void take(String id, String line) throws IOException {
    EventLine event;
    try {
      event = EventLine.fromJson(line);
    } catch (IllegalArgumentException noEvent) {
      throw new IOException(
          "member %s printed a line that is not an event: %s".formatted(id, line), noEvent);
    }
    history(event.group()).accept(event);
    listener.accept(event);
  }

  private void onEnd(String id, Process process) throws IOException, InterruptedException {
    if (closed || !running.remove(id, process)) {
      histories().forEach(history -> history.forget(id));
      return;
    }
    process.waitFor(EXIT_TIMEOUT);
    throw new IOException(
        "member %s exited unexpectedly with status %d: %s"
            .formatted(
                id, process.exitValue(), String.join(" / ", Files.readAllLines(messages(id)))));
  }

  /**
   * Stops all processes, gracefully if possible, and deletes the cluster's temporary directory.
   * Idempotent.
   */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      List<Process> processes = List.copyOf(running.values());
      running.clear();
      processes.forEach(Process::destroy);
      processes.forEach(LocalCluster::awaitEndOrKill);
      deleteFiles();
    } finally {
      lock.unlock();
    }
  }

  private void deleteFiles() {
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.deleteIfExists(file);
      }
    } catch (IOException leftBehind) {
      // Ignore the failure, because the operating system eventually cleans its temporary directory.
    }
  }

  private static void awaitEndOrKill(Process process) {
    try {
      if (!process.waitFor(EXIT_TIMEOUT)) {
        process.destroyForcibly().waitFor(EXIT_TIMEOUT);
      }
    } catch (InterruptedException noTimeLeft) {
      process.destroyForcibly();
      Thread.currentThread().interrupt();
    }
  }
}
