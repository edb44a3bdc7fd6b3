/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.judge;

import java.io.File;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The options of a run, from system properties.
 *
 * @param libraries {@code judge.library}: the members' library as a class path; by default the one
 *     of this JVM. Several, separated by commas, are given to the hosts in turn
 * @param episode {@code judge.episode}: only episodes of this kind; by default all
 * @param elections {@code judge.elections}: elections per process; by default 1 or 50 by the seed
 * @param keepGoing {@code judge.keepGoing}: go on after a failed round, to count the failures
 */
record Options(
    List<String> libraries, Optional<Episode> episode, OptionalInt elections, boolean keepGoing) {

  static Options fromSystemProperties() {
    String library = System.getProperty("judge.library");
    Integer elections = Integer.getInteger("judge.elections");
    return new Options(
        library == null
            ? List.of(System.getProperty("java.class.path"))
            : List.of(library.split(",")),
        Optional.ofNullable(System.getProperty("judge.episode"))
            .map(name -> Episode.valueOf(name.toUpperCase(Locale.ROOT))),
        elections == null ? OptionalInt.empty() : OptionalInt.of(elections),
        Boolean.getBoolean("judge.keepGoing"));
  }

  Options withElections(int count) {
    return new Options(libraries, episode, OptionalInt.of(count), keepGoing);
  }

  /** The class path of a member on {@code host}: its library, then the judge's classes. */
  String classPath(int host) {
    return libraries.get(host % libraries.size()) + File.pathSeparator + location(MemberMain.class);
  }

  /** The options that a seed needs to give the same round again. */
  String format() {
    return episode.map(kind -> " -Djudge.episode=" + kind).orElse("")
        + (elections.isPresent() ? " -Djudge.elections=" + elections.getAsInt() : "");
  }

  private static String location(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()))
        .toString();
  }
}
