/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.ElectionCounters;
import io.github.election4j.ElectionHealth;
import io.github.election4j.ElectionHealth.Condition;
import io.github.election4j.ElectionStatus;
import io.github.election4j.NamedCounters;
import io.github.election4j.Role;
import io.github.election4j.TaskStatus;
import io.github.election4j.wire.ConfigurationId;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.StandardEnvironment;

@DisplayName("In the Spring Boot recipe,")
class SpringSettingsTest {

  private final List<ServerSocket> silentPeers = new ArrayList<>();
  private final List<String> members = new ArrayList<>();
  private final Map<String, Object> variables = new HashMap<>();
  @TempDir private Path folder;

  @BeforeEach
  void reservePorts() throws IOException {
    for (String id : List.of("a", "b", "c", "d", "e")) {
      silentPeers.add(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
      members.add(id + "=127.0.0.1:" + silentPeers.getLast().getLocalPort());
    }
    silentPeers.removeFirst().close();
    variables.put("ELECTION_ID", "a");
    variables.put("ELECTION_STATE", folder.resolve("state").toString());
    // The class path of the tests also has the transport in memory.
    variables.put("ELECTION_TRANSPORT", "socket");
  }

  @AfterEach
  void closePeers() throws IOException {
    for (ServerSocket peer : silentPeers) {
      peer.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"task-grace", "taskGrace", "task.grace"})
  @DisplayName("a variable overrides the file's key")
  void variableOverrides(String key) throws IOException {
    variables.put("ELECTION_TASK_GRACE", "${grace}");
    variables.put("ELECTION_MEMBERS", String.join(",", members.subList(0, 3)));
    String file = list(5).replace("members", "member") + "grace=7s\nelection." + key + "=20s";
    try (ConfigurableApplicationContext application = run(file, "")) {
      assertEquals(3, size(application));
    }
    // A member does not show its grace, so a refusal shows whose value was read.
    assertRefused(file.replace("grace=7s", "grace=soon"), "soon");
  }

  @Test
  @DisplayName("a profile's list of three replaces a text of one member, and a list of five")
  void profileReplacesTheList() throws IOException {
    for (String base : List.of(alone(), list(5))) {
      try (ConfigurableApplicationContext application = run(base, list(3))) {
        assertEquals(3, size(application));
      }
    }
  }

  @Test
  @DisplayName("a text beside a different list in one file stops the start")
  void textBesideAList() {
    assertRefused(alone() + list(3), "the list election.members");
  }

  @Test
  @DisplayName("a misspelt key or variable stops the start")
  void misspelt() {
    assertRefused(alone() + "election.task-grase=20s", "election.task-grase");
    variables.put("ELECTION_TLS_CRT", "a.pem");
    assertRefused(alone(), "ELECTION_TLS_CRT");
  }

  @Test
  @DisplayName("the variables of a Kubernetes service named election do no harm")
  void variablesOfAService() throws IOException {
    variables.put("ELECTION_SERVICE_HOST", "127.0.0.1");
    variables.put("ELECTION_PORT", "tcp://127.0.0.1:7400");
    variables.put("ELECTION_PORT_7400_TCP_PROTO", "tcp");
    try (ConfigurableApplicationContext application = run(alone(), "")) {
      assertTrue(application.getBean(Election.class).isEligible());
    }
  }

  @Test
  @DisplayName("a member with eligible=false stays ineligible when the application is ready")
  void ineligible() throws IOException {
    variables.put("ELECTION_ELIGIBLE", "false");
    try (ConfigurableApplicationContext application = run(alone(), "")) {
      assertFalse(application.getBean(Election.class).isEligible());
    }
  }

  @Test
  @DisplayName("electionVote is down until the member was ready, and while it has no vote")
  void vote() {
    AtomicReference<ElectionHealth> health = new AtomicReference<>();
    AtomicReference<Role> role = new AtomicReference<>(Role.FOLLOWER);
    Object election =
        Proxy.newProxyInstance(
            Election.class.getClassLoader(),
            new Class<?>[] {Election.class},
            (proxy, method, arguments) ->
                switch (method.getName()) {
                  case "health" -> health.get();
                  case "status" -> statusOf(role.get());
                  default -> NamedCounters.of(statusOf(role.get()).counters(), TaskStatus.NONE, 0);
                });
    HealthIndicator vote = new SpringElection().electionVoteHealthIndicator((Election) election);
    List<String> answers = new ArrayList<>();
    for (String condition : "JOINING NO_LEADER WELL NO_LEADER JOINING WELL".split(" ")) {
      health.set(new ElectionHealth(Condition.valueOf(condition), ""));
      answers.add(vote.health().getStatus().getCode());
    }
    assertEquals(List.of("DOWN", "DOWN", "UP", "UP", "DOWN", "UP"), answers);
    role.set(Role.OBSERVER);
    assertEquals("DOWN", vote.health().getStatus().getCode());
  }

  private static ElectionStatus statusOf(Role role) {
    ElectionCounters.Answers none = new ElectionCounters.Answers(0, Map.of());
    ElectionCounters counters =
        new ElectionCounters(
            new ElectionCounters.Elections(0, 0, Map.of(), none, none),
            new ElectionCounters.Leaderships(
                Map.of(),
                Map.of(),
                new ElectionCounters.Absence(Duration.ZERO, Duration.ZERO, Duration.ZERO)),
            new ElectionCounters.Heartbeats(0, 0, 0, 0),
            new ElectionCounters.Messages(Map.of(), Map.of(), Map.of(), Map.of()),
            new ElectionCounters.Writes(0, Duration.ZERO, Duration.ZERO),
            new ElectionCounters.Events(0, 0));
    return new ElectionStatus(
        "a",
        "default",
        role,
        1,
        Optional.empty(),
        false,
        Duration.ZERO,
        Optional.empty(),
        ConfigurationId.FIRST,
        List.of(),
        List.of(),
        0,
        Optional.empty(),
        counters,
        Optional.empty());
  }

  private void assertRefused(String file, String expected) {
    Exception refusal = assertThrows(RuntimeException.class, () -> run(file, "").close());
    String message = NestedExceptionUtils.getMostSpecificCause(refusal).getMessage();
    assertTrue(message.contains(expected), message);
  }

  private ConfigurableApplicationContext run(String base, String profile) throws IOException {
    Files.writeString(folder.resolve("application.properties"), base);
    Files.writeString(folder.resolve("application-prod.properties"), profile);
    SpringApplication application = new SpringApplication(SpringElection.class);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.setEnvironment(
        new StandardEnvironment() {
          @Override
          public Map<String, Object> getSystemEnvironment() {
            return variables;
          }
        });
    return application.run(
        "--spring.config.location=" + folder.toUri(),
        "--spring.profiles.active=prod",
        "--spring.main.banner-mode=off",
        "--logging.level.root=off");
  }

  private String alone() {
    return "election.members=" + members.getFirst() + "\n";
  }

  private String list(int size) {
    StringBuilder lines = new StringBuilder();
    for (int index = 0; index < size; index++) {
      lines.append("election.members[%d]=%s\n".formatted(index, members.get(index)));
    }
    return lines.toString();
  }

  private static int size(ConfigurableApplicationContext application) {
    return application.getBean(Election.class).status().members().size();
  }
}
