/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.cli.drawing;

import io.github.election4j.cli.console.Timestamps;
import io.github.election4j.cli.console.Values;
import io.github.election4j.cli.event.EventKind;
import io.github.election4j.cli.event.EventLine;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** The timeline of one group's events. Times are in microseconds since the first event. */
record History(
    String group,
    Instant start,
    List<Lane> lanes,
    List<Tenure> tenures,
    List<Gap> gaps,
    List<Term> terms,
    List<Arrow> arrows,
    List<Scene> scenes) {

  /** An element of the timeline: an interval, or by default a single point in time. */
  interface Timed {

    long to();

    default long from() {
      return to();
    }
  }

  record Lane(String member, List<Stretch> stretches, List<Mark> marks) {}

  record Stretch(long from, long to, Look look) implements Timed {}

  /**
   * A marker for an event on the timeline. {@code processEnded} is true if the member stopped or
   * was killed.
   */
  record Mark(long to, String text, boolean processEnded) implements Timed {}

  /**
   * A period in which a leader was active. {@code leaseOver} is the latest possible expiry time of
   * the leader's lease.
   */
  record Tenure(String leader, long term, long from, long to, OptionalLong lease, long leaseOver)
      implements Timed {}

  record Gap(long from, long to) implements Timed {}

  record Term(long number, long from, long to) implements Timed {}

  /**
   * An arrow that represents a vote, or a follower's lease grant to the leader. The arrowhead is
   * drawn at the time when the vote or grant was received.
   */
  record Arrow(boolean vote, String giver, String receiver, long requested, long to, String text)
      implements Timed {}

  /**
   * A section of the history that is drawn as a separate diagram. {@code first} is the time of the
   * section's first event.
   */
  record Scene(long from, long to, long first, String title) {}

  /**
   * The appearance of a {@link Stretch}. The CSS class name is the constant's name in lower case
   * with hyphens.
   */
  enum Look {
    FOLLOWER("follower"),
    PRE_CANDIDATE("pre-candidate"),
    CANDIDATE("candidate"),
    INACTIVE("leader, not active"),
    ACTIVE("active leader"),
    OBSERVER("observer"),
    SILENT("no events");

    final String style = Values.word(this);
    final String text;

    Look(String text) {
      this.text = text;
    }

    static Look of(String role, boolean active) {
      return switch (role) {
        case "pre-candidate" -> PRE_CANDIDATE;
        case "candidate" -> CANDIDATE;
        case "leader" -> active ? ACTIVE : INACTIVE;
        case "observer" -> OBSERVER;
        default -> FOLLOWER;
      };
    }
  }

  static <T extends Timed> List<T> within(List<T> all, Scene scene) {
    return all.stream()
        .filter(one -> one.from() <= scene.to() && one.to() >= scene.from())
        .toList();
  }

  static String span(long micros) {
    long second = 1_000_000;
    if (micros >= 100 * second) {
      return Math.round((double) micros / second) + " s";
    }
    long tenths = Math.round(micros * 10.0 / (micros < second ? 1_000 : second));
    return (tenths % 10 == 0 ? "" + tenths / 10 : tenths / 10 + "." + tenths % 10)
        + (micros < second ? " ms" : " s");
  }

  static History of(List<Picture.Entry> entries) {
    Writer writer = new Writer(entries.getFirst().at());
    entries.forEach(writer::take);
    return writer.end(entries.getFirst().group(), writer.moment(entries.getLast().at()));
  }

  private static final class Writer {

    /** A new scene begins after this many microseconds without an event. */
    private static final long SCENE_GAP_MICROS = 500_000;

    /** Used instead of {@link #SCENE_GAP_MICROS} while there is no active leader. */
    private static final long LEADERLESS_SCENE_GAP_MICROS = 5_000_000;

    /**
     * The maximum number of events in one scene. With more events, the drawing would be unreadable.
     */
    private static final int MAX_SCENE_EVENTS = 60;

    private static final long MIN_MARGIN_MICROS = 4_000;

    private final Instant start;
    private final Map<String, LaneWriter> lanes = new TreeMap<>();
    private final List<Tenure> tenures = new ArrayList<>();
    private final List<Term> terms = new ArrayList<>();
    private final List<Arrow> arrows = new ArrayList<>();
    private final List<Scene> scenes = new ArrayList<>();

    /**
     * The tenures of the currently active leaders, by member id. The end times of these tenures are
     * not yet known.
     */
    private final Map<String, Tenure> active = new TreeMap<>();

    /**
     * The time at which each campaigning member began its campaign. Cleared when a leader becomes
     * active.
     */
    private final Map<String, Long> campaigningSince = new HashMap<>();

    private Optional<Long> begin = Optional.empty();

    private long term;
    private long termSince;
    private String title = "";
    private long first;
    private long last;
    private int count;

    Writer(Instant start) {
      this.start = start;
    }

    private long moment(Instant at) {
      return start.until(at, ChronoUnit.MICROS);
    }

    private void take(Picture.Entry entry) {
      long at = moment(entry.at());
      switch (entry) {
        case Picture.MemberEvent event -> {
          reachScene(at);
          takeEvent(at, event.line());
        }
        case Picture.Killed killed -> {
          reachScene(at);
          LaneWriter lane = lanes.get(killed.member());
          if (lane != null) {
            lose(killed.member(), at, true);
            lane.end(at);
            lane.marks.add(new Mark(at, text(killed.at(), killed.member() + "  is killed"), true));
          }
        }
        case Picture.Act act -> {
          closeScene();
          title = act.title();
        }
      }
    }

    private void takeEvent(long at, EventLine line) {
      String member = line.member();
      LaneWriter lane = lanes.computeIfAbsent(member, id -> new LaneWriter());
      begin = begin.or(() -> Optional.of(at));
      if (line.term() > term) {
        closeTerm(at);
        term = line.term();
      }
      switch (line.kind()) {
        case STARTED -> {
          if (active.containsKey(member)) {
            endUnreported(member, at);
          }
          lane.start(at);
        }
        case LEADERSHIP_GAINED -> gain(at, line);
        case LEADERSHIP_LOST, STOPPED -> lose(member, at, true);
        case ROLE_CHANGED -> takeVotes(at, line, lane);
        case LEADER_ELECTED -> takePromise(at, line);
        default -> {
          // Other events need only the mark that is added below.
        }
      }
      String role = line.role();
      if (role.equals("closed") || role.equals("failed")) {
        lane.end(at);
      } else {
        lane.become(Look.of(role, active.containsKey(member)), at);
        if (role.endsWith("candidate")) {
          campaigningSince.putIfAbsent(member, at);
        } else {
          campaigningSince.remove(member);
        }
      }
      String text = text(line.at(), member + "  " + line.toSentence());
      lane.marks.add(new Mark(at, text, line.kind() == EventKind.STOPPED));
    }

    private void gain(long at, EventLine line) {
      active.values().stream()
          .filter(tenure -> tenure.term() < line.term())
          .toList()
          .forEach(overtaken -> endUnreported(overtaken.leader(), at));
      if (!tenures.isEmpty() && tenures.getLast().leaseOver() > at) {
        // Shorten the previous lease in the drawing, because with Activation.WHEN_EXCLUSIVE a
        // leader becomes active only after all earlier leases have ended.
        Tenure old = tenures.removeLast();
        tenures.add(new Tenure(old.leader(), old.term(), old.from(), old.to(), old.lease(), at));
      }
      campaigningSince.clear();
      active.put(line.member(), new Tenure(line.member(), line.term(), at, at, lease(line), at));
    }

    /**
     * Ends the tenure of a leader that never reported losing leadership. The tenure is assumed to
     * have ended when another member began to campaign, or at {@code now} if no member campaigned.
     */
    private void endUnreported(String leader, long now) {
      long firstCampaign =
          campaigningSince.values().stream().mapToLong(Long::longValue).min().orElse(now);
      Tenure tenure = active.get(leader);
      long since = tenure == null ? now : Math.max(firstCampaign, tenure.from());
      lanes.computeIfAbsent(leader, id -> new LaneWriter()).markNoEvents(since);
      lose(leader, since, true);
    }

    private void lose(String member, long at, boolean leavesLease) {
      Tenure tenure = active.remove(member);
      if (tenure != null) {
        long over = leavesLease ? at + tenure.lease().orElse(0) : at;
        tenures.add(new Tenure(member, tenure.term(), tenure.from(), at, tenure.lease(), over));
      }
    }

    /**
     * Returns the event's lease duration in microseconds, or empty if the value in the log is
     * missing or invalid.
     */
    private static OptionalLong lease(EventLine line) {
      String text = line.details().getOrDefault("lease", "");
      int unitMicros = text.endsWith("ms") ? 1_000 : 1_000_000;
      return text.matches("[0-9]{1,9}(\\.[0-9]{1,3})?ms|[0-9]{1,6}s")
          ? OptionalLong.of(
              Math.round(Double.parseDouble(text.replaceFirst("m?s", "")) * unitMicros))
          : OptionalLong.empty();
    }

    private void takeVotes(long at, EventLine line, LaneWriter candidate) {
      for (String voter : line.details().getOrDefault("votes", "").split(" ", -1)) {
        if (lanes.containsKey(voter) && !voter.equals(line.member())) {
          String tooltip =
              "%s votes for %s in term %d".formatted(voter, line.member(), line.term());
          long requested = candidate.candidateSince(at);
          arrows.add(
              new Arrow(true, voter, line.member(), requested, at, text(line.at(), tooltip)));
        }
      }
    }

    /**
     * Adds an arrow for a voter's first lease grant to a leader. A voter grants the lease on
     * receiving that leader's first heartbeat.
     */
    private void takePromise(long at, EventLine line) {
      String member = line.member();
      String leader = line.leader().orElse(member);
      if (!leader.equals(member) && lanes.containsKey(leader) && !line.role().equals("observer")) {
        String tooltip =
            "%s follows %s, the leader of term %d, and supports its lease"
                .formatted(member, leader, line.term());
        arrows.add(new Arrow(false, member, leader, at, at, text(line.at(), tooltip)));
      }
    }

    private static String text(Instant at, String what) {
      return Timestamps.timeOfDay(at) + "  " + what;
    }

    private void reachScene(long at) {
      boolean apart =
          at - last >= (active.isEmpty() ? LEADERLESS_SCENE_GAP_MICROS : SCENE_GAP_MICROS);
      if (apart || count == MAX_SCENE_EVENTS) {
        closeScene();
      }
      if (count == 0) {
        first = at;
      }
      last = at;
      count++;
    }

    private void closeScene() {
      if (count > 0) {
        long margin = Math.max(MIN_MARGIN_MICROS, (last - first) / 24);
        String time = Timestamps.timeOfDay(start.plus(first, ChronoUnit.MICROS));
        String name = title.isEmpty() ? time : time + "  " + title;
        scenes.add(new Scene(first - margin, last + margin, first, name));
        title = "";
      }
      count = 0;
    }

    private void closeTerm(long at) {
      if (term > 0) {
        terms.add(new Term(term, termSince, at));
      }
      termSince = at;
    }

    private List<Gap> gaps(long end) {
      List<Gap> gaps = new ArrayList<>();
      long led = begin.orElse(end);
      for (Tenure next : tenures.stream().sorted(Comparator.comparingLong(Tenure::from)).toList()) {
        if (next.from() > led) {
          gaps.add(new Gap(led, next.from()));
        }
        led = Math.max(led, next.to());
      }
      if (end > led) {
        gaps.add(new Gap(led, end));
      }
      return gaps;
    }

    private History end(String group, long end) {
      List.copyOf(active.keySet()).forEach(member -> lose(member, end, false));
      closeTerm(end);
      closeScene();
      List<Lane> written = new ArrayList<>();
      lanes.forEach((member, lane) -> {
        lane.close(end);
        written.add(new Lane(member, lane.stretches, lane.marks));
      });
      return new History(group, start, written, tenures, gaps(end), terms, arrows, scenes);
    }
  }

  private static final class LaneWriter {
    private final List<Stretch> stretches = new ArrayList<>();
    private final List<Mark> marks = new ArrayList<>();
    private Optional<Look> look = Optional.empty();
    private long since;
    private long lastEvent;
    private boolean gone;

    /**
     * Records that the member's process has started. If the previous process did not report that it
     * stopped, the interval since the member's last event is drawn as "no events".
     */
    void start(long at) {
      if (!look.equals(Optional.of(Look.SILENT))) {
        markNoEvents(lastEvent);
      }
      end(at);
      gone = false;
    }

    /**
     * Changes the appearance of the lane. Events that arrive after the process has exited do not
     * change the appearance, because they were merely delayed.
     */
    void become(Look next, long at) {
      lastEvent = at;
      if (!gone && !look.equals(Optional.of(next))) {
        close(at);
        look = Optional.of(next);
      }
    }

    void markNoEvents(long at) {
      if (look.isPresent()) {
        close(at);
        look = Optional.of(Look.SILENT);
      }
    }

    void end(long at) {
      close(at);
      look = Optional.empty();
      gone = true;
    }

    /**
     * Returns the time at which the member became a candidate, or {@code now} if it is not a
     * candidate.
     */
    long candidateSince(long now) {
      return look.equals(Optional.of(Look.CANDIDATE)) ? since : now;
    }

    void close(long at) {
      long end = Math.max(at, since);
      if (look.isPresent() && end > since) {
        stretches.add(new Stretch(since, end, look.get()));
      }
      since = end;
    }
  }
}
