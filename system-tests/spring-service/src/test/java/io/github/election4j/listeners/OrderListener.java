/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.listeners;

import io.github.election4j.Election;
import java.util.concurrent.CountDownLatch;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.EventListener;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.jms.config.JmsListenerEndpointRegistry;

/**
 * A JMS listener that runs on the leader only. Set {@code spring.jms.listener.auto-startup =
 * false}, and {@code election.task-grace} above the time of your slowest message. That grace period
 * also applies to scheduled jobs.
 *
 * <p>The container's {@code stop()} does not wait for its message, so each message is a job, for
 * which a hand-over waits. A refused or interrupted message is delivered again, possibly while the
 * old leader still handles it. So make its handling idempotent, check the term, and keep Spring
 * Boot's transacted session.
 *
 * <p>For Kafka, use {@code @KafkaListener}, {@code KafkaListenerEndpointRegistry} and {@code
 * spring.kafka.listener.auto-startup}, and keep automatic commits off. A hand-over can use two
 * delivery attempts, so a custom error handler must allow at least three.
 */
class OrderListener {

  final ApplicationContext context;
  private final Election election;
  private final Store store;

  OrderListener(ApplicationContext context, Election election, Store store) {
    this.context = context;
    this.election = election;
    this.store = store;
  }

  @EventListener(ApplicationStartedEvent.class)
  void listenWhileLeader() {
    election.whileLeader(leadership -> {
      try {
        container().start();
        new CountDownLatch(1).await();
      } finally {
        container().stop();
      }
    });
  }

  @JmsListener(id = "orders", destination = "orders")
  void receive(String order) throws Exception {
    if (!election.runJobIfLeader("orders", job -> store.book(order, job.term()))) {
      container().stop(() -> {}); // or the retries would run out, and drop the message
      if (election.isLeader()) { // elected just now
        container().start();
      }
      throw new IllegalStateException("Left for the leader");
    }
  }

  SmartLifecycle container() {
    return context.getBean(JmsListenerEndpointRegistry.class).getListenerContainer("orders");
  }
}
