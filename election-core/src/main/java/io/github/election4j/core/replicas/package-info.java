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
 * <p><b>The life of a replica.</b> The runtime's {@code ReplicaDriver} runs in the executor of its
 * {@code GroupDriver}. After each lookup, inquiry or change of the view, it calls {@code
 * ReplicaPolicy.review} and executes the {@code Decision}.
 *
 * <ol>
 *   <li>{@code ReplicaLookups} reads the replica list on its own thread, and {@code Inquiries}
 *       chooses which processes to ask for a {@code Report}. {@code AddressBook} keeps the results
 *       of both. At the process that is asked, {@code ReplicaDriver.intercept} replies without a
 *       step of the machine.
 *   <li>If no report mentions a cluster, {@code ReplicaBootstrap} decides when all listed processes
 *       have been without a cluster for long enough. At the lowest address, the phase {@code
 *       Outside} then submits {@code FoundersChosen}, and a vote follows.
 *   <li>If a report mentions a cluster that {@code OwnClusters} recognizes as this application's,
 *       the replica asks that cluster's leader to admit it. At the leader, the phase {@code
 *       Leading} submits {@code MembersChosen}, with the result of {@code MemberChoice} and {@code
 *       VoterChoice}. The machine then changes the configuration by one voter at a time.
 *   <li>In both cases the replica receives a configuration. {@code ReplicaPolicy.accepts} checks
 *       the configuration against the replica's own list, and the machine's {@code ReplicaRules}
 *       check it against the replica's identity.
 *   <li>If {@code LostMajority} finds that the cluster can never elect a leader again, {@code
 *       Restarts} waits for the tasks to end. The input {@code Restarted} then gives the machine a
 *       new identity, and the search for a cluster begins again.
 * </ol>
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
 * demands both. If it has a unique id for each process, that id can take the path of a pod's UID:
 * {@code OwnPod}, {@code ListedPod} and {@code ReportDetails}, which allows no dot in it. The
 * sentences in {@code Wording} that speak of pods then need variants. No phase changes, and nothing
 * in {@code members} or {@code cluster}. Outside this package it needs a kind of {@code
 * ReplicaList} in the API, its cases in {@code CoreElectionEngine} and {@code ReplicaLookups}, and
 * a source in the simulation's {@code ReplicaPlan}.
 *
 * <p><b>Words.</b>
 *
 * <ul>
 *   <li>A replica's <em>id</em> is its address. Its <em>identity</em> is a random number that is
 *       new at each start and restart. Its <em>incarnation</em> is its wall clock at its start.
 *   <li>The <em>origin</em> is a number that all configurations of one cluster share. The
 *       <em>group</em> is the election's name, which two applications may share by mistake.
 *   <li>A replica <em>is bootstrapping</em> while its configuration is the list of founders. It
 *       <em>has a cluster</em> once a leader was elected with that list, so both can hold.
 *   <li>An <em>observer</em> is a member without a vote. A configuration is <em>staged</em> while
 *       the leader writes it.
 *   <li>A lease rests on the followers' <em>promises</em> to help no other member become active.
 *       The machine <em>stretches</em> it, and the other times, after delays.
 *   <li>A <em>fence</em> is a resource that refuses a term below the highest that it has seen.
 * </ul>
 */
package io.github.election4j.core.replicas;
