/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.runtime;

import static java.util.Objects.requireNonNullElse;

import io.github.election4j.ElectionEvent;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.PeerStatus;
import io.github.election4j.PeerStatus.Kind;
import io.github.election4j.PeerStatus.Trouble;
import io.github.election4j.core.log.MemberLog;
import io.github.election4j.core.machine.Configurations;
import io.github.election4j.core.machine.NodeView;
import io.github.election4j.core.machine.NodeView.OtherFounders;
import io.github.election4j.core.runtime.PeerClient.PeerStats;
import io.github.election4j.spi.ElectionPlan;
import io.github.election4j.spi.ElectionPlan.Storage;
import io.github.election4j.spi.ForeignPeerException;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.Verdict;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All sentences for people about a member: the fault, the expected state and the remedy, with
 * commands to copy. Other classes decide when to say them.
 */
final class OperatorMessages {

  /** A limit for causes of causes, because a cause may lead back to itself. */
  private static final int DEEPEST_CAUSE = 8;

  private static final byte[] CUT_OFF = "…".getBytes(StandardCharsets.UTF_8);

  static final String OWN_DISK =
      ". This member has no vote: its state directory is another than the one that it first"
          + " confirmed with; restore that one, or start it under a new id";

  private static final Trouble OTHER_DISK =
      new Trouble(
          Kind.OTHER_DISK,
          "no vote: its state directory is another than the one that it first confirmed with;"
              + " restore that one, or remove the member and add it under a new id");

  private static final Trouble FOUNDERS_DIFFER =
      new Trouble(Kind.FOUNDERS_DIFFER, "it was given other founders than this member");

  private OperatorMessages() {}

  // ---- commands

  static String set(Configuration inForce, Collection<Member> wanted) {
    return "election members set %s --member %s"
        .formatted(words(wanted, " "), words(anyOf(inForce, wanted), " "));
  }

  static String move(Configuration inForce, Member moved) {
    List<Member> others =
        Configurations.of(inForce).stream()
            .filter(member -> !member.id().equals(moved.id()))
            .toList();
    return "election members move %s --member %s"
        .formatted(words(List.of(moved), " "), words(anyOf(inForce, others), " "));
  }

  static String recover(Path directory, Collection<Member> wanted) {
    return "election recover --state %s --members %s --yes-i-understand-this-can-split-the-cluster"
        .formatted(directory, words(wanted, ","));
  }

  /** Advice on a member that calls from another address than the one at which it is called. */
  static String moved(Configuration inForce, String id, String calledFrom) {
    return "; yet it calls from %s, so it listens somewhere else than at this address; if it has moved, say where to: %s"
        .formatted(calledFrom, move(inForce, Member.of(id, "HOST:PORT")));
  }

  /** The member to ask first, which finds the leader. It must have kept its address. */
  private static List<Member> anyOf(Configuration inForce, Collection<Member> wanted) {
    List<Member> members = Configurations.of(inForce);
    return Stream.concat(members.stream().filter(wanted::contains), members.stream())
        .limit(1)
        .toList();
  }

  static String words(Collection<Member> members, String separator) {
    return members.stream()
        .map(member -> member.id() + "=" + member.address())
        .collect(Collectors.joining(separator));
  }

  // ---- members and founders

  /**
   * Compares the members given at the start with those on record, which count from the first start
   * on. Empty if they are the same, and for a joining member, which was given none.
   */
  static Optional<String> givenMembers(ElectionPlan plan, Configuration onRecord) {
    List<Member> given = plan.founders();
    // Priorities do not count: each founder chooses its own, and the leader records them.
    Predicate<Member> isOnRecord =
        member ->
            onRecord
                .member(member.id())
                .filter(known -> known.address().equals(member.address()))
                .filter(known -> known.voter() == member.voter())
                .isPresent();
    boolean same = given.size() == onRecord.members().size() && given.stream().allMatch(isOnRecord);
    if (given.isEmpty() || onRecord.members().isEmpty() || same) {
      return Optional.empty();
    }
    String recovery =
        plan.seams().storage() instanceof Storage.Directory where
            ? "; if no majority of those on record is left, with all processes ended: "
                + recover(where.directory(), given)
            : "";
    return Optional.of(
        "given %s; on record, in configuration %s, %s. What is on record counts. To change it while the cluster runs: %s%s. Or give what is on record"
            .formatted(
                words(given, " "),
                onRecord.id(),
                words(Configurations.of(onRecord), " "),
                set(onRecord, given),
                recovery));
  }

