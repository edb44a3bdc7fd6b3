/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import static java.util.Objects.requireNonNull;

import io.github.election4j.spi.ElectionEngine;
import io.github.election4j.spi.ElectionPlan;
import io.github.election4j.spi.ElectionPlan.Seams;
import io.github.election4j.spi.ElectionPlan.Storage;
import io.github.election4j.spi.StartOptions;
import io.github.election4j.spi.TransportProvider;
import io.github.election4j.spi.VoteStoreProvider;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Configures and starts a member of a cluster. {@link Election} has an example.
 *
 * <p>A replica needs only {@link #replicas(String)}. Any other member needs two settings. The first
 * is the members: {@link #member(String, String)}, {@link #expectMembers} or {@link #joining}. The
 * second is where the vote is stored: exactly one of {@link #stateDirectory}, {@link #voteStore}
 * and {@link #volatileVotes()}. All other settings have a default, which {@link #settings()}
 * returns. Give all members of a cluster the same settings. The initial members of a cluster must
 * have the same list of members.
 *
 * <p>{@link #start()} checks all settings and reports all errors together. Only null is rejected
 * immediately, with a {@link NullPointerException} that names the argument. A builder is not
 * thread-safe. It can be used again after {@code start()}.
 *
 * @since 0.1
 */
public final class ElectionBuilder {

  private String id;
  private final List<Member> members = new ArrayList<>();
  private Optional<String> joiningAddress = Optional.empty();
  private Optional<ElectionPlan.ExpectedMembers> expected = Optional.empty();
  private OptionalInt ownPriority = OptionalInt.empty();

  private TimingChoice times;
  private String group;
  private double maxClockDrift;
  private Activation activation;
  private boolean refusedMeansDead;
  private int minimumQuorum;
  private boolean handOverOnShutdown;
  private ElectionSettings.AllowAdmin allowAdmin;
  private Duration yieldAfter;
  private final List<ElectionListener> listeners = new ArrayList<>();
  private final List<Storage> storages = new ArrayList<>();
  private Optional<String> transportName = Optional.empty();
  private Optional<TransportProvider> transport = Optional.empty();
  private Optional<ElectionEngine> engine = Optional.empty();
  private ElectionPlan.UserThreads userThreads = ElectionPlan.UserThreads.VIRTUAL;
  private boolean rehearse = true;
  private boolean eligible = true;
  private boolean firstTermFromClock;
  private final ReplicaChoice replicas = new ReplicaChoice();
  private Optional<GivenProperties> properties = Optional.empty();

  ElectionBuilder(String id) {
    this.id = requireNonNull(id, "id");
    use(ElectionSettings.DEFAULTS, false);
  }

  ElectionBuilder from(GivenProperties given) {
    properties = Optional.of(given);
    return this;
  }

  private void use(ElectionSettings settings, boolean isGiven) {
    times = new TimingChoice(settings, isGiven);
    group = settings.group();
    maxClockDrift = settings.lease().maxClockDrift();
    activation = settings.lease().activation();
    refusedMeansDead = settings.lease().refusedMeansDead();
    minimumQuorum = settings.minimumQuorum();
    handOverOnShutdown = settings.handOver().onShutdown();
    allowAdmin = settings.handOver().allowAdmin();
    yieldAfter = Duration.ZERO;
  }

  /**
   * Adds a voter with the default priority. Call it once for each member, including this one.
   *
   * @param memberId its id: 1 to 128 of the characters {@code A-Z a-z 0-9 . _ : -}, a letter or a
   *     digit first
   * @param address the address of its transport, in the form that the transport expects, for
   *     example {@code 10.0.0.1:7400}
   * @return this builder
   */
  public ElectionBuilder member(String memberId, String address) {
    return member(
        Member.of(requireNonNull(memberId, "memberId"), requireNonNull(address, "address")));
  }

  /**
   * Adds a member: a voter, a witness or an observer.
   *
   * @param member its id, address, priority and kind
   * @return this builder
   */
  public ElectionBuilder member(Member member) {
    members.add(requireNonNull(member, "member"));
    return this;
  }

  /**
   * Adds several members.
   *
   * @param more the members to add
   * @return this builder
   */
  public ElectionBuilder members(Collection<Member> more) {
    requireNonNull(more, "more").forEach(this::member);
    return this;
  }

  /**
   * Lets this member join a running cluster instead of bootstrapping a new one. It has no list of
   * members and does not campaign. When an operator has added it with {@link
   * Election#updateMembers} on the leader, the leader sends it the list.
   *
   * @param address the address of this member
   * @return this builder
   */
  public ElectionBuilder joining(String address) {
    joiningAddress = Optional.of(requireNonNull(address, "address"));
    return this;
  }

  /**
   * Bootstraps the cluster from members that discover each other, instead of from a fixed list.
   * Each member calls a supplier until the result has at least {@code count} members; the first
   * {@code count} of them, ordered by id, are the initial members. Name only this member itself,
   * with {@link #member(String, String)}. A member that has a record of a cluster does not call the
   * supplier. A member that is not one of the initial members joins, as with {@link #joining}. All
   * members must have the same count, and in the end their suppliers must return the same members.
   * No member leads before all initial members have the same list, and every other member in the
   * result has answered that it has no cluster. If one has a cluster, this member waits to be added
   * to it.
   *
   * <p>An initial member has the priority that the supplier gives it, unless it sets another {@link
   * #priority} than the default. If the supplier gives none, and several groups search at one
   * address, each group takes the priorities of {@link Member#rankedFor}.
   *
   * @param count 2 or more
   * @param supplier for example {@link MemberSuppliers#hosts}; called on its own virtual thread,
   *     about once a second; may block. An exception, null, or a list that breaks {@link
   *     MembershipRules} is logged, and the supplier is called again. Never called after {@link
   *     Election#close()}
   * @return this builder
   */
  public ElectionBuilder expectMembers(int count, Supplier<List<Member>> supplier) {
    expected =
        Optional.of(new ElectionPlan.ExpectedMembers(count, requireNonNull(supplier, "supplier")));
    return this;
  }

  /**
   * Makes this member a replica: one of any number of equal processes without stable names and
   * without disks, such as the pods of a Deployment. Use it with {@link Election#builder()}, in
   * place of the members and the state directory. The member's id is its address. The leader admits
   * and drops the members, so {@link Election#updateMembers} and {@link Election#syncMembers} are
   * refused.
   *
   * <p>At most one leader is active <b>if the list names every process that runs,</b> apart from
   * the {@linkplain #replicaStaleness staleness}. A cluster is bootstrapped only when every listed
   * process has answered, and has run for that long. The same holds after most voters have crashed
   * together.
   *
   * <p>{@link #start()} refuses a list that cannot be right: a DNS name that is this machine's host
   * name; one that resolves to a single loopback address, unless it is {@code localhost} or {@link
   * #replicaAddress} is on loopback; and a fixed list that has one address in two spellings, or a
   * name with several addresses.
   *
   * <p>On Kubernetes, prefer a list of pods. It has no staleness, so a first leader takes seconds.
   * It needs the artifact {@code election-kubernetes}, and a Role that may list the pods of the
   * namespace.
   *
   * @param addresses one {@code NAME:PORT}, which stands for all addresses of that DNS name; a
   *     fixed list such as {@code 10.0.0.1:7400,10.0.0.2:7400,10.0.0.3:7400}, with commas or
   *     blanks, and with the same spelling of each address on all replicas; or the pods that match
   *     a label selector, and their port, as in {@code kubernetes:app=report:7400}
   * @return this builder
   */
  public ElectionBuilder replicas(String addresses) {
    requireNonNull(addresses, "addresses");
    dropSubstitute();
    replicas.text = Optional.of(addresses);
    replicas.supplier = Optional.empty();
    return this;
  }

  /**
   * Makes this member a replica, as {@link #replicas(String)} does, with addresses from any source.
   *
   * @param addresses returns the addresses of all running replicas, spelled alike for all of them.
   *     It is called about once a second on a virtual thread while this member leads or has no
   *     leader, and once by {@link #start()} unless {@link #replicaAddress} is set. It may block.
   *     An exception or an empty result changes nothing
   * @return this builder
   */
  public ElectionBuilder replicas(Supplier<? extends Collection<String>> addresses) {
    requireNonNull(addresses, "addresses");
    dropSubstitute();
    replicas.supplier = Optional.of(addresses);
    replicas.text = Optional.empty();
    return this;
  }

  /** Lets properties give the other settings of a replica whose list comes from a call. */
  private void dropSubstitute() {
    if (!replicas.isGiven() && properties.filter(GivenProperties::namesNobody).isPresent()) {
      id = "";
      members.removeFirst();
      properties.orElseThrow().requireNoId();
    }
  }

  boolean choosesAddress() {
    return replicas.isGiven() && replicas.address.isEmpty();
  }

  /**
   * Sets the address of this replica. By default it takes the first listed address of this machine
   * that is free. If a DNS name does not list this machine yet, it takes the address of its host
   * name. While it has no cluster, it moves if the list omits its address and names another one of
   * this machine. Its {@linkplain ElectionStatus#memberId id} then changes; tasks and listeners
   * stay.
   *
   * <p>A replica never leaves the address that is set here. If that is an IPv6 address, it uses the
   * IPv6 addresses of a DNS name that has both families. Then set one on every replica.
   *
   * @param address {@code HOST:PORT}. The port is optional, unless a fixed list has that host
   *     several times. With a supplier, give the address exactly as that spells it
   * @return this builder
   */
  public ElectionBuilder replicaAddress(String address) {
    replicas.address = Optional.of(requireNonNull(address, "address"));
    return this;
  }

  /**
   * Sets how far the list of replicas may lag behind the running processes, through all caches. The
   * bootstrap of a cluster waits this long. A value that is too short can make two leaders active.
   *
   * @param longest by default 0 for a fixed list, for pods and for {@code localhost}, and 70 s for
   *     a supplier. For a DNS name it is 40 s more than the JVM's address cache ({@code
   *     networkaddress.cache.ttl}, counted as 30 s at least), so usually 70 s too. A value below
   *     the cache time that the JVM's properties state is raised to it, with a warning
   * @return this builder
   */
  public ElectionBuilder replicaStaleness(Duration longest) {
    replicas.staleness = Optional.of(requireNonNull(longest, "longest"));
    return this;
  }

  /**
   * Sets the fewest replicas that may bootstrap a cluster. With 2, a process that finds only itself
   * in a wrong list does not lead. A running cluster may shrink below this number.
   *
   * @param count 1 to 100, and at most the length of a fixed list; default 1. Only for replicas
   * @return this builder
   */
  public ElectionBuilder minimumFounders(int count) {
    replicas.minimumFounders = OptionalInt.of(count);
    return this;
  }

  /**
   * Names the failure domain of this replica, such as its zone or its node. The leader spreads the
   * voters over the zones, so that the loss of one leaves a majority where that is possible.
   * Without zones it spreads them over address ranges.
   *
   * @param zone not blank, and at most 253 characters; none by default. Only for replicas
   * @return this builder
   */
  public ElectionBuilder replicaZone(String zone) {
    replicas.zone = Optional.of(requireNonNull(zone, "zone"));
    return this;
  }

  /**
   * Sets whether a new cluster begins at a term from the wall clock, in hundredths of a second
   * since 1970, instead of at 1. A cluster that is created again then has higher fencing tokens
   * than the one before. Such terms need 64 bits. Set it on all initial members or on none. It has
   * no effect on a cluster that exists, and replicas always begin so.
   *
   * @param enabled default false
   * @return this builder
   */
  public ElectionBuilder firstTermFromClock(boolean enabled) {
    firstTermFromClock = enabled;
    return this;
  }

  /**
   * Sets the priority of this member. It replaces the priority in the list of members. Initial
   * members need not know each other's priorities: each declares its own, and the leader records it
   * when the member first confirms the configuration. After that only {@link
   * Election#updateMembers} changes the priority; this setting has no effect, even after a restart.
   * A member that joins has the priority that it was added with.
   *
   * @param priority rank among candidates, higher first; 0 for a witness, which votes and never
   *     leads; at most 1,000,000
   * @return this builder
   */
  public ElectionBuilder priority(int priority) {
    ownPriority = OptionalInt.of(priority);
    return this;
  }

  /**
   * Sets whether this member may lead from its start. Give false to vote at once, and call {@link
   * Election#eligible} when the application is ready.
   *
   * @param atStart default true
   * @return this builder
   */
  public ElectionBuilder eligible(boolean atStart) {
    eligible = atStart;
    return this;
  }

  /**
   * Sets the name of the cluster. Members refuse messages of other groups, so two clusters do not
   * mix if an address is wrong. Elections with different groups can share a process, an address and
   * a state directory.
   *
   * @param group follows the rule for ids; default {@code default}
   * @return this builder
   */
  public ElectionBuilder group(String group) {
    this.group = requireNonNull(group, "group");
    return this;
  }

  /**
   * Sets the heartbeat interval and all timeouts at once, from a preset or a custom {@code Timing}.
   * The promise of the lease becomes as long as the shortest election timeout. Times set with
   * {@link #heartbeatInterval}, {@link #electionTimeout}, {@link #rpcTimeout} and {@link #lease}
   * have precedence, whether those methods are called before or after this one. The times are then
   * fixed: see {@link #stretchUpTo(Duration)}.
   *
   * @param times for example {@link ElectionSettings.Timing#SHARED}; by default the lease is 1 s,
   *     and stretches
   * @return this builder
   */
  public ElectionBuilder timing(ElectionSettings.Timing times) {
    this.times.setBase(requireNonNull(times, "times"));
    return this;
  }

  /**
   * Sets how far the timeouts may grow, or <em>stretch</em>, when this process observes delays.
   * When a process sees delays that come close to ending a lease, such as pauses of the garbage
   * collector, its members lengthen the lease, the election timeouts and the RPC timeout in
   * proportion. They return to the configured times 30 s after a single such delay, two minutes
   * after one that has cost a leadership, and five after one that has recurred. Longer times make a
   * failover slower, and never affect safety. {@link Election#timing()} returns the times in
   * effect.
   *
   * <p>By default the lease and the shortest election timeout begin at 1 s, and stretch up to 2 s.
   * Under a ceiling below 1 s they begin at {@link ElectionSettings.Timing#LOCAL}. If you set a
   * preset or any time, all times are fixed, unless you also call this method. {@code
   * timing(Timing.LOCAL).stretchUpTo(Duration.ofSeconds(2))} gives a failover in about 0.2 s, but a
   * pause of 0.1 s can then interrupt the leader.
   *
   * @param ceiling the most that the shortest election timeout may become; at least its configured
   *     value, which fixes the times
   * @return this builder
   */
  public ElectionBuilder stretchUpTo(Duration ceiling) {
    times.stretchUpTo = Optional.of(requireNonNull(ceiling, "ceiling"));
    return this;
  }

  /**
   * Returns the current limit for stretched timeouts: see {@link #stretchUpTo(Duration)}.
   *
   * @return the most that the shortest election timeout may become; its configured value if the
   *     times are fixed
   */
  public Duration stretchUpTo() {
    return times.ceiling();
  }

  /**
   * Sets the time between two heartbeats of a leader. Times that you do not set are then those of
   * {@link ElectionSettings.Timing#LOCAL}, raised in proportion.
   *
   * @param interval at most half of the shortest election timeout; default 125 ms
   * @return this builder
   */
  public ElectionBuilder heartbeatInterval(Duration interval) {
    times.heartbeatInterval = Optional.of(requireNonNull(interval, "interval"));
    return this;
  }

  /**
   * Sets how long a follower waits without a heartbeat before it starts an election. Each wait is
   * chosen at random between the two bounds. Heartbeat interval, lease and RPC timeout scale in
   * proportion unless they are set.
   *
   * @param min the shortest wait; until then a leader counts as alive; by default 1 s, until it
   *     stretches
   * @param max the longest wait, more than {@code min}; default 1.25 s
   * @return this builder
   */
  public ElectionBuilder electionTimeout(Duration min, Duration max) {
    Optional<Duration> shortest = Optional.of(requireNonNull(min, "min"));
    times.maxElectionTimeout = Optional.of(requireNonNull(max, "max"));
    times.minElectionTimeout = shortest;
    return this;
  }

  /**
   * Sets how long one request to a member may take. Times that you do not set are then those of
   * {@link ElectionSettings.Timing#LOCAL}, raised in proportion.
   *
   * @param timeout at most the shortest election timeout; by default 1 s, until it stretches
   * @return this builder
   */
  public ElectionBuilder rpcTimeout(Duration timeout) {
    times.rpcTimeout = Optional.of(requireNonNull(timeout, "timeout"));
    return this;
  }

  /**
   * Sets the lease duration: the length of the promise that each voter makes to the leader. A voter
   * that answers a heartbeat helps no other member become active for this long. The lease itself is
   * a little shorter: {@code promise * (1 - d) / (1 + d)} with the drift {@code d}. Times that you
   * do not set are then those of {@link ElectionSettings.Timing#LOCAL}, raised in proportion. Below
   * 150 ms, the heartbeat interval shrinks with the lease.
   *
   * @param promise at most the shortest election timeout, and long enough that the lease covers two
   *     heartbeats; by default 1 s, until it stretches
   * @return this builder
   */
  public ElectionBuilder lease(Duration promise) {
    times.lease = Optional.of(requireNonNull(promise, "promise"));
    return this;
  }

  /**
   * Sets the largest error of the rate of any member's clock. Leadership is exclusive only while
   * all clocks stay within this bound.
   *
   * @param drift a fraction, at least 0 and less than 0.5; default 0.1, which is 10%; a clock that
   *     is being slewed may be 8% off
   * @return this builder
   */
  public ElectionBuilder maxClockDrift(double drift) {
    maxClockDrift = drift;
    return this;
  }

  /**
   * Sets when an elected member becomes active.
   *
   * @param activation default {@link Activation#WHEN_EXCLUSIVE}
   * @return this builder
   */
  public ElectionBuilder activation(Activation activation) {
    this.activation = requireNonNull(activation, "activation");
    return this;
  }

  /**
   * Sets whether a refused connection proves that the member's process has ended. The next leader
   * then does not wait for the old lease to expire. {@link ElectionSettings.Lease} lists the
   * conditions, and the consequences if they are not met.
   *
   * <p>Do not set it if a member runs on Windows. It has no effect between Windows machines whose
   * firewall drops connection attempts, and without such a firewall a live process can refuse
   * connections.
   *
   * @param stated default false
   * @return this builder
   */
  public ElectionBuilder refusedMeansDead(boolean stated) {
    refusedMeansDead = stated;
    return this;
  }

  /**
   * Sets the smallest number of voters that may elect or keep a leader. It protects a cluster whose
   * members change: one that has shrunk below this number elects no leader.
   *
   * @param voters 1 to the number of voters; default 1; a majority of the voters is needed in any
   *     case
   * @return this builder
   */
  public ElectionBuilder minimumQuorum(int voters) {
    minimumQuorum = voters;
    return this;
  }

  /**
   * Sets how long a hand-over waits for tasks. If a task takes longer, the lease is not released,
   * and the next leader waits until it has expired. A {@linkplain Election#runJobIfLeader job} is
   * interrupted after nine tenths of this time, and any other task at once.
   *
   * @param grace 0 to 60 minutes, and at most two thirds of the close timeout. A close timeout that
   *     is not set grows if necessary. Default 1 s, and 15 s for {@linkplain Election#schedule
   *     scheduled jobs}
   * @return this builder
   */
  public ElectionBuilder taskGrace(Duration grace) {
    times.taskGrace = Optional.of(requireNonNull(grace, "grace"));
    return this;
  }

  /**
   * Sets how long {@link Election#close()} may take in total. A replica whose vote the others still
   * need stays for up to one failover longer, which is 7 s with the default times.
   *
   * @param timeout at least one and a half times the task grace, and at most 90 minutes. A task
   *     grace that is not set shrinks if necessary. Default 2 s, and 22.5 s while {@linkplain
   *     Election#schedule jobs are scheduled}
   * @return this builder
   */
  public ElectionBuilder closeTimeout(Duration timeout) {
    times.closeTimeout = Optional.of(requireNonNull(timeout, "timeout"));
    return this;
  }

  /**
   * Sets whether a shutdown hook closes the member, which includes the hand-over, when the JVM
   * shuts down, for example on SIGTERM. On Windows, Ctrl-C runs shutdown hooks, but {@code taskkill
   * /f} and {@link Process#destroy} do not.
   *
   * @param enabled default false: the program closes the member itself
   * @return this builder
   */
  public ElectionBuilder handOverOnShutdown(boolean enabled) {
    handOverOnShutdown = enabled;
    return this;
  }

  /**
   * Lets the leader hand over to a voter of higher priority, so that leadership returns to the
   * preferred member after a failure. That member must first answer without a gap for some time, so
   * leadership does not follow a member that often fails. A leader that an operator has chosen
   * yields, too. With {@link Member#rankedFor} the leaders of many groups spread over all members
   * again.
   *
   * @param steady for example 30 s; at least the longest election timeout; default 0, which means
   *     never
   * @return this builder
   */
  public ElectionBuilder yieldAfter(Duration steady) {
    yieldAfter = requireNonNull(steady, "steady");
    return this;
  }

  /**
   * Sets which callers may send admin commands (resign, transfer, reset, members).
   *
   * @param from the allowed callers; default {@link ElectionSettings.AllowAdmin#LOOPBACK}
   * @return this builder
   */
  public ElectionBuilder allowAdmin(ElectionSettings.AllowAdmin from) {
    allowAdmin = requireNonNull(from, "from");
    return this;
  }

  /**
   * Replaces all settings, including the ones set before. Later calls change single settings again.
   * The times are fixed, unless {@link #stretchUpTo(Duration)} is called afterwards.
   *
   * @param newSettings timing and rules
   * @return this builder
   */
  public ElectionBuilder settings(ElectionSettings newSettings) {
    use(requireNonNull(newSettings, "newSettings"), true);
    return this;
  }

  /**
   * Returns the current settings. They are checked when the member starts.
   *
   * @return the settings, with computed values for the times that were not set
   */
  public ElectionSettings settings() {
    return new ElectionSettings(
        group,
        times.timing(),
        new ElectionSettings.Lease(times.lease(), maxClockDrift, activation, refusedMeansDead),
        minimumQuorum,
        new ElectionSettings.HandOver(
            times.taskGrace(), times.closeTimeout(), handOverOnShutdown, allowAdmin));
  }

  /**
   * Chooses an installed transport by its name. Not needed if only one is installed, apart from
   * {@code inmemory}.
   *
   * @param name for example {@code socket}
   * @return this builder
   */
  public ElectionBuilder transport(String name) {
    transportName = Optional.of(requireNonNull(name, "name"));
    return this;
  }

  /**
   * Sets the transport. The builder then looks up no transport and ignores a name set before.
   *
   * @param provider opens the transport
   * @return this builder
   */
  public ElectionBuilder transport(TransportProvider provider) {
    transport = Optional.of(requireNonNull(provider, "provider"));
    return this;
  }

  /**
   * Stores the term, the vote and the configuration in a directory. They are fsynced before each
   * reply that depends on them. The directory belongs to this member permanently; never copy it or
   * restore it from a backup. A member that has lost its directory has no vote until it is removed
   * from the members and added again, for example with {@code election members replace}. It can
   * keep its id.
   *
   * <p>A process that takes part in several groups uses one directory for all of them, and the same
   * member id. Their records then share fsyncs.
   *
   * @param directory on a local disk; created if it does not exist
   * @return this builder
   */
  public ElectionBuilder stateDirectory(Path directory) {
    storages.add(new Storage.Directory(requireNonNull(directory, "directory")));
    return this;
  }

  /**
   * Keeps term and vote in memory only. For tests, and for work that may happen twice; without
   * disks, use {@link #replicas(String)}. A restarted member has forgotten its vote and its
   * promises and can vote a second time in the same term. So after a restart one term can have two
   * leaders, and two leaders can be active at once. If all members were down at the same time,
   * terms start from the beginning, and so do fencing tokens.
   *
   * @return this builder
   */
  public ElectionBuilder volatileVotes() {
    storages.add(new Storage.Volatile());
    return this;
  }

  /**
   * Keeps term, vote and configuration in a store of the application.
   *
   * @param provider opens the store
   * @return this builder
   */
  public ElectionBuilder voteStore(VoteStoreProvider provider) {
    storages.add(new Storage.Custom(requireNonNull(provider, "provider")));
    return this;
  }

  /**
   * Adds a listener that receives every event from the first one.
   *
   * @param listener called in order, on its own virtual thread
   * @return this builder
   */
  public ElectionBuilder listener(ElectionListener listener) {
    listeners.add(requireNonNull(listener, "listener"));
    return this;
  }

  /**
   * Runs tasks and listeners on platform threads instead of virtual threads. Use it for CPU-bound
   * code and for code that pins its carrier thread (files, native code): a few such tasks can
   * starve all virtual threads of the process. Each running task and each listener then takes about
   * a megabyte of address space. The lease does not depend on these threads in either case.
   *
   * @return this builder
   */
  public ElectionBuilder platformThreads() {
    userThreads = ElectionPlan.UserThreads.PLATFORM;
    return this;
  }

  /**
   * Sets whether the process warms up the failover code, so that the first real failover does not
   * wait for class loading. When the first member with this setting has known a leader for a
   * second, one member in memory repeatedly loses its leader and wins an election among simulated
   * peers. The process also asks a real peer for its status.
   *
   * <p>This happens once in a process and takes 0.6 to 0.9 s of CPU time, on threads of the lowest
   * priority. The member in memory uses no file, port, log, listener or task of the application.
   * The rehearsal stops if the member that started it sees an election, hands over or is closed.
   *
   * @param wanted default true
   * @return this builder
   */
  public ElectionBuilder rehearse(boolean wanted) {
    rehearse = wanted;
    return this;
  }

  /**
   * Sets the engine explicitly. The builder then does not search for one. Use it in programs whose
   * class loaders hide the engine from this module, such as plug-ins. Give it {@code new
   * io.github.election4j.core.runtime.CoreElectionEngine()} on the class path, or the result of the
   * program's own {@link java.util.ServiceLoader}.
   *
   * @param instance runs the member
   * @return this builder
   */
  public ElectionBuilder engine(ElectionEngine instance) {
    engine = Optional.of(requireNonNull(instance, "instance"));
    return this;
  }

  /**
   * Starts the member. Blocks until its record is read and its address is bound, which takes as
   * long as the disk does. It does not wait for a leader: see {@link Election#awaitLeader}.
   *
   * @return the running member; the caller closes it
   * @throws ConfigurationException if the settings are invalid: it lists all errors, and nothing
   *     was started
   * @throws ElectionException if the member cannot start: the address is in use, the state
   *     directory belongs to another member, cannot be written or is in use, or the process has
   *     65,535 open elections; nothing is left open
   */
  public Election start() {
    return checked(new Providers()).get();
  }

  /** Checks the description, and returns what starts the member. */
  Supplier<Election> checked(Providers providers) {
    Faults faults = new Faults();
    Optional<ElectionEngine> chosen = engine.or(() -> providers.engine(faults));
    Optional<Described> described = describe(providers, faults);
    faults.throwIfAny();
    ElectionPlan plan = described.orElseThrow().plan();
    StartOptions options =
        StartOptions.DEFAULTS
            .withYieldAfter(yieldAfter)
            .withStretchUpTo(stretchUpTo())
            .withJobGrace(times.jobGrace())
            .withEligible(eligible)
            .withFirstTermFromClock(firstTermFromClock);
    Optional<ReplicaChoice.Checked> replica = described.orElseThrow().replica();
    if (replica.isEmpty()) {
      return () -> chosen.orElseThrow().start(plan, options);
    }
    StartOptions ofReplica =
        replicas
            .zone
            .map(options::withReplicaZone)
            .orElse(options)
            .withReplicas(replica.get().list())
            .withChoosesAddress(choosesAddress())
            .withMinimumFounders(replicas.minimumFounders.orElse(1));
    return () ->
        replica.get().start(self -> chosen.orElseThrow().start(planAt(self, plan), ofReplica));
  }

  private static ElectionPlan planAt(Member self, ElectionPlan plan) {
    return new ElectionPlan(self, plan.founders(), plan.settings(), plan.seams(), plan.users());
  }

  /** The plan of a replica names the first address that it will try. */
  private record Described(ElectionPlan plan, Optional<ReplicaChoice.Checked> replica) {}

  /** Returns the engine that will start the member, or empty if none is found. */
  Optional<ElectionEngine> chosenEngine(Providers providers) {
    return engine.or(() -> providers.engine(new Faults()));
  }

  /** Returns the plan, or empty if there are errors. */
  Optional<ElectionPlan> plan(Providers providers, Faults faults) {
    return describe(providers, faults).map(Described::plan);
  }

  private Optional<Described> describe(Providers providers, Faults faults) {
    ElectionSettings wanted = settings();
    Optional<GivenProperties> given = properties.map(GivenProperties::copy);
    Optional<TransportProvider> chosen =
        transport
            .or(() -> providers.transport(transportName, faults))
            .map(found -> given.isPresent() ? given.get().applyTo(found, group) : found);
    List<Member> listed = members.stream().map(this::withOwnPriority).toList();
    FounderRules rules = new FounderRules(faults, chosen, providers);
    Optional<ReplicaChoice.Checked> replica =
        replicas.isGiven() ? checkReplica(rules, faults) : Optional.empty();
    Optional<Member> self =
        replicas.isGiven()
            ? replica.map(found -> found.candidates().getFirst())
            : checkMembers(listed, rules, faults);
    faults.addAll(wanted.faults());
    checkYield(times.minYieldAfter(), faults);
    times.stretchUpTo.ifPresent(
        ceiling -> checkCeiling(ceiling, wanted.timing().minElectionTimeout(), faults));
    if (!replicas.isGiven()) {
      checkStorage(faults);
    }
    given.ifPresent(
        read ->
            faults.replaceAll(
                read.faultsWith(faults.all(), !storages.isEmpty() || replicas.isGiven())));
    if (!faults.all().isEmpty()) {
      return Optional.empty();
    }
    Seams seams =
        new Seams(
            chosen.orElseThrow(),
            replicas.isGiven() ? new Storage.Volatile() : storages.getFirst());
    ElectionPlan.UserCode users =
        new ElectionPlan.UserCode(
            listeners, userThreads, expected, rehearse, providers.observers());
    List<Member> founders = expected.isPresent() ? List.of() : listed;
    return Optional.of(
        new Described(
            new ElectionPlan(self.orElseThrow(), founders, wanted, seams, users), replica));
  }

  /** Checks the members of a cluster with disks, and returns this one. */
  private Optional<Member> checkMembers(List<Member> listed, FounderRules rules, Faults faults) {
    Optional<Member> self =
        joiningAddress
            .map(address -> withOwnPriority(Member.of(id, address)))
            .or(() -> listed.stream().filter(member -> member.id().equals(id)).findFirst());
    if (joiningAddress.isPresent()) {
      rules.checkJoining(self.orElseThrow(), !members.isEmpty() || expected.isPresent());
    } else if (expected.isPresent()) {
      rules.checkExpecting(id, listed, expected.get().count(), minimumQuorum);
    } else {
      rules.checkFounders(id, listed, minimumQuorum);
    }
    replicas.requireUnused(faults);
    return self;
  }

  /** Also refuses each setting that a replica would ignore. */
  private Optional<ReplicaChoice.Checked> checkReplica(FounderRules rules, Faults faults) {
    String none = "expected none with {replicas}: ";
    if (!id.isEmpty()) {
      faults.add("id", id, none + "a replica's id is its address");
    }
    if (!members.isEmpty() || joiningAddress.isPresent() || expected.isPresent()) {
      faults.add(
          "members",
          members.stream().map(Member::id).toList(),
          none + "the leader chooses the members");
    }
    if (!storages.isEmpty()) {
      faults.add("storage", storages, none + "a replica keeps its record in memory");
    }
    ownPriority.ifPresent(given -> faults.add("priority", given, none + "all replicas are equal"));
    if (!yieldAfter.isZero()) {
      faults.add("yieldAfter", yieldAfter, none + "all replicas are equal");
    }
    if (minimumQuorum != 1) {
      faults.add("minimumQuorum", minimumQuorum, none + "the leader chooses the voters");
    }
    return replicas.check(rules::addressFault, faults);
  }

  private void checkStorage(Faults faults) {
    if (storages.size() != 1) {
      faults.add(
          "storage",
          storages,
          "expected exactly one of stateDirectory(path), voteStore(provider) and volatileVotes()");
    }
    for (Storage storage : storages) {
      if (storage instanceof Storage.Directory chosenDirectory) {
        faults.requireNamed("stateDirectory", chosenDirectory.directory());
      }
    }
  }

  private static void checkCeiling(Duration ceiling, Duration shortestTimeout, Faults faults) {
    if (faults.requireBounds("stretchUpTo", ceiling, Faults.SHORTEST)
        && ceiling.compareTo(shortestTimeout) < 0) {
      faults.add(
          "stretchUpTo",
          ceiling,
          "expected at least {minElectionTimeout} (%s), which keeps the times fixed"
              .formatted(Faults.show(shortestTimeout)));
    }
  }

  private void checkYield(Duration longestTimeout, Faults faults) {
    if (faults.requireBounds("yieldAfter", yieldAfter, Duration.ZERO)
        && !yieldAfter.isZero()
        && yieldAfter.compareTo(longestTimeout) < 0) {
      faults.add(
          "yieldAfter",
          yieldAfter,
          "expected 0 for never, or at least {maxElectionTimeout} (%s)"
              .formatted(Faults.show(longestTimeout)));
    }
  }

  private Member withOwnPriority(Member member) {
    return member.id().equals(id) && ownPriority.isPresent()
        ? member.withPriority(ownPriority.getAsInt())
        : member;
  }
}
