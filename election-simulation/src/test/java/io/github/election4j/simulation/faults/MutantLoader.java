/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.faults;

import io.github.election4j.core.log.LogLevel;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.testkit.Invariant;
import io.github.election4j.core.testkit.Violation;
import io.github.election4j.simulation.bytes.SeedOutcome;
import io.github.election4j.wire.Message;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Defines classes once more, with those that a mutant changes instead of the real ones, which it
 * compiles against the others. The tests that drive them are defined again too, so they need no
 * interface between themselves and the code with the fault.
 */
public final class MutantLoader extends ClassLoader {

  private static final List<String> REDEFINED =
      List.of(
          "io.github.election4j.core.",
          "io.github.election4j.transport.socket.",
          "io.github.election4j.simulation.");

  /** One log for all copies, because it has a thread. */
  private static final String LOG = MemberLog.class.getPackageName() + ".";

  /** The classes by which a test and its copy talk, and by which the copy logs. */
  private static final List<Class<?>> SHARED =
      List.of(
          Mutant.Ground.class,
          MutantSearch.class,
          MutantSearch.Result.class,
          MutantExploration.class,
          SeedOutcome.class,
          Violation.class,
          Invariant.class,
          LogLevel.class);

  private static final List<Path> SOURCES =
      List.of(
          Path.of("../election-core/src/main/java"), Path.of("../transport-socket/src/main/java"));

  /** By resource name. Each fault defines hundreds of classes, and nearly all are unchanged. */
  private static final Map<String, Optional<byte[]>> REAL_CLASSES = new ConcurrentHashMap<>();

  private static final Map<Path, List<Path>> FILES_BY_ROOT = new ConcurrentHashMap<>();

  private final Path mutated;

  /** Compiles a fault into the folder. Needs the class path, not the module path. */
  public MutantLoader(Path folder, Mutant mutant) throws IOException {
    super(MutantLoader.class.getClassLoader());
    this.mutated = compile(folder, mutant);
  }

  private static Path compile(Path folder, Mutant mutant) throws IOException {
    Path classes = Files.createDirectories(folder.resolve("classes"));
    String classPath =
        String.join(
            File.pathSeparator,
            placeOf(ElectionMachine.class),
            placeOf(Message.class),
            System.getProperty("java.class.path"));
    List<String> arguments =
        new ArrayList<>(
            List.of("-proc:none", "-nowarn", "-cp", classPath, "-d", classes.toString()));
    for (Map.Entry<String, String> changed : changedSources(mutant).entrySet()) {
      Path file = folder.resolve("sources").resolve(changed.getKey() + ".java");
      Files.createDirectories(file.getParent());
      arguments.add(Files.writeString(file, changed.getValue()).toString());
    }
    StringWriter messages = new StringWriter();
    PrintWriter writer = new PrintWriter(messages);
    ToolProvider javac = ToolProvider.findFirst("javac").orElseThrow();
    if (javac.run(writer, writer, arguments.toArray(String[]::new)) != 0) {
      throw new IllegalStateException(
          "mutant '%s' does not compile:\n%s".formatted(mutant.fault(), messages));
    }
    return classes;
  }

  private static String placeOf(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()))
        .toString();
  }

  /** The sources that a mutant changes, with the fault in them, by the names in its edits. */
  static Map<String, String> changedSources(Mutant mutant) throws IOException {
    Map<String, String> changed = new LinkedHashMap<>();
    for (Mutant.Edit edit : mutant.edits()) {
      String source = changed.get(edit.file());
      if (source == null) {
        source = Files.readString(find(edit.file()));
      }
      changed.put(edit.file(), edit.apply(source));
    }
    return changed;
  }

  /** A name that two packages have needs its folder, as in {@code peers/Peer}. */
  private static Path find(String name) {
    Path ending = Path.of(name + ".java");
    List<Path> found =
        SOURCES.stream()
            .flatMap(root -> FILES_BY_ROOT.computeIfAbsent(root, MutantLoader::filesBelow).stream())
            .filter(file -> file.endsWith(ending))
            .toList();
    if (found.size() != 1) {
      throw new IllegalStateException("'%s' names %s; expected one file".formatted(name, found));
    }
    return found.getFirst();
  }

  private static List<Path> filesBelow(Path root) {
    try (Stream<Path> files = Files.walk(root)) {
      return files.toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot list " + root, unreadable);
    }
  }

  /** An instance of this loader's copy of a public class, as a type that is not redefined. */
  public <T> T newInstance(Class<? extends T> original, Class<T> shared)
      throws ReflectiveOperationException {
    return loadClass(original.getName()).asSubclass(shared).getConstructor().newInstance();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      Class<?> known = findLoadedClass(name);
      if (known != null) {
        return known;
      }
      return isRedefined(name) ? define(name) : super.loadClass(name, resolve);
    }
  }

  private static boolean isRedefined(String name) {
    return REDEFINED.stream().anyMatch(name::startsWith)
        && !name.startsWith(LOG)
        && SHARED.stream().map(Class::getName).noneMatch(name::equals);
  }

  private Class<?> define(String name) throws ClassNotFoundException {
    String resource = name.replace('.', '/') + ".class";
    Path changed = mutated.resolve(resource);
    try {
      byte[] bytes =
          Files.exists(changed)
              ? Files.readAllBytes(changed)
              : REAL_CLASSES
                  .computeIfAbsent(resource, MutantLoader::readReal)
                  .orElseThrow(() -> new ClassNotFoundException(name));
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read class " + name, unreadable);
    }
  }

  private static Optional<byte[]> readReal(String resource) {
    try (InputStream real = MutantLoader.class.getClassLoader().getResourceAsStream(resource)) {
      return real == null ? Optional.empty() : Optional.of(real.readAllBytes());
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read " + resource, unreadable);
    }
  }
}
