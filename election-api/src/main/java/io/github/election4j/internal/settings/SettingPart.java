/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The parts of a setting that a configuration error can refer to, such as the address of one
 * member. Each constant stores the key of the whole setting. The <em>subject</em> of an error is
 * the string in {@code Fault.setting()}. The subject identifies either a {@code SettingPart} or a
 * setting in {@link Settings}. {@code Fault.setting()} is public API and returns a string, so
 * validation code gets the subject from {@link #subject()}, and {@link #named} maps the subject
 * back to the constant.
 */
public enum SettingPart {
  MEMBER_ID("member", "member id", "%1$s in %2$s"),
  MEMBER_ADDRESS("member", "address of member", "%1$s in %2$s"),
  MEMBER_PRIORITY("member", "priority of member", "%1$s in %2$s"),
  MEMBER_COUNT("member", "number of members", "%1$s in %2$s"),
  MIN_ELECTION_TIMEOUT("election-timeout", "minElectionTimeout", "the lower %2$s"),
  MAX_ELECTION_TIMEOUT("election-timeout", "maxElectionTimeout", "the upper %2$s");

  private final String key;
  private final String subject;

  /**
   * The format string for {@link #describe}. Its arguments are the error's subject and the
   * setting's name as the user knows it, such as {@code --member}.
   */
  private final String phrase;

  SettingPart(String key, String subject, String phrase) {
    this.key = key;
    this.subject = subject;
    this.phrase = phrase;
  }

  /**
   * Returns the part that an error's subject refers to. Also accepts a subject to which {@link
   * #describe} has added the setting's key.
   */
  public static Optional<SettingPart> named(String subject) {
    return Stream.of(values())
        .filter(part ->
            subject.startsWith(part.subject)
                || subject.equals(part.describe(part.subject, part.key)))
        .findFirst();
  }

  public static boolean isPartOfMember(String subject) {
    return named(subject).filter(part -> part.key.equals(MEMBER_ID.key)).isPresent();
  }

  String key() {
    return key;
  }

  public String subject() {
    return subject;
  }

  public String subject(String memberId) {
    return subject + " '" + memberId + "'";
  }

  /**
   * Describes this part for an error message, for example "member id in --member". {@code ofFault}
   * is the subject of the error, and {@code name} is the setting's name as the user knows it.
   */
  public String describe(String ofFault, String name) {
    return phrase.formatted(ofFault, name);
  }
}
