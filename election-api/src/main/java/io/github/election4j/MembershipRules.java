/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import io.github.election4j.ConfigurationException.Fault;
import io.github.election4j.internal.settings.SettingPart;
import io.github.election4j.wire.PlainText;
import io.github.election4j.wire.WireLimits;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Validates lists of members. A list is valid if it meets all of these rules:
 *
 * <ul>
 *   <li>Each id has 1 to 128 of the characters {@code A-Z a-z 0-9 . _ : -}, and begins with a
 *       letter or a digit.
 *   <li>Each address has 1 to 512 bytes in UTF-8, is not blank, and contains no control characters,
 *       nor other unprintable characters such as a zero-width space.
 *   <li>Each priority is 0 to 1,000,000.
 *   <li>No two members have the same id or the same address.
 *   <li>There are at most 255 members.
 *   <li>At least one voter has a priority above 0.
 *   <li>There are at least as many voters as the minimum quorum.
 * </ul>
 *
 * <p>These rules apply to the initial members, to membership changes at run time, and to recovery,
 * which assumes a minimum quorum of 1. A transport can add rules, such as a format for addresses.
 * The checks of the rules above never block.
 *
 * <p>No argument may be null; a null argument causes a {@link NullPointerException} with the name
 * of the parameter.
 *
 * @since 0.1
 */
public final class MembershipRules {

  private final Faults faults = new Faults();
  private final Function<String, Optional<String>> addressFault;

  private MembershipRules(Function<String, Optional<String>> addressFault) {
    this.addressFault = requireNonNull(addressFault, "addressFault");
  }

  /**
   * Returns the errors in a list of members, without checking the format of their addresses.
   *
   * @param members all members of a cluster, in any order
   * @param minimumQuorum the smallest number of voters that may elect a leader
   * @return an unmodifiable list, empty if the members are valid
   */
  public static List<Fault> faults(Collection<Member> members, int minimumQuorum) {
    return faults(members, minimumQuorum, anyAddress -> Optional.empty());
  }

  /**
   * Returns the errors in a list of members, including errors in the members' addresses.
   *
   * @param members all members of a cluster, in any order
   * @param minimumQuorum the smallest number of voters that may elect a leader
   * @param addressFault validates an address, like {@link
   *     io.github.election4j.spi.TransportProvider#addressFault}
   * @return an unmodifiable list, empty if the members are valid
   */
  public static List<Fault> faults(
      Collection<Member> members,
      int minimumQuorum,
      Function<String, Optional<String>> addressFault) {
    requireNonNull(members, "members");
    MembershipRules rules = new MembershipRules(addressFault);
    members.forEach(rules::checkMember);
    rules.checkRepetitions(members);
    rules.checkNumbers(members, minimumQuorum);
    return rules.faults.all();
  }

  /** Validates a single member, and returns all errors. */
  static List<Fault> faults(Member member, Function<String, Optional<String>> addressFault) {
    MembershipRules rules = new MembershipRules(addressFault);
    rules.checkMember(member);
    return rules.faults.all();
  }

  private void checkMember(Member member) {
    if (!WireLimits.isName(member.id())) {
      faults.add(SettingPart.MEMBER_ID.subject(), member.id(), WireLimits.NAME_RULE);
    }
    String address = member.address();
    // getBytes silently replaces unencodable characters with '?', so canEncode is needed as well.
    int bytes = address.getBytes(StandardCharsets.UTF_8).length;
    if (bytes == 0
        || bytes > WireLimits.MAX_ADDRESS_BYTES
        || !StandardCharsets.UTF_8.newEncoder().canEncode(address)) {
      faults.add(
          addressOf(member),
          address,
          "expected 1 to " + WireLimits.MAX_ADDRESS_BYTES + " bytes of UTF-8");
    } else if (address.isBlank()) {
      faults.add(addressOf(member), address, "expected an address that is not blank");
    } else if (!PlainText.line(address).equals(address)) {
      faults.add(addressOf(member), PlainText.line(address), "expected no control characters");
    } else {
      addressFault.apply(address).ifPresent(rule -> faults.add(addressOf(member), address, rule));
    }
    if (member.priority() < 0 || member.priority() > WireLimits.MAX_PRIORITY) {
      faults.add(
          SettingPart.MEMBER_PRIORITY.subject(member.id()),
          member.priority(),
          "expected 0 (a witness, which votes and never leads) to " + WireLimits.MAX_PRIORITY);
    }
  }

  private void checkRepetitions(Collection<Member> members) {
    Set<String> ids = new HashSet<>();
    Map<String, String> idsByAddress = new HashMap<>();
    for (Member member : members) {
      if (!ids.add(member.id())) {
        faults.add(SettingPart.MEMBER_ID.subject(), member.id(), "expected each id only once");
        continue;
      }
      Optional<String> other =
          Optional.ofNullable(idsByAddress.putIfAbsent(member.address(), member.id()));
      other.ifPresent(id ->
          faults.add(
              addressOf(member),
              member.address(),
              "expected an address that member '%s' does not use".formatted(id)));
    }
  }

  private void checkNumbers(Collection<Member> members, int minimumQuorum) {
    if (members.size() > WireLimits.MAX_MEMBERS) {
      faults.add(
          SettingPart.MEMBER_COUNT.subject(),
          members.size(),
          "expected at most " + WireLimits.MAX_MEMBERS);
    }
    long voters = members.stream().filter(Member::voter).count();
    if (members.stream().noneMatch(member -> member.voter() && member.priority() > 0)) {
      faults.add(
          "members",
          members.stream().map(Member::id).toList(),
          "expected at least one voter with a priority above 0, or no member can lead");
    } else if (voters < minimumQuorum) {
      faults.add(
          "minimumQuorum",
          minimumQuorum,
          "expected at most the number of voters (%d)".formatted(voters));
    }
  }

  private static String addressOf(Member member) {
    return SettingPart.MEMBER_ADDRESS.subject(member.id());
  }
}
