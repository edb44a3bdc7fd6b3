/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Compares output with the named entries of {@code command.txt}, which is the only place where the
 * tests store the expected wording of messages. Loopback ports and temporary folders are masked.
 *
 * <p>With {@code -Dgolden.update}, each test that runs writes its own entries and leaves the other
 * entries unchanged. Updating the entries for tests tagged {@code thorough} therefore requires
 * {@code -Pthorough}. An unused entry stays until it is deleted by hand.
 */
public final class Golden {

  /** The name of the entry at the top of the file, which has no heading. */
  public static final String TRANSCRIPT = "";

  private static final Path FILE = Path.of("src/test/resources/command.txt");
  private static final boolean UPDATE = Boolean.getBoolean("golden.update");
  private static final String HEADING = "=== ";

  /**
   * How long to wait after the first output before recording the actual text. This delay applies
   * with {@code -Dgolden.update}, where there is no expected text to wait for.
   */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(3);

  private static final Pattern ADDRESS = Pattern.compile("127\\.0\\.0\\.1:\\d{5}");
  private static final Pattern FOLDER = Pattern.compile("(?<![^\\s'])[^\\s']*junit-?\\d+");

  private Golden() {}

  /** Fails unless {@code text} equals the entry {@code name} in {@code command.txt}. */
  public static void assertWording(String name, String text) {
    if (UPDATE) {
      write(escape(name), mask(text));
    } else {
      assertEquals(read(name), mask(text), "entry '%s'; see -Dgolden.update".formatted(name));
    }
  }

  /**
   * Polls until {@code text} equals the entry {@code name} in {@code command.txt}. Use this method
   * for output that depends on a changing cluster.
   */
  public static void awaitWording(String name, Supplier<String> text) {
    AtomicReference<String> latest = new AtomicReference<>("");
    Supplier<String> poll = () -> latest.updateAndGet(before -> mask(text.get()));
    if (UPDATE) {
      Await.until("there is a text", () -> !poll.get().isEmpty());
      Await.holdsFor(SETTLING_TIME, "it runs", () -> poll.get() != null, latest::get);
      write(escape(name), latest.get());
    } else {
      String expected = read(name);
      Await.until("it is '%s'".formatted(expected), () -> poll.get().equals(expected), latest::get);
    }
  }

  private static String mask(String text) {
    String masked = ADDRESS.matcher(text).replaceAll("ADDRESS");
    return FOLDER.matcher(masked).replaceAll("DIR").replace("DIR\\", "DIR/").stripTrailing();
  }

  private static String escape(String name) {
    return name.replace("\t", "\\t").replace("\n", "\\n");
  }

  private static String read(String name) {
    return Recorded.ENTRIES.getOrDefault(escape(name), "(no such entry)");
  }

  /**
   * The expected entries. They are loaded on demand, because with {@code -Dgolden.update} another
   * test JVM may be writing the file.
   */
  private static final class Recorded {
    static final Map<String, String> ENTRIES = load();

    private static Map<String, String> load() {
      try {
        return parse(Files.readString(FILE));
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
  }

  private static Map<String, String> parse(String file) {
    Map<String, String> entries = new TreeMap<>();
    String[] parts = file.split("\n" + HEADING, -1);
    entries.put(TRANSCRIPT, parts[0].stripTrailing());
    for (int index = 1; index < parts.length; index++) {
      String[] entry = parts[index].split("\n", 2);
      entries.put(entry[0], entry[1].stripTrailing());
    }
    return entries;
  }

  /**
   * Writes one entry. The method is synchronized because the file lock excludes the other test
   * JVMs, but not other threads of this JVM.
   */
  private static synchronized void write(String name, String text) {
    try (FileChannel file =
        FileChannel.open(FILE, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      file.lock();
      byte[] before = Channels.newInputStream(file).readAllBytes();
      Map<String, String> entries = parse(new String(before, StandardCharsets.UTF_8));
      entries.put(name, text);
      StringBuilder after = new StringBuilder(entries.remove(TRANSCRIPT)).append('\n');
      entries.forEach((key, value) -> after.append("\n" + HEADING + key + "\n" + value + "\n"));
      Channels.newOutputStream(file.truncate(0))
          .write(after.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
