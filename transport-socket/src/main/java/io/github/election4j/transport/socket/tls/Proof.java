/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.transport.socket.tls;

import io.github.election4j.transport.socket.frame.Hello;
import java.util.Set;

/**
 * What a certificate proves in one group.
 *
 * @param memberIds the ids that it proves, with {@link #ANY_MEMBER} if it has the wildcard name
 * @param names all names of the certificate, for messages
 */
public record Proof(Set<String> memberIds, boolean operator, String names) {

  /** Stands for every member id. No member has it, because it is no valid name. */
  static final String ANY_MEMBER = "*";

  public boolean provesMember(String memberId) {
    return memberIds.contains(ANY_MEMBER) || memberIds.contains(memberId);
  }

  /** Whether it proves a hello. A member's certificate may also connect as an operator. */
  public boolean isOf(Hello hello) {
    return hello.isOperator() ? !isEmpty() : provesMember(hello.memberId());
  }

  /** Whether it proves nothing in this group. */
  public boolean isEmpty() {
    return memberIds.isEmpty() && !operator;
  }
}
