/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.docs;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks which class uses which, as the JDK's jdeps reads it from the classes (design, section 2).
 *
 * <p>In the core and in the socket transport, neither packages nor classes form a cycle, except for
 * {@link #MUTUAL}. In the API, the root package uses {@code spi}, {@code engine} and {@code
 * settings}, and all three use the root package. {@code settings} never uses {@code spi}. {@code
 * ByteTransport} opens the {@code adapter}, which implements {@code spi}.
 */
@DisplayName("The dependencies between the library's classes")
class ArchitectureTest {

  private static final String API = "io.github.election4j.";
  private static final String CORE = "io.github.election4j.core.";
  private static final String SOCKET = "io.github.election4j.transport.socket.";
  private static final Pattern USE = Pattern.compile("(?m)^   (\\S+) +-> (\\S+) ");

  /** Values, collections and functions: no thread, clock, lock, I/O or random of its own. */
  private static final Pattern PURE =
      Pattern.compile(
          "io\\.github\\.election4j\\.(core\\.machine|core\\.replicas|wire|internal\\.address)\\..*"
              + "|io\\.github\\.election4j\\.(Activation|ConfigurationException|Leader|Member"
              + "|MembershipRules|SettingsRules|Faults|Role|spi\\.Evidence|internal\\.settings\\.(SettingPart|AdvisedCommands|Abridged)"
              + "|Election(Counters|Event|Exception|Settings))(\\$.*)?"
              + "|java\\.lang\\.(invoke\\.|runtime\\.)?(?!Thread|Inheritable|Scoped|System|Runtime\\b"
              + "|Process|Stack|Class\\w|Module)\\w+(\\$.*)?"
              + "|java\\.util\\.(function\\.|regex\\.|stream\\.)?(?!Timer|Random|Splittable|UUID"
              + "|Date|Cal|Greg|Scanner|Formatter|Service|Properties)\\w+(\\$.*)?"
              + "|java\\.util\\.random\\.RandomGenerator|java\\.time\\.Duration"
              + "|java\\.math\\.BigDecimal|java\\.nio\\.charset\\.\\w+");

  /** {@code Faults} reads the text of a path, and never touches its file. */
  private static final String PATH_AS_TEXT = "io.github.election4j.Faults uses java.nio.file.Path";

  /** {@code IpAddress} only parses and formats literals without a zone, which needs no lookup. */
  private static final String ADDRESS_AS_TEXT =
      "io.github.election4j.internal.address.IpAddress uses java.net.InetAddress";

  private static final Pattern SIMULATED_SOURCE =
      Pattern.compile("(election-core|transport-socket)/src/main/");

  private static final Set<String> UNSIMULATED_PACKAGES =
      Set.of("platform", "io", "log", "tls", "manual");

  /** What a simulation could not replace, and would make a seed give different runs. */
  private static final Pattern SYSTEM_ACCESS =
      Pattern.compile(
          "System(\\.|::)nanoTime|Instant(\\.|::)now|new"
              + " Thread\\b|Thread\\.(of|start)|Executors\\b|ThreadPoolExecutor|new"
              + " \\w*Random\\(|ThreadLocalRandom|java\\.nio\\.channels\\.\\w*(Socket|Select)");

  private static final Map<String, Set<String>> SEALED =
      Map.of(
          CORE + "replicas.Phase",
          Set.of("Outside", "Following", "Unsettled", "Leaderless", "Leading"),
          CORE + "replicas.discovery.ListRules",
          Set.of("ByAge", "ByPodUid"));

  /** The only classes that use each other: a run knows its group, and a job starts its runs. */
  private static final Map<String, String> MUTUAL =
      Map.of(
          CORE + "work.Run",
          CORE + "work.RunRegistry",
          CORE + "schedule.JobState",
          CORE + "schedule.StartedRun");

  /** Lists the layers of the core, from the highest, in its first numbered list. */
  private static final Path LAYERS =
      Project.ROOT.resolve(
          "election-core/src/main/java/io/github/election4j/core/runtime/package-info.java");

  private static final Pattern CODE = Pattern.compile("\\{@code (\\w+)}");

  private static final List<MatchResult> USES = uses();

