/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.OnFailure;
import io.github.election4j.spi.ByteTransport;
import io.github.election4j.testkit.Await;
import io.github.election4j.testkit.FreePorts;
import io.github.election4j.transport.inmemory.ManualElection;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.CompositePropertySource;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.PropertySource;
import org.springframework.core.env.StandardEnvironment;

@DisplayName("The auto-configuration of the Spring Boot starter")
class ElectionAutoConfigurationTest {

  private final List<ServerSocket> silentPeers = new ArrayList<>();
  private final List<String> members = new ArrayList<>();
  private final Map<String, Object> variables = new HashMap<>();
  private final List<Class<?>> sources = new ArrayList<>(List.of(JobApplication.Small.class));
  private Consumer<SpringApplication> change = application -> {};
  @TempDir private Path folder;

  @BeforeEach
  void reservePorts() throws IOException {
    members.add("a=" + FreePorts.nextAddress());
    for (String id : List.of("b", "c", "d", "e")) {
      silentPeers.add(new ServerSocket(0, 50, InetAddress.getLoopbackAddress()));
      members.add(id + "=127.0.0.1:" + silentPeers.getLast().getLocalPort());
    }
    variables.put("ELECTION_ID", "a");
    variables.put("ELECTION_STATE", folder.resolve("state").toString());
  }

  @AfterEach
  void closePeers() throws IOException {
    for (ServerSocket peer : silentPeers) {
      peer.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"task-grace", "taskGrace", "task.grace"})
  @DisplayName("An environment variable overrides the same key in the properties file")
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
  @DisplayName(
      "A Spring profile's member list replaces the list in the base properties file, even if the"
          + " base list is longer")
  void profileReplacesTheList() throws IOException {
    for (String base : List.of(alone(), list(5))) {
      try (ConfigurableApplicationContext application = run(base, list(3))) {
        assertEquals(3, size(application));
      }
    }
  }

  @Test
  @DisplayName(
      "The application fails to start if one file sets election.members both as a string and as a"
          + " different indexed list")
  void textBesideAList() {
    assertRefused(alone() + list(3), "the list election.members");
  }

  @Test
  @DisplayName("election.service-address is the leader's address, except for a standalone member")
  void serviceAddress() throws IOException {
    variables.put("ELECTION_SERVICE_ADDRESS", "https://a:8443");
    try (ConfigurableApplicationContext application = run(alone(), "")) {
      Election election = application.getBean(Election.class);
      Await.until("it leads", election::isLeader);
      assertEquals(Optional.of("https://a:8443"), election.leaderServiceAddress());
    }
    try (ConfigurableApplicationContext application = run("election.standalone=true", "")) {
      Election election = application.getBean(Election.class);
      assertTrue(election.isLeader());
      assertEquals(Optional.empty(), election.leaderServiceAddress());
    }
  }

  /** The address is reserved for documentation, so that no machine can bind it. */
  @Test
  @DisplayName("Without TLS, an address beyond loopback needs election.trusted-network")
  void trustedNetwork() {
    String file = "election.members=a=192.0.2.1:7400\n";
    assertRefused(file, "trusted-network is off");
    Exception failure =
        assertThrows(
            RuntimeException.class, () -> run(file + "election.trusted-network=true", "").close());
    assertInstanceOf(BindException.class, NestedExceptionUtils.getMostSpecificCause(failure));
  }

  @ParameterizedTest
  @ValueSource(strings = {"CERT", "KEY", "CA"})
  @DisplayName("A key in Base64 in place of a TLS file is refused, and no exception shows it")
  void encodedKey(String setting) {
    String key = "LS0tLS1CRUdJTiBQUklWQVRFIEtFWS0tLS0tCk1JR0hBZ0VBTUJNR0J5cUdTTTQ5";
    variables.put("ELECTION_TLS_CERT", "cluster.pem");
    variables.put("ELECTION_TLS_" + setting, key);

    Exception refusal = assertThrows(RuntimeException.class, () -> run(list(3), "").close());

    String messages =
        Stream.<Throwable>iterate(refusal, Objects::nonNull, Throwable::getCause)
            .toList()
            .toString();
    assertTrue(messages.contains("not its content") && !messages.contains(key), messages);
  }

  /** Serves an address without a port, and reaches nobody. */
  record Route(String name, List<String> served) implements ByteTransport {
    @Override
    public byte[] call(String address, byte[] request, Duration timeout) {
      return null;
    }

    @Override
    public AutoCloseable serve(String address, Handler handler) {
      served.add(address);
      return () -> {};
    }
  }

