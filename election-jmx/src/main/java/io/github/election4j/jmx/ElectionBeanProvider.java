/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jmx;

import io.github.election4j.Election;
import io.github.election4j.spi.ElectionObserver;
import io.github.election4j.spi.ElectionObserverProvider;
import java.lang.management.ManagementFactory;
import javax.management.JMException;

/**
 * Registers an {@link ElectionMXBean} when a member starts. For {@code ServiceLoader}.
 *
 * @since 0.1
 */
public final class ElectionBeanProvider implements ElectionObserverProvider {

  /** For {@code ServiceLoader}. */
  public ElectionBeanProvider() {}

  @Override
  public ElectionObserver observe(Election election) throws JMException {
    return BeanObserver.register(
        new ElectionBean(election), ManagementFactory.getPlatformMBeanServer());
  }

  @Override
  public boolean needsOwnThread() {
    return false;
  }
}
