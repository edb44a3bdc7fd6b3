/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.beans.factory.config.MethodInvokingFactoryBean;
import org.springframework.beans.factory.config.RuntimeBeanReference;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;

@DisplayName("An application with the starter and a FactoryBean")
class FactoryBeansTest {

  static class Orders {
    @Value("${orders.url}")
    String url = "default";
  }

  static class StaticFactory {
    private StaticFactory() {}

    @Bean
    static MethodInvokingFactoryBean call(Orders orders) {
      MethodInvokingFactoryBean factory = new MethodInvokingFactoryBean();
      factory.setTargetObject(orders);
      factory.setTargetMethod("toString");
      return factory;
    }
  }

  @Test
  @DisplayName("A bean that a static @Bean method of a factory needs gets its properties")
  void staticMethod() {
    assertConfigured(new JobApplication(StaticFactory.class));
  }

  @Test
  @DisplayName("A bean that a factory refers to, as in XML, gets its properties")
  void reference() {
    assertConfigured(
        new JobApplication(
            MethodInvokingFactoryBean.class,
            factory ->
                factory
                    .getPropertyValues()
                    .add("targetObject", new RuntimeBeanReference("orders"))
                    .add("targetMethod", "toString")));
  }

  private static void assertConfigured(JobApplication application) {
    application.complete().with(context -> context.registerBean("orders", Orders.class));
    try (ConfigurableApplicationContext context = application.run("--orders.url=configured")) {
      assertEquals("configured", context.getBean(Orders.class).url);
    }
  }
}
