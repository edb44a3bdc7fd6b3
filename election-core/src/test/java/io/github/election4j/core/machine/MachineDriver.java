/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j.core.machine;

import io.github.election4j.Activation;
import io.github.election4j.ElectionEvent;
import io.github.election4j.Member;
import io.github.election4j.Role;
import io.github.election4j.core.driver.VirtualCluster;
import io.github.election4j.core.testkit.TestSettings;
import io.github.election4j.wire.Configuration;
import io.github.election4j.wire.ConfigurationId;
import io.github.election4j.wire.ConfigurationMember;
import io.github.election4j.wire.PeerReply;
import io.github.election4j.wire.PeerRequest;
import io.github.election4j.wire.ReplyHeader;
import io.github.election4j.wire.ReplyHeader.Hints;
import io.github.election4j.wire.ReplyHeader.LeaderHint;
import io.github.election4j.wire.RequestHeader;
import io.github.election4j.wire.Sender;
import io.github.election4j.wire.Verdict;
import io.github.election4j.wire.VoteRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** One machine, a clock advanced by hand, and peers played by the test. Times are in ms. */
final class MachineDriver {

  static final long MILLISECOND = 1_000_000;
  static final long HEARTBEAT = 50;
  static final long MIN_ELECTION = 150;
  static final long MAX_ELECTION = 300;
  static final long PROMISE = 150;
  static final long HAND_OVER = 1_300;
  static final ConfigurationId BOOTSTRAPPED = new ConfigurationId(0, 2);

  static final long LEASE = 122;

  private final ElectionMachine machine;
  private final List<Member> members;
  private long nowNanos = 1_000 * MILLISECOND;
  private List<Effect> last = new ArrayList<>();
  private boolean diskAnswers = true;
  private long gainedAtNanos;
  private long requests;
  private long rounds;
  private final List<Effect> all = new ArrayList<>();
  private final Map<String, Long> incarnations = new HashMap<>();
  private Optional<Long> timerNanos = Optional.empty();

  MachineDriver(
      List<Member> members,
      Configuration first,
      MachineSettings settings,
      Optional<VoteRecord> loaded) {
    this(new NodeIdentity(members.getFirst(), 7, 99), members, first, settings, loaded);
  }

  private MachineDriver(
      NodeIdentity identity,
      List<Member> members,
      Configuration first,
      MachineSettings settings,
      Optional<VoteRecord> loaded) {
    this.members = members;
    this.machine = new ElectionMachine(identity, settings, loaded, first, new SplittableRandom(1));
    step(new Input.Started());
  }

  /** A started replica with the first id and no configuration. The other ids are its peers. */
  static MachineDriver replica(String... ids) {
    List<Member> members = membersOf(ids);
    return new MachineDriver(
        NodeIdentity.ofReplica(members.getFirst(), 7, 99),
        members,
        Configuration.NONE,
        settings(Activation.WHEN_EXCLUSIVE, 1),
        Optional.empty());
  }

  /** A machine with the first id, on its first start, in a cluster of all ids. */
  static MachineDriver of(String... ids) {
    return of(membersOf(ids), settings(Activation.WHEN_EXCLUSIVE, 1), Optional.empty());
  }

  static MachineDriver of(
      List<Member> members, MachineSettings settings, Optional<VoteRecord> loaded) {
    return new MachineDriver(members, bootstrapped(members), settings, loaded);
  }

  /** A confirmed first configuration, because most rules apply only after the bootstrap. */
  static Configuration bootstrapped(List<Member> members) {
    return Configurations.bootstrap(members).withId(BOOTSTRAPPED);
  }

  static MachineDriver of(List<Member> members) {
    return of(members, settings(Activation.WHEN_EXCLUSIVE, 1), Optional.empty());
  }

  /** A machine that has restarted from a vote record with the given term and vote. */
  static MachineDriver restarted(long term, Optional<String> vote, String... ids) {
    return restarted(new VoteRecord.Ballot(term, vote), PROMISE, ids);
  }

