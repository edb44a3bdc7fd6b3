"""Records the delays of real members as traces, which StretchScoreTest replays. DelayTrace describes the format."""

import concurrent.futures
import contextlib
import os
import signal
import subprocess
import sys
import threading
import time

import phases
from cluster import micros
from conditions import CALM_SECONDS, CONDITIONS, POLL_MILLIS, Condition, pausing

NEIGHBOURS, NEIGHBOUR_SECONDS = 24, 2
WRITERS, WRITTEN_MIB = 4, 256


@contextlib.contextmanager
def nothing(cluster, seed):
    yield {}


@contextlib.contextmanager
def programs(commands):
    children = [subprocess.Popen(command, start_new_session=True) for command in commands]
    try:
        yield {}
    finally:
        for child in children:
            os.killpg(child.pid, signal.SIGKILL)
            child.wait()


def neighbours(cluster, seed):
    """Other processes that are all busy for two of every five seconds."""
    spin = f'import time\nwhile True:\n  while time.monotonic() % 5 < {NEIGHBOUR_SECONDS}: pass\n  time.sleep(5 - time.monotonic() % 5)'
    return programs([[sys.executable, '-c', spin]] * NEIGHBOURS)


@contextlib.contextmanager
def slow_disk(cluster, seed):
    """Members write only at an election, so the harness times an fsync of its own beside the writers."""
    write = f'while :; do dd if=/dev/zero of="$0" bs=1M count={WRITTEN_MIB} conv=fsync status=none; done'
    ended = threading.Event()

    def probe():
        with open(f'{cluster.folder}/probe', 'wb', buffering=0) as file:
            while not ended.wait(0.5):
                since = micros()
                os.pwrite(file.fileno(), bytes(512), 0)
                os.fsync(file.fileno())
                cluster.mark(since, 'all', f'fsync {micros() - since}')

    prober = threading.Thread(target=probe, daemon=True)
    with programs([['sh', '-c', write, f'{cluster.folder}/ballast{number}'] for number in range(WRITERS)]):
        prober.start()
        yield {}
        ended.set()
        prober.join()


def scripted(*steps):
    """Does each step at its second."""
    @contextlib.contextmanager
    def applied(cluster, seed):
        began = time.monotonic()

        def run():
            for second, step in steps:
                time.sleep(max(0, began + second - time.monotonic()))
                step(cluster)

        with concurrent.futures.ThreadPoolExecutor(1) as runner:
            steps_done = runner.submit(run)
            yield {}
            steps_done.result()  # raises what a step has raised, so that no trace lacks a step
    return applied


def pause_leader(seconds):
    return lambda cluster: cluster.pause(cluster.calm(0), seconds)


def freeze_leader(cluster):
    """As the phase `hang` does: it is continued a second after another member leads."""
    old = cluster.calm(0)
    cluster.alive.discard(old)
    with cluster.paused(old) as since:
        cluster.wait(lambda: cluster.agreement(since, old), phases.LOSS_SECONDS, 'nobody else leads')
        time.sleep(1)
    cluster.alive.add(old)


def end(member, verb):
    def step(cluster):
        cluster.alive.discard(member)
        cluster.mark(micros(), member, verb)
        if verb == 'close':
            at = cluster.order(member, 'stop')
            cluster.wait(lambda: cluster.marked(at, member, 'end stop'), 30, 'close has not returned')
        cluster.processes[member].end()
    return step


def start(member):
    return lambda cluster: cluster.restart(member)


def replace_leader(cluster):
    """As a rolling update does: the leader closes, and its next process starts at once."""
    old = cluster.calm(0)
    end(old, 'close')(cluster)
    cluster.restart(old)


def rollout(second):
    return [step for number in range(3) for step in (
        (second + 10 * number, end(f'm{number}', 'close')), (second + 10 * number + 1, start(f'm{number}')))]


@contextlib.contextmanager
def rollout_with_pauses(cluster, seed):
    with pausing(3, 0.2, 0.3, lambda chance: [0])(cluster, seed), scripted(*rollout(40))(cluster, seed):
        yield {}


class Trace:
    """A trace is scored from `calm` seconds after the first election; with None from the first start."""

    def __init__(self, about, seconds, condition, elections=1, calm=CALM_SECONDS):
        self.about, self.seconds, self.elections, self.calm = about, seconds, elections, calm
        given = condition if isinstance(condition, Condition) else Condition('', condition)
        self.condition = Condition('', given.applied, given.jvm, [*given.args, '--elections', str(elections)])


