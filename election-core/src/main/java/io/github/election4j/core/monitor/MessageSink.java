/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

/**
 * Takes messages for the operator. {@link io.github.election4j.core.log.MemberLog} explains topics.
 */
@FunctionalInterface
public interface MessageSink {

  void accept(String topic, String message);
}
