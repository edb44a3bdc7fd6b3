/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
package io.github.election4j;

import io.github.election4j.spi.ElectionEngine;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A running member of a leader election.
 *
 * {@snippet :
 *   import io.github.election4j.Election;
 *   import io.github.election4j.Schedule;
 *   import java.time.Duration;
 *
 *   public class App {
 *     public static void main(String[] args) throws Exception {
 *       Election election = Election.builder()
 *           .replicas("127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403")    // or "kubernetes:app=report:7400", or a DNS name
 *           .handOverOnShutdown(true)                          // on SIGTERM the next leader starts at once
 *           .start();
 *       election.schedule("report", Schedule.every(Duration.ofSeconds(1)),    // runs on the leader only
 *           run -> System.out.println(election.status().memberId() + " works in term " + run.term()));
 *       election.awaitStop();                                  // throws if the member fails, so the process exits
 *     }
 *   }
 * }
 *
 * <p>Run three copies of this program: one works, and another takes over when it stops. Most
 * applications need only six methods:
 *
 * <ul>
 *   <li>{@link #schedule schedule(name, schedule, job)} runs a job on a schedule, on whichever
 *       member leads.
 *   <li>{@link #whileLeader(LeadershipTask, OnFailure) whileLeader(task, onFailure)} runs a task
 *       whenever this member leads.
 *   <li>{@link #runJobIfLeader runJobIfLeader(name, job)} runs a job now if this member leads. A
 *       hand-over waits for the job, within the task grace.
 *   <li>{@link #isLeader isLeader()} tells whether this member leads at this moment.
 *   <li>{@link #health health()} answers liveness and readiness probes.
 *   <li>{@link #close close()} hands over and stops this member.
 * </ul>
 *
 * <p><b>Elected and active.</b> The member that wins an election is the leader: {@link #leader()},
 * {@link #awaitLeader} and {@link ElectionEvent.LeaderElected} report it. It does the leader's work
 * only once it is also <em>active</em>, that is, when no other member can be active: {@link
 * #isLeader()}, {@link Leadership#isValid()}, tasks and {@link ElectionEvent.LeadershipGained}
 * refer to the active leader. {@link Activation} says when an elected member becomes active.
 *
 * <p><b>Threads.</b> All methods may be called from any thread, also at the same time, and from
 * tasks and listeners. Methods that block say so, can be interrupted, and mostly take a {@code
 * timeout}; a timeout of zero or less does not wait. The library holds no lock while a task, a
 * listener or a transport runs.
 *
 * <p><b>Limit.</b> A process has at most 65,535 open elections. A start beyond that throws {@link
 * ElectionException}. An election counts until it is closed and its threads have ended.
 *
 * <p><b>Null.</b> No argument may be null; the {@link NullPointerException} names the argument. No
 * result is null.
 *
 * <p><b>After {@link #close()}, or after a failure</b> ({@link Role#FAILED}), {@link #isLeader()}
 * is false, {@link #leader()} is empty, and {@link #status()} and {@link #health()} report how the
 * member ended. {@code close()}, {@link #eligible}, the calls that run a task on the caller's
 * thread and the {@code close()} of registrations do nothing, and {@link #awaitStop()} does not
 * wait. Every other method throws {@link IllegalStateException}, with the reason after a failure. A
 * call that waits at that moment ends with the same exception.
 *
 * @since 0.1
 */
public interface Election extends AutoCloseable {

  /**
   * Returns a builder that configures and starts a member.
   *
   * @param id the member's id, unique in the cluster; not null
   * @return a new builder
   */
  static ElectionBuilder builder(String id) {
    return new ElectionBuilder(id);
  }

  /**
   * Returns a builder for a replica, which has no id of its own and no disk. Call {@link
   * ElectionBuilder#replicas(String)} on it.
   *
   * @return a builder with the default settings
   */
  static ElectionBuilder builder() {
    return new ElectionBuilder("");
  }

  /**
   * Returns a builder that is configured from the keys of a map that begin with a prefix, and that
   * refuses each such key that it does not know. The keys and values are those of the options file
   * of {@code election run}; the page {@code settings.md} has them all.
   *
   * {@snippet :
   * Election fromVariables = Election.builderFrom(System.getenv(), "election").start();      // ELECTION_ID
   * Election fromOptions = Election.builderFrom(System.getProperties(), "election").start(); // election.id
   * }
   *
   * <p>A replica needs only the key {@code replicas}, or a call of {@link
   * ElectionBuilder#replicas(Supplier)}. Any other member needs these keys: {@code id}; {@code
   * member} (or {@code members}) as {@code ID=HOST:PORT} for each member, or {@code expect} with
   * {@code discover}; and {@code state}, unless the builder is given another vote store. A list has
   * commas, or the keys {@code member[0]}, {@code member[1]} and so on.
   *
   * <p>Case, hyphens, dots and underscores make no difference in a key or in the prefix, and the
   * name of a builder's method serves as a key too. Two spellings with different values are
   * refused. The variables that Kubernetes sets for a service are skipped.
   *
   * <p>The methods of the builder can then change or add settings. {@link ElectionBuilder#start()}
   * reads the keys of the transport, such as {@code bind} and {@code tls-cert}, and reports all
   * faults together, each with its key and value.
   *
   * @param properties for example {@link java.util.Properties}, or the environment; copied. A value
   *     may be a list, a nested map, or anything whose {@code toString()} is its text. One that is
   *     null or blank is absent
   * @param prefix such as {@code election}; empty for all keys
   * @return a new builder
   */
  static ElectionBuilder builderFrom(Map<?, ?> properties, String prefix) {
    return GivenProperties.builder(
        new MapLookup(
            Objects.requireNonNull(properties, "properties"),
            Objects.requireNonNull(prefix, "prefix")));
  }

  /**
   * Returns a builder that is configured from a source that cannot list its keys. Otherwise like
   * {@link #builderFrom(Map, String)}, which is the better choice: this method asks the source for
   * the usual spellings of each key and takes the first that has a value, but <b>it cannot detect a
   * misspelt key</b>.
   *
   * {@snippet :
   * Election election = Election.builderFrom(key -> System.getProperty("election." + key)).start();
   * }
   *
   * @param properties returns the value of a key; null or a blank text if it is absent
   * @return a new builder
   */
  static ElectionBuilder builderFrom(Function<String, String> properties) {
    return GivenProperties.builder(
        new FunctionLookup(Objects.requireNonNull(properties, "properties")));
  }

  /**
   * Starts many members in parallel, usually one for each group that this process takes part in.
   * Blocks like {@link ElectionBuilder#start()}, but members with the same state directory share
   * its fsyncs. All builders are checked first, and the members start on virtual threads. If one of
   * them cannot start, all others are closed.
   *
   * @param builders one builder for each member
   * @return the running members, in the same order; {@link #closeAll} closes them
   * @throws ConfigurationException if the settings of a builder are invalid
   * @throws ElectionException if a member cannot start, or if the process would have more than
   *     65,535 open elections; in that case none was started
   */
  static List<Election> startAll(Collection<ElectionBuilder> builders) {
    return SideBySide.start(builders);
  }

  /**
   * Closes many members in parallel. Blocks until all are closed, for at most the longest of their
   * close timeouts. Otherwise like {@link #close()}.
   *
   * @param elections the elections to close
   */
  static void closeAll(Collection<? extends Election> elections) {
    elections.forEach(Election::beginClose);
    elections.forEach(Election::close);
  }

  /**
   * Removes the records of groups that are no longer needed from a state directory, and frees their
   * space. The other elections of this process may keep running in that directory. Blocks for a few
   * fsyncs, however many groups there are. A crash removes all of the records or none.
   *
   * <p>Close a group on all members before you retire it on any, and retire it on all before you
   * use its name again. A retired member has forgotten its votes, so members that still have their
   * records treat it like one that has lost its disk: its vote does not count.
   *
   * <p><b>Fencing tokens.</b> If the name returns, its terms start again at 1. A resource that
   * remembers the highest token then refuses the new leader, and would accept a late request of the
   * old one. Prefer a new name; otherwise reset the resource's token when the old work has ended.
   *
   * <p>Records in an application's own {@linkplain ElectionBuilder#voteStore vote store} are not
   * affected. Delete such a record yourself, as a whole and under the same rules.
   *
   * @param stateDirectory as given to {@link ElectionBuilder#stateDirectory}
   * @param groups the groups to retire; those without a record are ignored, so a call can be
   *     repeated
   * @return the groups whose records were removed, sorted; unmodifiable
   * @throws ElectionException if one of the groups is open, another process uses the directory, or
   *     it holds no state; nothing is removed then. Also if the disk fails: the records may then be
   *     gone, and the directory's other elections fail at their next save
   */
  static List<String> retire(Path stateDirectory, Collection<String> groups) {
    Set<String> distinct = Set.copyOf(Objects.requireNonNull(groups, "groups"));
    return engineFor(stateDirectory).retire(stateDirectory, distinct);
  }

  /**
   * Returns the groups that have a record in a state directory, whether they are open or not.
   * Blocks for as long as the disk takes. A group that is not among them starts as a new election.
   *
   * @param stateDirectory as given to {@link ElectionBuilder#stateDirectory}
   * @return the groups, sorted; empty if the directory holds no state; unmodifiable
   * @throws ElectionException if another process uses the directory, or it cannot be read
   */
  static List<String> groupsOnRecord(Path stateDirectory) {
    return engineFor(stateDirectory).groupsOnRecord(stateDirectory);
  }

  private static ElectionEngine engineFor(Path stateDirectory) {
    Faults faults = new Faults();
    faults.requireNamed("stateDirectory", Objects.requireNonNull(stateDirectory, "stateDirectory"));
    Optional<ElectionEngine> engine = new Providers().engine(faults);
    faults.throwIfAny();
    return engine.orElseThrow();
  }

  /**
   * Returns whether this member is the active leader at this moment. Compares the lease with the
   * monotonic clock during the call. A volatile read: never blocks, never throws, also after {@link
   * #close()}.
   *
   * <p>The answer may be out of date before the caller acts on it. Work that must not happen twice
   * belongs in a {@link #whileLeader task}, and carries {@link Leadership#term()} as its fencing
   * token.
   *
   * @return true while it leads with a valid lease
   */
  boolean isLeader();

  /**
   * Returns the elected leader that this member knows of, which may not be active yet. A volatile
   * read: never blocks, never throws, also after {@link #close()}.
   *
   * @return the leader, possibly this member; empty if none is known
   */
  Optional<Leader> leader();

  /**
   * Returns a snapshot of this member's state and its view of the cluster. A volatile read: never
   * blocks, never throws, also after {@link #close()}. All parts except the counters are of one
   * moment.
   *
   * @return the status
   */
  ElectionStatus status();

  /**
   * Returns whether this member is live and ready, for the probes of a supervisor. Never blocks,
   * never throws, also after {@link #close()}.
   *
   * @return the health, with the reason; {@link ElectionHealth} lists the cases
   */
  ElectionHealth health();

  /**
   * Returns the heartbeat interval and timeouts that this member currently uses. They are longer
   * than the configured ones while this member, or the leader that it follows, has {@linkplain
   * ElectionBuilder#stretchUpTo(Duration) stretched} them. A volatile read: never blocks, never
   * throws, also after {@link #close()}.
   *
   * @return the times; {@link ElectionSettings.Timing#LOCAL} from an engine that does not report
   *     them
   */
  default ElectionSettings.Timing timing() {
    return ElectionSettings.Timing.LOCAL;
  }

  /**
   * Waits until a leader is known. Returns at once if one is. Blocks.
   *
   * @param timeout how long to wait at most
   * @return the leader, as {@link #leader()} gives it
   * @throws InterruptedException if interrupted before or while it waits
   * @throws TimeoutException if no leader was known in time; the message describes the state of
   *     this member
   * @throws IllegalStateException if this member is closed or has failed, before or during the call
   */
  Leader awaitLeader(Duration timeout) throws InterruptedException, TimeoutException;

  /**
   * Runs a task whenever this member is the active leader, once in each leadership. The task starts
   * when the leadership begins, or at once if this member is the active leader already. Does not
   * block.
   *
   * <p>Each run has its own virtual thread. A registration has at most one run at a time: if a run
   * continues after the loss, the next one starts only when that run has ended. Tasks of different
   * registrations run in parallel.
   *
   * <p>When leadership is lost, {@link Leadership#isValid()} turns false first. Then the task is
   * interrupted, and then {@link ElectionEvent.LeadershipLost} is delivered. A hand-over waits
   * until all tasks have ended, for at most the task grace, and releases the lease only then. Put
   * work that a hand-over should not interrupt into {@link #runJobIfLeader}.
   *
   * <p>A task that returns or throws by itself does not run again in the same term. The member
   * continues to lead. To recover from an exception, give the task a {@linkplain
   * #whileLeader(LeadershipTask, OnFailure) policy}.
   *
   * <p>Each run has the context class loader and the inheritable thread locals that the calling
   * thread has during this call.
   *
   * @param task the work of the leader
   * @return the registration. Closing it prevents later runs and interrupts a current one without
   *     waiting for its end; a run that closes its own registration is not interrupted
   * @throws IllegalStateException if this member is closed or has failed
   */
  Registration whileLeader(LeadershipTask task);

  /**
   * Runs a task whenever this member is the active leader, like {@link
   * #whileLeader(LeadershipTask)}, with a policy for runs that fail. A run fails if it throws while
   * its leadership and its registration last. Each failure is logged with its stack trace and
   * counted in {@link #tasks()}. An exception after the end of either is no failure, because the
   * interrupt also makes I/O throw.
   *
   * @param task the work of the leader
   * @param onFailure whether to run the task again or to give up the leadership
   * @return the registration. Closing it also ends the delay after a failure
   * @throws IllegalStateException if this member is closed or has failed
   * @throws UnsupportedOperationException from an engine that does not support policies
   */
  default Registration whileLeader(LeadershipTask task, OnFailure onFailure) {
    throw new UnsupportedOperationException(
        "this engine does not support OnFailure; use the current version of election-core");
  }

  /**
   * Runs a task on the calling thread if this member is the active leader, and otherwise returns at
   * once. Calls may be concurrent and nested. Blocks only for the task.
   *
   * <p>The run counts as a task: a hand-over and {@link #close()} wait for it within the task
   * grace, and {@link #resign} and {@code close()} behave in it as in a task. When the leadership
   * ends, the thread is interrupted, but never after this method has returned. The method clears
   * that interrupt, and returns true if the task ends with its {@link InterruptedException}. An
   * interrupt from elsewhere is kept, unless it comes after that one.
   *
   * @param task the work of the leader
   * @return whether the task was run; false also after {@link #close()}
   * @throws Exception what the task throws, which is also logged, and counted in {@link #tasks()}
   *     or {@link #runsCutShort()}
   * @throws UnsupportedOperationException from an engine that does not support this method
   * @deprecated Use {@link #runJobIfLeader}. Here a hand-over interrupts the task at once, and the
   *     result does not tell whether it has finished.
   */
  @Deprecated
  default boolean runIfLeader(LeadershipTask task) throws Exception {
    throw new UnsupportedOperationException(
        "this engine does not support runIfLeader; use the current version of election-core");
  }

  /**
   * Runs a job on a schedule, on whichever member is the active leader. Register the same jobs on
   * all members.
   *
   * {@snippet :
   * election.schedule("cleanup", Schedule.every(Duration.ofMinutes(10)), run -> cleanUp(run.term()));
   * }
   *
   * <ul>
   *   <li>Jobs do not wait for each other, and a job never overlaps itself.
   *   <li>A tick that passes while no leader is active, or while the job still runs, runs late.
   *       Several missed ticks become one run. Ticks before this call are not caught up.
   *   <li>A hand-over waits for the runs under way, and the other jobs continue meanwhile. Runs are
   *       interrupted after nine tenths of the {@linkplain ElectionBuilder#taskGrace task grace},
   *       which is 15 s for them unless you set it.
   *   <li>If the lease is lost, the run is interrupted at once. A run that was interrupted, or
   *       whose process has crashed, is not repeated.
   *   <li>An exception is logged and counted in {@link #tasks()}, and the schedule continues.
   * </ul>
   *
   * <p>The members store and exchange nothing about their jobs, so a tick can be lost or repeated
   * around a partition, or if their clocks differ. Use {@link ScheduledRun#scheduledTime()} as an
   * idempotency key where a repetition would do harm.
   *
   * @param name names the job in the log and in {@link #health()}; 1 to 256 characters, and unique
   *     among the scheduled jobs of this election, of which there may be 10,000
   * @param schedule when the job runs
   * @param job the work of one run
   * @return closing it ends the schedule, and interrupts a run that is under way
   * @throws IllegalArgumentException if the name is invalid or in use, or the schedule is invalid
   * @throws IllegalStateException if this member is closed or has failed
   * @throws UnsupportedOperationException from an engine that does not support this method
   */
  default Registration schedule(String name, Schedule schedule, ScheduledJob job) {
    throw new UnsupportedOperationException(
        "this engine does not support schedule; use the current version of election-core");
  }

  /**
   * Runs a job on the calling thread if this member is the active leader, and otherwise returns
   * false at once. A job that has started may finish during a hand-over. Call this method from a
   * scheduler on every member, or in the loop of a {@linkplain #whileLeader task}:
   *
   * {@snippet :
   * election.whileLeader(leadership -> {
   *   while (election.runJobIfLeader("outbox", job -> store.write(nextBatch(), job.term()))) {
   *     Thread.sleep(1000);                // a hand-over interrupts the sleep, but not the write
   *   }
   * }, OnFailure.retry());
   * }
   *
   * <p><b>In a hand-over</b> no further job starts, and the next leader waits for those that run. A
   * job is interrupted only when nine tenths of the {@linkplain ElectionBuilder#taskGrace task
   * grace} are over, so set the grace above the duration of your longest job. {@link
   * Leadership#isHandingOver()} tells a job that it should finish soon. The interrupt of a task
   * that encloses the job waits likewise. <b>If the lease is lost,</b> also during a hand-over, the
   * job is interrupted at once.
   *
   * <p>A job is <em>cut short</em> if it was interrupted for one of these reasons, if it ends after
   * the lease, or if it has found {@link Leadership#isValid()} false, since it has then presumably
   * stopped early. That is no failure: it is logged, counted in {@link #runsCutShort()}, and
   * reported to the caller. Nobody repeats the job. {@link #isLeader()} is false during a hand-over
   * too, but a job that stops because of that counts as finished. Closing the registration of an
   * enclosing task interrupts the job at once, so close the election first.
   *
   * <p>Calls may be concurrent. A call inside a job is a part of that job, so it runs during a
   * hand-over too. The library never interrupts the thread for this job after the call has
   * returned, and the call clears that interrupt, except that an enclosing task or job keeps its
   * own. An interrupt from elsewhere is kept, unless it comes after the library's. Blocks only for
   * the job.
   *
   * @param name names the job in the log, and is the same in each of its runs. After a failure,
   *     {@link TaskStatus#failing()} is true until a job of that name succeeds
   * @param job the work of the leader. Begin and commit a transaction inside it, because the
   *     hand-over does not wait for what follows the call
   * @return true if the job has finished; false if it was not started, also after {@link #close()}
   * @throws JobCutShortException if the job was cut short
   * @throws Exception what a failed job throws, which is also logged and counted in {@link
   *     #tasks()}
   * @throws UnsupportedOperationException from an engine that does not support this method
   */
  default boolean runJobIfLeader(String name, LeadershipTask job) throws Exception {
    throw new UnsupportedOperationException(
        "this engine does not support runJobIfLeader; use the current version of election-core");
  }

  /**
   * Returns how many calls of {@link #runJobIfLeader} and {@link #runIfLeader} were cut short by
   * the end of a leadership since the member started. Never blocks, never throws, also after {@link
   * #close()}.
   *
   * @return the count; 0 from an engine that does not count them
   */
  default long runsCutShort() {
    return 0;
  }

  /**
   * Returns all counters of this member as names and numbers, for a metrics system. Never blocks,
   * never throws, also after {@link #close()}.
   *
   * @return the counters at this moment
   */
  default NamedCounters namedCounters() {
    return NamedCounters.of(status().counters(), tasks(), runsCutShort());
  }

  /**
   * Returns whether tasks of this member have failed or hang. Never blocks, never throws, also
   * after {@link #close()}.
   *
   * @return the status; {@link TaskStatus#NONE} from an engine that does not count failures
   */
  default TaskStatus tasks() {
    return TaskStatus.NONE;
  }

  /**
   * Runs a task in one term only: the current term if this member is the active leader, else the
   * next one in which it becomes active. Otherwise like {@link #whileLeader}. A task that has
   * started counts as run.
   *
   * @param task the work of the leader
   * @return the registration, as from {@link #whileLeader}
   * @throws IllegalStateException if this member is closed or has failed
   */
  Registration whileLeaderOnce(LeadershipTask task);

  /**
   * Adds a listener for all later events. It receives them one at a time, in the order in which
   * they happened, on its own virtual thread. Does not block. A listener that must not miss the
   * first event belongs in the {@linkplain ElectionBuilder#listener builder}.
   *
   * @param listener receives later events
   * @return the registration. Closing it removes the listener: no event is delivered after that. It
   *     does not wait for an event that is being delivered
   * @throws IllegalStateException if this member is closed or has failed
   */
  Registration addListener(ElectionListener listener);

  /**
   * Stops leading, hands over to the best successor and waits for the next leader. Blocks.
   *
   * <p>First this member stops being active, interrupts its tasks and waits for them, for at most
   * the task grace. Then it releases its lease and asks the best successor to take over, which
   * needs two messages. The best successor has the highest priority, then a round trip that the
   * configured lease tolerates, then the latest contact, then the shortest round trip. If it does
   * not answer, this member asks another.
   *
   * <p>If no member can take over, or a task does not end in time, the lease is not released. The
   * other members then elect a leader as soon as the lease has expired. This member does not take
   * part in the next election, unless no other member may lead: then it leads again, in a higher
   * term.
   *
   * <p>A task may call this method and must then end, because the hand-over waits for the task. In
   * a task the method does not wait for the next leader. It returns as soon as this member has
   * stopped being active, and the task is interrupted. The result is then this member, as the
   * leader of the ending term.
   *
   * @param timeout how long to wait at most
   * @return the leader of the next term
   * @throws NotLeaderException if this member does not lead; the exception names the leader, if one
   *     is known
   * @throws InterruptedException if interrupted before or while it waits; if interrupted while it
   *     waited, this member has stopped leading
   * @throws TimeoutException if no next leader was known in time; this member has stopped leading
   *     nevertheless
   * @throws IllegalStateException if this member is closed or has failed, before or during the call
   */
  Leader resign(Duration timeout) throws InterruptedException, TimeoutException;

  /**
   * Stops leading and hands over to the given member, as {@link #resign} does. Blocks. If it is
   * clear beforehand that the successor cannot take over, this member continues to lead. If the
   * successor is this leader itself, the method does nothing and returns this leader.
   *
   * <p>In a task the method returns early, as {@link #resign} does.
   *
   * @param successor the id of the next leader: a voter with a priority above 0
   * @param timeout how long to wait at most
   * @return the successor, as the leader of the next term; of this term, if it leads already
   * @throws NotLeaderException if this member does not lead; the exception names the leader, if one
   *     is known
   * @throws ElectionException if the successor may not lead or is not in contact, or if this member
   *     is not active yet: in these cases this member continues to lead. Also if another member
   *     leads the next term
   * @throws InterruptedException if interrupted before or while it waits; this member may have
   *     stopped leading
   * @throws TimeoutException if no next leader was known in time; this member has stopped leading
   * @throws IllegalStateException if this member is closed or has failed, before or during the call
   */
  Leader transferTo(String successor, Duration timeout)
      throws InterruptedException, TimeoutException;

  /**
   * Sets whether this member may become the leader. For example, pass true once the application has
   * started, and false when its shutdown begins. A member that is not eligible votes and follows,
   * but does not campaign, and hand-overs skip it. If it leads, it hands over as {@link #resign}
   * does, and its tasks get the task grace to finish. While no member is eligible there is no
   * leader.
   *
   * <p>Waits neither for the hand-over nor for an election. Does nothing after {@link #close()}.
   *
   * @param eligible whether this member may lead; initially the value of {@link
   *     ElectionBuilder#eligible}
   * @throws UnsupportedOperationException from an engine that does not support this method
   */
  default void eligible(boolean eligible) {
    throw new UnsupportedOperationException(
        "this engine does not support eligible; use the current version of election-core");
  }

  /**
   * Returns whether this member may lead at present. It may not if the application has {@linkplain
   * #eligible said so}, or while a task hangs or makes it ineligible after a failure. A volatile
   * read: never blocks, never throws.
   *
   * @return false also after {@link #close()}; independent of the member's priority
   */
  default boolean isEligible() {
    return true;
  }

  /**
   * Makes this member forget the leader and wait for an election, as after a start. It keeps its
   * term, vote, promises and members. A leader stops leading without a hand-over, so the other
   * members wait until its lease has expired; {@link #resign} is the better way. Does not wait for
   * the election; blocks at most for a write to disk.
   *
   * @throws IllegalStateException if this member is closed or has failed
   */
  void reset();

  /**
   * Changes the members, one voter at a time. A quorum confirms each step before the next, so any
   * two quorums always share a voter. Blocks until the wanted members are in effect and confirmed.
   * A leader that is not among them finishes the change, hands over and becomes an observer.
   *
   * <p>{@link ElectionEvent.MembersConfirmed} reports each confirmed step. A timeout, an interrupt
   * or a lost leadership ends the call early and undoes no step. The exception's message and {@link
   * #status()} say which configuration is in effect. A leader continues with the change until it is
   * given another one. You can repeat the same call on the member that leads then.
   *
   * @param members all wanted members, in any order, including this member if it stays
   * @param timeout how long to wait at most
   * @return the members in effect, ordered by id
   * @throws NotLeaderException if this member does not lead or stops leading half-way; the
   *     exception names the leader, if one is known
   * @throws ElectionException if the members break a rule, which the message names; nothing was
   *     changed
   * @throws InterruptedException if interrupted before or while it waits; if the change had begun,
   *     the message says which members are in effect
   * @throws TimeoutException if the change was not finished in time; the message says which members
   *     are in effect
   * @throws IllegalStateException if this member is closed or has failed, before or during the call
   */
  List<Member> updateMembers(List<Member> members, Duration timeout)
      throws InterruptedException, TimeoutException;

  /**
   * Keeps the members in sync with the list that a supplier returns, for example from service
   * discovery. Call this method on each member. Only the leader calls the supplier. When two
   * consecutive results are equal, it changes the members as {@link #updateMembers} does. An
   * exception, or a result that breaks a rule, changes nothing: the leader logs a warning and calls
   * the supplier again. Does not block.
   *
   * <p>If several groups of a process do this at one address, at most eight change at a time. If
   * the supplier then gives no priority above the default, each group takes those of {@link
   * Member#rankedFor} when its members change. A witness stays one, and a priority above the number
   * of members is kept.
   *
   * @param members called on a virtual thread; may block
   * @param every the time between two calls of the supplier; positive
   * @return the registration; closing it ends the synchronization
   * @throws IllegalArgumentException if {@code every} is not positive
   * @throws IllegalStateException if this member is closed or has failed
   */
  Registration syncMembers(Supplier<List<Member>> members, Duration every);

  /**
   * Runs a task in one term only.
   *
   * @param task the work of the leader
   * @return the registration
   * @deprecated Use {@link #whileLeaderOnce}.
   */
  @Deprecated
  default Registration once(LeadershipTask task) {
    return whileLeaderOnce(task);
  }

  /**
   * Keeps the members in sync with those that a supplier returns.
   *
   * @param members called on a virtual thread
   * @param every the time between two calls of the supplier
   * @return the registration
   * @deprecated Use {@link #syncMembers}.
   */
  @Deprecated
  default Registration follow(Supplier<? extends Collection<Member>> members, Duration every) {
    return syncMembers(() -> List.copyOf(members.get()), every);
  }

  /**
   * Changes the members, one voter at a time.
   *
   * @param members all wanted members
   * @param timeout how long to wait at most
   * @return the members in effect
   * @throws InterruptedException if interrupted before or while it waits
   * @throws TimeoutException if the change was not finished in time
   * @deprecated Use {@link #updateMembers(List, Duration)}.
   */
  @Deprecated
  default Collection<Member> updateMembers(Collection<Member> members, Duration timeout)
      throws InterruptedException, TimeoutException {
    return updateMembers(List.copyOf(members), timeout);
  }

  /**
   * Waits until this member has stopped, and throws if it has failed. Call it at the end of {@code
   * main}: the library's threads do not keep the JVM running, and a failed member never leads or
   * votes again, so its process should exit and be restarted. Blocks without a timeout.
   *
   * @throws ElectionException if this member has failed, before or during the call; the message
   *     gives the reason
   * @throws InterruptedException if interrupted before or while it waits
   * @throws UnsupportedOperationException from an engine that does not support this method
   */
  default void awaitStop() throws InterruptedException {
    throw new UnsupportedOperationException(
        "this engine does not support awaitStop; use the current version of election-core");
  }

  /**
   * Stops this member, after a hand-over if it is the leader. It interrupts the tasks, delivers the
   * last events up to {@link ElectionEvent.Stopped} to the listeners, and closes the transport and
   * the vote store. Blocks for at most the {@linkplain ElectionBuilder#closeTimeout close timeout},
   * or one failover longer if the others still need this replica's vote. Tasks and listeners that
   * still run then are interrupted, logged and abandoned. When it returns, this member is not the
   * leader, and its address and state directory are free.
   *
   * <p>It also waits until the lines of the close are logged. A blocked logger adds at most 100 ms
   * to the bound, or 500 ms while the JVM shuts down, and does not delay the hand-over.
   *
   * <p>Idempotent: a second call waits for the first within the same bound. May be called at any
   * time, also while the member starts or campaigns. Called from a listener, it does not wait for
   * that listener to return. Called from a task, it does not block at all: the member ends when the
   * task has returned. Never throws. If the calling thread is interrupted, the method continues
   * within its bound and restores the interrupt.
   */
  @Override
  void close();

  /**
   * Starts to close this member, and returns without waiting. Call {@code close()} to wait for the
   * end. An implementation may leave all work to {@code close()}.
   */
  default void beginClose() {}
}
