/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import io.github.election4j.Election;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanDefinitionCustomizer;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

/** Starts a standalone application without a web server, with the beans that a test adds. */
final class JobApplication {

  /** Starts several times faster than {@link Complete}. */
  @ImportAutoConfiguration({
    ElectionAutoConfiguration.class,
    LeaderScheduledAutoConfiguration.class,
    PropertyPlaceholderAutoConfiguration.class
  })
  static class Small {}

  @ImportAutoConfiguration(TaskSchedulingAutoConfiguration.class)
  static class Scheduling extends Small {}

  @EnableAutoConfiguration
  static class Complete {}

  /**
   * The arguments for a real member that is the only voter. Its lease never ends, even in a stall,
   * so it can have short timeouts, which shorten the contact wait at its start. A rehearsal would
   * take a second of processor time.
   */
  static final List<String> SOLE_VOTER =
      List.of("--election.timing=local", "--election.rehearse=false");

  private final List<Consumer<GenericApplicationContext>> steps = new ArrayList<>();
  private Class<?> source = Small.class;

  /** The bean of that class has the name {@code jobs}. */
  JobApplication(Class<?> jobs, BeanDefinitionCustomizer... customizers) {
    with(context -> context.registerBean("jobs", jobs, customizers));
  }

  JobApplication with(Consumer<GenericApplicationContext> step) {
    steps.add(step);
    return this;
  }

  /** Adds Boot's scheduler and its builder, and nothing else of {@link #complete}. */
  JobApplication withSchedulingOfBoot() {
    source = Scheduling.class;
    return this;
  }

  JobApplication complete() {
    source = Complete.class;
    return this;
  }

  /** The bean has no destroy method, so only the starter can close it. */
  JobApplication withElection(Election own) {
    return with(context -> context.getBeanFactory().registerSingleton("own", own));
  }

  /** Collects the warnings of a class. Boot resets all loggers before it runs this step. */
  JobApplication withWarnings(Class<?> source, Consumer<String> warnings) {
    return withLog(source.getName(), Level.WARNING, warnings);
  }

  JobApplication withLog(String name, Level level, Consumer<String> lines) {
    return with(context -> {
      Logger logger = Logger.getLogger(name);
      logger.setLevel(level);
      logger.setFilter(line -> {
        lines.accept(line.getMessage());
        return false;
      });
      // The JDK refers to loggers weakly.
      context.getBeanFactory().registerSingleton("logger", logger);
    });
  }

  ConfigurableApplicationContext run(String... arguments) {
    SpringApplication application = new SpringApplication(source);
    application.setWebApplicationType(WebApplicationType.NONE);
    application.addInitializers(
        context -> steps.forEach(step -> step.accept((GenericApplicationContext) context)));
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--spring.main.banner-mode=off");
    all.add("--logging.level.root=off");
    if (all.stream().noneMatch(argument -> argument.matches("--election.(members|replicas).*"))) {
      all.add("--election.standalone=true");
    }
    return application.run(all.toArray(String[]::new));
  }

  /** An election that differs from {@code rest} in one method. */
  static Election replacing(String name, InvocationHandler replacement, Election rest) {
    return (Election)
        Proxy.newProxyInstance(
            Election.class.getClassLoader(),
            new Class<?>[] {Election.class},
            (proxy, method, arguments) ->
                method.getName().equals(name)
                    ? replacement.invoke(proxy, method, arguments)
                    : AopUtils.invokeJoinpointUsingReflection(rest, method, arguments));
  }
}
