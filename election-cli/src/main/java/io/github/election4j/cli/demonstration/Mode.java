/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.demonstration;

import io.github.election4j.cli.cluster.LocalCluster;

/** How the members of a demo cluster detect that their leader has died. */
enum Mode {
  DEFAULT(
      LocalCluster.GROUP,
      "Default failover",
      "The new leader waits until the old lease has expired. The default lease is one second,"
          + " so that a short pause of the leader does not interrupt its work."),

  /**
   * Treats a refused connection as proof that the leader has died. This mode is safe in the demo,
   * because only the kernel can refuse a loopback connection, and the members do not run a leader
   * program.
   */
  FAST(
      "fast",
      "Fast failover (--refused-means-dead)",
      "A refused connection counts as proof that the leader is dead. That is true on loopback, but"
          + " not behind a proxy, NAT or a firewall that rejects.");

  /**
   * The group name. Each mode uses its own group, so that the terms of different modes are drawn
   * separately.
   */
  final String group;

  final String title;
  final String explanation;

  Mode(String group, String title, String explanation) {
    this.group = group;
    this.title = title;
    this.explanation = explanation;
  }
}
