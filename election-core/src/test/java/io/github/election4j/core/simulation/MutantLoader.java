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
import java.util.random.RandomGenerator;
import java.util.spi.ToolProvider;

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

  private static final Path SOURCES = Path.of("src", "main", "java");

  private final Path mutated;

  public MutantLoader(Path folder, Mutant mutant) throws IOException {
    super(RealMachine.class.getClassLoader());
    mutated = compile(folder, mutant);
    Module ours = RealMachine.class.getModule();
    ours.addExports(MACHINE_PACKAGE, getUnnamedModule());
    ours.addExports(MemberLog.class.getPackageName(), getUnnamedModule());
    ours.addExports(RealMachine.class.getPackageName(), getUnnamedModule());
  }

  private static Path compile(Path folder, Mutant mutant) throws IOException {
    Path sources = Files.createDirectories(folder.resolve("sources"));
    Path classes = Files.createDirectories(folder.resolve("classes"));
    String classPath = placeOf(ElectionMachine.class) + File.pathSeparator + placeOf(Message.class);
    List<String> arguments =
        new ArrayList<>(
            List.of("-proc:none", "-nowarn", "-cp", classPath, "-d", classes.toString()));
    for (Map.Entry<String, String> changed : changedSources(mutant).entrySet()) {
      Path file = sources.resolve(changed.getKey() + ".java");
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

  /** The sources that a mutant changes, with the fault in them, by the names of their classes. */
  static Map<String, String> changedSources(Mutant mutant) throws IOException {
    boolean ofStore = mutant.ground() == Mutant.Ground.VOTE_FILE;
    String changedPackage = ofStore ? STORE_PACKAGE : MACHINE_PACKAGE;
    Path folder = SOURCES.resolve(changedPackage.replace('.', '/'));
    Map<String, String> changed = new LinkedHashMap<>();
    for (Mutant.Edit edit : mutant.edits()) {
      String source = changed.get(edit.file());
      if (source == null) {
        source = Files.readString(folder.resolve(edit.file() + ".java"));
      }
      changed.put(edit.file(), edit.apply(source));
    }
    return changed;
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
      return isRedefined(name) ? define(name) : super.loadClass(name, resolve);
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
