/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Links the image of a command: a runtime of java.base and the given modules alone, with a
 * launcher. The build runs it as a source file, on the JDK that was found.
 */
final class Image {

  /**
   * For a small process that should start fast, need little and leave no file behind when it is
   * killed (without UsePerfData there is none in the folder for temporary files). What the virtual
   * machine itself has to say must not stand among the events on the standard output. A process
   * without memory ends, for its supervisor to start it again, rather than go on with some of its
   * threads. The heap grows beyond its initial size only for thousands of groups. Every supported
   * JVM takes these options.
   */
  private static final String REQUIRED_OPTIONS =
      "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xms64m -Xmx1g -Xmn4m"
          + " -XX:+ExitOnOutOfMemoryError -XX:+DisplayVMOutputToStderr"
          + " -Xlog:disable -Xlog:all=warning:stderr";

  /**
   * Tuning that depends on the JDK release and the platform. {@link #jvmOptions} tries each entry,
   * because {@code IgnoreUnrecognizedVMOptions} does not cover options that jlink stores.
   *
   * <p>{@code TrimNativeHeapInterval} needs glibc; with the small young generation it saves a sixth
   * of an idle member's memory. {@code -AOTReplayTraining} needs JDK 25; without it the JVM
   * compiles the cache's hot methods at each start, a quarter of the time to the first leader.
   */
  private static final List<String> OPTIONAL_OPTIONS =
      List.of(
          "-XX:TrimNativeHeapInterval=10000",
          "-XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining");

  /** The launcher has the JVM print this, because the JVM's own message names no remedy. */
  private static final String OUT_OF_MEMORY =
      "election: Out of memory. The heap limit is 1 GiB by default. To raise it, set"
          + " ELECTION_JAVA_OPTIONS=-Xmx2g\n";

  /** The launcher removes these variables, so trial starts must run without them too. */
  private static final List<String> OPTION_VARIABLES =
      List.of("JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS", "JDK_JAVA_OPTIONS");

  /**
   * The launcher that jlink can write stays the parent of the Java process: a signal sent to it
   * would not reach the command. This one becomes the Java process. It takes the ahead-of-time
   * cache that lies beside the image, if there is one: everything with TLS, plain members and the
   * other subcommands each have their own.
   *
   * <p>Options for Java in the environment are not for this command, which may lack the modules
   * that they ask for, and would announce them on its standard error; they are put aside for what
   * it starts. So is the locale: in C and POSIX, and in one that is not installed, Java takes all
   * but ASCII out of words and paths, in C.UTF-8 it does not. So are variables whose names are none
   * for a shell, such as those with dots, which most shells drop. As the first process of a
   * container it stays after all, as a shell that reaps what others leave behind, which Java
   * cannot.
   *
   * <p>{@code ELECTION_JAVA_OPTIONS} has the options for this JVM, separated by blanks.
   */
  private static final String LAUNCHER =
      """
      #!/bin/sh
      self=$0
      while [ -L "$self" ]; do
        target=$(readlink "$self")
        case $target in
          /*) self=$target ;;
          *) self=${self%%/*}/$target ;;
        esac
      done
      bin=${self%%/*}
      if [ -n "${JAVA_TOOL_OPTIONS+set}" ]; then
        export ELECTION_KEPT_JAVA_TOOL_OPTIONS="$JAVA_TOOL_OPTIONS"
        unset JAVA_TOOL_OPTIONS
      fi
      if [ -n "${_JAVA_OPTIONS+set}" ]; then
        export ELECTION_KEPT__JAVA_OPTIONS="$_JAVA_OPTIONS"
        unset _JAVA_OPTIONS
      fi
      if [ -n "${JDK_JAVA_OPTIONS+set}" ]; then
        export ELECTION_KEPT_JDK_JAVA_OPTIONS="$JDK_JAVA_OPTIONS"
        unset JDK_JAVA_OPTIONS
      fi
      if [ "$1" = run ] && [ -r /proc/$$/environ ]; then
        dropped=$(LC_ALL=C grep -azE '^([0-9]|[^=]*[^A-Za-z0-9_=])' /proc/$$/environ 2>/dev/null | base64)
        if [ -n "$dropped" ] && [ ${#dropped} -lt 100000 ]; then
          export ELECTION_KEPT_DROPPED="$dropped"
        fi
      fi
      %scache=$bin/../../operator.aot
      case " $*" in
        *" --tls-"*) cache=$bin/../../tls.aot ;;
        " run"* | " demo"*) cache=$bin/../../election.aot ;;
      esac
      set -- --module %s "$@"
      set -f
      set -- $ELECTION_JAVA_OPTIONS "$@"
      if [ -r "$cache" ]; then
        set -- -XX:AOTCache="$cache" "$@"
      fi
      case $bin in
        *[\\'\\;%%]*) ;; # The JVM or its shell would interpret these characters.
        *) set -- "-XX:OnOutOfMemoryError=cat '$bin/../conf/out-of-memory.txt' >&2" "$@" ;;
      esac
      if [ $$ -ne 1 ]; then
        exec "$bin/java" "$@"
      fi
      "$bin/java" "$@" <&0 &
      java=$!
      trap 'kill -s TERM "$java"' TERM INT HUP
      wait "$java"
      status=$?
      while kill -s 0 "$java" 2>/dev/null; do
        wait "$java"
        status=$?
      done
      exit "$status"
      """;

