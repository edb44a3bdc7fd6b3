/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.listeners;

import io.github.election4j.testkit.FreePorts;
import org.apache.activemq.broker.BrokerService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jms.core.JmsTemplate;

@DisplayName("The manual's message listener example with ActiveMQ")
class JmsListenerTest extends ListenerContract {

  private final BrokerService broker = new BrokerService();
  private String address;

  @BeforeEach
  void startBroker() throws Exception {
    broker.setPersistent(false);
    broker.setUseJmx(false);
    broker.setUseShutdownHook(false);
    address = "tcp://" + FreePorts.nextAddress();
    broker.addConnector(address);
    broker.start();
  }

  @AfterEach
  void stopBroker() throws Exception {
    closeServices();
    broker.stop();
  }

  @Override
  Class<? extends OrderListener> listener() {
    return OrderListener.class;
  }

  @Override
  String[] properties() {
    return new String[] {
      "spring.activemq.broker-url=" + address, "spring.jms.listener.auto-startup=false"
    };
  }

  @Override
  void send(ConfigurableApplicationContext service, String order) {
    service.getBean(JmsTemplate.class).convertAndSend("orders", order);
  }
}
