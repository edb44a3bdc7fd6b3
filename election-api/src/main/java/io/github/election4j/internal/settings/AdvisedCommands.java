/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import io.github.election4j.Member;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PlainText;
import java.util.List;

/**
 * Builds the {@code election members} commands that messages of the library and of the command
 * advise. An operator copies such a command, and an omitted option can do harm without an error:
 * without {@code --priority}, {@code members add} lets a witness lead, and without {@code --group}
 * it changes the group {@code default}.
 */
public record AdvisedCommands(String group) {

  /**
   * The commands for a line that stands for several groups. Such a line may stand only for groups
   * whose texts with these commands are equal, or the command would give them another group's role.
   * No group has an empty name.
   */
  public static final AdvisedCommands MANY_GROUPS = new AdvisedCommands("");

  /**
   * The leader can change before the operator runs a command, so the operator fills in the leader.
   */
  private static final String LEADER = " --member LEADER=HOST:PORT";

  /**
   * Returns one group's {@code text} for a line that stands for several groups. A command in the
   * text would repair only one of the groups, so the text ends before the clause of its first
   * command, and refers to the report of all groups. The text must state its problem, and any
   * remedy that the report lacks, in an earlier clause. A text without a command is unchanged.
   */
  public static String withoutCommands(String text) {
    int command = text.indexOf(LEADER);
    int clause = Math.max(text.lastIndexOf(". ", command), text.lastIndexOf("; ", command));
    String pointer = "; for advice on all groups, see election status --all --groups FILE";
    return clause < 0 ? text : text.substring(0, clause) + pointer;
  }

  /** Returns the command that adds {@code member}, or gives an existing member that role. */
  public String add(Member member) {
    return members("add " + entry(member) + role(member));
  }

  /** Returns the command that makes {@code member} a voter, and keeps its priority. */
  public String addVoter(ConfigurationMember member) {
    return add(stored(Member.of(member.id(), member.address()).withPriority(member.priority())));
  }

  /**
   * Returns the advice to add a new member. The advice says what the member becomes, because the
   * options of a joining member need not show the role that the operator intends.
   */
  public String adviceToAdd(Member member) {
    return "To add it (as a voter with priority 1, unless the command has --priority or --observer), run on the leader's machine: %s"
        .formatted(add(member));
  }

  /**
   * Returns a member of a configuration as a command should name it. For many groups, a priority
   * above 0 is left out, because it is normally the member's rank in one group.
   */
  public Member stored(Member member) {
    return group.isEmpty() ? member.withPriority(Math.min(member.priority(), 1)) : member;
  }

  public String replace(Member member) {
    return members("replace " + member.id() + " " + entry(member) + role(stored(member)));
  }

  public String move(Member member) {
    return members("move " + entry(member));
  }

  public String set(List<Member> wanted) {
    return members("set " + String.join(" ", wanted.stream().map(this::entry).toList()));
  }

  private String members(String words) {
    String command = "election members " + words + groupOption() + LEADER;
    return group.isEmpty()
        ? command + " (list only the affected groups in FILE; their priorities are spread again)"
        : command;
  }

  public String groupOption() {
    return group.isEmpty() ? " --groups FILE" : group.equals("default") ? "" : " --group " + group;
  }

  private static String role(Member member) {
    return (member.priority() == Member.DEFAULT_PRIORITY ? "" : " --priority " + member.priority())
        + (member.voter() ? "" : " --observer");
  }

  /**
   * Quoted, because a shell takes the brackets of an IPv6 address for a pattern. The address is
   * empty if the members hide it from this machine.
   */
  private String entry(Member member) {
    String address = member.address().isEmpty() ? "HOST:PORT" : member.address();
    return PlainText.argument(member.id() + "=" + address);
  }
}
