/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.Member;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Injects single faults into a cluster, and logs and counts each. Hosts are given by number. */
final class Faults {

  private final Cluster cluster;
  private final Network network;
  private final Summary summary;
  private final List<String> log = new ArrayList<>();

  Faults(Cluster cluster, Network network, Summary summary) {
    this.cluster = cluster;
    this.network = network;
    this.summary = summary;
  }

  void delay(int from, int to, Duration delay) {
    count("delay", "host%d -> host%d by %d ms".formatted(from, to, delay.toMillis()));
    network.link(from, to).set(Link.Mode.OPEN, delay);
  }

  void stall(int from, int to) {
    count("stall", "host%d -> host%d".formatted(from, to));
    network.link(from, to).set(Link.Mode.STALLED, Duration.ZERO);
  }

  void drop(int one, int other) {
    count("drop", "host%d <-> host%d".formatted(one, other));
    setBothLinks(one, other, Link.Mode.DROPPING);
  }

  void reset(int one, int other) {
    count("reset", "host%d <-> host%d".formatted(one, other));
    network.resetConnections(one, other);
  }

  void restore(int one, int other) {
    note("restore host%d <-> host%d".formatted(one, other));
    setBothLinks(one, other, Link.Mode.OPEN);
  }

  private void setBothLinks(int one, int other, Link.Mode mode) {
    network.link(one, other).set(mode, Duration.ZERO);
    network.link(other, one).set(mode, Duration.ZERO);
  }

  void kill(int host) throws IOException {
    count("kill", cluster.id(host));
    cluster.kill(host);
  }

  void shutDown(int host) throws IOException {
    count("close", cluster.id(host));
    cluster.shutDown(host);
  }

  void restart(int host) throws IOException {
    note("start " + cluster.id(host));
    cluster.start(host);
  }

  void pause(int host) throws IOException {
    if (cluster.jvm(host).isPresent()) {
      count("pause", cluster.id(host));
      cluster.jvm(host).get().pause();
    }
  }

  void resume(int host) throws IOException {
    if (cluster.jvm(host).isPresent()) {
      note("resume " + cluster.id(host));
      cluster.jvm(host).get().resume();
    }
  }

  void resign(int host) {
    count("resign", cluster.id(host));
    cluster.jvm(host).ifPresent(jvm -> jvm.send("resign"));
  }

  /** Instructs all other members to hand their groups over to the member on {@code host}. */
  void transferTo(int host) {
    count("transfer", "to " + cluster.id(host));
    cluster.jvms().stream()
        .filter(jvm -> !cluster.jvm(host).equals(Optional.of(jvm)))
        .forEach(jvm -> jvm.send("transfer " + cluster.id(host)));
  }

  void slowDisk(int host, Duration delay) {
    if (cluster.hasSlowDisk(host)) {
      count("slow-disk", "%s by %d ms".formatted(cluster.id(host), delay.toMillis()));
      cluster.jvm(host).ifPresent(jvm -> jvm.send("disk " + delay));
    }
  }

  /** As {@link Debugger#hold}; returns whether a thread is held. */
  boolean hold(int host, HoldPoint point, int steps, Runnable trigger, Duration timeout)
      throws InterruptedException {
    Optional<MemberJvm> jvm = cluster.jvm(host).filter(MemberJvm::isResponsive);
    if (jvm.isEmpty()) {
      return false;
    }
    Optional<String> line = jvm.get().debugger().hold(point, steps, trigger, timeout);
    line.ifPresent(at ->
        count(
            "hold", "%s, %d steps after %s, at %s".formatted(cluster.id(host), steps, point, at)));
    return line.isPresent();
  }

  void release(int host) {
    note("release " + cluster.id(host));
    cluster.jvm(host).filter(MemberJvm::isResponsive).ifPresent(jvm -> jvm.debugger().release());
  }

  /** Changes the members, and counts that as a fault of {@code kind}. */
  void changeMembers(String kind, List<String> removed, List<Member> added) {
    count(kind, "-%s +%s".formatted(removed, added));
    cluster.changeMembers(removed, added);
  }

  /** Ends all faults, and starts the members that were killed or closed. */
  void heal() throws IOException {
    note("heal");
    network.heal();
    for (MemberJvm jvm : cluster.jvms()) {
      jvm.resume();
      jvm.debugger().release();
      jvm.send("disk " + Duration.ZERO);
    }
    cluster.startAll();
  }

  private void count(String kind, String detail) {
    summary.countFault(kind);
    note(kind + " " + detail);
  }

  void note(String text) {
    log.add(Time.format(System.nanoTime()) + " " + text);
  }

  List<String> log() {
    return List.copyOf(log);
  }
}
