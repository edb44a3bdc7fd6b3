/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Creates the ahead-of-time caches of an image (JEP 483 and 514), which contain classes that are
 * already loaded and linked. The build runs this class as a source file.
 *
 * <p>The main cache is recorded from a member that leads, hands over, detects a crash and leads
 * again. With that cache a process starts sooner, and its first election takes half as long,
 * because the election would otherwise load about ninety classes and their lambdas.
 *
 * <p>Members with TLS have a separate cache, because the TLS classes take 6 MiB of memory and the
 * first handshake is the slowest step. A third cache is recorded from {@code status} for the other
 * subcommands, which need only a third of the classes. The caches are optional, so they are stored
 * next to the image to keep the image small.
 */
final class AheadOfTime {

  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  /** The maximum number of attempts at a hand-over. Each attempt starts a process. */
  private static final int ATTEMPTS = 20;

  /** The keytool commands of tls.md, except that the three members share one certificate. */
  private static final List<String> CERTIFICATES =
      List.of(
          "-genkeypair -alias ca -dname CN=ca -ext bc:critical -keyalg EC -groupname secp256r1",
          "-exportcert -rfc -alias ca -file ca.pem",
          "-genkeypair -alias own -signer ca -dname CN=own -keyalg EC -groupname secp256r1 -ext"
              + " san=uri:election://default/a,uri:election://default/b,uri:election://default/c",
          "-importkeystore -srcalias own -srckeystore ca.p12 -srcstorepass:file password"
              + " -destkeystore own.p12 -deststorepass:file password");

  private final List<String> java;
  private final List<String> members;
  private final boolean tls;

  private AheadOfTime(Path image, String main, boolean tls) throws IOException {
    this.java = List.of("" + image.resolve("bin/java").toAbsolutePath(), "--module", main);
    this.members = freeAddresses();
    this.tls = tls;
  }

  public static void main(String[] args) throws Exception {
    if (args.length != 3) {
      System.err.println("usage: AheadOfTime IMAGE MODULE/CLASS FOLDER");
      System.exit(2);
    }
    Path image = Path.of(args[0]);
    Path folder = Path.of(args[2]).toAbsolutePath();
    new AheadOfTime(image, args[1], false).make(folder, "operator.aot", AheadOfTime::recordStatus);
    new AheadOfTime(image, args[1], false).make(folder, "election.aot", AheadOfTime::recordMember);
    new AheadOfTime(image, args[1], true).make(folder, "tls.aot", AheadOfTime::recordMember);
  }

  /** Runs a process that writes {@code cache}. The members store their votes in {@code state}. */
  private interface Recording {
    void record(AheadOfTime with, Path cache, Path state) throws Exception;
  }

  /** A cache is optional, so a recording that fails is a warning and does not fail the build. */
  private void make(Path folder, String name, Recording recording) throws Exception {
    Path cache = folder.resolve(name);
    Files.deleteIfExists(cache);
    Path state = Files.createTempDirectory("election-cache");
    try {
      recording.record(this, cache, state);
      if (!Files.exists(cache)) {
        throw new IllegalStateException("the recorded JVM wrote no cache");
      }
    } catch (IOException | IllegalStateException failed) {
      // A JVM that was killed may have left half a cache.
      Files.deleteIfExists(cache);
      System.err.printf(
          "Warning: the class cache %s was not created: %s. The command works without it, but"
              + " starts more slowly.%n",
          name, failed.getMessage());
    } finally {
      delete(state);
    }
  }

