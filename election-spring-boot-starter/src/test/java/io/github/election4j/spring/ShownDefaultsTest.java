/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.ConfigurationException;
import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.Schedule;
import io.github.election4j.internal.engine.BuilderAccess;
import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.internal.settings.Setting;
import io.github.election4j.internal.settings.Settings;
import io.github.election4j.testkit.FreePorts;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.env.AbstractEnvironment;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;

/**
 * Users copy a default from the help or from their IDE, and expect that nothing changes. This test
 * does the same for each setting, with a real persistent member and a real replica. It belongs to
 * the starter, because only this module has the metadata, Spring's own defaults and the engine.
 */
@DisplayName("The defaults that the command's help and Spring's metadata show")
class ShownDefaultsTest {

  private static final String JOBS = "scheduled jobs";

  /**
   * The settings whose shown default changes something, each with the other things that change. The
   * setting's description must contain these words.
   */
  private static final Map<String, Set<String>> EXCEPTIONS =
      Map.of(
          "task-grace", Set.of(JOBS, "close-timeout"),
          "close-timeout", Set.of(JOBS));

  /**
   * The settings whose default is a phrase, each with the values that the phrase gives for the
   * members of this test. Where that list is empty, the phrase has no value that a user could copy,
   * and nothing is compared.
   */
  private static final Map<String, List<String>> PHRASES =
      Map.ofEntries(
          Map.entry("bind", List.of()),
          Map.entry("replica-address", List.of()),
          Map.entry("replica-zone", List.of()),
          Map.entry("minimum-founders", List.of()),
          Map.entry("tls-ca", List.of()),
          Map.entry("tls-key", List.of()),
          Map.entry("timing", List.of()),
          Map.entry("replica-staleness", List.of("0ms")),
          Map.entry("task-grace", List.of("1s", "27s")),
          Map.entry("close-timeout", List.of("2s", "40.5s")),
          Map.entry("platform-threads", List.of("true")));

  /** The words that users know for the effective values. Any other value keeps its name. */
  private static final Map<String, String> WORDS =
      Map.ofEntries(
          Map.entry("plan.times.timing.heartbeatInterval", "heartbeat"),
          Map.entry("plan.times.timing.minElectionTimeout", "election-timeout"),
          Map.entry("plan.times.timing.maxElectionTimeout", "election-timeout"),
          Map.entry("plan.times.timing.rpcTimeout", "rpc-timeout"),
          Map.entry("plan.times.lease.promise", "lease"),
          Map.entry("plan.work.taskGrace", "task-grace"),
          Map.entry("plan.work.closeTimeout", "close-timeout"),
          Map.entry("plan.times.stretchUpTo", "stretch-up-to"),
          Map.entry("plan.work.jobGrace", JOBS),
          Map.entry("closeTimeout", "close-timeout"),
          Map.entry("closeTimeoutWithJob", "close-timeout"));

  private static final Pattern PROPERTY =
      Pattern.compile(
          "\"name\": \"election\\.([a-z-]+)\", \"type\": \"[^\"]+\", (?:\"defaultValue\":"
              + " \"([^\"]*)\", )?\"description\": \"(.*?)(?: Default: (.*)\\.)?\"}");

  enum Place {
    HELP,
    METADATA
  }

  /** What one place says about a setting. {@code byDefault} is empty if it shows no default. */
  record Shown(Place place, Setting setting, String description, String byDefault) {

    boolean isPhrase() {
      return byDefault.contains(" ");
    }

    /** A reader takes a switch without a default to be off. */
    List<String> values() {
      if (isPhrase()) {
        return PHRASES.getOrDefault(setting.key(), List.of());
      }
      if (byDefault.isEmpty()) {
        return setting.placeholder().isEmpty() ? List.of("false") : List.of();
      }
      return List.of(byDefault);
    }

    @Override
    public String toString() {
      return "%s of %s, default '%s'".formatted(place, setting.key(), byDefault);
    }
  }

  private static Stream<Shown> shown() throws IOException {
    String metadata = Files.readString(MetadataTest.FILE);
    List<Shown> all = new ArrayList<>();
    for (Setting setting : Settings.ALL) {
      if (setting.kind() != Setting.Kind.LIBRARY) {
        all.add(new Shown(Place.HELP, setting, setting.help(), setting.defaultText()));
      }
      all.add(
          PROPERTY
              .matcher(metadata)
              .results()
              .filter(row -> Settings.named(row.group(1)).equals(Optional.of(setting)))
              .map(row ->
                  new Shown(
                      Place.METADATA,
                      setting,
                      row.group(3),
                      Objects.toString(row.group(2), Objects.toString(row.group(4), ""))))
              .findFirst()
              .orElseThrow(() -> new AssertionError("the metadata lacks " + setting.key())));
    }
    return all.stream();
  }

