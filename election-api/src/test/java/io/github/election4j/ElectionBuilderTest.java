/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static io.github.election4j.internal.engine.BuilderAccess.plan;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.ElectionSettings.AllowAdmin;
import io.github.election4j.internal.engine.BuilderAccess;
import io.github.election4j.internal.engine.ElectionPlan;
import io.github.election4j.internal.engine.ElectionPlan.OnShutdown;
import io.github.election4j.internal.engine.ElectionPlan.Storage;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.wire.WireLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("ElectionBuilder")
class ElectionBuilderTest {

  private static final Path DIRECTORY = Path.of("state");

  @Test
  @DisplayName(
      "The builder passes the members, settings, transport, vote store and listeners to the engine")
  void planOfAFounder() {
    ElectionListener listener = (at, event) -> {};
    PlainTransport transport = new PlainTransport();
    ElectionPlan plan =
        plan(
            Election.builder("b")
                .member("a", "place-1")
                .members(List.of(Member.of("b", "place-2"), Member.of("c", "place-3").asObserver()))
                .priority(7)
                .transport(transport)
                .stateDirectory(DIRECTORY)
                .listener(listener));

    assertEquals(Member.of("b", "place-2").withPriority(7), plan.self());
    assertEquals(
        List.of(Member.of("a", "place-1"), plan.self(), Member.of("c", "place-3").asObserver()),
        plan.members().founders());
    assertEquals(Election.builder().settings().timing(), plan.timing());
    assertEquals(Duration.ofSeconds(1), plan.times().lease().promise());
    assertEquals(transport, plan.plugins().transport());
    assertEquals(new Storage.Directory(DIRECTORY), plan.plugins().storage());
    assertEquals(List.of(listener), plan.plugins().listeners());
  }

  @Test
  @DisplayName(
      "The builder does not pass any initial members to the engine if the member joins an"
          + " existing cluster")
  void planOfAJoiner() {
    ElectionPlan plan = plan(joining("place-4"));

    assertEquals(Member.of("d", "place-4"), plan.self());
    assertEquals(List.of(), plan.members().founders());
    assertEquals(new Storage.Volatile(), plan.plugins().storage());
  }

  @Test
  @DisplayName(
      "With expectMembers(), the builder passes a member supplier to the engine instead of a list"
          + " of initial members")
  void planOfOneThatExpectsOthers() {
    Supplier<List<Member>> supplier = List::of;
    ElectionPlan plan = plan(expecting(3, supplier).priority(7));

    assertEquals(Member.of("a", "place-1").withPriority(7), plan.self());
    assertEquals(List.of(), plan.members().founders());
    assertEquals(
        Optional.of(new ElectionPlan.ExpectedMembers(3, supplier)), plan.members().expected());
    assertEquals(Optional.empty(), plan(valid()).members().expected());
  }

  private static ElectionBuilder expecting(int count, Supplier<List<Member>> supplier) {
    return withTransport(Election.builder("a").member("a", "place-1"))
        .expectMembers(count, supplier)
        .volatileVotes();
  }

  @Test
  @DisplayName("Each builder setter changes only its own setting")
  void everySetting() {
    ElectionBuilder builder =
        valid()
            .group("billing")
            .heartbeatInterval(Duration.ofMillis(20))
            .electionTimeout(Duration.ofMillis(200), Duration.ofMillis(400))
            .rpcTimeout(Duration.ofMillis(60))
            .lease(Duration.ofMillis(180))
            .maxClockDrift(0.2)
            .activation(Activation.WHEN_ELECTED)
            .refusedMeansDead(true)
            .minimumQuorum(2)
            .taskGrace(Duration.ofMillis(300))
            .closeTimeout(Duration.ofMillis(900))
            .handOverOnShutdown(true)
            .allowAdmin(AllowAdmin.NONE);
    ElectionSettings settings = builder.settings();

    assertEquals(
        new ElectionSettings(
            "billing",
            new ElectionSettings.Timing(
                Duration.ofMillis(20),
                Duration.ofMillis(200),
                Duration.ofMillis(400),
                Duration.ofMillis(60)),
            new ElectionSettings.Lease(Duration.ofMillis(180), 0.2, Activation.WHEN_ELECTED, true),
            2,
            new ElectionSettings.HandOver(
                Duration.ofMillis(300), Duration.ofMillis(900), true, AllowAdmin.NONE)),
        settings);
    ElectionPlan plan = builder.plan();
    assertEquals("billing", plan.group());
    assertEquals(settings.timing(), plan.timing());
    assertEquals(settings.lease(), plan.times().lease());
    assertEquals(2, plan.members().minimumQuorum());
    assertEquals(AllowAdmin.NONE, plan.members().allowAdmin());
    assertEquals(Duration.ofMillis(300), plan.work().taskGrace());
    assertEquals(Duration.ofMillis(900), plan.work().closeTimeout());
    assertEquals(OnShutdown.CLOSE, plan.work().onShutdown());
  }

