/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.listeners;

/** What the listener does with a message. */
interface Store {

  void book(String order, long term) throws InterruptedException;
}
