/*
 * Copyright 2026 The Election4j Authors
 * SPDX-License-Identifier: Apache-2.0
 */
/**
 * The API for applications: elects one leader among a group of processes, and runs work on the
 * leader.
 *
 * {@snippet :
 *   import io.github.election4j.Election;
 *   import io.github.election4j.Schedule;
 *
 *   void main() throws Exception {
 *     Election election = Election.builder()
 *         .replicas("127.0.0.1:7401,127.0.0.1:7402,127.0.0.1:7403")    // a fixed list, for trying the library
 *         .start();
 *     election.schedule("report", Schedule.every(Duration.ofSeconds(1)),    // runs on the leader only
 *         run -> IO.println(election.status().memberId() + " works in term " + run.term()));
 *     election.awaitStop();                                  // throws if the member fails, so the process exits
 *   }
 * }
 *
 * <p>Run three copies of this program. One copy becomes the leader and runs the job, and another
 * copy takes over when the leader stops. Most applications need only six methods:
 *
 * <ul>
 *   <li>{@link Election#schedule schedule(name, schedule, job)} runs a job on a schedule, on
 *       whichever member leads.
 *   <li>{@link Election#whileLeader(LeadershipTask) whileLeader(task)} runs a task whenever this
 *       member leads.
 *   <li>{@link Election#runJobIfLeader runJobIfLeader(name, job)} runs a job now if this member
 *       leads. A hand-over waits for the job, for at most the {@linkplain ElectionBuilder#taskGrace
 *       task grace period}.
 *   <li>{@link Election#isLeader isLeader()} returns whether this member leads at this moment.
 *   <li>{@link Election#health health()} returns this member's liveness and readiness, for probes.
 *   <li>{@link Election#close close()} hands over the leadership and stops this member.
 * </ul>
 *
 * <p>{@link ElectionBuilder} configures a member. A task uses its {@link Leadership} argument to
 * check whether it may continue, and to get the fencing token.
 *
 * <h2>Terminology</h2>
 *
 * <dl>
 *   <dt>Member, replica
 *   <dd>A member is one participant in a group's election, typically one for each process. A
 *       replica, as in the program above, is a member that needs no configured id and no disk. A
 *       persistent member has both, and is configured with {@link Election#builder(String)}.
 *   <dt>Voter, witness, observer
 *   <dd>A voter takes part in elections. A witness is a voter that never leads. An observer is a
 *       member without a vote.
 *   <dt>Quorum
 *   <dd>More than half of the voters, and at least the {@linkplain ElectionBuilder#minimumQuorum
 *       minimum quorum}. A leader needs a quorum to be elected and to keep leading.
 *   <dt>Term
 *   <dd>A number that increases with each election. The term serves as a fencing token: a database
 *       or other resource can reject requests with an older term.
 *   <dt>Lease
 *   <dd>The period for which a quorum has committed not to help any other member become active.
 *       Heartbeats renew the lease. An elected leader is <em>active</em> only while it holds a
 *       lease.
 *   <dt>Hand-over
 *   <dd>An orderly change of leader: the leader stops its tasks, releases its lease and chooses a
 *       successor. The leader waits up to the <em>task grace period</em> for the tasks to end.
 *   <dt>Configuration
 *   <dd>The list of members that the group has agreed on.
 * </dl>
 *
 * <h2>Conventions</h2>
 *
 * <p>Unless documented otherwise, methods never return null, and reject a null argument with a
 * {@link java.lang.NullPointerException}. The records that the library returns are immutable, and
 * all types except the builder are thread-safe.
 *
 * <h2>Syntax of properties</h2>
 *
 * <p>These rules apply to the keys and values that {@link Election#builderFrom(java.util.Map,
 * String)} reads.
 *
 * <p><b>Spelling.</b> Case, hyphens, dots and underscores are ignored in keys and in the prefix.
 * However, a key must be set off from the prefix, as in {@code election.id}, {@code ELECTION_ID} or
 * {@code electionId}. The name of the corresponding builder method is accepted in place of a key,
 * such as {@code heartbeatInterval} for {@code heartbeat}. The methods {@code volatileVotes},
 * {@code voteStore}, {@code listener}, {@code engine} and {@code settings} have no key. It is an
 * error if two spellings of the same key have different values. Words such as {@code WIDE} are
 * case-insensitive, and boolean settings are {@code true} or {@code false}. The environment
 * variables that Kubernetes sets for a service, such as {@code ELECTION_PORT}, are skipped.
 *
 * <p><b>Lists.</b> Write {@code member}, {@code replicas} and {@code tls-pin} as one value, as a
 * YAML list, or with the indexed keys {@code member[0]}, {@code member[1]} and so on. Within a
 * single value, commas separate the entries, and a list with several entries may end with a comma.
 * Spaces or line breaks also separate entries that end with a port, and fingerprints. Quotes or
 * square brackets may enclose the list, and quotes may enclose each entry. With the socket
 * transport, a semicolon after a port, an empty entry and an unpaired quote are refused.
 *
 * <p>A list of initial members or of replicas is also refused if it looks truncated, because a
 * member whose list contains only that member would form a cluster of its own. A list looks
 * truncated if a comma follows its only entry, if its indexes have a gap, or if it is given both as
 * one value and by indexed keys, with different entries. {@link java.util.Properties} keeps only
 * the last value of a repeated key, and the library cannot detect the lost values. Therefore do not
 * repeat the key for each member. To continue a list on the next line, end the line with a
 * backslash.
 *
 * <p><b>Comments and paths.</b> A comment that follows a value after a space is refused. A path is
 * also refused if it contains a semicolon, or looks as if it had an unexpanded placeholder, as
 * {@code /var/lib/%i} does. A path that already exists is exempt from these checks, except that
 * some placeholders, such as {@code ${HOME}}, are refused even then.
 */
package io.github.election4j;
