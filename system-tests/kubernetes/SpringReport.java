/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.examples;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.Security;
import java.time.Instant;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;

/** The application around the starter. Its job writes the marks that {@code report} does. */
@SpringBootApplication(proxyBeanMethods = false)
class SpringReport {

  private static final Path ACTIVITY = Path.of("/opt/activity");

  public static void main(String[] arguments) {
    Security.setProperty("networkaddress.cache.ttl", "1");
    Security.setProperty("networkaddress.cache.negative.ttl", "1");
    SpringApplication.run(SpringReport.class, arguments);
  }

  @Bean
  Reports reports() {
    String pod = System.getenv("HOSTNAME");
    return term -> {
      Instant now = Instant.now();
      String mark = "%d.%09d %d %s\n".formatted(now.getEpochSecond(), now.getNano(), term, pod);
      Files.writeString(ACTIVITY, mark, StandardOpenOption.APPEND);
    };
  }
}
