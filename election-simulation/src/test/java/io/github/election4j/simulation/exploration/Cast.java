/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import io.github.election4j.Member;
import io.github.election4j.core.machine.MachineSettings;
import io.github.election4j.core.machine.NodeIdentity;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.VoteRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The nodes of an exploration: a, b, c and so on. The times of {@code fixed} do not stretch.
 *
 * <p>Each identity has a number: first that of its node, and {@link #restarted} after a restart.
 *
 * @param founders the lists that replicas may propose, as numbers of identities. If there are any,
 *     the nodes start without a configuration.
 */
record Cast(
    List<Integer> priorities,
    int voters,
    MachineSettings settings,
    Set<Integer> fixed,
    boolean replicas,
    List<List<Integer>> founders) {

  private static final int FIRST_IDENTITY = 100;

  Cast(List<Integer> priorities, int voters, MachineSettings settings) {
    this(priorities, voters, settings, Set.of(), false, List.of());
  }

  Cast asReplicas() {
    return new Cast(priorities, voters, settings, fixed, true, founders);
  }

  Cast proposing(List<List<Integer>> lists) {
    return new Cast(priorities, voters, settings, fixed, true, lists);
  }

  Cast withTimes(MachineSettings newSettings, Set<Integer> newFixed) {
    return new Cast(priorities, voters, newSettings, newFixed, replicas, founders);
  }

  static Cast bootstrapped(MachineSettings settings, Integer... priorities) {
    return new Cast(List.of(priorities), priorities.length, settings);
  }

  static String id(int node) {
    return String.valueOf((char) ('a' + node));
  }

  static int index(String id) {
    return id.charAt(0) - 'a';
  }

  static long votersOf(Configuration configuration) {
    long voters = 0;
    for (String voter : configuration.voters()) {
      voters |= 1L << index(voter);
    }
    return voters;
  }

  int size() {
    return priorities.size();
  }

  MachineSettings settingsOf(int node) {
    return fixed.contains(node) ? settings.stretchingUpTo(0) : settings;
  }

  /** Whether a node may lead, and ask for longer promises than the configured one. */
  boolean stretches(int node) {
    return priorities.get(node) > 0 && settingsOf(node).maxPromiseNanos() > settings.promiseNanos();
  }

  Member member(int node) {
    return Member.of(id(node), address(node)).withPriority(priorities.get(node));
  }

  /** A new state directory each, except that a lost one is no subject here. */
  NodeIdentity identity(int node) {
    return replicas
        ? NodeIdentity.ofReplica(member(node), 0, identityOf(node))
        : new NodeIdentity(member(node), 1, identityOf(node));
  }

  /** The incarnation of a node's process. {@code start} counts the node's processes from 1. */
  long incarnation(int node, long start) {
    return 1 + (start - 1) * step(node);
  }

  /** The number of the process that has saved {@code durable}; 0 if there is no record. */
  long startOf(int node, Optional<VoteRecord> durable) {
    return durable.map(record -> 1 + (record.incarnation() - 1) / step(node)).orElse(0L);
  }

  /** All processes of a node have one secret, so each restart takes the same step. */
  private long step(int node) {
    VoteRecord empty = new VoteRecord(VoteRecord.Ballot.NONE, Configuration.NONE, 0, 0, 0);
    return identity(node).incarnationAfter(Optional.of(empty));
  }

  /** The number of a replica's identity after its restart. */
  int restarted(int node) {
    return size() + node;
  }

  long identityOf(int number) {
    return replicas ? NodeIdentity.identityOf(FIRST_IDENTITY + number) : FIRST_IDENTITY + number;
  }

  static int numberOf(long identity) {
    return (int) identity - FIRST_IDENTITY;
  }

  /** The voters with the identities of these numbers. */
  List<ConfigurationMember> votersWith(List<Integer> numbers) {
    return numbers.stream()
        .map(number -> founder(number % size()).asVoter(true).withIdentity(identityOf(number)))
        .toList();
  }

  /** Which list of {@link #founders} has the members of a configuration. */
  int listOf(Configuration configuration) {
    return founders.indexOf(
        configuration.members().stream().map(member -> numberOf(member.identity())).toList());
  }

  /** The first configuration, with the state directories that every cluster records once. */
  Configuration firstConfiguration() {
    return founders.isEmpty()
        ? new Configuration(
            ConfigurationId.FIRST, IntStream.range(0, size()).mapToObj(this::founder).toList())
        : Configuration.NONE;
  }

  private ConfigurationMember founder(int node) {
    return new ConfigurationMember(
        id(node), address(node), priorities.get(node), node < voters, identityOf(node));
  }

  private static String address(int node) {
    return id(node) + ":1";
  }
}
