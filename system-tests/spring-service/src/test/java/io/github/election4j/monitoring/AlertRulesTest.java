/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.monitoring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.Election;
import io.github.election4j.spring.LeaderScheduled;
import io.github.election4j.testkit.FreePorts;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

@DisplayName(
    "The Prometheus metrics of a replica that uses TLS, has a job, and cannot bootstrap its"
        + " cluster")
class AlertRulesTest {

  private static final Path MANUAL = Path.of(System.getProperty("page")).getParent().getParent();
  private static final String PASSWORD = "only-for-this-test";

  private static ConfigurableApplicationContext service;
  private static X509Certificate certificate;
  private static String scrape;

  @EnableAutoConfiguration
  static class Service {

    @LeaderScheduled(cron = "0 0 0 * * *")
    void report() {}
  }

  @BeforeAll
  @Timeout(300)
  static void scrapeReplica(@TempDir Path folder) throws Exception {
    Path store = folder.resolve("replica.p12");
    certificate = createCertificate(store);
    byte[] pin = MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded());
    InetAddress loopback = InetAddress.getByName("127.0.0.1");
    try (ServerSocket silent = new ServerSocket(0, 1, loopback)) {
      String own = FreePorts.nextAddress();
      service =
          new SpringApplicationBuilder(Service.class)
              .run(
                  "--election.replicas=" + own + ",127.0.0.1:" + silent.getLocalPort(),
                  "--election.timing=local",
                  "--election.tls-cert=" + store,
                  "--election.tls-password=" + Files.writeString(folder.resolve("word"), PASSWORD),
                  "--election.tls-pin=" + HexFormat.of().formatHex(pin),
                  "--management.endpoints.web.exposure.include=prometheus",
                  "--server.address=127.0.0.1",
                  "--server.port=0",
                  "--spring.main.banner-mode=off",
                  "--logging.level.root=off");
      Election election = service.getBean(Election.class);
      while (election.namedCounters().byName().get("replica-stalled") == 0) {
        assertFalse(Thread.interrupted(), "the replica has not stalled");
        LockSupport.parkNanos(10_000_000);
      }
      String port = service.getEnvironment().getRequiredProperty("local.server.port");
      URI endpoint = URI.create("http://127.0.0.1:" + port + "/actuator/prometheus");
      try (InputStream body = endpoint.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
        scrape = new String(body.readAllBytes(), StandardCharsets.UTF_8);
      }
    }
  }

  @AfterAll
  static void stop() {
    if (service != null) {
      service.close();
    }
  }

  @Test
  @DisplayName(
      "The Prometheus scrape contains every metric, label and label value that the alert rules"
          + " use, and the metrics have help text")
  void rules() throws IOException {
    String rules = Files.readString(MANUAL.resolve("examples/prometheus/alerts.yaml"));
    List<MatchResult> expressions = find("(?m)^ +expr: (.*)$", rules);
    assertFalse(expressions.isEmpty());
    assertEquals(find("- alert: ", rules).size(), expressions.size());
    for (MatchResult expression : expressions) {
      List<MatchResult> metrics = find("election_\\w+", expression.group(1));
      assertFalse(metrics.isEmpty(), expression::group);
      for (String metric : metrics.stream().map(MatchResult::group).toList()) {
        assertScraped("# HELP " + metric + " \\S");
        assertScraped(metric + "[{ ]");
        for (String label : labels(expression.group(1))) {
          assertScraped(metric + "\\{(.*,)?" + Pattern.quote(label));
        }
      }
    }
  }

  @Test
  @DisplayName(
      "The Prometheus scrape shows that a replica is stalled, and includes the expiry time of the"
          + " replica's certificate")
  void values() {
    assertEquals(1, value("election_replica_stalled"));
    assertEquals(1, value("election_live"));
    assertEquals(0, value("election_ready"));
    assertTrue(value("election_leader_absence_seconds") > 0);
    assertEquals(
        certificate.getNotAfter().toInstant().getEpochSecond(),
        value("election_certificate_expiry_seconds"));
  }

  @Test
  @DisplayName("The Prometheus scrape contains each risk warning that the manual lists")
  void cautions() throws IOException {
    String section = find("(?s)## Risk warnings.*?\n## ", page()).getFirst().group();
    List<MatchResult> cautions = find("(?m)^\\| `([a-z]+(?:-[a-z]+)+)` \\|", section);
    assertEquals(find("(?m)^election_caution\\{", scrape).size(), cautions.size());
    cautions.forEach(row -> assertScraped("election_caution\\{name=\"" + row.group(1) + "\""));
  }

  @Test
  @DisplayName(
      "Each of the starter's Micrometer meters has a description, and is listed in the manual")
  void described() throws IOException {
    String page = page();
    for (Meter meter : service.getBean(MeterRegistry.class).getMeters()) {
      String name = meter.getId().getName();
      if (name.startsWith("election.")) {
        assertScraped("# HELP " + name.replace('.', '_') + "(_seconds|_total)? \\S");
        assertTrue(page.contains("`" + name + "`"), name);
      }
    }
  }

  /** How each label of an expression begins in a scrape. Prometheus itself adds {@code job}. */
  private static List<String> labels(String expression) {
    List<String> labels = new ArrayList<>();
    for (MatchResult matcher : find("(\\w+)(?:=~?|![=~])\"(.*?)\"", expression)) {
      for (String value : matcher.group(2).split("\\|")) {
        labels.add(matcher.group(1) + "=\"" + value + "\"");
      }
    }
    for (MatchResult grouping : find("by \\((.*?)\\)", expression)) {
      find("\\w+", grouping.group(1)).forEach(label -> labels.add(label.group() + "="));
    }
    labels.removeIf("job="::equals);
    return labels;
  }

  private static X509Certificate createCertificate(Path store) throws Exception {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-genkeypair", "-alias", "own", "-dname", "CN=replicas"));
    command.addAll(List.of("-keyalg", "EC", "-ext", "san=uri:election://default/*"));
    command.addAll(List.of("-keystore", store.toString(), "-storepass", PASSWORD));
    Process keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, keytool.waitFor(), output);
    return (X509Certificate)
        KeyStore.getInstance(store.toFile(), PASSWORD.toCharArray()).getCertificate("own");
  }

  private static String page() throws IOException {
    return Files.readString(MANUAL.resolve("reference/metrics.md"));
  }

  private static double value(String metric) {
    return Double.parseDouble(find("(?m)^" + metric + " (\\S+)$", scrape).getFirst().group(1));
  }

  private static void assertScraped(String startOfLine) {
    assertFalse(find("(?m)^" + startOfLine, scrape).isEmpty(), () -> startOfLine + "\n" + scrape);
  }

  private static List<MatchResult> find(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().toList();
  }
}