  private static List<String> freeAddresses() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (ServerSocket a = new ServerSocket(0, 1, loopback);
        ServerSocket b = new ServerSocket(0, 1, loopback);
        ServerSocket c = new ServerSocket(0, 1, loopback)) {
      return List.of(address("a", a), address("b", b), address("c", c));
    }
  }

  private static String address(String id, ServerSocket socket) {
    return "%s=127.0.0.1:%s".formatted(id, socket.getLocalPort());
  }

  /**
   * Records member "a". Member "c" is a witness, so only "a" can win the election after "b" is
   * killed.
   */
  private void recordMember(Path cache, Path state) throws Exception {
    if (tls) {
      makeCertificates(state);
    }
    try (Running recorded = run("a", 1, state, List.of("-XX:AOTCacheOutput=" + cache));
        Running other = run("b", 1, state, List.of());
        Running witness = run("c", 0, state, List.of())) {
      transferTo("a", state);
      recorded.await("leadership-gained");
      transferTo("b", state);
      recorded.await("leadership-lost");
      other.process.destroyForcibly();
      recorded.await("leadership-gained");
      // Stop the member by closing its input, because on Windows Process.destroy kills the JVM
      // before the cache is written.
      recorded.process.getOutputStream().close();
      recorded.awaitEnd();
    }
  }

  /** Records {@code status} as it queries a cluster of one member. */
  private void recordStatus(Path cache, Path state) throws Exception {
    List<String> member = List.of("--member", members.getFirst());
    List<String> running = new ArrayList<>(java);
    running.addAll(List.of("run", "--json", "--stop-on-eof", "--id", "a"));
    running.addAll(List.of("--state", "" + state.resolve("alone")));
    running.addAll(member);
    List<String> status = new ArrayList<>(java);
    status.add(1, "-XX:AOTCacheOutput=" + cache);
    status.add("status");
    status.addAll(member);
    try (Running alone = new Running(running)) {
      alone.await("leadership-gained");
      try (Running operator = new Running(status)) {
        operator.awaitEnd();
      }
    }
  }

  private static void makeCertificates(Path folder) throws Exception {
    Files.writeString(folder.resolve("password"), "secret");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    for (String arguments : CERTIFICATES) {
      List<String> words = new ArrayList<>(List.of(keytool));
      words.addAll(List.of(arguments.split(" ")));
      if (!arguments.startsWith("-import")) {
        words.addAll(List.of("-keystore", "ca.p12", "-storepass:file", "password"));
      }
      Process making =
          new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true).start();
      String output = new String(making.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (making.waitFor() != 0) {
        throw new IllegalStateException("keytool %s failed: %s".formatted(arguments, output));
      }
    }
  }

  private Running run(String id, int priority, Path state, List<String> options)
      throws IOException {
    List<String> words =
        command(
            state,
            "run",
            "--json",
            "--stop-on-eof",
            "--id",
            id,
            "--priority",
            "" + priority,
            "--state",
            "" + state.resolve(id));
    words.addAll(1, options);
    return new Running(words);
  }

  /** Returns the command line for a subcommand, with the options for the members and for TLS. */
  private List<String> command(Path state, String... arguments) {
    List<String> words = new ArrayList<>(java);
    words.addAll(List.of(arguments));
    if (tls) {
      words.addAll(List.of("--tls-cert", "" + state.resolve("own.p12")));
      words.addAll(List.of("--tls-password", "" + state.resolve("password")));
      words.addAll(List.of("--tls-ca", "" + state.resolve("ca.pem")));
    }
    members.forEach(member -> words.addAll(List.of("--member", member)));
    return words;
  }

  /**
   * Runs {@code transfer} until it succeeds. Just after the start, a transfer is refused because
   * there is no leader yet or the target is not ready.
   */
  private void transferTo(String id, Path state) throws Exception {
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      try (Running operator = new Running(command(state, "transfer", "--to", id))) {
        if (operator.awaitEnd() == 0) {
          return;
        }
      }
    }
    throw new IllegalStateException("the hand-over to member '%s' failed".formatted(id));
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  /** A process and its output. {@link #close} kills the process. */
  private static final class Running implements AutoCloseable {

    private final Process process;
    private final BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();

    Running(List<String> words) throws IOException {
      ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
      // The user's variables describe another cluster, and "election run" refuses some of them.
      builder.environment().keySet().removeIf(name -> name.startsWith("ELECTION_"));
      process = builder.start();
      Thread.ofVirtual().start(this::read);
    }

    private void read() {
      try (BufferedReader reader = process.inputReader()) {
        reader.lines().map(Optional::of).forEach(lines::add);
      } catch (IOException | UncheckedIOException killed) {
        // There is nothing more to read.
      } finally {
        lines.add(Optional.empty());
      }
    }

    /** Consumes the output up to the first line that contains {@code text}. */
    void await(String text) throws InterruptedException {
      List<String> taken = new ArrayList<>();
      Optional<String> line = lines.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      while (line != null && line.isPresent()) {
        if (line.get().contains(text)) {
          return;
        }
        taken.add(line.get());
        line = lines.poll(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      }
      throw new IllegalStateException(
          "a member did not print '%s'; its output was %s".formatted(text, taken));
    }

    int awaitEnd() throws InterruptedException {
      if (!process.waitFor(TIMEOUT)) {
        throw new IllegalStateException(
            "a process did not exit within %d s".formatted(TIMEOUT.toSeconds()));
      }
      return process.exitValue();
    }

    @Override
    public void close() {
      // Waits, because Windows cannot delete a directory with open files.
      process.destroyForcibly().onExit().join();
    }
  }
}
