/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.simulation;

import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Cause;
import io.github.election4j.core.machine.Confirmations;
import io.github.election4j.core.machine.Effect;
import io.github.election4j.core.machine.ElectionMachine;
import io.github.election4j.core.machine.Input;
import io.github.election4j.core.machine.Lease;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.store.SimulatedVotes;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.Message;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/**
 * Defines the machine once more, with the classes that a mutant changes instead of the real ones,
 * which it compiles against the others. What the machine takes and gives stays that of the parent,
 * so that the simulation, which the parent loads too, can drive it.
 */
public final class MutantLoader extends ClassLoader {

  private static final String MACHINE_PACKAGE = ElectionMachine.class.getPackageName();
  private static final String STORE_PACKAGE = SimulatedVotes.class.getPackageName();
  private static final List<Class<?>> CONTRACT =
      List.of(
          Input.class,
          Effect.class,
          Cause.class,
          Confirmations.class,
          NodeView.class,
          Lease.class,
          MachineSettings.class,
          NodeIdentity.class);

  private static final List<Path> SOURCES = List.of(Path.of("src", "main", "java"));

  private final Path mutated;
  private final Predicate<String> redefined;

  /** For a fault in the machine or the store. */
  public MutantLoader(Path folder, Mutant mutant) throws IOException {
    this(folder, mutant, SOURCES, MutantLoader::isRedefined);
    Module ours = RealMachine.class.getModule();
    ours.addExports(MACHINE_PACKAGE, getUnnamedModule());
    ours.addExports(MemberLog.class.getPackageName(), getUnnamedModule());
    ours.addExports(RealMachine.class.getPackageName(), getUnnamedModule());
  }

  /**
   * For a fault in any class below the source roots. Needs the class path, not the module path.
   *
   * @param redefined chooses the classes to define again, by name. It must hold for the changed
   *     ones, for the rest of their packages, and for every class that uses one of those
   */
  public MutantLoader(Path folder, Mutant mutant, List<Path> roots, Predicate<String> redefined)
      throws IOException {
    super(MutantLoader.class.getClassLoader());
    this.mutated = compile(folder, mutant, roots);
    this.redefined = redefined;
  }

  private static Path compile(Path folder, Mutant mutant, List<Path> roots) throws IOException {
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
    for (Map.Entry<String, String> changed : changedSources(mutant, roots).entrySet()) {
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
    return new File(type.getProtectionDomain().getCodeSource().getLocation().getPath()).toString();
  }

  static Map<String, String> changedSources(Mutant mutant) throws IOException {
    return changedSources(mutant, SOURCES);
  }

  /** The sources that a mutant changes, with the fault in them, by the names in its edits. */
  public static Map<String, String> changedSources(Mutant mutant, List<Path> roots)
      throws IOException {
    Map<String, String> changed = new LinkedHashMap<>();
    for (Mutant.Edit edit : mutant.edits()) {
      String source = changed.get(edit.file());
      if (source == null) {
        source = Files.readString(find(edit.file(), roots));
      }
      changed.put(edit.file(), edit.apply(source));
    }
    return changed;
  }

  /** A name that two packages have needs its folder, as in {@code driver/Peer}. */
  private static Path find(String name, List<Path> roots) throws IOException {
    List<Path> found = new ArrayList<>();
    for (Path root : roots) {
      try (Stream<Path> files = Files.walk(root)) {
        files.filter(file -> file.endsWith(name + ".java")).forEach(found::add);
      }
    }
    if (found.size() != 1) {
      throw new IllegalStateException("'%s' names %s; expected one file".formatted(name, found));
    }
    return found.getFirst();
  }

  /** An instance of this loader's copy of a public class, as a type that is not redefined. */
  public <T> T newInstance(Class<? extends T> original, Class<T> shared)
      throws ReflectiveOperationException {
    return loadClass(original.getName()).asSubclass(shared).getConstructor().newInstance();
  }

  public MachineUnderTest.Factory factory() throws ReflectiveOperationException {
    Constructor<? extends MachineUnderTest> constructor =
        loadClass(RealMachine.class.getName())
            .asSubclass(MachineUnderTest.class)
            .getConstructor(
                NodeIdentity.class,
                MachineSettings.class,
                Optional.class,
                Configuration.class,
                RandomGenerator.class);
    return (identity, settings, loaded, founders, random) ->
        create(constructor, new Object[] {identity, settings, loaded, founders, random});
  }

  /** Makes vote files that have the fault. */
  VotesUnderTest.Factory votes() throws ReflectiveOperationException {
    Constructor<? extends VotesUnderTest> constructor =
        loadClass(SimulatedVotes.class.getName())
            .asSubclass(VotesUnderTest.class)
            .getConstructor(RandomGenerator.class);
    return random -> create(constructor, new Object[] {random});
  }

  private static <T> T create(Constructor<? extends T> constructor, Object[] arguments) {
    try {
      return constructor.newInstance(arguments);
    } catch (ReflectiveOperationException broken) {
      throw new IllegalStateException("a mutant cannot be made", broken);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    synchronized (getClassLoadingLock(name)) {
      Class<?> known = findLoadedClass(name);
      if (known != null) {
        return known;
      }
      return redefined.test(name) ? define(name) : super.loadClass(name, resolve);
    }
  }

  private static boolean isRedefined(String name) {
    if (name.equals(RealMachine.class.getName()) || name.startsWith(STORE_PACKAGE + ".")) {
      return true;
    }
    boolean ofMachine = name.startsWith(MACHINE_PACKAGE + ".");
    return ofMachine
        && CONTRACT.stream()
            .noneMatch(
                kept -> name.equals(kept.getName()) || name.startsWith(kept.getName() + "$"));
  }

  private Class<?> define(String name) throws ClassNotFoundException {
    String resource = name.replace('.', '/') + ".class";
    Path changed = mutated.resolve(resource);
    try (InputStream real = getParent().getResourceAsStream(resource)) {
      if (!Files.exists(changed) && real == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = Files.exists(changed) ? Files.readAllBytes(changed) : real.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read class " + name, unreadable);
    }
  }
}