  static MachineDriver restarted(VoteRecord.Ballot ballot, long longestPromise, String... ids) {
    List<Member> members = membersOf(ids);
    VoteRecord record =
        new VoteRecord(ballot, bootstrapped(members), longestPromise * MILLISECOND, 7, 99);
    return of(members, settings(Activation.WHEN_EXCLUSIVE, 1), Optional.of(record));
  }

  /** An active leader with the first id, elected by as many of the others as it needs. */
  static MachineDriver leading(String... ids) {
    MachineDriver driver = of(ids);
    return driver.elect(driver.others().toArray(String[]::new));
  }

  /** An active leader whose configuration all other members have confirmed. */
  static MachineDriver confirmed(String... ids) {
    return leading(ids).untilConfirmed();
  }

  /** A {@link #confirmed} leader that has been asked to hand over. */
  static MachineDriver resigning(String... ids) {
    MachineDriver driver = confirmed(ids);
    driver.step(new Input.ResignRequested(Optional.empty()));
    return driver;
  }

  /** A {@link #resigning} leader whose tasks have ended, so it has sent its release. */
  static MachineDriver released(String... ids) {
    MachineDriver driver = resigning(ids);
    driver.step(new Input.TasksEnded(driver.term()));
    return driver;
  }

  /** A candidate with the first id, which has just won its pre-vote. */
  static MachineDriver campaigning(String... ids) {
    MachineDriver driver = of(ids).untilPreCandidate();
    for (int i = 0; driver.role() == Role.PRE_CANDIDATE; i++) {
      driver.grantPreVote(driver.others().get(i));
    }
    return driver;
  }

  /** A machine with the first id, which has just received a heartbeat from the second id. */
  static MachineDriver following(long term, String... ids) {
    MachineDriver driver = of(ids);
    driver.heartbeat(driver.others().getFirst(), term);
    return driver;
  }

  /** Parses members such as {@code b} (a voter), {@code b:2} (priority 2) or {@code b:observer}. */
  static List<Member> membersOf(String... words) {
    return Stream.of(words).map(MachineDriver::member).toList();
  }

  private static Member member(String word) {
    int colon = word.indexOf(':');
    if (colon < 0) {
      return Member.of(word, word + ":1");
    }
    String id = word.substring(0, colon);
    String kind = word.substring(colon + 1);
    Member voter = Member.of(id, id + ":1");
    return kind.equals("observer")
        ? voter.asObserver()
        : voter.withPriority(Integer.parseInt(kind));
  }

  static MachineSettings settings(Activation activation, int minimumQuorum) {
    return settings(activation, minimumQuorum, 0);
  }

  /** Settings with which a leader yields to a higher priority after {@code yieldMillis}. */
  static MachineSettings settings(Activation activation, int minimumQuorum, long yieldMillis) {
    return TestSettings.fixed(
        new MachineSettings.Timing(
            HEARTBEAT * MILLISECOND,
            MIN_ELECTION * MILLISECOND,
            MAX_ELECTION * MILLISECOND,
            HAND_OVER * MILLISECOND,
            yieldMillis * MILLISECOND),
        PROMISE * MILLISECOND,
        0.1,
        minimumQuorum,
        activation);
  }

  /**
   * The setup for real drivers with these settings. Each message takes a millisecond. A majority
   * may bootstrap, because the scripts lose the first requests.
   */
  static VirtualCluster.Setup setup(
      MachineSettings settings, Function<String, RandomGenerator> randoms) {
    return new VirtualCluster.Setup(
        TestSettings.LOCAL,
        TestSettings.withMinimumFounders(settings, TestSettings.MAJORITY),
        false,
        randoms,
        Duration.ofMillis(1));
  }

  // ---- driving

  List<Effect> step(Input input) {
    last = new ArrayList<>(machine.step(input, nowNanos));
    if (diskAnswers) {
      answerForTheDisk();
    }
    all.addAll(last);
    for (Effect effect : last) {
      if (effect instanceof Effect.ArmTimer timer) {
        timerNanos = Optional.of(timer.atNanos());
      } else if (effect instanceof Effect.Announce told
          && told.event() instanceof ElectionEvent.LeadershipGained) {
        gainedAtNanos = nowNanos;
      }
    }
    return last;
  }

