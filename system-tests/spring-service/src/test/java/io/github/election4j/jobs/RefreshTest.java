/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.github.election4j.spring.LeaderScheduled;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;

@DisplayName("A job in a @RefreshScope bean")
@Timeout(120)
class RefreshTest {
  private static final BlockingQueue<String> TITLES = new LinkedBlockingQueue<>();

  static class Reports {
    @Value("${title}")
    String title;

    @LeaderScheduled(fixedDelayString = "${delay}")
    public void write() {
      TITLES.add(title);
    }
  }

  @EnableAutoConfiguration
  static class Service {
    @Bean
    @RefreshScope
    Reports reports() {
      return new Reports();
    }
  }

  private static String tasksOf(ConfigurableApplicationContext service) throws IOException {
    String port = service.getEnvironment().getRequiredProperty("local.server.port");
    URI endpoint = URI.create("http://127.0.0.1:" + port + "/actuator/scheduledtasks");
    try (InputStream body = endpoint.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  @DisplayName(
      "A job in a @RefreshScope bean uses the new schedule after each refresh, and is listed by"
          + " Actuator")
  void refreshes() throws Exception {
    Map<String, Object> values = new ConcurrentHashMap<>(Map.of("title", "one", "delay", "1h"));
    try (ConfigurableApplicationContext service =
        new SpringApplicationBuilder(Service.class)
            .initializers(context ->
                context
                    .getEnvironment()
                    .getPropertySources()
                    .addFirst(new MapPropertySource("values", values)))
            .run(
                "--election.standalone=true",
                "--management.endpoints.web.exposure.include=scheduledtasks",
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--spring.main.banner-mode=off",
                "--logging.level.root=off")) {
      Runnable refresh =
          service.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class)
              ::refreshAll;
      assertEquals("one", TITLES.take());
      assertTrue(tasksOf(service).contains("Reports.write"));

      values.put("delay", "-");
      refresh.run();
      assertFalse(tasksOf(service).contains("Reports.write"));

      // No bean exists now, so this refresh destroys none.
      values.putAll(Map.of("title", "two", "delay", "2h"));
      refresh.run();
      assertEquals("two", TITLES.take());

      for (String invalid : List.of("soon", "-5")) {
        values.put("delay", invalid);
        refresh.run();
        assertTrue(tasksOf(service).contains("7200000"), invalid);
      }
    }
  }
}
