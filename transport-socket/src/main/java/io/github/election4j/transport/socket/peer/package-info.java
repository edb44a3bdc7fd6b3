/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Keeps a member connected to its peers, and reports evidence that one has died. Each member has a
 * {@code PeerTable} with a {@code PeerConnector} and a {@code FailureDetector} per peer. The
 * members of a port share {@code Probers} and {@code NameLookups}, so that attempts do not multiply
 * with the number of elections.
 */
package io.github.election4j.transport.socket.peer;