  private void addBeans(Route... routes) {
    change =
        application ->
            application.addInitializers(context ->
                Stream.of(routes)
                    .forEach(
                        route -> context.getBeanFactory().registerSingleton(route.name(), route)));
  }

  @Test
  @DisplayName(
      "The starter uses the application's transport bean, and election.transport selects among"
          + " several transport beans")
  void transportBean() throws IOException {
    Route first = new Route("first", new ArrayList<>());
    Route second = new Route("second", new ArrayList<>());
    addBeans(first);
    run(alone(), "").close();
    addBeans(first, second);
    variables.put("ELECTION_STATE", folder.resolve("other").toString());
    run("election.members=a=a.subject\nelection.minimum-founders=1\nelection.transport=second", "")
        .close();

    assertEquals(1, first.served().size());
    assertEquals(List.of("a.subject"), second.served());
    assertRefused(alone(), "[first, second]");
  }

  @Test
  @DisplayName(
      "The application fails to start if the name of an election property or environment variable"
          + " is misspelt")
  void misspelt() {
    assertRefused(alone() + "election.task-grase=20s", "election.task-grase");
    variables.put("ELECTION_TLS_CRT", "a.pem");
    assertRefused(alone(), "ELECTION_TLS_CRT");
  }

  @Test
  @DisplayName(
      "The starter ignores the environment variables that Kubernetes defines for a Service named"
          + " 'election'")
  void variablesOfAService() throws IOException {
    variables.put("ELECTION_SERVICE_HOST", "127.0.0.1");
    variables.put("ELECTION_PORT", "tcp://127.0.0.1:7400");
    variables.put("ELECTION_PORT_7400_TCP_PROTO", "tcp");
    try (ConfigurableApplicationContext application = run(alone(), "")) {
      assertTrue(application.getBean(Election.class).isEligible());
    }
  }

  @Test
  @DisplayName(
      "A member configured with eligible=false stays ineligible after the Spring application"
          + " becomes ready")
  void ineligible() throws IOException {
    variables.put("ELECTION_ELIGIBLE", "false");
    try (ConfigurableApplicationContext application = run(alone(), "")) {
      assertFalse(application.getBean(Election.class).isEligible());
    }
  }

  @Test
  @DisplayName(
      "An environment variable overrides a property even if the variable and the property use"
          + " different aliases for the setting")
  void variableOverridesAnotherName() throws IOException {
    try (ConfigurableApplicationContext application =
        run(
            alone() + "election.state-directory=" + folder.resolve("other").toUri().getPath(),
            "")) {
      assertEquals(1, size(application));
    }
    assertTrue(Files.exists(folder.resolve("state")));
    assertFalse(Files.exists(folder.resolve("other")));
  }

  @Test
  @DisplayName(
      "An application without election settings fails to start, and the error suggests"
          + " election.replicas, but not election.standalone, because this may be a deployment")
  void withoutSettings() {
    variables.clear();
    Exception refusal = assertThrows(RuntimeException.class, () -> run("", "").close());
    String action = new SettingsFailureAnalyzer().analyze(refusal).getAction();
    assertTrue(action.contains("election.replicas") && !action.contains("standalone"), action);
  }

  @Test
  @DisplayName(
      "With election.standalone=true, each application becomes a leader once it is ready, and does"
          + " not open the election port")
  void standalone() throws IOException {
    sources.set(0, JobApplication.Complete.class);
    String file = list(3) + "election.standalone=true";
    int port = Integer.parseInt(members.getFirst().replaceFirst(".*:", ""));
    try (ConfigurableApplicationContext first = run(file, "");
        ConfigurableApplicationContext second = run(file, "");
        ServerSocket unused = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertTrue(first.getBean(Election.class).isLeader());
      assertTrue(second.getBean(Election.class).isLeader());
      assertTrue(unused.isBound());
      for (HealthIndicator check : first.getBeansOfType(HealthIndicator.class).values()) {
        assertEquals(Status.UP, check.health().getStatus());
        assertEquals("standalone", check.health().getDetails().get("leader"));
      }
    }
  }

  @Test
  @DisplayName("A standalone member retries a failed task, and leads again after resigning")
  void standaloneRecovers() throws Exception {
    try (ConfigurableApplicationContext application = run("election.standalone=true", "")) {
      Election election = application.getBean(Election.class);
      election.whileLeader(
          leadership -> {
            throw new IOException("expected by the test");
          },
          OnFailure.retry());
      Await.until("the task has run again", () -> election.tasks().failures() > 1);

      election.resign(Duration.ZERO);
      Await.until("it leads again", election::isLeader);
    }
  }

