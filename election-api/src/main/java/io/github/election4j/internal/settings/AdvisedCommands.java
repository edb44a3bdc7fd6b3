/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import io.github.election4j.Member;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PlainText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Builds the {@code election members} commands that messages of the library and of the command
 * advise. An operator copies such a command, and an omitted option can do harm without an error:
 * without {@code --priority}, {@code members add} gives a new witness priority 1, and without
 * {@code --group} it changes the group {@code default}.
 *
 * @param group empty only for {@link #ofManyGroups}, because no group has an empty name
 * @param transport the value of {@code --transport}; empty for sockets
 */
public record AdvisedCommands(String group, Optional<String> transport) {

  /**
   * The leader can change before the operator runs a command, so the operator fills in the leader.
   */
  private static final String LEADER = " --member LEADER=HOST:PORT";

  private static final String GROUPS_OPTION = " --groups FILE";

  private static final String NOTE_FOR_MANY =
      " (list only the affected groups in FILE; their priorities are spread again, so repeat any"
          + " --priority that you chose)";

  /**
   * The syntax of one group's command. The two captures are what the command for many groups keeps,
   * which includes {@code --priority 0}. See {@link #stored}.
   */
  private static final Pattern SYNTAX =
      Pattern.compile(
          "(election members (?:add|replace|move|set) .+?)(?: --priority [1-9]\\d*)?((?:"
              + " --observer)?)(?: --group \\S+)?"
              + LEADER);

  /** Creates the commands for a group that uses sockets. */
  public AdvisedCommands(String group) {
    this(group, Optional.empty());
  }

  /**
   * Returns the commands for a line that stands for several groups. Such a line may stand only for
   * groups whose texts with these commands are equal, or the command would give them another
   * group's role.
   */
  public AdvisedCommands ofManyGroups() {
    return new AdvisedCommands("", transport);
  }

  public boolean isOfManyGroups() {
    return group.isEmpty();
  }

  /**
   * Returns the {@code text} of {@code group} for a line that stands for several groups. Only the
   * options of its commands change, and no sentence. This method is for text that arrives complete,
   * as a member's diagnosis does; other code builds its text with {@link #ofManyGroups}.
   *
   * @param alike whether the texts of all those groups have equal {@link #changesIn changes}. If
   *     not, a command for all groups would give some of them another group's role or address
   */
  public static String forManyGroups(String text, String group, boolean alike) {
    Matcher command = SYNTAX.matcher(text);
    if (!command.find()) {
      return text;
    }
    return alike
        ? command.replaceAll("$1$2" + GROUPS_OPTION + LEADER) + NOTE_FOR_MANY
        : text
            + " (this repairs only group '%s'; each group needs its own command)".formatted(group);
  }

  /**
   * Returns the commands in one group's {@code text}, without what differs from group to group. A
   * diagnosis repeats a command for each peer that has answered, so the result is a set.
   */
  public static Set<String> changesIn(String text) {
    return SYNTAX
        .matcher(text)
        .results()
        .map(found -> found.group(1) + found.group(2))
        .collect(Collectors.toUnmodifiableSet());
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
    return isOfManyGroups() ? member.withPriority(Math.min(member.priority(), 1)) : member;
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
    return "election members "
        + words
        + groupOption()
        + LEADER
        + transportOption()
        + (isOfManyGroups() ? NOTE_FOR_MANY : "");
  }

  public String groupOption() {
    return isOfManyGroups() ? GROUPS_OPTION : group.equals("default") ? "" : " --group " + group;
  }

  public String transportOption() {
    return transport.map(name -> " --transport " + PlainText.argument(name)).orElse("");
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
