/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.bytes;

import static io.github.election4j.core.testkit.Nanos.MILLISECOND;

import io.github.election4j.ElectionSettings;
import io.github.election4j.Member;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.Input;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts the hosts of a cluster without a list, and gives them the results of its service
 * discovery. The hosts beyond the founders start after the bootstrap, and come first in each
 * result.
 */
final class Lookups {

  private final RunContext run;
  private final List<Host> hosts;
  private final Operator operator;

  /** The hosts that were started, the latest first. */
  private final List<Host> listed = new ArrayList<>();

  Lookups(RunContext run, List<Host> hosts, Operator operator) {
    this.run = run;
    this.hosts = hosts;
    this.operator = operator;
  }

  void start() {
    hosts.subList(0, run.plan().founders()).forEach(this::boot);
    lookUp();
  }

  private void boot(Host host) {
    listed.addFirst(host);
    host.boot(List.of());
  }

  private void lookUp() {
    run.timeline().after(200 * MILLISECOND, this::lookUp);
    if (operator.hasBootstrapped() && listed.size() < hosts.size() && run.dice().oneIn(2)) {
      boot(hosts.get(listed.size()));
    }
    List<Member> found = listed.stream().map(Host::self).toList();
    int count = run.plan().founders();
    Input result =
        new Input.FoundersDiscovered(found.subList(0, count), found.subList(count, found.size()));
    for (ElectionSettings election : run.plan().elections()) {
      listed.stream()
          .flatMap(host -> host.member(election.group()).stream())
          .filter(member -> Configurations.allowsDiscovery(member.view().cluster().configuration()))
          .forEach(member -> member.command(result));
    }
  }
}