  @Test
  @DisplayName("A service address has 1 to 512 printable ASCII characters, without spaces")
  void serviceAddress() {
    assertEquals(Optional.empty(), plan(valid()).work().serviceAddress());
    for (String address : List.of("!", "https://[::1]:8443/a?b=c,d~", "x".repeat(512))) {
      assertEquals(
          Optional.of(address), plan(valid().serviceAddress(address)).work().serviceAddress());
    }
    for (String address : List.of("", "a b", "a\r\nb", "\u007f", "http://ü", "x".repeat(513))) {
      assertEquals(List.of("serviceAddress"), settingsOf(faults(valid().serviceAddress(address))));
    }
  }

  @Test
  @DisplayName("The settings of the command and of the starter reach the plan")
  void internalSettings() {
    ElectionBuilder builder = valid();
    assertEquals(Duration.ZERO, plan(builder).work().failoverWait());

    BuilderAccess.setFailoverWait(builder, Duration.ofSeconds(3));
    BuilderAccess.raiseDefaultJobGrace(builder, Duration.ofSeconds(27));

    assertEquals(Duration.ofSeconds(3), plan(builder).work().failoverWait());
    assertEquals(Duration.ofSeconds(27), plan(builder).work().jobGrace());
  }

  @Test
  @DisplayName(
      "ElectionBuilder.start() reports all configuration errors together, each with its setting,"
          + " value and violated rule")
  void allFaultsTogether() {
    ElectionBuilder builder =
        Election.builder("x")
            .member("a", "nowhere")
            .member("a", "place-1")
            .group("")
            .rpcTimeout(Duration.ZERO)
            .transport(new PlainTransport());

    ConfigurationException refusal = assertThrows(ConfigurationException.class, builder::start);

    assertEquals(
        List.of(
            "engine", "id", "address of member 'a'", "member id", "group", "rpcTimeout", "storage"),
        refusal.faults().stream().map(Fault::setting).toList());
    for (Fault fault : refusal.faults()) {
      assertTrue(refusal.getMessage().contains(fault.toString()), refusal.getMessage());
      assertTrue(fault.rule().startsWith("expected"), fault.rule());
    }
  }

  /**
   * Invalid member configurations, each paired with the single error that the builder must report.
   */
  static Stream<Arguments> refusedMembers() {
    String address = "address of member 'd' is ";
    String rule = "; " + PlainTransport.RULE;
    String oversized = "place-" + "1".repeat(507);
    String longId = "n".repeat(129);
    ElectionBuilder crowd = valid();
    for (int i = 0; i < 253; i++) {
      crowd.member("more-" + i, "place-more-" + i);
    }
    return Stream.of(
        arguments(valid().member("a", "place-9"), "member id is 'a'; expected each id only once"),
        arguments(
            valid().member(longId, "place-9"),
            "member id is '%s'; %s".formatted(longId, WireLimits.NAME_RULE)),
        arguments(
            withTransport(members("z")).volatileVotes(),
            "id is 'z'; expected one of the members [a, b, c]"),
        arguments(crowd, "number of members is 256; expected at most 255"),
        arguments(
            valid().member("d", "place-1"),
            address + "'place-1'; expected an address that member 'a' does not use"),
        arguments(valid().member("d", "nowhere"), address + "'nowhere'" + rule),
        arguments(joining("nowhere"), address + "'nowhere'" + rule),
        arguments(valid().member("d", ""), address + "''; expected 1 to 512 bytes of UTF-8"),
        arguments(valid().member("d", " "), address + "' '; expected an address that is not blank"),
        arguments(
            valid().member("d", oversized),
            address + "'" + oversized + "'; expected 1 to 512 bytes of UTF-8"));
  }

