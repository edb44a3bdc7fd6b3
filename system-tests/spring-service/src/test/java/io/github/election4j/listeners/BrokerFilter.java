/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.listeners;

import org.springframework.boot.autoconfigure.AutoConfigurationImportFilter;
import org.springframework.boot.autoconfigure.AutoConfigurationMetadata;
import org.springframework.context.EnvironmentAware;
import org.springframework.core.env.Environment;

/**
 * Auto-configures JMS or Kafka only in an application that has the broker's address. Otherwise the
 * health checks of every test would connect to the default address.
 */
class BrokerFilter implements AutoConfigurationImportFilter, EnvironmentAware {

  private boolean hasJms;
  private boolean hasKafka;

  @Override
  public void setEnvironment(Environment environment) {
    hasJms = environment.containsProperty("spring.activemq.broker-url");
    hasKafka = environment.containsProperty("spring.kafka.bootstrap-servers");
  }

  @Override
  public boolean[] match(String[] classes, AutoConfigurationMetadata metadata) {
    boolean[] matches = new boolean[classes.length];
    for (int i = 0; i < classes.length; i++) {
      // The name is null if another filter has excluded the class.
      String name = String.valueOf(classes[i]);
      matches[i] =
          (hasJms || !name.matches(".*(Jms|ActiveMQ).*")) && (hasKafka || !name.contains("Kafka"));
    }
    return matches;
  }
}