TRACES = {
    'calm': Trace('Nothing happens.', 60, nothing),
    'start': Trace('Three JVMs have just started, and one of them restarts.', 20,
                   scripted((8, end('m0', 'kill')), (9, start('m0'))), calm=0),
    'collections': Trace("The benchmark's cache.", 120, CONDITIONS['cache']),
    'cpu-limit': Trace("The benchmark's CPU limit.", 120, CONDITIONS['limit']),
    'neighbours': Trace(f'{NEIGHBOURS} other processes are busy for {NEIGHBOUR_SECONDS} of every 5 s.', 60, neighbours),
    'slow-disk': Trace(f'{WRITERS} other processes write and fsync files of {WRITTEN_MIB} MiB.', 60, slow_disk),
    'single-pause': Trace('The leader is stopped once for 0.8 s.', 120, scripted((5, pause_leader(0.8)))),
    'pauses': Trace("The benchmark's pauses.", 120, CONDITIONS['pauses']),
    'leader-pauses': Trace("The benchmark's pauses of the leader.", 120, CONDITIONS['leader']),
    'rare-pauses': Trace('The leader is stopped for 0.5 s every 50 s.', 270,
                         scripted(*((5 + 50 * number, pause_leader(0.5)) for number in range(6)))),
    'quorum-pauses': Trace('Both followers are stopped for 0.2 to 0.4 s every 10 s.', 120, pausing(10, 0.2, 0.4, lambda chance: [1, 2])),
    'frozen-leader': Trace('The leader freezes, and returns a second after it was replaced.', 60, scripted((5, freeze_leader))),
    'rollout': Trace('The leader is stopped for 0.2 to 0.3 s every 3 s, and each member is closed and restarted.', 90, rollout_with_pauses),
    'rolling-update': Trace('Every 10 s the leader is closed, and replaced by a JVM that is busy for 3 s before it joins.', 62,
                            Condition('', scripted(*((2 + 10 * number, replace_leader) for number in range(6))), args=['--load', 'startup'])),
    'many-elections': Trace('100 elections start. One process is killed and returns, and another closes and returns.', 90,
                            scripted((35, end('m0', 'kill')), (55, start('m0')), (70, end('m1', 'close')), (75, start('m1'))),
                            elections=100, calm=None),
}


def record(cluster, trace, seed):
    """Returns the text of the trace."""
    cluster.start()
    cluster.calm(trace.calm or 0)
    since = micros()
    with trace.condition.applied(cluster, seed):
        time.sleep(trace.seconds)
    until = micros()
    time.sleep(0.3)  # for the lines of a member that was paused at the end
    origin = min(at for at, _, text in cluster.marks if text == 'probing')
    since = origin if trace.calm is None else since
    lost = sum(since <= at < until and text.startswith('lost ') and 'hands over' not in text for at, _, text in cluster.marks)
    head = [f'# {trace.about}', f'# The recorded members lost {lost} leaderships.', f'elections {trace.elections}',
            f'scored {(since - origin) // 1000} {(until - origin) // 1000}']
    return '\n'.join([*head, *(f'{(at - origin) // 1000} {line}' for at, line in sorted(lines(cluster)) if at < until), ''])


def lines(cluster):
    """A pause by the harness is recorded for its role, since the replay may have another leader. Its own stall is left out."""
    for pause in cluster.pauses:
        yield pause.since, f'leader+{pause.after_leader} stall {(pause.until - pause.since) // 1000}'
    for at, member, text in cluster.marks:
        verb, *rest = text.split()
        if verb == 'probing':
            yield at, f'{member} start'
        elif verb in ('kill', 'close'):
            yield at, f'{member} {verb}'
        elif verb == 'fsync':
            yield at, f'{member} fsync {int(rest[0]) // 1000}'
        elif verb == 'stalled' and not any(
                pause.member == member and at - int(rest[0]) < pause.until and pause.since < at for pause in cluster.pauses):
            # The time between two questions includes the sleep of their thread, in which the process may have run.
            stalled = int(rest[0]) - 1000 * POLL_MILLIS
            yield at - stalled, f'{member} stall {stalled // 1000}'