  /** For Linux only. Java on macOS always uses UTF-8, and its shell may warn of this locale. */
  private static final String UTF8_LOCALE =
      """
      case ${LC_ALL:-${LC_CTYPE:-${LANG:-C}}} in
        C | POSIX | *.[Uu][Tt][Ff]8 | *.[Uu][Tt][Ff]-8)
          export ELECTION_KEPT_LC_ALL="$LC_ALL"
          export LC_ALL=C.UTF-8
          ;;
      esac
      """;

  /**
   * The launcher for Windows. It puts the same options for Java aside as {@link #LAUNCHER}, with
   * delayed expansion, which leaves quotes and operators in their values alone. It does not look
   * for TLS options, so members with TLS use the cache of plain members.
   */
  private static final String WINDOWS_LAUNCHER =
      """
      @echo off
      setlocal EnableDelayedExpansion
      set "ELECTION_KEPT_JAVA_TOOL_OPTIONS=!JAVA_TOOL_OPTIONS!"
      set "ELECTION_KEPT__JAVA_OPTIONS=!_JAVA_OPTIONS!"
      set "ELECTION_KEPT_JDK_JAVA_OPTIONS=!JDK_JAVA_OPTIONS!"
      setlocal DisableDelayedExpansion
      set "JAVA_TOOL_OPTIONS="
      set "_JAVA_OPTIONS="
      set "JDK_JAVA_OPTIONS="
      set "_CACHE=%~dp0..\\..\\operator.aot"
      if "%~1"=="run" set "_CACHE=%~dp0..\\..\\election.aot"
      if "%~1"=="demo" set "_CACHE=%~dp0..\\..\\election.aot"
      set "_CACHE_OPTION="
      if exist "%_CACHE%" set _CACHE_OPTION="-XX:AOTCache=%_CACHE%"
      "%~dp0java.exe" %_CACHE_OPTION% %ELECTION_JAVA_OPTIONS% --module MAIN %*
      exit /b %ERRORLEVEL%
      """;

  /** Only another JDK's tools and {@code -Xshare:dump} read these; they take 190 KiB. */
  private static final List<String> FILES_FOR_TOOLS = List.of("lib/jrt-fs.jar", "lib/classlist");

  /** From this release on the module java.base has the keys that nearly everybody's TLS has. */
  private static final int CURVES_IN_BASE = 22;

  private Image() {}

  public static void main(String[] args) throws Exception {
    if (args.length < 4) {
      System.err.println("usage: Image FOLDER COMMAND MODULE/CLASS[,MODULE...] JAR...");
      System.exit(2);
    }
    Path image = Path.of(args[0]);
    String command = args[1];
    List<String> roots = List.of(args[2].split(","));
    List<String> jars = List.of(args).subList(3, args.length);

    Path stamp = image.resolveSibling("image.sha256");
    Path launcher = image.resolve("bin").resolve(command);
    String inputs = digest(List.of(args), jars);
    if (Files.exists(launcher) && Files.exists(stamp) && Files.readString(stamp).equals(inputs)) {
      // The script "election" builds again if a source is newer than the launcher.
      Files.setLastModifiedTime(launcher, FileTime.from(Instant.now()));
      return;
    }
    Files.deleteIfExists(stamp);
    delete(image);
    // A cache is of one image: Java warns at each start if it is of another.
    for (String cache : List.of("election.aot", "operator.aot", "tls.aot")) {
      Files.deleteIfExists(image.resolveSibling(cache));
    }
    link(image, roots, jars, jvmOptions());
    for (String unused : FILES_FOR_TOOLS) {
      Files.deleteIfExists(image.resolve(unused));
    }
    forgetNamesSoon(image.resolve("conf/security/java.security"));
    Files.writeString(image.resolve("conf/out-of-memory.txt"), OUT_OF_MEMORY);
    // Before writeLauncher: the script "election" takes an image with a launcher as complete.
    requireStarts(image, roots.get(0));
    writeLauncher(launcher, roots.get(0));
    Files.writeString(stamp, inputs);
  }

