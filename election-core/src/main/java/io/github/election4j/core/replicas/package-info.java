/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Chooses the members of a cluster of replicas, and when to bootstrap or leave one (design, section
 * 8). Pure, like {@code core.machine}: no thread, clock, lock, I/O or random source.
 *
 * <p>Safety rests on {@code ReplicaBootstrap}, {@code OwnClusters}, and the facts that they read
 * from {@code AddressBook}. Any other wrong choice is a change of members or a crash to the
 * machine, and can only cost the leader.
 */
package io.github.election4j.core.replicas;
