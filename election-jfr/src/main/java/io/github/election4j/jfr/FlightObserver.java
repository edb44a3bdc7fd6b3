/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.jfr;

import io.github.election4j.ElectionEvent;
import io.github.election4j.ElectionSettings.Timing;
import io.github.election4j.Leader;
import io.github.election4j.Member;
import io.github.election4j.spi.ElectionObserver;
import io.github.election4j.spi.Observation;
import io.github.election4j.wire.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import jdk.jfr.Description;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.Threshold;
import jdk.jfr.Timespan;

/** Writes an event for each observation of one member. */
final class FlightObserver implements ElectionObserver {

  private final RecordedMember member;
  private final TimingSampler timing;

  // Activities that have started and not ended. An event without an end is never written.

  private CampaignEvent campaign = new CampaignEvent();
  private HandOverEvent handOver = new HandOverEvent();
  private ForcedWriteEvent write = new ForcedWriteEvent();
  private LeadershipEvent leadership = new LeadershipEvent();
  private Instant ledSince = Instant.EPOCH;

  FlightObserver(RecordedMember member, Supplier<Timing> inForce, LongSupplier term) {
    this.member = member;
    timing = TimingSampler.start(member, inForce, term);
  }

  @Override
  public void close() {
    timing.close();
  }

  @Override
  public void observe(Instant at, Observation observation) {
    switch (observation) {
      case Observation.Happened happened -> write(at, happened.event());
      case Observation.Begun begun -> begin(begun.activity());
      case Observation.CampaignEnded ended -> write(ended);
      case Observation.HandOverEnded ended -> write(ended);
      case Observation.WriteEnded ended -> write(ended);
      case Observation.HeartbeatLate late -> write(late);
      case Observation.AnswerLate late -> write(late);
      case Observation.RequestRefused refused -> write(refused);
      case Observation.LeftOut leftOut -> write(leftOut);
    }
  }

  // ---- events with a duration

  private void begin(Observation.Activity activity) {
    switch (activity) {
      case CAMPAIGN -> {
        campaign = new CampaignEvent();
        campaign.begin();
      }
      case HAND_OVER -> {
        handOver = new HandOverEvent();
        handOver.begin();
      }
      case WRITE -> {
        write = new ForcedWriteEvent();
        write.begin();
      }
    }
  }

  private void write(Observation.CampaignEnded ended) {
    campaign.won = ended.won();
    campaign.reason = ended.reason();
    end(campaign, ended.took(), ended.term());
    campaign = new CampaignEvent();
  }

  private void write(Observation.HandOverEnded ended) {
    handOver.released = ended.released();
    handOver.reason = ended.reason();
    end(handOver, ended.took(), ended.term());
    handOver = new HandOverEvent();
  }

  private void write(Observation.WriteEnded ended) {
    write.durable = ended.durable();
    end(write, ended.took(), ended.term());
    write = new ForcedWriteEvent();
  }

  private void end(TimedEvent event, Duration took, long term) {
    event.end();
    event.took = took.toNanos();
    member.commit(event, term);
  }

  // ---- instant events

  private void write(Instant at, ElectionEvent event) {
    switch (event) {
      case ElectionEvent.RoleChanged changed -> write(changed);
      case ElectionEvent.LeaderElected elected -> write(elected);
      case ElectionEvent.LeadershipGained _ -> beginToLead(at);
      case ElectionEvent.LeadershipLost lost -> write(at, lost);
      case ElectionEvent.MembersChanged changed -> write(changed);
      case ElectionEvent.Warning warning -> warn(warning.term(), warning.message());
      case ElectionEvent.TaskOverrun overrun ->
          warn(
              overrun.term(),
              "A task is still running %d ms after its leadership ended"
                  .formatted(overrun.overrun().toMillis()));
      case ElectionEvent.Stopped stopped -> write(stopped);
      // Other events already contain the same information.
      case ElectionEvent.Started _ -> {}
      case ElectionEvent.MembersConfirmed _ -> {}
      case ElectionEvent.EventsLeftOut _ -> {}
    }
  }

  private void write(ElectionEvent.RoleChanged changed) {
    RoleChangeEvent event = new RoleChangeEvent();
    event.from = changed.from().name();
    event.to = changed.to().name();
    event.reason = changed.reason();
    member.commit(event, changed.term());
  }

  private void write(ElectionEvent.LeaderElected elected) {
    LeaderChangeEvent event = new LeaderChangeEvent();
    event.leader = elected.leader().map(Leader::id).orElse("");
    member.commit(event, elected.term());
  }

  private void beginToLead(Instant at) {
    leadership.begin();
    ledSince = at;
  }

  /** A leadership may have begun before the recording; the event then has no duration. */
  private void write(Instant at, ElectionEvent.LeadershipLost lost) {
    leadership.reason = lost.reason();
    end(leadership, Duration.between(ledSince, at), lost.term());
    leadership = new LeadershipEvent();
  }

  private void write(ElectionEvent.MembersChanged changed) {
    MembersChangeEvent event = new MembersChangeEvent();
    event.configuration = changed.configurationId();
    event.members = changed.members().stream().map(Member::id).collect(Collectors.joining(", "));
    member.commit(event, changed.term());
  }

  private void warn(long term, String message) {
    WarningEvent event = new WarningEvent();
    event.message = message;
    member.commit(event, term);
  }

