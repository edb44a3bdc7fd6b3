/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.monitor;

import static java.util.Objects.requireNonNullElse;

import io.github.election4j.Member;
import io.github.election4j.PeerStatus.Kind;
import io.github.election4j.PeerStatus.Trouble;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.replicas.facts.Silence;
import io.github.election4j.internal.settings.AdvisedCommands;
import io.github.election4j.spi.ForeignPeerException;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.Verdict;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.PortUnreachableException;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Diagnoses the trouble with a peer from the latest messages to and from it. */
public final class PeerTroubles {

  /** Bounds the walk through the causes of an exception, which may form a cycle. */
  private static final int MAX_CAUSE_DEPTH = 8;

  private static final Pattern CAPITALIZED_WORD = Pattern.compile("[A-Z][a-z]+ ");

  private static final Trouble FOUNDERS_DIFFER =
      new Trouble(Kind.FOUNDERS_DIFFER, "its initial members differ from this member's");

  private PeerTroubles() {}

  static Optional<Trouble> of(
      AdvisedCommands commands, Member self, ConfigurationMember member, PeerStats stats) {
    Optional<IOException> failure = stats.failure();
    if (failure.isPresent()) {
      return failure.map(PeerTroubles::trouble);
    }
    long identity = stats.identity();
    if (member.isIdentified()
        && identity != ConfigurationMember.UNKNOWN_IDENTITY
        && identity != member.identity()) {
      return otherDisk(commands, member);
    }
    if (stats.isStale()) {
      return trouble(
          Kind.STALE_INCARNATION,
          "its state directory is an old copy, or an older process still runs; see the log");
    }
    return switch (stats.verdictGiven()) {
      case WRONG_IDENTITY -> otherDisk(commands, member);
      case FOUNDERS_DIFFER -> Optional.of(FOUNDERS_DIFFER);
      default -> ofVerdictReceived(commands, self, stats.verdictReceived());
    };
  }

  /** Why a call to a replica has failed. */
  public static Silence silenceOf(Member peer, IOException failure) {
    Trouble trouble = trouble(failure);
    return new Silence(peer.address(), trouble.detail(), trouble.kind() == Kind.REFUSED);
  }

  /** The same trouble between replicas, where no operator attaches disks or adds members. */
  static Trouble ofReplica(Trouble trouble) {
    return switch (trouble.kind()) {
      case OTHER_DISK, STALE_INCARNATION, FOUNDERS_DIFFER ->
          new Trouble(Kind.OTHER_MEMBER, "a new member has taken its address");
      case NOT_A_MEMBER -> new Trouble(Kind.NOT_A_MEMBER, "it does not know this member");
      default -> trouble;
    };
  }

  /** The text is short, so that its command fits into {@code PeerReport.MAX_TROUBLE_BYTES}. */
  private static Optional<Trouble> otherDisk(AdvisedCommands commands, ConfigurationMember member) {
    return trouble(
        Kind.OTHER_DISK,
        "no vote: wrong state directory. Attach the original (never a backup), or run on the leader's machine: %s"
            .formatted(commands.replace(Configurations.member(member))));
  }

  private static Optional<Trouble> ofVerdictReceived(
      AdvisedCommands commands, Member self, Verdict verdict) {
    return switch (verdict) {
      case WRONG_IDENTITY ->
          trouble(
              Kind.OTHER_DISK,
              "it refuses this member, whose state directory is not the one that the cluster has on"
                  + " record");
      case STALE_INCARNATION ->
          trouble(Kind.STALE_INCARNATION, "it knows a newer process with this member's id");
      case FOUNDERS_DIFFER -> Optional.of(FOUNDERS_DIFFER);
      case NOT_A_MEMBER ->
          trouble(
              Kind.NOT_A_MEMBER,
              "it does not know this member. Unless this member was removed on purpose, run on the leader's machine, with any --priority or --observer: %s"
                  .formatted(commands.add(self)));
      case NOT_A_VOTER -> trouble(Kind.OTHER, "it is a non-voting member");
      default -> Optional.empty();
    };
  }

  private static Optional<Trouble> trouble(Kind kind, String detail) {
    return Optional.of(new Trouble(kind, detail));
  }

  /**
   * A transport names the kind of failure by the type of an exception. The deepest known cause
   * decides, because {@code HttpClient} wraps every failure to connect in a {@code
   * ConnectException}.
   */
  private static Trouble trouble(IOException failure) {
    return causes(failure)
        .flatMap(cause -> kind(cause).stream())
        // A client may close its socket at a timeout, which must not hide that timeout.
        .reduce((outer, inner) -> inner == Kind.OTHER && outer != Kind.REFUSED ? outer : inner)
        .map(kind -> new Trouble(kind, detail(kind, failure)))
        .orElseGet(() -> new Trouble(Kind.OTHER, reason(failure)));
  }

  /** Follows a colon in messages, so it begins in lower case unless it begins with a name. */
  private static String reason(Throwable failure) {
    String text = requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
    return CAPITALIZED_WORD.matcher(text).lookingAt()
        ? Character.toLowerCase(text.charAt(0)) + text.substring(1)
        : text;
  }

  private static Optional<Kind> kind(Throwable failure) {
    return switch (failure) {
      case ForeignPeerException foreign ->
          Optional.of(foreign.isOfOtherGroup() ? Kind.OTHER_GROUP : Kind.OTHER_MEMBER);
      case ConnectException late when isTimeout(late) -> Optional.of(Kind.TIMED_OUT);
      case ConnectException _ -> Optional.of(Kind.REFUSED);
      case PortUnreachableException _ -> Optional.of(Kind.REFUSED);
      case InterruptedIOException _ -> Optional.of(Kind.TIMED_OUT);
      case TimeoutException _ -> Optional.of(Kind.TIMED_OUT);
      case NoRouteToHostException _ -> Optional.of(Kind.NO_ROUTE);
      case UnknownHostException _ -> Optional.of(Kind.UNKNOWN_NAME);
      case UnresolvedAddressException _ -> Optional.of(Kind.UNKNOWN_NAME);
      // Such as "Network is unreachable", which has no type of its own.
      case SocketException _ -> Optional.of(Kind.OTHER);
      default -> Optional.empty();
    };
  }

  /**
   * A custom transport may pass on the JDK's exception, which has one type for refusal and timeout.
   */
  private static boolean isTimeout(ConnectException failure) {
    return requireNonNullElse(failure.getMessage(), "")
        .toLowerCase(Locale.ROOT)
        .contains("timed out");
  }

  private static Stream<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, cause -> cause != null, Throwable::getCause)
        .limit(MAX_CAUSE_DEPTH);
  }

  /** Gives all transports the same words. */
  private static String detail(Kind kind, IOException failure) {
    return switch (kind) {
      case REFUSED -> "connection refused";
      case NO_ROUTE -> "no route to host";
      case UNKNOWN_NAME -> "unknown host " + unknownName(failure);
      default -> reason(failure);
    };
  }

  /**
   * Returns the host name, which begins the message of the JDK's innermost exception. The JDK adds
   * the resolver's error only to an uncached failure, so the whole message would keep changing.
   */
  private static String unknownName(IOException failure) {
    Throwable innermost =
        causes(failure)
            .filter(UnknownHostException.class::isInstance)
            .reduce(failure, (outer, inner) -> inner);
    return reason(innermost).replaceFirst(": .*", "");
  }
}
