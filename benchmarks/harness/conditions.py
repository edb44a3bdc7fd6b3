"""What troubles a service while nobody fails, and what that does to its leadership."""

import contextlib
import random
import threading
import time

import phases
import quota
from cluster import SOURCES, micros
from contestants import MEMBERS

# The delays of starting JVMs are no part of a condition.
CALM_SECONDS = 4
CPU_LIMIT = 0.25

# A question every millisecond would use up a tenth of the CPU limit.
POLL_MILLIS = 5
ARGS = ['--poll-millis', str(POLL_MILLIS)]


@contextlib.contextmanager
def cache(cluster, seed):
    start_load(cluster)
    yield {}


@contextlib.contextmanager
def limit(cluster, seed):
    with quota.limited([process.child for process in cluster.processes.values()], CPU_LIMIT) as means:
        start_load(cluster)
        yield dict(limited_by=means)


def pausing(period, shortest, longest, choose):
    """`choose` gives the members to stop, counted from the leader, so that a seed stops the leader of every contestant equally often."""
    @contextlib.contextmanager
    def applied(cluster, seed):
        chance, ended, members = random.Random(seed), threading.Event(), sorted(cluster.processes)

        def pause_until_ended():
            length = period / 2
            while not ended.wait(period - length):
                first = members.index(cluster.last_leader())
                with contextlib.ExitStack() as stopped:
                    for after_leader in choose(chance):
                        stopped.enter_context(cluster.paused(members[(first + after_leader) % len(members)]))
                    length = chance.uniform(shortest, longest)
                    time.sleep(length)

        pauser = threading.Thread(target=pause_until_ended, daemon=True)
        pauser.start()
        try:
            yield dict(seed=seed)
        finally:
            ended.set()
            pauser.join()
    return applied


def start_load(cluster):
    for process in cluster.processes.values():
        process.say('load')


class Condition:
    """`applied` is a context in which the condition holds; `jvm` replaces the options that the other phases give to all."""

    def __init__(self, title, applied, jvm=(), args=()):
        self.title, self.applied, self.jvm, self.args = title, applied, list(jvm), [*ARGS, *args]


CONDITIONS = {
    'cache': Condition('cache', cache, ['-Xmx1g'], ['--load', 'cache']),
    # The limit begins after the start, so the JVM is told what it would conclude in a container with that limit.
    'limit': Condition('CPU limit', limit, ['-XX:ActiveProcessorCount=1'], ['--load', 'bursts']),
    'pauses': Condition('pauses', pausing(2, 0.1, 0.4, lambda chance: [chance.randrange(MEMBERS)])),
    'leader': Condition('leader pauses', pausing(15, 0.6, 0.9, lambda chance: [0])),
}


def endure(cluster, condition, seconds, seed):
    """Applies the condition to a calm cluster, and returns one row."""
    cluster.calm(CALM_SECONDS)
    since = micros()
    with condition.applied(cluster, seed) as notes:
        time.sleep(seconds)
        until = micros()
    time.sleep(0.3)  # for the lines of a member that was paused at the end
    ended = [name for name, process in cluster.processes.items() if process.child.poll() is not None]
    if ended:
        raise TimeoutError(f'{", ".join(ended)} ended during the run')
    row = dict(notes, **outcome(cluster, since, until))
    if cluster.contestant.stretches:
        row['kill_ms'] = kill_leader(cluster)
    return row


def kill_leader(cluster):
    """What a crash costs with the times that the condition has left."""
    killed = {}
    phases.kill(cluster, cluster.calm(0), killed)
    return killed['leader_ms']


def outcome(cluster, since, until):
    lost, claims, working, stalls = [], [], [], []
    for member in cluster.processes:
        by_source = {source: leaderships(cluster.events, member, source) for source in SOURCES}
        # A getter misses a loss between two questions, and some libraries have no callback for every loss.
        lost += max(([end for _, end in spans if since <= end < until] for spans in by_source.values()), key=len)
        own_stalls = [(at - int(text.split()[1]), at) for at, who, text in cluster.marks if who == member and text.startswith('stalled ')]
        claims += by_source['getter']
        working += [part for begin, end in by_source['getter'] for part in gaps(own_stalls, begin, end)]
        stalls += [end - begin for begin, end in own_stalls if since <= begin < until]

    def seconds_outside(spans):
        return round(sum(end - begin for begin, end in gaps(spans, since, until)) / 1e6, 2)

    return dict(lost=len(lost), lost_in_second_half=sum(at >= (since + until) / 2 for at in lost),
                lost_at_seconds=sorted(round((at - since) / 1e6, 1) for at in lost),
                no_leader_seconds=seconds_outside(claims), no_running_leader_seconds=seconds_outside(working),
                stalls=len(stalls), longest_stall_ms=round(max(stalls, default=0) / 1000), timeouts_ms=cluster.timeouts())


def leaderships(events, member, source):
    """The spans in which a member said that it leads; one that lasts ends in infinity."""
    spans, begin = [], None
    for event in sorted((event for event in events if (event.member, event.source) == (member, source)), key=lambda event: event.at):
        if event.role == 'LEADER':
            begin = begin or event.at
        elif begin:
            spans.append((begin, event.at))
            begin = None
    return spans + ([(begin, float('inf'))] if begin else [])


def gaps(spans, since, until):
    """The parts of the time between `since` and `until` that no span covers."""
    found = []
    for begin, end in [*sorted(spans), (until, until)]:
        if since < min(begin, until):
            found.append((since, min(begin, until)))
        since = max(since, end)
    return found