  private void write(ElectionEvent.Stopped stopped) {
    StopEvent event = new StopEvent();
    event.failure = stopped.failure().orElse("");
    member.commit(event, stopped.term());
  }

  private void write(Observation.HeartbeatLate late) {
    LateHeartbeatEvent event = new LateHeartbeatEvent();
    event.leader = late.leader();
    event.late = late.late().toNanos();
    member.commit(event, late.term());
  }

  private void write(Observation.AnswerLate late) {
    LateAnswerEvent event = new LateAnswerEvent();
    event.peer = late.peer();
    event.took = late.took().toNanos();
    member.commit(event, late.term());
  }

  private void write(Observation.RequestRefused refused) {
    RefusedRequestEvent event = new RefusedRequestEvent();
    event.sender = refused.sender();
    event.origin = refused.origin();
    event.verdict = refused.verdict().map(Verdict::name).orElse("OTHER_SPEAKER");
    member.commit(event, refused.term());
  }

  private void write(Observation.LeftOut leftOut) {
    LeftOutEvent event = new LeftOutEvent();
    event.count = leftOut.count();
    member.commit(event, leftOut.term());
  }

  // ---- the events. The recorder reads their annotations and fields.

  @Name("io.github.election4j.Campaign")
  @Label("Campaign")
  @Description("A member has campaigned, and has won or lost")
  static final class CampaignEvent extends TimedEvent {

    @Label("Won")
    boolean won;

    @Label("Reason")
    String reason = "";
  }

  @Name("io.github.election4j.HandOver")
  @Label("Hand-Over")
  @Description("A leader has stopped leading so that another member can take over")
  static final class HandOverEvent extends TimedEvent {

    @Label("Released")
    @Description("Whether the lease was released, so that the successor does not wait for it")
    boolean released;

    @Label("Reason")
    String reason = "";
  }

  @Name("io.github.election4j.Leadership")
  @Label("Leadership")
  @Description("A member was the active leader")
  static final class LeadershipEvent extends TimedEvent {

    @Label("Reason")
    @Description("Why it ended")
    String reason = "";
  }

  @Name("io.github.election4j.ForcedWrite")
  @Label("Vote Record Fsync")
  @Description("The vote record was written and fsynced; each vote needs one fsync")
  @Threshold("20 ms")
  static final class ForcedWriteEvent extends TimedEvent {

    @Label("Durable")
    @Description("Whether the write succeeded; if not, the member has failed")
    boolean durable;
  }

  @Name("io.github.election4j.RoleChange")
  @Label("Role Change")
  @Description("The role of a member has changed")
  static final class RoleChangeEvent extends MemberEvent {

    @Label("From")
    String from = "";

    @Label("To")
    String to = "";

    @Label("Reason")
    String reason = "";
  }

  @Name("io.github.election4j.LeaderChange")
  @Label("Leader Change")
  @Description("A member has learned of a new leader, or has lost its leader")
  static final class LeaderChangeEvent extends MemberEvent {

    @Label("Leader")
    @Description("The id of the leader; empty if none is known")
    String leader = "";
  }

  @Name("io.github.election4j.MembersChange")
  @Label("Members Change")
  @Description("A member has adopted a new list of members")
  static final class MembersChangeEvent extends MemberEvent {

    @Label("Configuration")
    String configuration = "";

    @Label("Members")
    @Description("The ids of the members")
    String members = "";
  }

  @Name("io.github.election4j.LateHeartbeat")
  @Label("Late Heartbeat")
  @Description("A heartbeat arrived more than two heartbeat intervals after the one before")
  static final class LateHeartbeatEvent extends MemberEvent {

    @Label("Leader")
    String leader = "";

    @Label("Late")
    @Description("The delay beyond one heartbeat interval")
    @Timespan(Timespan.NANOSECONDS)
    long late;
  }

  @Name("io.github.election4j.LateAnswer")
  @Label("Late Reply")
  @Description("The reply to a heartbeat arrived too late to renew the lease")
  static final class LateAnswerEvent extends MemberEvent {

    @Label("Peer")
    String peer = "";

    @Label("Took")
    @Timespan(Timespan.NANOSECONDS)
    long took;
  }

  @Name("io.github.election4j.RefusedRequest")
  @Label("Refused Request")
  @Description("A member has refused a vote request or another request")
  static final class RefusedRequestEvent extends MemberEvent {

    @Label("Sender")
    @Description("The sender's id as stated in the request; not authenticated")
    String sender = "";

    @Label("Origin")
    @Description("The address that the request came from")
    String origin = "";

    @Label("Verdict")
    @Description("Why it was refused")
    String verdict = "";
  }

  @Name("io.github.election4j.Warning")
  @Label("Warning")
  @Description("A problem that needs an operator")
  static final class WarningEvent extends MemberEvent {

    @Label("Message")
    String message = "";
  }

  @Name("io.github.election4j.Stop")
  @Label("Stop")
  @Description("A member has stopped taking part")
  static final class StopEvent extends MemberEvent {

    @Label("Failure")
    @Description("Why the member has failed; empty if it was closed")
    String failure = "";
  }

  @Name("io.github.election4j.LeftOut")
  @Label("Dropped Events")
  @Description("Events were dropped because the JFR plug-in could not keep up")
  static final class LeftOutEvent extends MemberEvent {

    @Label("Count")
    long count;
  }
}
