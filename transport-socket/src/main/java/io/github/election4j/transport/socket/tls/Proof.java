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
 * @param anyMember whether it has the wildcard name, and so proves every member id
 * @param names all names of the certificate, for messages
 */
public record Proof(Set<String> memberIds, boolean anyMember, boolean operator, String names) {

  public boolean provesMember(String memberId) {
    return anyMember || memberIds.contains(memberId);
  }

  /** Whether it proves a hello. A member's certificate may also connect as an operator. */
  public boolean isOf(Hello hello) {
    return hello.isOperator() ? !isEmpty() : provesMember(hello.memberId());
  }

  /** Whether it proves nothing in this group. */
  public boolean isEmpty() {
    return memberIds.isEmpty() && !anyMember && !operator;
  }
}