  private static List<MatchResult> uses() {
    List<String> words =
        new ArrayList<>(List.of("-verbose:class", "-filter:none", "--ignore-missing-deps"));
    Project.modules()
        .forEach(module -> words.add(Path.of(module.location().orElseThrow()).toString()));
    StringWriter said = new StringWriter();
    PrintWriter writer = new PrintWriter(said);
    ToolProvider jdeps = ToolProvider.findFirst("jdeps").orElseThrow();
    assertEquals(0, jdeps.run(writer, writer, words.toArray(String[]::new)), said::toString);
    return USE.matcher(said.toString()).results().toList();
  }

  private static String packageOf(String type) {
    return type.substring(0, type.lastIndexOf('.'));
  }

  private static String topLevel(String type) {
    return type.replaceFirst("\\$.*", "");
  }

  /** The uses among what {@code node} maps the classes to, without those of a node by itself. */
  private static Map<String, Set<String>> graph(UnaryOperator<String> node) {
    Map<String, Set<String>> graph = new TreeMap<>();
    for (MatchResult use : USES) {
      graph
          .computeIfAbsent(node.apply(use.group(1)), name -> new TreeSet<>())
          .add(node.apply(use.group(2)));
    }
    graph.forEach((user, used) -> used.remove(user));
    return graph;
  }

  /** Removes nodes that use no remaining node. What is left is in a cycle, or leads to one. */
  private static void assertAcyclic(Map<String, Set<String>> graph) {
    assertTrue(graph.size() > 15, graph::toString);
    do {
      graph.values().forEach(used -> used.retainAll(graph.keySet()));
    } while (graph.values().removeIf(Set::isEmpty));
    assertEquals(Map.of(), graph, "in a cycle, or leading to one");
  }

  @Test
  @DisplayName(
      "The packages have no dependency cycles, except among the API package and its SPI, settings,"
          + " engine and adapter packages")
  void noPackageCycle() {
    assertAcyclic(
        graph(type ->
            packageOf(type)
                .replaceFirst(
                    "election4j\\.(spi|internal\\.(settings|engine|adapter))", "election4j")));
  }

  @Test
  @DisplayName("Each package of the core is in a documented layer, and uses only lower layers")
  void layers() throws IOException {
    String comment = Files.readString(LAYERS);
    List<String> layers =
        comment.substring(comment.indexOf("<li>"), comment.indexOf("</ol>")).lines().toList();
    Map<String, Set<String>> graph =
        graph(
            type -> type.startsWith(CORE) ? type.replace(CORE, "").replaceFirst("\\..*", "") : "");
    graph.remove("");
    // Take the layers away from the top. Nothing that remains may use a package that has gone.
    for (String layer : layers) {
      Set<String> packages =
          CODE.matcher(layer).results().map(name -> name.group(1)).collect(Collectors.toSet());
      graph.forEach((user, used) ->
          assertTrue(Collections.disjoint(used, packages), user + " uses one of " + packages));
      packages.forEach(name -> assertNotNull(graph.remove(name), name + " does not exist"));
    }
    assertEquals(Set.of(), graph.keySet(), "in no layer");
  }