  /** Invalid settings, each paired with the single error that the builder must report. */
  static Stream<Arguments> refusedSettings() {
    String priority = "; expected 0 (a witness, which votes and never leads) to 1000000";
    String joining =
        "joining is 'place-1'; expected no other members: a joining member gets the list from the"
            + " leader";
    String directory = "; expected the path of a directory; '.' is the working directory";
    return Stream.of(
        arguments(valid().priority(-1), "priority of member 'a' is -1" + priority),
        arguments(valid().priority(1_000_001), "priority of member 'a' is 1000001" + priority),
        arguments(
            valid().minimumQuorum(4),
            "minimumQuorum is 4; expected at most the number of voters (3)"),
        arguments(valid().joining("place-1"), joining),
        arguments(joining("place-1").expectMembers(3, List::of), joining),
        arguments(
            expecting(1, List::of), "expectMembers is 1; expected at least 2 members to discover"),
        arguments(
            expecting(3, List::of).minimumQuorum(4),
            "expectMembers is 3; expected at least 4 members to discover"),
        arguments(
            expecting(3, List::of).member("b", "place-2"),
            "members is [a, b]; expected only this member, because expectMembers finds the others"),
        // The JDK resolves a blank path to the working directory.
        arguments(
            withTransport(members("a")).stateDirectory(Path.of("")),
            "stateDirectory is ''" + directory),
        arguments(
            withTransport(members("a")).stateDirectory(Path.of(" ")),
            "stateDirectory is ' '" + directory));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource({"refusedMembers", "refusedSettings"})
  @DisplayName(
      "The builder refuses an invalid member or setting, and the error states what is expected")
  void refused(ElectionBuilder builder, String expected) {
    assertEquals(List.of(expected), faults(builder).stream().map(Fault::toString).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "a=b", "ü", "-n", ""})
  @DisplayName("The builder refuses a member id that is empty or has invalid characters")
  void ids(String id) {
    refused(
        valid().member(id, "place-9"), "member id is '%s'; %s".formatted(id, WireLimits.NAME_RULE));
  }

  @Test
  @DisplayName(
      "The builder refuses a yieldAfter duration that is shorter than the maximum election"
          + " timeout, but accepts zero")
  void yieldAfter() {
    assertEquals(List.of(), faults(valid().yieldAfter(Duration.ZERO)));
    List<Fault> faults = faults(valid().yieldAfter(Duration.ofMillis(1)));
    assertEquals(List.of("yieldAfter"), settingsOf(faults));
  }

  @Test
  @DisplayName(
      "The builder refuses a stretchUpTo duration that is shorter than the minimum election"
          + " timeout or longer than an hour")
  void stretchUpTo() {
    assertEquals(List.of(), faults(valid().stretchUpTo(Duration.ofMillis(150))));
    assertEquals(List.of(), faults(valid().stretchUpTo(Duration.ofHours(1))));
    for (long millis : List.of(-1L, 0L, 149L, 3_600_001L)) {
      List<Fault> faults =
          faults(valid().lease(Duration.ofMillis(150)).stretchUpTo(Duration.ofMillis(millis)));
      assertEquals(List.of("stretchUpTo"), settingsOf(faults));
    }
    refused(
        valid().stretchUpTo(Duration.ofSeconds(1)).timing(ElectionSettings.Timing.WIDE),
        "stretchUpTo is 1s; expected at least minElectionTimeout (2s), which keeps the timeouts"
            + " fixed");
  }

  @Test
  @DisplayName(
      "If a transport throws while validating an address, the builder reports a configuration"
          + " error")
  void transportThatFails() {
    TransportProvider failing =
        new PlainTransport(address -> {
          throw new IllegalStateException("no judgement");
        });
    List<Fault> faults = faults(valid().transport(failing));
    assertEquals(3, faults.size());
    assertTrue(faults.get(0).rule().contains("no judgement"), faults.get(0).rule());
  }

  @Test
  @DisplayName("The builder requires at least one member that can lead, and exactly one vote store")
  void members() {
    ElectionBuilder alone = withTransport(Election.builder("a")).volatileVotes();
    assertEquals(List.of("members"), settingsOf(faults(alone)));
    alone.member(Member.of("a", "place-1").withPriority(0));
    alone.member(Member.of("b", "place-2").asObserver());
    assertEquals(List.of("members"), settingsOf(faults(alone)));
    assertEquals(List.of(), faults(valid().minimumQuorum(3)));
    assertEquals(List.of("storage"), settingsOf(faults(withTransport(members("a")))));
    assertEquals(List.of("storage"), settingsOf(faults(valid().volatileVotes())));
    assertEquals(List.of("storage"), settingsOf(faults(valid().stateDirectory(DIRECTORY))));
  }

  @Test
  @DisplayName(
      "If no engine or transport is installed, ElectionBuilder.start() throws an error that lists"
          + " the missing modules")
  void nothingInstalled() {
    ConfigurationException refusal =
        assertThrows(ConfigurationException.class, () -> members("a").volatileVotes().start());
    assertEquals(List.of("engine", "transport"), settingsOf(refusal.faults()));
    assertTrue(refusal.getMessage().contains("io.github.election4j.core"), refusal.getMessage());
    assertTrue(
        refusal.getMessage().contains("io.github.election4j.transport.socket"),
        refusal.getMessage());
    assertTrue(refusal.getMessage().contains("--add-modules"), refusal.getMessage());
  }

  @Test
  @DisplayName(
      "The builder rejects a null argument immediately with a NullPointerException that contains"
          + " the parameter name")
  void nullIsRefused() {
    ElectionBuilder builder = valid();
    assertNamed("id", () -> Election.builder(null));
    assertNamed("memberId", () -> builder.member(null, "place-1"));
    assertNamed("address", () -> builder.member("d", null));
    assertNamed("member", () -> builder.member(null));
    assertNamed("more", () -> builder.members((Collection<Member>) null));
    assertNamed("member", () -> builder.members(Collections.singletonList(null)));
    assertNamed("address", () -> builder.joining(null));
    assertNamed("supplier", () -> builder.expectMembers(3, null));
    assertNamed("group", () -> builder.group(null));
    assertNamed("interval", () -> builder.heartbeatInterval(null));
    assertNamed("min", () -> builder.electionTimeout(null, Duration.ZERO));
    assertNamed("max", () -> builder.electionTimeout(Duration.ZERO, null));
    assertNamed("timeout", () -> builder.rpcTimeout(null));
    assertNamed("promise", () -> builder.lease(null));
    assertNamed("activation", () -> builder.activation(null));
    assertNamed("grace", () -> builder.taskGrace(null));
    assertNamed("timeout", () -> builder.closeTimeout(null));
    assertNamed("from", () -> builder.allowAdmin(null));
    assertNamed("name", () -> builder.transport((String) null));
    assertNamed("provider", () -> builder.transport((TransportProvider) null));
    assertNamed("directory", () -> builder.stateDirectory(null));
    assertNamed("provider", () -> builder.voteStore(null));
    assertNamed("listener", () -> builder.listener(null));
    assertEquals(List.of(), faults(builder), "what was refused changed nothing");
  }

  private static ElectionBuilder members(String self) {
    return Election.builder(self)
        .member("a", "place-1")
        .member("b", "place-2")
        .member("c", "place-3");
  }

  private static ElectionBuilder withTransport(ElectionBuilder builder) {
    return builder.transport(new PlainTransport());
  }

  private static ElectionBuilder valid() {
    return withTransport(members("a")).volatileVotes();
  }

  private static ElectionBuilder joining(String address) {
    return withTransport(Election.builder("d").joining(address)).volatileVotes();
  }

  private static List<Fault> faults(ElectionBuilder builder) {
    try {
      builder.plan();
      return List.of();
    } catch (ConfigurationException refused) {
      return refused.faults();
    }
  }

  private static List<String> settingsOf(List<Fault> faults) {
    return faults.stream().map(Fault::setting).toList();
  }

  private static void assertNamed(String name, Runnable call) {
    assertEquals(name, assertThrows(NullPointerException.class, call::run).getMessage());
  }
}
