/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jmx;

import io.github.election4j.ElectionEvent;
import io.github.election4j.spi.ElectionObserver;
import io.github.election4j.spi.Observation;
import java.time.Instant;
import java.util.regex.Pattern;
import javax.management.InstanceAlreadyExistsException;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Registers the bean of a member and sends its notifications. */
final class BeanObserver implements ElectionObserver {

  /** Characters that a value may contain only in quotes. */
  private static final Pattern SPECIAL = Pattern.compile("[,=:\"*?\\n]");

  /** More members with the same id are a fault to report. */
  private static final int MAX_INSTANCES = 1_000;

  private final ElectionBean bean;
  private final MBeanServer server;
  private final ObjectName name;

  private BeanObserver(ElectionBean bean, MBeanServer server, ObjectName name) {
    this.bean = bean;
    this.server = server;
    this.name = name;
  }

  /** Registers a bean with the first free name. */
  static BeanObserver register(ElectionBean bean, MBeanServer server) throws JMException {
    for (int instance = 1; ; instance++) {
      ObjectName name = name(bean.getGroup(), bean.getMember(), instance);
      try {
        return new BeanObserver(bean, server, server.registerMBean(bean, name).getObjectName());
      } catch (InstanceAlreadyExistsException taken) {
        if (instance == MAX_INSTANCES) {
          throw taken;
        }
      }
    }
  }

  /**
   * The name of a member's bean. Members with the same group and id differ in the instance number.
   */
  static ObjectName name(String group, String member, int instance) throws JMException {
    // As text, because collectors match the properties in this order.
    return new ObjectName(
        "io.github.election4j:type=Election,group=%s,member=%s%s"
            .formatted(
                quotedIfNeeded(group),
                quotedIfNeeded(member),
                instance > 1 ? ",instance=" + instance : ""));
  }

  private static String quotedIfNeeded(String value) {
    return SPECIAL.matcher(value).find() ? ObjectName.quote(value) : value;
  }

  @Override
  public void observe(Instant at, Observation observation) {
    if (observation instanceof Observation.Happened happened) {
      switch (happened.event()) {
        case ElectionEvent.LeadershipGained gained ->
            bean.notify(ElectionMXBean.GAINED, at, gained.term(), "became the active leader");
        case ElectionEvent.LeadershipLost lost ->
            bean.notify(ElectionMXBean.LOST, at, lost.term(), lost.reason());
        default -> {}
      }
    }
  }

  @Override
  public void close() {
    try {
      server.unregisterMBean(name);
    } catch (JMException gone) {
      throw new IllegalStateException("other code has already unregistered " + name, gone);
    }
  }

  @Override
  public String toString() {
    return name.toString();
  }
}
