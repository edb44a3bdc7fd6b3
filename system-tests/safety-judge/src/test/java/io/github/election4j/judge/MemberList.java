/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import io.github.election4j.Member;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The text form of a member list in arguments and commands. */
final class MemberList {

  private MemberList() {}

  static String format(Collection<Member> members) {
    return members.stream()
        .map(each -> each.id() + "/" + each.address() + "/" + each.priority() + "/" + each.voter())
        .collect(Collectors.joining(","));
  }

  static List<Member> parse(String text) {
    return Stream.of(text.split(","))
        .map(each -> each.split("/"))
        .map(parts ->
            new Member(
                parts[0], parts[1], Integer.parseInt(parts[2]), Boolean.parseBoolean(parts[3])))
        .toList();
  }
}