  @Test
  @DisplayName(
      "The settings package does not use the SPI directly, and only the classes Setting and"
          + " Settings depend on the SPI indirectly")
  void settingsBelowSpi() {
    assertFalse(
        requireNonNull(graph(ArchitectureTest::packageOf).get(API + "internal.settings"))
            .contains(API + "spi"));

    Map<String, Set<String>> graph = graph(ArchitectureTest::topLevel);
    Set<String> reached = new TreeSet<>(graph.keySet());
    reached.removeIf(type -> !type.startsWith(API + "internal.settings."));
    reached.removeAll(
        Set.of(API + "internal.settings.Setting", API + "internal.settings.Settings"));
    assertTrue(reached.size() > 5, reached::toString);
    Deque<String> open = new ArrayDeque<>(reached);
    for (String user = open.poll(); user != null; user = open.poll()) {
      for (String used : graph.getOrDefault(user, Set.of())) {
        assertFalse(used.startsWith(API + "spi."), user + " uses " + used);
        if (reached.add(used)) {
          open.add(used);
        }
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {CORE, SOCKET})
  @DisplayName(
      "The top-level classes of the core and of the socket transport have no dependency cycles")
  void noClassCycle(String prefix) {
    Map<String, Set<String>> graph = graph(ArchitectureTest::topLevel);
    // A sealed interface must name its cases, and each case the interface.
    SEALED.forEach((type, cases) ->
        requireNonNull(graph.get(type))
            .removeIf(used -> cases.contains(used.substring(used.lastIndexOf('.') + 1))));
    MUTUAL.forEach((type, used) -> assertTrue(requireNonNull(graph.get(type)).remove(used), type));
    graph.keySet().removeIf(type -> !type.startsWith(prefix));
    assertAcyclic(graph);
  }

  @Test
  @DisplayName(
      "In the core and the socket transport, clocks, threads and sockets are confined to the"
          + " platform, I/O, log and TLS code")
  void onlyThroughPlatforms() throws IOException {
    List<Path> simulated =
        Project.files(".java").stream()
            .filter(file -> SIMULATED_SOURCE.matcher(file.toString().replace('\\', '/')).find())
            .filter(
                file -> !UNSIMULATED_PACKAGES.contains(file.getParent().getFileName().toString()))
            .toList();
    assertTrue(simulated.size() > 100, "sources: " + simulated.size());
    List<String> violations = new ArrayList<>();
    for (Path file : simulated) {
      SYSTEM_ACCESS
          .matcher(Files.readString(file))
          .results()
          .forEach(use -> violations.add(file + ": " + use.group()));
    }
    assertEquals(List.of(), violations);
  }

  @Test
  @DisplayName(
      "In the replicas packages, only ListRules and ListWording depend on where the replica list"
          + " comes from")
  void kindOfList() {
    Set<String> users = new TreeSet<>();
    USES.stream()
        .filter(use -> use.group(2).equals(CORE + "replicas.facts.ReplicaSettings$Source"))
        .map(use -> topLevel(use.group(1)).substring(CORE.length()))
        .filter(user -> user.startsWith("replicas.") && !user.endsWith(".ReplicaSettings"))
        .forEach(users::add);
    assertEquals(Set.of("replicas.discovery.ListRules", "replicas.explain.ListWording"), users);
  }

  @Test
  @DisplayName(
      "Within the core, only the log package calls System.Logger for a real member, because a"
          + " logger may block forever")
  void logger() {
    Set<String> users = new TreeSet<>();
    USES.stream()
        .filter(use -> use.group(2).equals("java.lang.System$Logger"))
        .map(use -> packageOf(use.group(1)))
        .filter(user -> user.startsWith(CORE))
        .forEach(users::add);
    // A manual member has no lease that a blocked logger could end.
    assertEquals(Set.of(CORE + "log", CORE + "manual"), users);
  }

  @Test
  @DisplayName("ThreadLimiter reads its platform's clock instead of the system clock")
  void threadLimiter() {
    Set<String> used = graph(ArchitectureTest::topLevel).get(CORE + "platform.ThreadLimiter");
    assertFalse(requireNonNull(used).contains("java.lang.System"));
  }

  @Test
  @DisplayName(
      "The state machine, the replica policy and their dependencies do not use threads, clocks,"
          + " locks or I/O")
  void machine() {
    Map<String, Set<String>> graph = graph(UnaryOperator.identity());
    Set<String> reached = new TreeSet<>(graph.keySet());
    reached.removeIf(
        type -> !type.startsWith(CORE + "machine.") && !type.startsWith(CORE + "replicas."));
    assertTrue(reached.size() > 100, "classes: " + reached.size());
    Deque<String> open = new ArrayDeque<>(reached);
    List<String> violations = new ArrayList<>();
    for (String user = open.poll(); user != null; user = open.poll()) {
      for (String used : graph.getOrDefault(user, Set.of())) {
        if (!PURE.matcher(used).matches()) {
          violations.add(user + " uses " + used);
        } else if (reached.add(used)) {
          open.add(used);
        }
      }
    }
    violations.removeAll(List.of(PATH_AS_TEXT, ADDRESS_AS_TEXT));
    assertEquals(List.of(), violations);
  }
}
