/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/** Calls to and from peers, and repeated heartbeats. Begin with {@code PeerClient}. */
package io.github.election4j.core.driver.peers;