  static String joiner(Member self) {
    return "member '%s' joins, and nobody has told it of a cluster: nobody has founded one yet, for founders are started with the list of all of them and do not join; or nobody has added this member there, which is done with: election members add %s=%s --member LEADER=HOST:PORT"
        .formatted(self.id(), self.id(), self.address());
  }

  /** Why a leader that others name does not reach this member. */
  static String unreached(Member self, Leader leader, Configuration configuration) {
    String address =
        configuration
            .member(self.id())
            .map(ConfigurationMember::address)
            .orElse("no address, since it is no member");
    return "others answer member '%s' that '%s' leads term %d, but nothing that the leader sends reaches it; the leader calls it at %s, and it was given %s: let it listen where it is called, or let nothing keep the leader from it"
        .formatted(self.id(), leader.id(), leader.term(), address, self.address());
  }

  static String otherAddress(Member self, Configuration configuration, String address) {
    return "this member was given the address %s, and by configuration %s the others call it at %s; let it listen there, or, if it has moved, say so where the leader runs: %s"
        .formatted(self.address(), configuration.id(), address, move(configuration, self));
  }

  static String founders(Member self, int count) {
    return "member '%s' looks for %d founders, itself included".formatted(self.id(), count);
  }

  static String founders(Member self, int count, List<Member> found) {
    String names = names(found);
    if (found.stream().noneMatch(member -> member.id().equals(self.id()))) {
      return "member '%s' is not among those that were found (%s); expected one of them: start it under the id by which it is found, or let it be found"
          .formatted(self.id(), names);
    }
    if (found.size() < count) {
      return "member '%s' looks for %d founders, itself included, and has found %d (%s): %d more must be started"
          .formatted(self.id(), count, found.size(), names, count - found.size());
    }
    List<Member> founders = found.subList(0, count);
    boolean own = founders.stream().anyMatch(member -> member.id().equals(self.id()));
    return own
        ? "member '%s' has found %s; the cluster is founded when all of them have found the same %d"
            .formatted(self.id(), names(founders), count)
        : "member '%s' has found %d members where %d were looked for, and the first by id found the cluster (%s); it joins: where that leads, add it with: election members add %s=%s"
            .formatted(self.id(), found.size(), count, names(founders), self.id(), self.address());
  }

  private static String names(List<Member> members) {
    return members.stream()
        .map(member -> "%s at %s".formatted(member.id(), member.address()))
        .collect(Collectors.joining(", "));
  }

  /** The differences between lists of founders, which prevent an election. */
  static String otherFounders(NodeView view) {
    List<OtherFounders> others = view.cluster().otherFounders();
    return others.isEmpty()
        ? ""
        : others.stream()
            .map(other -> "by the word of '%s', %s".formatted(other.member(), other.differences()))
            .collect(
                Collectors.joining(
                    "; ", ". Founders differ, and elect nobody before they agree: ", ""));
  }

  // ---- peers

  static String describe(PeerStatus peer) {
    String met =
        peer.sinceContact()
            .map(since -> "last met %d ms ago".formatted(since.toMillis()))
            .orElse("never met");
    String state =
        peer.trouble()
            .map(trouble -> "%s (%s)".formatted(trouble.detail(), met))
            .orElseGet(
                () ->
                    peer.roundTrip()
                        .map(
                            trip ->
                                "answers within %d ms (%s)"
                                    .formatted(trip.latest().toMillis() + 1, met))
                        .orElse("not asked yet (%s)".formatted(met)));
    return "'%s' at %s: %s".formatted(peer.member().id(), peer.member().address(), state);
  }

  /** The trouble with a peer, judged by the latest messages to and from it. */
  static Optional<Trouble> trouble(ConfigurationMember member, PeerStats contact) {
    if (contact.failure.isPresent()) {
      return contact.failure.map(OperatorMessages::trouble);
    }
    boolean otherDisk =
        member.isIdentified()
            && contact
                .sender()
                .filter(peer -> peer.identity() != ConfigurationMember.UNKNOWN_IDENTITY)
                .filter(peer -> peer.identity() != member.identity())
                .isPresent();
    if (otherDisk) {
      return Optional.of(OTHER_DISK);
    }
    return toldIt(contact.toldIt).or(() -> toldUs(contact.toldUs));
  }

  private static Optional<Trouble> toldIt(Verdict verdict) {
    return switch (verdict) {
      case WRONG_IDENTITY -> Optional.of(OTHER_DISK);
      case STALE_INCARNATION ->
          trouble(
              Kind.STALE_INCARNATION,
              "a process that was started earlier speaks for it beside a later one; stop one of the"
                  + " two");
      case FOUNDERS_DIFFER -> Optional.of(FOUNDERS_DIFFER);
      default -> Optional.empty();
    };
  }

