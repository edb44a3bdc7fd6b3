/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */

import com.google.googlejavaformat.java.Main;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks or applies the format of every Java file of the project. The build runs it as a source
 * file, so that one JVM start does for all modules.
 */
final class Format {

  private Format() {}

  public static void main(String[] args) throws Exception {
    if (args.length != 2 || !List.of("check", "apply").contains(args[0])) {
      System.err.println("usage: Format (check|apply) FOLDER");
      System.exit(2);
    }
    boolean check = args[0].equals("check");
    List<String> words =
        new ArrayList<>(
            check ? List.of("--dry-run", "--set-exit-if-changed") : List.of("--replace"));
    for (Path folder : ownFolders(Path.of(args[1]))) {
      words.addAll(sources(folder));
    }

    PrintWriter out = new PrintWriter(System.out, true);
    PrintWriter err = new PrintWriter(System.err, true);
    int exit =
        new Main(out, err, InputStream.nullInputStream()).format(words.toArray(String[]::new));
    if (exit != 0) {
      err.println(
          "The files above are not formatted. To format the whole tree: mvn -N -Dformat"
              + " validate");
    }
    System.exit(exit);
  }

  /** Omits the rest of {@code root}, where a visitor may keep sources such as {@code App.java}. */
  private static List<Path> ownFolders(Path root) throws IOException {
    Stream<String> modules =
        Pattern.compile("<module>([^/<]+)")
            .matcher(Files.readString(root.resolve("pom.xml")))
            .results()
            .map(module -> module.group(1));
    return Stream.concat(modules, Stream.of("benchmarks")).distinct().map(root::resolve).toList();
  }

  /** Does not enter {@code target} folders, because CI's build changes them during the check. */
  private static List<String> sources(Path folder) throws IOException {
    List<String> sources = new ArrayList<>();
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.sorted().toList()) {
        if (entry.toString().endsWith(".java")) {
          sources.add(entry.toString());
        } else if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
            && !entry.endsWith("target")) {
          sources.addAll(sources(entry));
        }
      }
    }
    return sources;
  }
}