  @Test
  @DisplayName(
      "Setting election.standalone to 'false' or an empty value disables it, and an invalid value"
          + " such as 'maybe' is rejected")
  void notStandalone() throws IOException {
    for (String value : List.of("false", "")) {
      String file = list(3) + "election.standalone=true";
      try (ConfigurableApplicationContext application = run(file, "election.standalone=" + value)) {
        assertEquals(3, size(application));
      }
    }
    assertRefused("election.standalone=maybe", "standalone is 'maybe'");
  }

  @Test
  @DisplayName(
      "election.standalone in the base properties file is rejected if a profile or an environment"
          + " variable configures peers")
  void forgottenStandalone() {
    assertThrows(RuntimeException.class, () -> run("election.standalone=true", list(3)).close());
    variables.put("ELECTION_REPLICAS", "127.0.0.1:1,127.0.0.1:2");
    assertRefused("election.standalone=true", "sets election.replicas");
  }

  @Test
  @DisplayName(
      "On Kubernetes, election.standalone=true is rejected if peers are also configured, unless it"
          + " is set in a test's properties")
  void standaloneOnKubernetes() throws IOException {
    variables.put("KUBERNETES_SERVICE_HOST", "127.0.0.1");
    variables.put("KUBERNETES_SERVICE_PORT", "1");
    try (ConfigurableApplicationContext application = run(list(3), "election.standalone=true")) {
      assertTrue(application.getBean(Election.class).isLeader());
    }
    assertRefused(list(3) + "election.standalone=true", "true on Kubernetes");
    variables.put("ELECTION_STANDALONE", "true");
    assertRefused(
        "election.replicas=kubernetes:app=a:7400\nelection.group=${UNSET}", "true on Kubernetes");
    try (ConfigurableApplicationContext application = run("", "")) {
      assertTrue(application.getBean(Election.class).isLeader());
    }
    variables.put("ELECTION_REPLICAS", "kubernetes:app=a:7400");
    assertRefused("", "true on Kubernetes, although election.replicas is set");
  }

  @Test
  @DisplayName(
      "With election.enabled=false, the starter ignores the other settings, and the application"
          + " is healthy but never leads")
  void disabled() throws IOException {
    variables.put("ELECTION_ENABLED", "false");
    String file = alone() + "election.standalone=true\nelection.group=${UNSET}";
    try (ConfigurableApplicationContext application = run(file, "")) {
      Election election = application.getBean(Election.class);
      assertFalse(election.isEligible());
      election.eligible(true);
      assertFalse(election.isLeader());
      assertFalse(Files.exists(folder.resolve("state")));
      assertEquals(
          List.of(Status.UP, Status.UP),
          application.getBeansOfType(HealthIndicator.class).values().stream()
              .map(check -> check.health().getStatus())
              .toList());
    }
    variables.put("ELECTION_ENABLED", "true");
    try (ConfigurableApplicationContext application = run(list(3), "")) {
      assertEquals(3, size(application));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"MY_APP", "MYAPP"})
  @DisplayName(
      "Environment variables with the prefix from setEnvironmentPrefix() override unprefixed"
          + " variables and properties files")
  void environmentPrefix(String prefix) throws IOException {
    change = application -> application.setEnvironmentPrefix("my-app");
    variables.put("ELECTION_ELIGIBLE", "true");
    variables.put(prefix + "_ELECTION_ELIGIBLE", "false");
    variables.put(prefix + "_ELECTION_MEMBERS", String.join(",", members.subList(0, 3)));
    try (ConfigurableApplicationContext application = run(list(5), "")) {
      assertEquals(3, size(application));
      assertFalse(application.getBean(Election.class).isEligible());
    }
    assertRefused("election.standalone=true", "sets election.member");
    variables.put(prefix + "_ELECTION_TLS_CRT", "a.pem");
    assertRefused("", "ELECTION_TLS_CRT");
  }

  @Test
  @DisplayName("The starter reads settings from a Spring property source that is not enumerable")
  void unlistedSource() throws IOException {
    Map<String, Object> values = new HashMap<>();
    addFirst(unlisted(values));
    for (int index = 0; index < 3; index++) {
      values.put("election.members[" + index + "]", members.get(index));
    }
    try (ConfigurableApplicationContext application = run(list(5), "")) {
      assertEquals(3, size(application));
    }
    assertRefused("election.standalone=true", "sets election.member");
    values.put("election.tls-cert", "missing.pem");
    values.put("election.tls-authority", "missing.pem");
    assertRefused("", "missing.pem");
    values.remove("election.members[1]");
    assertRefused("", "election.members");
  }