  /** Completes each write at once, and collects the effects that follow from it. */
  private void answerForTheDisk() {
    for (int i = 0; i < last.size(); i++) {
      if (last.get(i) instanceof Effect.Persist) {
        last.addAll(machine.step(new Input.RecordDurable(), nowNanos));
      }
    }
  }

  /** From now on, a write completes only when {@link #diskAnswers()} is called. */
  MachineDriver withSlowDisk() {
    diskAnswers = false;
    return this;
  }

  /** Completes the pending write, and returns the resulting effects. */
  List<Effect> diskAnswers() {
    return step(new Input.RecordDurable());
  }

  /** Lets time pass; the timer fires whenever it is due. */
  MachineDriver pass(long millis) {
    return passNanos(millis * MILLISECOND);
  }

  MachineDriver passNanos(long nanos) {
    long untilNanos = nowNanos + nanos;
    while (timerNanos.isPresent() && timerNanos.get() - untilNanos <= 0) {
      nowNanos = NanoTime.later(timerNanos.get(), nowNanos);
      timerNanos = Optional.empty();
      step(new Input.TimerFired());
    }
    nowNanos = untilNanos;
    return this;
  }

  /** Lets time pass without firing the timer, as in a pause of the process. */
  MachineDriver standStill(long millis) {
    nowNanos += millis * MILLISECOND;
    return this;
  }

  PeerReply request(PeerRequest request) {
    return request(request, Input.Caller.UNKNOWN);
  }

  PeerReply request(PeerRequest request, Input.Caller caller) {
    step(new Input.RequestReceived(++requests, request, caller));
    return only(Effect.Respond.class).reply();
  }

  void reply(PeerRequest request, PeerReply reply) {
    step(new Input.ReplyReceived(reply.header().sender().id(), request, reply));
  }

  // ---- messages from peers

  Sender peer(String id) {
    int priority =
        members.stream()
            .filter(member -> member.id().equals(id))
            .mapToInt(Member::priority)
            .findFirst()
            .orElse(Member.DEFAULT_PRIORITY);
    return new Sender(id, incarnations.getOrDefault(id, 1L), id.hashCode(), priority);
  }

  /** From now on, the messages of a peer come from its next process. */
  void restartPeer(String id) {
    incarnations.put(id, peer(id).incarnation() + 1);
  }

  RequestHeader header(String from, long term) {
    return new RequestHeader(peer(from), term, ++rounds);
  }

  /** The members in {@linkplain #membersOf words}, each with its present identity. */
  List<ConfigurationMember> withIdentities(String... words) {
    return withIdentities(membersOf(words));
  }

  List<ConfigurationMember> withIdentities(List<Member> named) {
    return named.stream()
        .map(member -> Configurations.founder(member).withIdentity(identityOf(member.id())))
        .toList();
  }

  private long identityOf(String id) {
    return (id.equals(machine.sender().id()) ? machine.sender() : peer(id)).identity();
  }

  /** Makes a peer send a newer configuration that records the identities of these members. */
  MachineDriver identified(String... ids) {
    Configuration known =
        configuration()
            .withId(new ConfigurationId(configurationId().term(), configurationId().version() + 1))
            .mapMembers(member ->
                List.of(ids).contains(member.id())
                    ? member.withIdentity(identityOf(member.id()))
                    : member);
    String bringer = others().getLast();
    request(new PeerRequest.PreVoteRequest(header(bringer, term()), term() + 1, known));
    return this;
  }

  PeerReply heartbeat(String from, long term) {
    return heartbeat(from, term, PROMISE);
  }

  PeerReply heartbeat(String from, long term, long promiseMillis) {
    return request(
        new PeerRequest.Heartbeat(
            header(from, term),
            promiseMillis * MILLISECOND,
            configuration().id(),
            Optional.empty()));
  }

  PeerReply.VoteReply askVote(String from, long term) {
    return askVote(from, term, Optional.empty());
  }

  PeerReply.VoteReply askVote(String from, long term, Optional<PeerRequest.Release> release) {
    return (PeerReply.VoteReply)
        request(
            new PeerRequest.VoteRequest(
                header(from, term), configuration(), PROMISE * MILLISECOND, release));
  }

