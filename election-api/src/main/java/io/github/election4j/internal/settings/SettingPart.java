/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.internal.settings;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The subjects of faults that are only a part of a setting, each with the key of that setting. Any
 * other subject is a name in {@link Settings}. The released record {@code Fault} cannot hold such a
 * constant, so rules take the subject from here, and {@link #named} finds the constant again.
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

  /** Formats the subject and the user's name of the key. */
  private final String phrase;

  SettingPart(String key, String subject, String phrase) {
    this.key = key;
    this.subject = subject;
    this.phrase = phrase;
  }

  /** The part that has made a subject, also after {@link #describe} has added its key. */
  public static Optional<SettingPart> named(String subject) {
    return Stream.of(values())
        .filter(
            part ->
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

  /** Names a subject of this part for a user who knows its key as {@code name}. */
  public String describe(String ofFault, String name) {
    return phrase.formatted(ofFault, name);
  }
}