  /** Spring Boot 3.5 itself cannot start with this source, so no application is started. */
  @Test
  @DisplayName(
      "In a CompositePropertySource, the first source takes precedence, even if it is not"
          + " enumerable")
  void compositeSource() {
    CompositePropertySource composite = new CompositePropertySource("secrets");
    composite.addPropertySource(unlisted(Map.of("election.eligible", "false")));
    composite.addPropertySource(new MapPropertySource("base", Map.of("election.eligible", "true")));
    StandardEnvironment environment = new StandardEnvironment();
    environment.getPropertySources().addFirst(composite);
    assertFalse(new ElectionEnvironment(environment).isEligible());
  }

  private static PropertySource<?> unlisted(Map<String, Object> values) {
    return new PropertySource<Object>("store") {
      @Override
      public Object getProperty(String key) {
        return values.get(key);
      }
    };
  }

  @Test
  @DisplayName(
      "The starter accepts property values that are lists, booleans or durations instead of"
          + " strings")
  void objects() throws IOException {
    addFirst(
        new MapPropertySource(
            "objects",
            Map.of(
                "election.members", members.subList(0, 3),
                "election.eligible", false,
                "election.task-grace", Duration.ofSeconds(3))));
    try (ConfigurableApplicationContext application = run("", "")) {
      assertEquals(3, size(application));
      assertFalse(application.getBean(Election.class).isEligible());
    }
  }

  private void addFirst(PropertySource<?> source) {
    change =
        application ->
            application.addInitializers(
                context -> context.getEnvironment().getPropertySources().addFirst(source));
  }

  @Test
  @DisplayName(
      "The starter ignores overridden keys and keys with a similar prefix, even if their"
          + " placeholders cannot be resolved")
  void foreignKeys() throws IOException {
    variables.put("ELECTION2_MEMBERS", "other");
    variables.put("OTHER_ELECTION_MEMBERS", "other");
    variables.put("ELECTION2_STANDALONE", "true");
    String file = list(3) + "elections.mail=${unset}\nelection.state-directory=${unset}";
    try (ConfigurableApplicationContext application = run(file, "")) {
      assertEquals(3, size(application));
    }
  }

  @Test
  @DisplayName(
      "The starter reads the first key of a properties file that begins with a byte-order mark")
  void byteOrderMark() throws IOException {
    try (ConfigurableApplicationContext application = run("\uFEFF" + alone(), "")) {
      assertEquals(1, size(application));
    }
  }

  @Test
  @DisplayName(
      "A member stays ineligible if ApplicationReadyEvent arrives after the application has begun"
          + " to shut down")
  void readyDuringShutdown() throws IOException {
    try (ConfigurableApplicationContext application = run("election.standalone=true", "")) {
      ElectionLifecycle lifecycle = application.getBean(ElectionLifecycle.class);
      lifecycle.onApplicationEvent(new ContextClosedEvent(application));
      lifecycle.onApplicationEvent(
          new ApplicationReadyEvent(
              new SpringApplication(), new String[0], application, Duration.ZERO));
      assertFalse(application.getBean(Election.class).isEligible());
    }
  }

  @Test
  @DisplayName(
      "If the application defines its own Election bean, the starter uses that bean unchanged")
  void ownBean() throws IOException {
    sources.set(0, JobApplication.Complete.class);
    sources.add(OwnElection.class);
    try (ConfigurableApplicationContext application = run("", "")) {
      Election election = application.getBean(Election.class);
      assertEquals("own", election.status().memberId());
      assertFalse(election.isEligible());
      assertEquals(Map.of(), application.getBeansOfType(HealthIndicator.class));
    }
  }

  static class OwnElection {

    @Bean
    Election own() {
      Election election = new ManualElection("own");
      election.eligible(false);
      return election;
    }
  }

  private void assertRefused(String file, String expected) {
    Exception refusal = assertThrows(RuntimeException.class, () -> run(file, "").close());
    String message = NestedExceptionUtils.getMostSpecificCause(refusal).getMessage();
    assertTrue(message.contains(expected), message);
  }

  private ConfigurableApplicationContext run(String base, String profile) throws IOException {
    Files.writeString(folder.resolve("application.properties"), base);
    Files.writeString(folder.resolve("application-prod.properties"), profile);
    SpringApplication application = new SpringApplication(sources.toArray(Class<?>[]::new));
    application.setWebApplicationType(WebApplicationType.NONE);
    change.accept(application);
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
        // A close that times out returns before the port is free for the next application.
        "--election.close-timeout=1m",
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
