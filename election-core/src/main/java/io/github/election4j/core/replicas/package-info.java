/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * Decides when a replica bootstraps, joins or leaves a cluster, and whom its leader admits (design,
 * section 8). Pure, like {@code core.machine}: no thread, clock, lock, I/O or random source. The
 * package adds no rule for votes or leases.
 *
 * <p>Begin with {@link io.github.election4j.core.replicas.ReplicaPolicy}, which takes all inputs,
 * and with the table of transitions in {@code Phase}. Each sub-package uses only those above it:
 *
 * <ul>
 *   <li>{@code facts}: what the list and the other processes have said, and all {@code Times}.
 *   <li>{@code discovery}: what those facts prove. {@code ListRules} judges whether a process is
 *       ours, foreign or unknown, and hides the kind of list from all other rules.
 *   <li>{@code members}: the leader's choice of members and voters, as a function.
 *   <li>{@code cluster}: when to bootstrap a cluster ({@code ReplicaBootstrap}), which cluster to
 *       join ({@code OwnClusters}), and when to give one up ({@code Restarts}).
 *   <li>{@code explain}: diagnoses and all wording. No decision depends on them.
 * </ul>
 *
 * <p><b>Safety.</b> The machine keeps each cluster to one active leader. This package must keep
 * each application to one cluster, and a process out of the clusters of other applications. That
 * rests on the times in {@code facts}, on {@code ListRules}, {@code ReplicaBootstrap} and {@code
 * OwnClusters}, and on the check in {@code ReplicaPolicy.accepts}. If a list breaks its
 * assumptions, {@code Restarts} limits the damage. Any other wrong choice is a change of members or
 * a crash to the machine, and can only leave the cluster without a leader.
 *
 * <p><b>A new kind of list</b> that only returns addresses needs no rule: it is a supplier with a
 * staleness. A list that proves more needs a constant in {@code ReplicaSettings.Source}, an
 * implementation of {@code ListRules}, and its remedies in {@code ListWording}; the compiler
 * demands both. Outside this package it needs a kind of {@code ReplicaList} in the API, its cases
 * in {@code CoreElectionEngine} and {@code ReplicaLookups}, and a source in the simulation's {@code
 * ReplicaPlan}. Evidence that replicas exchange, such as a pod's UID, travels in {@code
 * ReportDetails}.
 */
package io.github.election4j.core.replicas;
