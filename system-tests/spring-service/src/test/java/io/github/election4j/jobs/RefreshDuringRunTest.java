/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.spring.LeaderScheduled;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.aop.framework.autoproxy.BeanNameAutoProxyCreator;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.MapPropertySource;
import org.springframework.scheduling.config.ScheduledTaskHolder;

@DisplayName("Jobs during a refresh of the configuration")
@Timeout(120)
class RefreshDuringRunTest {
  @EnableAutoConfiguration
  static class Service {
    @Bean
    Semaphore refreshes() {
      return new Semaphore(0);
    }
  }

  public static class Reloader {
    @Autowired ObjectProvider<ContextRefresher> refresher;
    @Autowired Semaphore refreshes;

    @LeaderScheduled(fixedDelay = 1)
    public void reload() {
      if (refreshes.availablePermits() < 3) {
        refresher.getObject().refresh();
        refreshes.release();
      }
    }
  }

  @RefreshScope
  public static class Scoped extends Reloader {}

  @ConfigurationProperties("bound")
  public static class Bound extends Reloader {}

  @ConfigurationProperties("proxied")
  public static class Proxied extends Reloader {}

  @ConfigurationProperties("report")
  public static class BoundReport {
    @LeaderScheduled(cron = "${cron:@yearly}")
    public void write() {}
  }

  public static class ReportProxied extends BoundReport {}

  static class Proxies {
    @Bean
    static BeanNameAutoProxyCreator proxyCreator() {
      BeanNameAutoProxyCreator creator = new BeanNameAutoProxyCreator();
      creator.setBeanNames("*Proxied");
      creator.setProxyTargetClass(true);
      return creator;
    }
  }

  private static ConfigurableApplicationContext start(Class<?> bean) {
    return new SpringApplicationBuilder(Service.class, Proxies.class, bean)
        .web(WebApplicationType.NONE)
        .run(
            "--election.standalone=true",
            "--spring.main.banner-mode=off",
            "--logging.level.root=off");
  }

  @ParameterizedTest
  @ValueSource(classes = {Scoped.class, Bound.class, Proxied.class})
  @DisplayName(
      "A job that triggers a Spring configuration refresh during its own run neither blocks nor"
          + " fails")
  void continues(Class<?> bean) throws InterruptedException {
    try (ConfigurableApplicationContext service = start(bean)) {
      assertEquals(bean != Bound.class, AopUtils.isAopProxy(service.getBean(bean)));
      service.getBean(Semaphore.class).acquire(3);

      Election election = service.getBean(Election.class);
      assertEquals(1, election.jobs().size());
      assertEquals(Optional.empty(), election.tasks().lastFailure());
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {BoundReport.class, ReportProxied.class})
  @DisplayName("The job of a @ConfigurationProperties bean follows a change of the environment")
  void followsEnvironment(Class<?> bean) {
    try (ConfigurableApplicationContext service = start(bean)) {
      assertEquals(bean == ReportProxied.class, AopUtils.isAopProxy(service.getBean(bean)));
      service
          .getEnvironment()
          .getPropertySources()
          .addFirst(new MapPropertySource("changed", Map.of("cron", "-")));
      assertEquals(1, countTasks(service));

      service.publishEvent(new EnvironmentChangeEvent(service, Set.of("cron")));
      assertEquals(0, countTasks(service));
    }
  }

  private static int countTasks(ConfigurableApplicationContext service) {
    return service.getBeanProvider(ScheduledTaskHolder.class).stream()
        .mapToInt(holder -> holder.getScheduledTasks().size())
        .sum();
  }
}
