/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.replicas.facts;

import io.github.election4j.Member;

/**
 * A pod in an answer of the API server.
 *
 * @param member the replica at its address
 */
public record ListedPod(String uid, String name, String node, Member member) {

  public String address() {
    return member.address();
  }
}