  PeerReply.PreVoteReply askPreVote(String from, long proposedTerm) {
    return (PeerReply.PreVoteReply)
        request(
            new PeerRequest.PreVoteRequest(
                header(from, proposedTerm - 1), proposedTerm, configuration()));
  }

  PeerReply timeoutNow(String from, long term) {
    return request(
        new PeerRequest.TimeoutNow(
            header(from, term), new PeerRequest.Release(from, term), Optional.empty()));
  }

  ReplyHeader answerHeader(String from, PeerRequest request, Verdict verdict) {
    return answerHeader(from, request, verdict, request.header().term());
  }

  ReplyHeader answerHeader(String from, PeerRequest request, Verdict verdict, long term) {
    return new ReplyHeader(peer(from), term, request.header().round(), verdict, Hints.NONE);
  }

  void refuse(String from, PeerRequest request, Verdict verdict, long term) {
    refuse(from, request, verdict, term, Hints.NONE);
  }

  void refuse(String from, PeerRequest request, Verdict verdict, long term, Hints hints) {
    ReplyHeader header =
        new ReplyHeader(peer(from), term, request.header().round(), verdict, hints);
    reply(
        request,
        switch (request) {
          case PeerRequest.PreVoteRequest _ -> new PeerReply.PreVoteReply(header);
          case PeerRequest.VoteRequest _ -> new PeerReply.VoteReply(header, 0);
          case PeerRequest.Heartbeat heartbeat ->
              new PeerReply.HeartbeatReply(header, heartbeat.configurationId());
          case PeerRequest.TimeoutNow _ -> new PeerReply.TimeoutNowReply(header);
        });
  }

  void grantPreVote(String from) {
    PeerRequest.PreVoteRequest request = lastCall(from, PeerRequest.PreVoteRequest.class);
    reply(request, new PeerReply.PreVoteReply(answerHeader(from, request, Verdict.GRANTED)));
  }

  void grantVote(String from, long remainingMillis) {
    PeerRequest.VoteRequest request = lastCall(from, PeerRequest.VoteRequest.class);
    reply(
        request,
        new PeerReply.VoteReply(
            answerHeader(from, request, Verdict.GRANTED), remainingMillis * MILLISECOND));
  }

  void refuseVote(String from, Verdict verdict) {
    PeerRequest.VoteRequest request = lastCall(from, PeerRequest.VoteRequest.class);
    refuse(from, request, verdict, request.header().term());
  }

  void acknowledge(String from) {
    acknowledge(from, lastCall(from, PeerRequest.Heartbeat.class));
  }

  void acknowledge(String from, PeerRequest.Heartbeat request) {
    reply(
        request,
        new PeerReply.HeartbeatReply(
            answerHeader(from, request, Verdict.GRANTED), request.configurationId()));
  }

  /** A peer grants its latest heartbeat, and says that it is not eligible. */
  void decline(String from) {
    PeerRequest.Heartbeat request = lastCall(from, PeerRequest.Heartbeat.class);
    LeaderHint leader = new LeaderHint(term(), machine.sender().id());
    Hints hints = new Hints(Optional.of(leader), Optional.empty(), Optional.empty());
    refuse(from, request, Verdict.GRANTED, term(), hints);
  }

  /** All peers acknowledge heartbeats until this leader writes no further configuration. */
  MachineDriver untilConfirmed() {
    ConfigurationId before;
    do {
      before = configurationId();
      others().forEach(this::acknowledge);
    } while (!configurationId().equals(before));
    return this;
  }

  /** This replica proposes itself and all its peers. */
  MachineDriver propose() {
    step(new Input.FoundersChosen(withIdentities(members)));
    return this;
  }

  /** Wins the first election of replicas, for which the observers must answer too. */
  MachineDriver electByAllFounders() {
    untilPreCandidate();
    for (String peer : others()) {
      if (configuration().isVoter(peer)) {
        grantPreVote(peer);
      } else {
        refuse(peer, lastCall(peer, PeerRequest.PreVoteRequest.class), Verdict.NOT_A_VOTER, 0);
      }
    }
    for (String peer : others()) {
      if (role() == Role.CANDIDATE && configuration().isVoter(peer)) {
        grantVote(peer, 0);
      }
    }
    return this;
  }