  /** Covers all that an image is made of, so that an unchanged one is not linked again. */
  private static String digest(List<String> arguments, List<String> jars) throws Exception {
    MessageDigest digest = MessageDigest.getInstance("SHA-256");
    String jdk = System.getProperty("java.home") + " " + Runtime.version();
    digest.update((jdk + arguments).getBytes(StandardCharsets.UTF_8));
    digest.update(Files.readAllBytes(Path.of(System.getProperty("jdk.launcher.sourcefile"))));
    for (String jar : jars) {
      digest.update(Files.readAllBytes(Path.of(jar)));
    }
    return HexFormat.of().formatHex(digest.digest());
  }

  /** Returns the required options, and each optional one that this JVM takes silently. */
  private static String jvmOptions() throws IOException, InterruptedException {
    Path jdk = Path.of(System.getProperty("java.home"));
    String options = REQUIRED_OPTIONS;
    for (String optional : OPTIONAL_OPTIONS) {
      String extended = options + " " + optional;
      Exit trial = runJava(jdk, List.of((extended + " --version").split(" ")));
      if (trial.status() == 0 && trial.errors().isEmpty()) {
        options = extended;
      } else {
        System.out.printf("Linking without '%s', which this JVM does not support.%n", optional);
      }
    }
    return options;
  }

  /** Runs the command with {@code --version}, so that a broken image fails the build. */
  private static void requireStarts(Path image, String main)
      throws IOException, InterruptedException {
    Exit exit = runJava(image, List.of("--module", main, "--version"));
    if (exit.status() != 0) {
      throw new IllegalStateException(
          "the image '%s' does not start: '--version' ended with status %d, expected 0. Check the JVM options and modules in Image.java against this output:%n%s"
              .formatted(image, exit.status(), exit.errors()));
    }
    System.err.print(exit.errors());
  }

  /** The exit status of a process, and its standard error. */
  private record Exit(int status, String errors) {}

  private static Exit runJava(Path home, List<String> arguments)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>();
    words.add(home.resolve("bin/java").toString());
    words.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(words).redirectOutput(Redirect.DISCARD);
    builder.environment().keySet().removeAll(OPTION_VARIABLES);
    Process process = builder.start();
    // Not readAllBytes: on Windows it asks this pipe for its length, which can fail.
    StringWriter errors = new StringWriter();
    process.errorReader(StandardCharsets.UTF_8).transferTo(errors);
    return new Exit(process.waitFor(), errors.toString());
  }

  /**
   * The JDK keeps what a name stands for 30 s, and that it is unknown 10 s: a member that returns
   * at a new address would not be heard of for so long. What stands last in the file counts.
   */
  private static void forgetNamesSoon(Path properties) throws IOException {
    Files.writeString(
        properties,
        "\nnetworkaddress.cache.ttl=1\nnetworkaddress.cache.negative.ttl=1\n",
        StandardOpenOption.APPEND);
  }

  private static void link(Path image, List<String> roots, List<String> jars, String options) {
    // Services are not followed by jlink: whoever provides one is a root, too.
    List<String> modules =
        new ArrayList<>(roots.stream().map(root -> root.replaceFirst("/.*", "")).toList());
    if (Runtime.version().feature() < CURVES_IN_BASE) {
      modules.add("jdk.crypto.ec");
    }
    ToolProvider jlink = ToolProvider.findFirst("jlink").orElseThrow();
    int exit =
        jlink.run(
            System.out,
            System.err,
            "--module-path",
            String.join(File.pathSeparator, jars),
            "--add-modules",
            String.join(",", modules),
            "--add-options",
            options,
            "--strip-debug",
            "--no-header-files",
            "--no-man-pages",
            "--compress",
            "zip-9",
            "--output",
            image.toString());
    if (exit != 0) {
      throw new IllegalStateException("jlink failed with status " + exit);
    }
  }

  private static void writeLauncher(Path launcher, String main) throws IOException {
    if (File.separatorChar == '\\') {
      Files.writeString(
          launcher.resolveSibling(launcher.getFileName() + ".cmd"),
          WINDOWS_LAUNCHER.replace("MAIN", main).replace("\n", "\r\n"));
    }
    // On Windows too, for Git Bash.
    boolean linux = System.getProperty("os.name").equals("Linux");
    Files.writeString(launcher, LAUNCHER.formatted(linux ? UTF8_LOCALE : "", main));
    if (!launcher.toFile().setExecutable(true, false)) {
      throw new IOException("cannot make %s executable".formatted(launcher));
    }
  }

  private static void delete(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return;
    }
    try (Stream<Path> tree = Files.walk(folder)) {
      for (Path file : tree.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
