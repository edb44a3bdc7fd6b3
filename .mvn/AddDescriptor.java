/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import java.util.zip.ZipFile;

/**
 * Adds the module descriptor, if there is one, to a jar that lacks the current one. A jar that is
 * written again makes Maven recompile every module that depends on it.
 */
final class AddDescriptor {

  private static final String DESCRIPTOR = "module-info.class";

  private AddDescriptor() {}

  public static void main(String[] args) throws IOException {
    if (args.length != 3) {
      System.err.println("usage: AddDescriptor JAR CLASSES DATE");
      System.exit(2);
    }
    Path descriptor = Path.of(args[1], DESCRIPTOR);
    if (Files.exists(descriptor) && !isCurrent(Path.of(args[0]), descriptor)) {
      String[] update = {
        "--update", "--file=" + args[0], "--date=" + args[2], "-C", args[1], DESCRIPTOR
      };
      System.exit(ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, update));
    }
  }

  private static boolean isCurrent(Path jar, Path descriptor) throws IOException {
    try (ZipFile entries = new ZipFile(jar.toFile())) {
      return entries.getEntry(DESCRIPTOR) != null
          && Files.getLastModifiedTime(descriptor).compareTo(Files.getLastModifiedTime(jar)) < 0;
    }
  }
}