  private static Optional<Trouble> toldUs(Verdict verdict) {
    return switch (verdict) {
      case WRONG_IDENTITY ->
          trouble(
              Kind.OTHER_DISK,
              "it refuses this member, whose state directory is another than the one that it first"
                  + " confirmed with; restore that one, or start this member under a new id");
      case STALE_INCARNATION ->
          trouble(
              Kind.STALE_INCARNATION,
              "it has met a later start of this member's id; stop one of the two processes");
      case FOUNDERS_DIFFER -> Optional.of(FOUNDERS_DIFFER);
      case NOT_A_MEMBER ->
          trouble(Kind.NOT_A_MEMBER, "it does not know this member: add this one to the members");
      case NOT_A_VOTER -> trouble(Kind.OTHER, "it says that it has no vote");
      default -> Optional.empty();
    };
  }

  private static Optional<Trouble> trouble(Kind kind, String detail) {
    return Optional.of(new Trouble(kind, detail));
  }

  /** A transport names the kind of failure by the type of the exception, or of its cause. */
  private static Trouble trouble(IOException failure) {
    String detail = requireNonNullElse(failure.getMessage(), failure.getClass().getSimpleName());
    Throwable cause = failure;
    for (int depth = 0; cause != null && depth < DEEPEST_CAUSE; depth++) {
      Optional<Kind> kind = kind(cause);
      if (kind.isPresent()) {
        return new Trouble(kind.get(), detail(kind.get(), detail));
      }
      cause = cause.getCause();
    }
    return new Trouble(Kind.OTHER, detail);
  }

  private static Optional<Kind> kind(Throwable failure) {
    return switch (failure) {
      case ForeignPeerException foreign ->
          Optional.of(foreign.isOfOtherGroup() ? Kind.OTHER_GROUP : Kind.OTHER_MEMBER);
      case ConnectException late when isTimeout(late) -> Optional.of(Kind.TIMED_OUT);
      case ConnectException refused -> Optional.of(Kind.REFUSED);
      case InterruptedIOException late -> Optional.of(Kind.TIMED_OUT);
      case TimeoutException late -> Optional.of(Kind.TIMED_OUT);
      case NoRouteToHostException unreachable -> Optional.of(Kind.NO_ROUTE);
      case UnknownHostException unknown -> Optional.of(Kind.UNKNOWN_NAME);
      case UnresolvedAddressException unknown -> Optional.of(Kind.UNKNOWN_NAME);
      default -> Optional.empty();
    };
  }

  /** A user's transport may hand on the JDK's exception, which has one type for both. */
  private static boolean isTimeout(ConnectException failure) {
    return requireNonNullElse(failure.getMessage(), "")
        .toLowerCase(Locale.ROOT)
        .contains("timed out");
  }

  /** For an unknown host, the message of the JDK is its name alone. */
  private static String detail(Kind kind, String message) {
    return kind == Kind.UNKNOWN_NAME ? "name unknown: " + message : message;
  }

  // ---- events

  static void write(MemberLog log, ElectionEvent event) {
    switch (event) {
      case ElectionEvent.LeaderElected elected -> log.info(elected(elected));
      case ElectionEvent.LeadershipGained ignored -> log.info("leads");
      case ElectionEvent.LeadershipLost lost -> log.info("no longer leads: " + lost.reason());
      case ElectionEvent.TaskOverrun overrun ->
          log.warning(
              "a task still runs %d ms after its leadership ended: make it return when it is interrupted"
                  .formatted(overrun.overrun().toMillis()));
      case ElectionEvent.Warning warning -> log.warning(warning.message());
      case ElectionEvent.Stopped last ->
          last.failure()
              .ifPresentOrElse(
                  failure -> log.warning("stopped: " + failure),
                  () -> log.debug(() -> "stopped: it was closed"));
      default -> log.debug(event::toString);
    }
  }

  private static String elected(ElectionEvent.LeaderElected elected) {
    return elected
        .leader()
        .map(leader -> "'" + leader.id() + "' is the leader")
        .orElse("no leader is known");
  }

  // ---- room

  /** The end of these texts says what to do, so nothing is cut off that there is room for. */
  static String truncate(String text, int bytes) {
    if (text.getBytes(StandardCharsets.UTF_8).length <= bytes) {
      return text;
    }
    CharBuffer rest = CharBuffer.wrap(text);
    CoderResult unused =
        StandardCharsets.UTF_8
            .newEncoder()
            .onMalformedInput(CodingErrorAction.REPLACE)
            .encode(rest, ByteBuffer.allocate(bytes - CUT_OFF.length), true);
    return text.substring(0, rest.position()) + "…";
  }
}