  @ParameterizedTest
  @MethodSource("shown")
  @DisplayName(
      "Giving a setting its shown default changes no effective value, with or without a scheduled"
          + " job, unless the setting's description says what changes")
  void changesNothing(Shown shown, @TempDir Path folder) throws IOException {
    String key = shown.setting().key();
    Set<String> changed = new TreeSet<>();
    for (String value : shown.values()) {
      Path state = Files.createTempDirectory(folder, "state");
      changed.addAll(changedBy(shown.place(), key, value, state));
    }
    // A phrase gives several values, and only one of them can be the setting's own value.
    if (shown.isPhrase() && shown.values().size() > 1) {
      changed.remove(key);
    }

    assertEquals(new TreeSet<>(EXCEPTIONS.getOrDefault(key, Set.of())), changed, shown::toString);
    assertEquals(
        List.of(),
        changed.stream().filter(word -> !shown.description().contains(word)).toList(),
        () -> shown + ": the description does not say that these change");
  }

  @Test
  @DisplayName("The test lists exactly the defaults that are phrases, with values that they give")
  void listsAreCurrent() throws IOException {
    Set<String> phrases = new TreeSet<>();
    for (Shown shown : shown().filter(Shown::isPhrase).toList()) {
      phrases.add(shown.setting().key());
      List<String> words = List.of(shown.byDefault().split("[,; ]+"));
      assertTrue(words.containsAll(shown.values()), shown::toString);
    }

    assertEquals(new TreeSet<>(PHRASES.keySet()), phrases);
    assertTrue(Settings.ALL.stream().map(Setting::key).toList().containsAll(EXCEPTIONS.keySet()));
  }

  /**
   * Returns the words for the effective values that differ if the setting is given. A given value
   * can shorten the close timeout so that a pause outlasts it, and the member then still holds its
   * port and its state directory. No later member may use them.
   */
  private static Set<String> changedBy(Place place, String key, String value, Path state) {
    Map<String, String> persistent =
        Map.of("id", "a", "member", "a=" + FreePorts.nextAddress(), "state", state.toString());
    Set<String> changed = new TreeSet<>();
    List<ConfigurationException> refusals = new ArrayList<>();
    for (Map<String, String> base :
        List.of(persistent, Map.of("replicas", FreePorts.nextAddress()))) {
      Map<String, Object> before = effective(builder(place, base));
      Map<String, String> given = new HashMap<>(base);
      given.put(key, value);
      try {
        effective(builder(place, given))
            .forEach((name, after) -> {
              if (!after.equals(before.get(name))) {
                changed.add(WORDS.getOrDefault(name, name));
              }
            });
      } catch (ConfigurationException ofOtherKindOfMember) {
        // A refusal that names the setting misleads nobody.
        refusals.add(ofOtherKindOfMember);
        assertEquals(key, ofOtherKindOfMember.faults().getFirst().setting());
      }
    }
    assertTrue(refusals.size() < 2, () -> "no member accepts the default: " + refusals);
    return changed;
  }

  /** The command reads its options with the same parsers as {@code builderFrom}. */
  private static ElectionBuilder builder(Place place, Map<String, String> settings) {
    Map<String, Object> properties = new HashMap<>();
    settings.forEach((key, value) -> properties.put("election." + key, value));
    ConfigurableEnvironment environment = new AbstractEnvironment() {};
    environment.getPropertySources().addFirst(new MapPropertySource("test", properties));
    return switch (place) {
      case HELP -> Election.builderFrom(settings, "");
      case METADATA -> new ElectionEnvironment(environment).builder();
    };
  }

  /** Starts the member, and returns by name its plan and what the engine derives. */
  private static Map<String, Object> effective(ElectionBuilder builder) {
    Map<String, Object> values = new HashMap<>();
    ElectionPlan plan = BuilderAccess.plan(builder);
    add(values, "plan", plan);
    // A transport and a list of replicas have no equals().
    values.keySet().removeIf(name -> name.startsWith("plan.plugins.transport"));
    add(values, "plan.plugins.transport", plan.plugins().transport().description());
    add(
        values,
        "plan.members.replica",
        plan.members()
            .replica()
            .map(own -> List.of(own.list().staleness(), own.zone(), own.choosesAddress())));
    try (Election election = builder.start()) {
      // A replica's shutdown time includes the leave wait, which follows from the timeouts.
      if (plan.members().replica().isEmpty()) {
        values.put("closeTimeout", shutdownMillis(election));
        election.schedule("job", Schedule.every(Duration.ofDays(36_500)), run -> {});
        values.put("closeTimeoutWithJob", shutdownMillis(election));
      }
    }
    return values;
  }

  private static long shutdownMillis(Election election) {
    return Objects.requireNonNull(election.namedCounters().byName().get("shutdown-millis"));
  }

  /** Uses reflection, so that a new component of the plan is compared too. */
  private static void add(Map<String, Object> values, String name, Object value) {
    if (value instanceof Record) {
      for (RecordComponent part : value.getClass().getRecordComponents()) {
        add(values, name + "." + part.getName(), read(part.getAccessor(), value));
      }
    } else {
      values.put(name, value);
    }
  }

  private static Object read(Method getter, Object owner) {
    try {
      return getter.invoke(owner);
    } catch (ReflectiveOperationException failure) {
      throw new IllegalStateException(failure);
    }
  }
}
