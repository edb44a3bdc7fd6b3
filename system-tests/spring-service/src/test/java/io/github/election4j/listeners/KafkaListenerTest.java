/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.listeners;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.github.election4j.Election;
import io.github.election4j.testkit.FreePorts;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.UUID;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.common.utils.Time;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.KafkaListenerEndpointRegistry;
import org.springframework.kafka.core.KafkaTemplate;

@DisplayName("The manual's message listener example with Kafka")
class KafkaListenerTest extends ListenerContract {

  private static final String BROKER =
      """
      process.roles=broker,controller
      node.id=1
      listeners=PLAINTEXT://%1$s,CONTROLLER://%2$s
      advertised.listeners=PLAINTEXT://%1$s
      controller.listener.names=CONTROLLER
      controller.quorum.voters=1@%2$s
      log.dirs=%3$s
      log.cleaner.enable=false
      offsets.topic.num.partitions=1
      offsets.topic.replication.factor=1
      group.initial.rebalance.delay.ms=0
      """;

  private static KafkaRaftServer broker;
  private static String address;

  private final String topic = "orders-" + UUID.randomUUID();

  /** The recipe with the two changes that the manual names for Kafka. */
  static class KafkaOrderListener extends OrderListener {

    KafkaOrderListener(ApplicationContext context, Election election, Store store) {
      super(context, election, store);
    }

    @Override
    @KafkaListener(id = "orders", topics = "${topic}", groupId = "${topic}")
    void receive(String order) throws Exception {
      super.receive(order);
    }

    @Override
    SmartLifecycle container() {
      return context.getBean(KafkaListenerEndpointRegistry.class).getListenerContainer("orders");
    }
  }

  @BeforeAll
  static void startBroker(@TempDir Path folder) throws Exception {
    address = FreePorts.nextAddress();
    String text = BROKER.formatted(address, FreePorts.nextAddress(), folder.resolve("log"));
    Path file = Files.writeString(folder.resolve("server.properties"), text);
    String[] format = {"format", "--cluster-id", "A1b2C3d4E5f6G7h8I9j0Kw", "-c", file.toString()};
    assertEquals(0, StorageTool.execute(format, new PrintStream(OutputStream.nullOutputStream())));
    Properties settings = new Properties();
    settings.load(new StringReader(text));
    broker = new KafkaRaftServer(KafkaConfig.fromProps(settings), Time.SYSTEM);
    broker.startup();
  }

  @AfterAll
  static void stopBroker() {
    broker.shutdown();
    broker.awaitShutdown();
  }

  @Override
  Class<? extends OrderListener> listener() {
    return KafkaOrderListener.class;
  }

  @Override
  String[] properties() {
    return new String[] {
      "spring.kafka.bootstrap-servers=" + address,
      "spring.kafka.listener.auto-startup=false",
      "spring.kafka.consumer.auto-offset-reset=earliest",
      // A consumer closes only when its last fetch has returned.
      "spring.kafka.consumer.fetch-max-wait=50ms",
      "topic=" + topic
    };
  }

  @Override
  void send(ConfigurableApplicationContext service, String order) {
    template(service).send(topic, order).join();
  }

  @SuppressWarnings("unchecked") // Spring Boot declares the bean with wildcards.
  private static KafkaTemplate<?, String> template(ApplicationContext service) {
    return service.getBean(KafkaTemplate.class);
  }
}