  /** Passes time until the machine asks for pre-votes. */
  MachineDriver untilPreCandidate() {
    for (long waited = 0; role() != Role.PRE_CANDIDATE && waited < 20 * MAX_ELECTION; waited++) {
      pass(1);
    }
    return this;
  }

  /** Wins pre-vote and vote with the help of the peers. */
  MachineDriver elect(String... helpers) {
    untilPreCandidate();
    for (String helper : helpers) {
      if (role() == Role.PRE_CANDIDATE) {
        grantPreVote(helper);
      }
    }
    for (String helper : helpers) {
      if (role() == Role.CANDIDATE) {
        grantVote(helper, 0);
      }
    }
    return this;
  }

  // ---- inspection

  long nowNanos() {
    return nowNanos;
  }

  Role role() {
    return machine.view().role();
  }

  long term() {
    return machine.view().term();
  }

  NodeView view() {
    return machine.view();
  }

  NodeStatus status() {
    return machine.status(nowNanos);
  }

  Configuration configuration() {
    return machine.view().cluster().configuration();
  }

  Configuration changed(long term, long version, String... ids) {
    return configuration()
        .withMembers(
            new ConfigurationId(term, version), Configurations.bootstrap(membersOf(ids)).members());
  }

  ConfigurationId configurationId() {
    return configuration().id();
  }

  /** Lets one peer acknowledge heartbeats until this leader is active, and returns that time. */
  long untilActive(String acknowledging) {
    for (int heartbeats = 0; !isActive() && heartbeats < 1_000; heartbeats++) {
      acknowledge(acknowledging);
      pass(HEARTBEAT);
    }
    return gainedAtNanos;
  }

  boolean isActive() {
    return machine.view().isActive(nowNanos);
  }

  ElectionMachine machine() {
    return machine;
  }

  List<Member> members() {
    return members;
  }

  List<String> others() {
    return members.stream().skip(1).map(Member::id).toList();
  }

  List<Effect> lastEffects() {
    return last;
  }

  <T extends Effect> List<T> every(Class<T> type) {
    return last.stream().filter(type::isInstance).map(type::cast).toList();
  }

  <T extends Effect> T only(Class<T> type) {
    List<T> found = every(type);
    if (found.size() != 1) {
      throw new AssertionError("expected one " + type.getSimpleName() + " in " + last);
    }
    return found.getFirst();
  }

  Optional<VoteRecord> durable() {
    return all.stream()
        .filter(Effect.Persist.class::isInstance)
        .map(effect -> ((Effect.Persist) effect).record())
        .reduce((earlier, later) -> later);
  }

  /** The index of the first such effect in the last step, for assertions about order. */
  int position(Class<? extends Effect> type) {
    for (int i = 0; i < last.size(); i++) {
      if (type.isInstance(last.get(i))) {
        return i;
      }
    }
    throw new AssertionError("expected " + type.getSimpleName() + " in " + last);
  }

  List<String> asked(Class<? extends PeerRequest> type) {
    return every(Effect.Call.class).stream()
        .filter(call -> type.isInstance(call.request()))
        .map(Effect.Call::peer)
        .toList();
  }

  <T extends PeerRequest> List<T> calls(Class<T> type) {
    return last.stream()
        .filter(Effect.Call.class::isInstance)
        .map(effect -> ((Effect.Call) effect).request())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  <T extends PeerRequest> T lastCall(String peer, Class<T> type) {
    return all.stream()
        .filter(Effect.Call.class::isInstance)
        .map(Effect.Call.class::cast)
        .filter(call -> call.peer().equals(peer) && type.isInstance(call.request()))
        .map(call -> type.cast(call.request()))
        .reduce((earlier, later) -> later)
        .orElseThrow(
            () -> new AssertionError("no " + type.getSimpleName() + " was sent to " + peer));
  }

  <T extends Effect> List<T> effects(Class<T> type) {
    return all.stream().filter(type::isInstance).map(type::cast).toList();
  }

  <T extends ElectionEvent> List<T> events(Class<T> type) {
    return all.stream()
        .filter(Effect.Announce.class::isInstance)
        .map(effect -> ((Effect.Announce) effect).event())
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }
}
