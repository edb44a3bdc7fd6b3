/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.process;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A program that is started in two steps: the process is created first, and the program runs once
 * {@link #go} is called. The member and the supervisor therefore know the process id before the
 * program runs. Between the two steps, the process is a waiting shell, which exits if its parent
 * dies.
 */
public final class GatedProgram {

  /**
   * The shell script that waits for a line on standard input. After reading the line, the script
   * keeps the input pipe open on another descriptor, and runs the program with an empty standard
   * input.
   */
  private static final String SCRIPT =
      """
      IFS= read -r line || exit 127
      unset line
      exec %d<&0 </dev/null
      exec "$@"
      """
          .formatted(InheritedPipe.DESCRIPTOR);

  private static final int MAX_LINE_BYTES = 65_536;
  private static final Duration OUTPUT_TIMEOUT = Duration.ofMillis(100);

  /**
   * Matches the names of environment variables that every shell passes on to its children. dash and
   * busybox drop variables with other names.
   */
  private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

  private final Process process;
  private final HostSystem host;
  private final boolean gated;
  private final Optional<InheritedPipe> pipe;
  private final Optional<ControlGroup> controlGroup;
  private final Optional<Thread> relay;

  private GatedProgram(Process process, HostSystem host, boolean gated, boolean piped) {
    this.process = process;
    this.host = host;
    this.gated = gated;
    relay = piped ? Optional.of(relay(output(process, host))) : Optional.empty();
    pipe = host.proc("").filter(proc -> gated).flatMap(proc -> InheritedPipe.of(process, proc));
    // Create the control group before the program runs, so that all of the program's child
    // processes belong to the group.
    controlGroup = gated ? ControlGroup.with(process.pid()) : Optional.empty();
  }

  /**
   * Starts the process. On a system without a shell, such as Windows, the program runs immediately.
   * If the program's output is redirected to a pipe, the output is copied to standard output line
   * by line.
   */
  public static GatedProgram start(ProcessBuilder builder) throws IOException {
    return start(builder, HostSystem.CURRENT);
  }

  static GatedProgram start(ProcessBuilder builder, HostSystem host) throws IOException {
    Optional<Path> sh = host.shell("sh");
    if (sh.isPresent()) {
      requireProgram(builder.command().get(0));
      List<String> words = new ArrayList<>(shell(sh.get(), host, builder.environment()));
      words.addAll(List.of("-c", SCRIPT, "sh"));
      words.addAll(host.inNewSession(builder.command()));
      builder.command(words);
    } else if (host == HostSystem.WINDOWS) {
      // Without this property, ProcessBuilder may refuse a quoted argument that contains a quote.
      System.setProperty("jdk.lang.Process.allowAmbiguousCommands", "true");
      builder.command(WindowsArguments.quoteAll(builder.command()));
    }
    boolean piped = builder.redirectOutput().equals(ProcessBuilder.Redirect.PIPE);
    return new GatedProgram(builder.start(), host, sh.isPresent(), piped);
  }

  /**
   * Throws if the program is missing or not executable. Without this check, the shell's exit status
   * would be the only indication of the problem.
   */
  private static void requireProgram(String program) throws IOException {
    String why = "No such file or directory";
    for (File file : HostSystem.candidates(program)) {
      if (file.isFile() && file.canExecute()) {
        return;
      }
      why = file.exists() ? "Permission denied" : why;
    }
    throw new IOException("cannot run program '%s': %s".formatted(program, why));
  }

  /**
   * Returns the command that starts the shell. Prefers bash if the environment contains variables
   * that {@code sh} might drop.
   */
  private static List<String> shell(Path sh, HostSystem host, Map<String, String> environment) {
    boolean plain =
        environment.keySet().stream().allMatch(name -> VARIABLE.matcher(name).matches());
    return host.shell("bash")
        .filter(bash -> !plain)
        .map(bash -> List.of(bash.toString(), "--posix"))
        .orElse(List.of(sh.toString()));
  }

  public Process process() {
    return process;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // The future is unused: onEnd has no result.
  public void go(Runnable onEnd) throws IOException {
    process.onExit().thenRun(onEnd);
    if (gated) {
      process.getOutputStream().write("go\n".getBytes(StandardCharsets.US_ASCII));
      process.getOutputStream().flush();
    }
    if (pipe.isEmpty()) {
      process.getOutputStream().close();
      return;
    }
    pipe.get().ended().thenRun(onEnd);
    pipe.get().watch();
  }

  /** Kills the waiting shell, so that the program never runs. Called instead of {@link #go}. */
  public void cancel() {
    process.destroyForcibly();
    pipe.ifPresent(InheritedPipe::watch);
  }

  public ProgramProcesses processes() {
    return new ProgramProcesses(process.pid(), pipe, controlGroup, host, ProcessHandle::of);
  }

  public String controlGroup() {
    return controlGroup.map(ControlGroup::name).orElse("");
  }

  /**
   * Waits for the program's remaining output to be copied. The wait times out quickly if standard
   * output is not being read.
   */
  public void awaitOutput() throws InterruptedException {
    if (relay.isPresent()) {
      relay.get().join(OUTPUT_TIMEOUT);
    }
  }

  /**
   * Starts a thread that copies the program's output to standard output. The thread writes only
   * complete lines, because event lines are written to the same stream.
   */
  private static Thread relay(InputStream output) {
    return Thread.ofPlatform().daemon().name("output").start(() -> passOn(output));
  }

  /**
   * Opens a second read end of the program's output pipe, if possible. Java closes the original
   * read end when the process exits, even though child processes may still be writing.
   */
  private static InputStream output(Process process, HostSystem host) {
    Optional<Path> descriptor = host.proc(process.pid() + "/fd/1");
    if (descriptor.isEmpty()) {
      return process.getInputStream();
    }
    try {
      InputStream own = new FileInputStream(descriptor.get().toFile());
      process.getInputStream().close();
      return own;
    } catch (IOException notShown) {
      return process.getInputStream();
    }
  }

  private static void passOn(InputStream output) {
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    try (InputStream in = new BufferedInputStream(output)) {
      ByteArrayOutputStream line = new ByteArrayOutputStream();
      int next;
      do {
        next = in.read();
        if (next >= 0) {
          line.write(next);
        }
        boolean unfinished = next < 0 ? line.size() > 0 : line.size() == MAX_LINE_BYTES;
        if (next == '\n' || unfinished) {
          if (next != '\n') {
            line.write('\n');
          }
          line.writeTo(out);
          line.reset();
        }
      } while (next >= 0);
    } catch (IOException readerIsGone) {
      // The pipe is now closed, so the program's next write fails, just as it would if the program
      // wrote to standard output directly.
    }
  }
}
