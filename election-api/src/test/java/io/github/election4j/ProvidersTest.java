/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.internal.engine.MissingProvider;
import io.github.election4j.internal.engine.Providers;
import io.github.election4j.spi.ElectionEngine;
import io.github.election4j.spi.ElectionObserverProvider;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.ServiceLoader;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The discovery of engines, transports and observers by ServiceLoader")
class ProvidersTest {

  private static final String ENGINE_PROVIDED =
      "provides io.github.election4j.spi.ElectionEngine with plugins.Engine;";
  private static final String TRANSPORTS_PROVIDED =
      "provides io.github.election4j.spi.TransportProvider with ";

  private final ClassLoader contextLoader = Thread.currentThread().getContextClassLoader();
  private @TempDir Path folder;
  private Plugins plugins;

  @BeforeEach
  void makePlugins() throws IOException {
    plugins = new Plugins(folder).engine();
  }

  @AfterEach
  void restoreLoader() {
    Thread.currentThread().setContextClassLoader(contextLoader);
  }

  @Test
  @DisplayName(
      "The builder selects the only usable transport, and skips a transport whose name() returns"
          + " null")
  void onlyOneTransport() throws IOException {
    install("\"alpha\"", "null");
    assertEquals("a over alpha", builder().start().toString());
    Fault fault = onlyFault(builder().transport("beta"));
    assertTrue(fault.rule().contains("its name() is null"), fault.rule());
    assertTrue(fault.rule().contains("merged service files"), fault.rule());
  }

  @Test
  @DisplayName(
      "The builder refuses the library's engine if the engine is in a different module layer than"
          + " the API")
  void engineInAnotherLayer() throws IOException {
    plugins.transport("Alpha", "\"alpha\"");
    Thread.currentThread()
        .setContextClassLoader(
            plugins.installAsModuleNamed(
                "io.github.election4j.core",
                ENGINE_PROVIDED,
                TRANSPORTS_PROVIDED + "plugins.Alpha;"));

    String message = assertThrows(ConfigurationException.class, builder()::start).getMessage();

    assertTrue(message.contains("another module layer"), message);
  }

  @Test
  @DisplayName(
      "The builder selects a transport by name even if another transport is broken, and a"
          + " transport instance overrides the name")
  void byName() throws IOException {
    installThreeTransports();
    assertEquals("a over alpha", builder().transport("alpha").start().toString());
    assertEquals("a over beta", builder().transport("beta").start().toString());
    assertEquals(
        "a over plain",
        builder().transport("alpha").transport(new PlainTransport()).start().toString());
  }

  @Test
  @DisplayName(
      "If several transports are installed and none is selected, the error message lists the"
          + " transports and their modules")
  void severalTransports() throws IOException {
    installThreeTransports();
    Fault fault = onlyFault(builder());
    assertEquals(
        "transport is not given; expected the name of a transport, because several are installed",
        before(fault, "; found"));
    assertTrue(
        fault.rule().contains("found: 'alpha' (module plugins), 'beta' (module plugins)"),
        fault.rule());
    assertTrue(fault.rule().contains("broken: module plugins"), fault.rule());
    assertTrue(fault.rule().contains("out of order"), fault.rule());
    Fault unknown = onlyFault(builder().transport("gamma"));
    assertEquals(
        "transport is 'gamma'; expected the name of an installed transport: "
            + MissingProvider.adviceForOthers(),
        before(unknown, "; found"));
    assertTrue(unknown.rule().contains("'alpha' (module plugins)"), unknown.rule());
  }

  @Test
  @DisplayName(
      "If another transport is installed, the in-memory transport is used only when it is selected"
          + " by name")
  void inMemoryGivesWay() throws IOException {
    install("\"inmemory\"", "\"alpha\"");
    assertEquals("a over alpha", builder().start().toString());
    assertEquals("a over inmemory", builder().transport("inmemory").start().toString());
  }

  @Test
  @DisplayName("The builder refuses a transport name that two installed transports share")
  void sameName() throws IOException {
    install("\"same\"", "\"same\"");
    assertEquals(
        "transport is 'same'; expected only one transport with that name",
        before(onlyFault(builder().transport("same")), "; found"));
  }

  @Test
  @DisplayName(
      "The builder finds an engine on the class path even if the service file also lists a missing"
          + " class")
  void classPath() throws IOException {
    try (URLClassLoader loader =
        plugins.installOnClassPath(
            "io.github.election4j.spi.ElectionEngine", "plugins.Missing", "plugins.Engine")) {
      use(loader);
      assertEquals("a over plain", builder().transport(new PlainTransport()).start().toString());
    }
  }

  @Test
  @DisplayName(
      "If two engines are installed, the builder refuses to start and the error lists both engines")
  void twoEngines() throws IOException {
    plugins.write("Another", "package plugins; public class Another extends Engine {}");
    use(
        plugins.installAsModule(
            "provides io.github.election4j.spi.ElectionEngine with plugins.Engine,"
                + " plugins.Another;"));

    Fault fault = onlyFault(builder().transport(new PlainTransport()));
    assertEquals("engine", fault.setting());
    assertEquals(
        "'plugins.Engine' (module plugins), 'plugins.Another' (module plugins)", fault.value());
  }

