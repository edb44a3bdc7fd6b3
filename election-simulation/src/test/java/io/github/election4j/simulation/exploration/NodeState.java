/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.simulation.exploration;

import io.github.election4j.wire.VoteRecord;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** One node at one instant, by value: its disk, and its process if one runs. Immutable. */
final class NodeState {

  private final int node;
  private final Optional<VoteRecord> durable;
  private final Life life;
  private final int hash;

  record Life(
      boolean firstStart,
      long start,
      long tasksEndingInTerm,
      Optional<VoteRecord> writing,
      Set<Long> owed) {

    static final Life NONE = new Life(false, 0, 0, Optional.empty(), Set.of());
  }

  private final int[] image;

  /** Takes the numbers of the values in the machine's fields; none if no process runs. */
  NodeState(int node, Optional<VoteRecord> durable, Life life, int[] image) {
    this.node = node;
    this.durable = durable;
    this.life = life;
    this.image = image.clone();
    this.hash =
        31 * (31 * (31 * node + durable.hashCode()) + life.hashCode()) + Arrays.hashCode(image);
  }

  static NodeState down(int node, Optional<VoteRecord> durable) {
    return new NodeState(node, durable, Life.NONE, new int[0]);
  }

  boolean isUp() {
    return image.length > 0;
  }

  int node() {
    return node;
  }

  Optional<VoteRecord> durable() {
    return durable;
  }

  Life life() {
    return life;
  }

  int image(int slot) {
    return image[slot];
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof NodeState that
        && hash == that.hash
        && node == that.node
        && life.equals(that.life)
        && Arrays.equals(image, that.image)
        && durable.equals(that.durable);
  }

  @Override
  public int hashCode() {
    return hash;
  }
}
