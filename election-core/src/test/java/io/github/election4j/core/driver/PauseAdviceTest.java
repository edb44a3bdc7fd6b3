/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.driver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionBuilder;
import io.github.election4j.ElectionException;
import io.github.election4j.Member;
import io.github.election4j.core.testkit.TestPlan;
import io.github.election4j.transport.inmemory.InMemoryNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@DisplayName("The warning about a pause that has ended a lease")
class PauseAdviceTest {

  private static final Pattern SETTING = Pattern.compile("([a-z-]+)=([\\w.]*\\w)");
  private static final Pattern ADVISED_LEASE = Pattern.compile("lease=(\\d+)s");
  private static final Pattern IDLE_TIMEOUT =
      Pattern.compile("idle_in_transaction_session_timeout = '(\\d+)s'");
  private static final List<String> FENCES =
      List.of(
          "module-info-docs/examples/postgresql/src/main/java/io/github/election4j/examples/postgresql/Fence.java",
          "system-tests/database-jobs/src/main/java/io/github/election4j/nightly/JobFence.java");
  private static final List<Member> MEMBERS =
      Stream.of("a", "b", "c").map(id -> Member.of(id, id)).toList();

  private final Map<String, String> properties =
      new HashMap<>(Map.of("election.id", "a", "election.members", "a=a:1"));

  @ParameterizedTest
  @CsvSource({
    "'', 1300",
    "'', 3000",
    "stretch-up-to=8s, 3000",
    "'', 3500",
    "lease=3s election-timeout=3s..4s heartbeat=250ms task-grace=5m, 3000",
    "timing=local stretch-up-to=2s, 300",
    "timing=local stretch-up-to=2s, 3000",
    "timing=wide drift=0.25, 2000"
  })
  @DisplayName(
      "The builder accepts the advised settings, and with them the leader survives the same pause")
  void adviceSurvivesThePause(String settings, long pauseMillis) throws Exception {
    apply(warningAfterPause(settings, pauseMillis));
    VirtualCluster after = startCluster();
    VirtualMember leader = pauseLeader(after, pauseMillis);

    assertTrue(leader.isActive(), properties::toString);
    assertEquals(1, after.leaderships(), properties::toString);
    assertEquals(List.of(), leader.warnings);
  }

  @ParameterizedTest
  @CsvSource({
    "'', 3800",
    "'', 32000",
    "lease=5s task-grace=5m, 4500",
    "lease=5s task-grace=5m, 32000"
  })
  @DisplayName(
      "If a failover would then take more than 10 s, the warning names the pause and its usual"
          + " causes, but advises no setting")
  void noAdviceForLongPause(String settings, long pauseMillis) throws Exception {
    String warning = warningAfterPause(settings, pauseMillis);

    assertFalse(SETTING.matcher(warning).find(), warning);
    assertTrue(warning.contains("garbage collections"), warning);
    long namedMillis = Long.parseLong(warning.replaceAll("\\D*(\\d+) ms.*", "$1"));
    assertTrue(Math.abs(namedMillis - pauseMillis) <= 250, warning);
  }

  @Test
  @DisplayName("With the manual's settings for a pause of 3 s, the leader survives that pause")
  void recipeSurvivesThePause() throws Exception {
    String page = Files.readString(Path.of("..", "module-info-docs", "reference", "settings.md"));
    String section = page.substring(page.indexOf("### Surviving a pause of 3 s"));
    apply(section.split("```", -1)[1].replace("election.", "").replace(" = ", "="));
    VirtualCluster cluster = startCluster();

    assertTrue(pauseLeader(cluster, 3_000).isActive(), properties::toString);
    assertEquals(1, cluster.leaderships());
  }

  @ParameterizedTest
  @ValueSource(strings = {"heartbeat=125ms", "lease=1s", "rpc-timeout=500ms"})
  @DisplayName("With one time set, the lease still grows, so the leader survives a repeated pause")
  void omittedTimesAdapt(String setting) throws Exception {
    apply(setting);
    VirtualCluster cluster = startCluster();

    pauseLeader(cluster, 650);

    assertTrue(pauseLeader(cluster, 900).isActive());
    assertEquals(1, cluster.leaderships());
  }

  @Test
  @DisplayName("The idle timeouts of both fences in the manual outlast the longest advised lease")
  void fencesOutlastTheAdvice() throws Exception {
    long longestSeconds = 0;
    // Each step lengthens the advised lease by less than a second, until no lease is advised.
    for (long pauseMillis = 2_000; pauseMillis < 60_000; pauseMillis += 250) {
      Matcher advice = ADVISED_LEASE.matcher(warningAfterPause("", pauseMillis));
      if (!advice.find()) {
        break;
      }
      longestSeconds = Math.max(longestSeconds, Long.parseLong(advice.group(1)));
    }
    assertTrue(longestSeconds > 0, "no lease was advised");

    for (String fence : FENCES) {
      Matcher timeout = IDLE_TIMEOUT.matcher(Files.readString(Path.of("..", fence)));
      assertTrue(timeout.find(), fence);
      assertTrue(
          Long.parseLong(timeout.group(1)) > longestSeconds,
          fence + " must outlast " + longestSeconds + " s");
    }
  }

  private String warningAfterPause(String settings, long pauseMillis) throws ElectionException {
    apply(settings);
    VirtualCluster cluster = startCluster();
    List<String> warnings = pauseLeader(cluster, pauseMillis).warnings;
    assertEquals(2, cluster.leaderships());
    assertEquals(1, warnings.size(), warnings::toString);
    return warnings.getFirst();
  }

  /** Sets each {@code key=value} in the text, and keeps the other properties. */
  private void apply(String text) {
    SETTING
        .matcher(text)
        .results()
        .forEach(found -> properties.put("election." + found.group(1), found.group(2)));
  }

  private VirtualCluster startCluster() throws ElectionException {
    ElectionBuilder builder = Election.builderFrom(properties, "election");
    // Only a start checks all settings against each other. Each start has its own network, because
    // a close that reaches its timeout returns while the address is still taken.
    try (InMemoryNetwork network = new InMemoryNetwork()) {
      builder.volatileVotes().rehearse(false).transport(network.transport()).start().close();
    }
    TestPlan plan = TestPlan.of(builder.settings()).stretchUpTo(builder.stretchUpTo());
    VirtualCluster cluster = VirtualCluster.of(MEMBERS, plan);
    cluster.startAll();
    cluster.pass(Duration.ofMinutes(1));
    return cluster;
  }

  private static VirtualMember pauseLeader(VirtualCluster cluster, long millis) {
    VirtualMember leader = cluster.active().getFirst();
    leader.pause();
    cluster.pass(Duration.ofMillis(millis));
    leader.resume();
    cluster.pass(Duration.ofSeconds(20));
    return leader;
  }
}
