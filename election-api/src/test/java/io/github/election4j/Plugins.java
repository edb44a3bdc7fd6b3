/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.internal.engine.ElectionPlan;
import java.io.IOException;
import java.lang.module.Configuration;
import java.lang.module.ModuleFinder;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.spi.ToolProvider;

/**
 * Writes, compiles and installs service providers for a test, in a separate module or on a class
 * path. The builder then discovers these providers in the same way as a user's providers. Ordinary
 * test classes cannot serve this purpose, because they belong to the API module.
 */
record Plugins(Path folder) {

  /** An engine needs this package, which the API exports only to the library's own modules. */
  private static final String PLANS = ElectionPlan.class.getPackageName();

  private static final String PROVIDER =
      """
      package plugins;
      import io.github.election4j.*;
      import io.github.election4j.internal.engine.*;
      import io.github.election4j.spi.*;
      public class %s implements %s {
        public %s() {%s}
        %s
      }
      """;

  /**
   * The source code of an engine whose {@code Election} instances return "MEMBER over TRANSPORT"
   * from {@code toString}.
   */
  private static final String ENGINE =
      """
      public Election start(ElectionPlan plan) {
        return (Election) java.lang.reflect.Proxy.newProxyInstance(
            Engine.class.getClassLoader(),
            new Class<?>[] {Election.class},
            (proxy, method, arguments) -> plan.self().id() + " over " + plan.plugins().transport().name());
      }
      public ManualMember startManual(ManualMember.Plan plan) { return null; }
      public Recovered recover(RecoveryPlan plan) { return null; }
      public java.util.List<Recovered> recoverGroups(RecoveryPlan plan, java.util.Set<String> groups) { return null; }
      public java.util.List<String> groupsOnRecord(java.nio.file.Path state) { return null; }
      public java.util.List<String> retire(java.nio.file.Path state, java.util.Set<String> groups) { return null; }
      public void requireRoom(int members) {}
      public boolean isCurrentRunCutShort(Throwable thrown) { return false; }
      """;

  private static final String TRANSPORT =
      """
      public String name() { return %s; }
      public java.util.Optional<String> addressFault(String address) {
        return java.util.Optional.empty();
      }
      public Transport open(TransportContext context) { throw new UnsupportedOperationException(); }
      """;

  private static final String OBSERVER =
      """
      public ElectionObserver observe(Election election) { return (at, observation) -> {}; }
      """;

  private static final String POD_SOURCE =
      """
      public OwnPod ownPod() { return new OwnPod("own", "report-own"); }
      private static boolean warm;
      public java.util.List<Pod> list(String selector, int port) throws java.io.IOException {
        if (selector.equals("slow") && !warm) {
          warm = true;
          throw new java.io.IOException("timed out");
        }
        if (selector.equals("down")) throw new java.io.IOException("no reply");
        return java.util.List.of(
            new Pod("both", "report-both", "n", "[fd00:0:0:0:0:0:0:1]:" + port),
            new Pod("both", "report-both", "n", "127.0.0.1:" + port),
            new Pod("six", "report-six", "n", "[fd00:0:0:0:0:0:0:2]:" + port),
            new Pod("own", "report-own", "n", "127.0.0.3:" + port));
      }
      """;

  private static final String FAILS =
      "if (true) throw new IllegalStateException(\"out of order\");";

  /**
   * Adds a transport provider. {@code name} is the Java expression that the provider's {@code
   * name()} method returns. If {@code name} is empty, the provider's constructor throws.
   */
  Plugins transport(String type, String name) throws IOException {
    return provider(
        type,
        "TransportProvider",
        name.isEmpty() ? FAILS : "",
        TRANSPORT.formatted(name.isEmpty() ? "null" : name));
  }

  Plugins engine() throws IOException {
    return provider("Engine", "ElectionEngine", "", ENGINE);
  }

  /**
   * Adds a {@code PodSource} that lists pods with IPv4 and IPv6 addresses, and reports the pod
   * named "own" as the local pod. Listing always fails for the selector "down", and fails once for
   * the selector "slow".
   */
  Plugins podSource() throws IOException {
    return provider("Pods", "PodSource", "", POD_SOURCE);
  }

  Plugins observer(String type, boolean works) throws IOException {
    return provider(type, "ElectionObserverProvider", works ? "" : FAILS, OBSERVER);
  }

  private Plugins provider(String type, String service, String constructor, String body)
      throws IOException {
    return write(type, PROVIDER.formatted(type, service, type, constructor, body));
  }

  Plugins write(String type, String source) throws IOException {
    Files.writeString(folder.resolve(type + ".java"), source);
    return this;
  }

  /** Compiles the providers as a module, and returns a loader that finds them. */
  ClassLoader installAsModule(String... provides) throws IOException {
    return installAsModuleNamed("plugins", provides);
  }

  ClassLoader installAsModuleNamed(String name, String... provides) throws IOException {
    String services = String.join(" ", provides);
    write(
        "module-info", "module %s { requires io.github.election4j; %s }".formatted(name, services));
    Path classes =
        compile("--module-path", "--add-exports=io.github.election4j/" + PLANS + "=" + name);
    Configuration configuration =
        ModuleLayer.boot()
            .configuration()
            .resolve(ModuleFinder.of(classes), ModuleFinder.of(), Set.of(name));
    ModuleLayer layer =
        ModuleLayer.boot()
            .defineModulesWithOneLoader(configuration, Plugins.class.getClassLoader());
    Election.class.getModule().addExports(PLANS, layer.findModule(name).orElseThrow());
    return layer.findLoader(name);
  }

  /**
   * Compiles the providers for the class path, and returns a loader that finds the classes in
   * {@code providers}.
   */
  URLClassLoader installOnClassPath(String service, String... providers) throws IOException {
    Path classes = compile("--class-path");
    Path services = Files.createDirectories(classes.resolve("META-INF/services"));
    Files.write(services.resolve(service), List.of(providers));
    URLClassLoader loader =
        new URLClassLoader(new URL[] {classes.toUri().toURL()}, Plugins.class.getClassLoader());
    Election.class.getModule().addExports(PLANS, loader.getUnnamedModule());
    return loader;
  }

  private Path compile(String pathOption, String... options) throws IOException {
    Path classes = folder.resolve("classes");
    URL location = Election.class.getProtectionDomain().getCodeSource().getLocation();
    String api = Path.of(URI.create(location.toString())).toString();
    List<String> words = new ArrayList<>(List.of(pathOption, api, "-d", classes.toString()));
    words.addAll(List.of(options));
    try (var files = Files.list(folder)) {
      files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(words::add);
    }
    ToolProvider compiler = ToolProvider.findFirst("javac").orElseThrow();
    assertEquals(0, compiler.run(System.out, System.err, words.toArray(String[]::new)));
    return classes;
  }
}