  @Test
  @DisplayName(
      "If the socket transport is missing, the error message states the artifact to add and the"
          + " --add-modules option for jlink")
  void ownTransportIsMissing() throws IOException {
    installThreeTransports();

    Fault fault = onlyFault(builder().transport("socket"));
    assertEquals(
        "transport is 'socket'; expected an installed transport: put the artifact"
            + " election-transport-socket (module io.github.election4j.transport.socket) on the"
            + " module path or class path, and name it with --add-modules"
            + " io.github.election4j.transport.socket when you link an image with jlink, or when"
            + " nothing requires it",
        before(fault, "; found"));
  }

  @Test
  @DisplayName(
      "If a fat jar contains the socket transport but not its service file, the error message"
          + " points to the missing service file")
  void lostServiceFile() throws IOException {
    plugins.write(
        "SocketTransport",
        "package io.github.election4j.transport.socket; public class SocketTransport {}");
    try (URLClassLoader loader =
        plugins.installOnClassPath("io.github.election4j.spi.ElectionEngine", "plugins.Engine")) {
      use(loader);

      Fault fault = onlyFault(builder().transport("socket"));
      assertTrue(fault.rule().contains("no META-INF/services names it"), fault.rule());
      assertTrue(fault.rule().contains("ServicesResourceTransformer"), fault.rule());
      assertTrue(fault.rule().contains("duplicatesStrategy"), fault.rule());
      assertTrue(onlyFault(builder()).rule().contains("no META-INF/services names it"));
    }
  }

  @Test
  @DisplayName(
      "The builder uses an engine that is passed to engine(), instead of searching for an"
          + " installed engine")
  void engineIsGiven() throws Exception {
    ClassLoader withEngine = plugins.installAsModule(ENGINE_PROVIDED);
    use(ClassLoader.getPlatformClassLoader());

    ElectionEngine engine =
        ServiceLoader.load(ElectionEngine.class, withEngine).findFirst().orElseThrow();
    assertEquals(
        "a over plain",
        builder().transport(new PlainTransport()).engine(engine).start().toString());
  }

  @Test
  @DisplayName(
      "A broken observer provider does not prevent other providers from loading, and throws"
          + " only when its observe() method is called")
  void observers() throws Exception {
    plugins.observer("First", true).observer("Broken", false).observer("Second", true);
    use(
        plugins.installAsModule(
            ENGINE_PROVIDED,
            "provides io.github.election4j.spi.ElectionObserverProvider with"
                + " plugins.First, plugins.Broken, plugins.Second;"));

    Election election = builder().transport(new PlainTransport()).start();
    List<ElectionObserverProvider> found = new Providers().observers();
    assertEquals(3, found.size());
    assertEquals("plugins.First", found.get(0).getClass().getName());
    assertEquals("plugins.Second", found.get(1).getClass().getName());
    Exception fault = assertThrows(ElectionException.class, () -> found.get(2).observe(election));
    assertTrue(fault.getMessage().contains("module plugins"), fault.getMessage());
    assertTrue(fault.getMessage().contains("out of order"), fault.getMessage());
  }

  @Test
  @DisplayName(
      "A provider whose supertype is missing does not prevent other providers from loading")
  void missingSupertype() throws IOException {
    plugins.observer("Library", true).observer("Working", true);
    plugins.write("Orphan", "package plugins; public class Orphan extends Library {}");
    try (URLClassLoader loader =
        plugins.installOnClassPath(
            ElectionObserverProvider.class.getName(), "plugins.Orphan", "plugins.Working")) {
      Files.delete(plugins.folder().resolve("classes/plugins/Library.class"));
      use(loader);

      assertEquals("plugins.Working", new Providers().observers().getFirst().getClass().getName());
    }
  }

  private void installThreeTransports() throws IOException {
    install("\"alpha\"", "", "\"beta\"");
  }

  /**
   * Installs the engine, and a transport for each name. A name is a Java expression, and an empty
   * name creates a broken transport.
   */
  private void install(String... names) throws IOException {
    List<String> types = new ArrayList<>();
    for (String name : names) {
      types.add("plugins.Transport" + types.size());
      plugins.transport("Transport" + (types.size() - 1), name);
    }
    use(
        plugins.installAsModule(
            ENGINE_PROVIDED, TRANSPORTS_PROVIDED + String.join(", ", types) + ";"));
  }

  private static ElectionBuilder builder() {
    return Election.builder("a").member("a", "place-1").volatileVotes();
  }

  private static Fault onlyFault(ElectionBuilder builder) {
    List<Fault> faults = assertThrows(ConfigurationException.class, builder::start).faults();
    assertEquals(1, faults.size(), faults.toString());
    return faults.get(0);
  }

  private static String before(Fault fault, String text) {
    String shown = fault.toString();
    return shown.substring(0, shown.indexOf(text));
  }

  private static void use(ClassLoader loader) {
    Thread.currentThread().setContextClassLoader(loader);
  }
}
