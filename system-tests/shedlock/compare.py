"""Runs the same stories with Election4j and with ShedLock, side by side. Exits with 1 if Election4j misses a bound."""

import argparse
import collections
import concurrent.futures
import dataclasses
import math
import random
import re
import signal
import sys
import time
from pathlib import Path
from typing import Callable

from service import Service, free_ports, postgresql

ROOT = Path(__file__).resolve().parents[2]
PLACE = ROOT / 'target/shedlock'
CLEANUP_PERIOD = 2
REPORT_PERIOD = 20

# A scheduler waits by the monotonic clock, so a run can begin just before its tick on the wall clock.
EARLY = 0.002


def pause(least):
    """The random part spreads the faults over the time between two ticks."""
    time.sleep(least + random.uniform(0, CLEANUP_PERIOD))


def restart_leader(service):
    pause(0)
    service.stop([service.next_run('poller').process], signal.SIGTERM)
    service.start_missing()


def kill_in_poll(service):
    pause(3)
    service.stop([service.next_run('poller').process], signal.SIGKILL)
    service.start_missing()


def freeze_in_poll(service):
    pause(3)
    process = service.next_run('poller').process
    process.send_signal(signal.SIGSTOP)
    time.sleep(5)
    process.send_signal(signal.SIGCONT)


def restart_all(service):
    pause(1)
    service.stop(service.processes, signal.SIGTERM)
    service.start_missing()


def next_report(service):
    """Skips the repetition of an earlier tick, so that each fault hits another tick."""
    while (report := service.next_run('report')).begin % REPORT_PERIOD > 1:
        pass
    return report


def signal_in_report(how):
    def fault(service):
        report = next_report(service)
        pause(0)
        service.stop([report.process], how)
        service.start_missing()
    return fault


def freeze_in_report(service):
    process = next_report(service).process
    pause(0)
    process.send_signal(signal.SIGSTOP)
    time.sleep(3)
    process.send_signal(signal.SIGCONT)


@dataclasses.dataclass(frozen=True)
class Result:
    ticks: int
    lost: int
    repeated: int
    overlaps: int
    cut_short: int
    unfinished: int
    gap: float


@dataclasses.dataclass(frozen=True)
class Story:
    """`limits` has the highest values of a Result that Election4j may have."""
    name: str
    fault: Callable
    times: int
    limits: dict
    with_report: bool = False


def stories(restarts, repeats):
    """Those with the report come last, because each hand-over would wait for it."""
    return [
        Story('Rolling restart', restart_leader, restarts, dict(lost=0, repeated=0, overlaps=0)),
        Story('`kill -9` during a poll', kill_in_poll, repeats, dict(gap=2.499)),
        Story('Frozen for 5 s during a poll', freeze_in_poll, repeats, {}),
        Story('Restart of all', restart_all, repeats, {}),
        Story('SIGTERM during the report', signal_in_report(signal.SIGTERM), repeats, dict(gap=0.999, cut_short=0), with_report=True),
        Story('`kill -9` during the report', signal_in_report(signal.SIGKILL), repeats, dict(gap=2.499, unfinished=0), with_report=True),
        Story('Frozen for 3 s during the report', freeze_in_report, repeats, dict(unfinished=0), with_report=True),
    ]


def measure(runs, begin, end, periods):
    """Knows nothing of the libraries: a run counts for the latest tick before its start."""
    counts = []
    finished = {math.floor((run.begin + EARLY) / REPORT_PERIOD) for run in runs if run.job == 'report' and run.end and not run.cut_short}
    started = {math.floor((run.begin + EARLY) / REPORT_PERIOD) for run in runs if run.job == 'report' and begin <= run.begin < end and run.end}
    for job, period in periods.items():
        runs_of_tick = collections.Counter(math.floor((run.begin + EARLY) / period) for run in runs if run.job == job)
        counts += [runs_of_tick[tick] for tick in range(math.ceil(begin / period), math.ceil(end / period))]
    inside = [run for run in runs if begin <= run.begin < end]
    overlapped = [run for run in inside
                  if any(other is not run and other.job == run.job and run.begin <= other.begin < (run.end or end) for other in inside)]
    polls = sorted(run.begin for run in runs if run.job == 'poller')
    return Result(ticks=len(counts), lost=counts.count(0), repeated=sum(count > 1 for count in counts), overlaps=len(overlapped),
                  cut_short=sum(run.cut_short for run in inside), unfinished=len(started - finished),
                  gap=round(max(later - earlier for earlier, later in zip(polls, polls[1:]) if begin <= later < end), 3))


def await_recovery(service):
    service.next_run('poller')
    service.next_run('cleanup')
    # A repetition of that tick would start within this time.
    time.sleep(CLEANUP_PERIOD / 4)


def play(service, all_stories):
    """Returns a Result for each story."""
    results = []
    service.archive_classes()
    for story in all_stories:
        cron = f'*/{REPORT_PERIOD} * * * * *' if story.with_report else '-'
        if not service.processes or service.report_cron != cron:
            service.stop(service.processes, signal.SIGTERM)
            service.report_cron = cron
            service.start_missing()
            await_recovery(service)
        begin = time.time()
        for _ in range(story.times):
            story.fault(service)
        await_recovery(service)
        if story.with_report:
            # By the next tick, the last report has ended or was repeated.
            next_report(service)
        periods = dict(cleanup=CLEANUP_PERIOD, **(dict(report=REPORT_PERIOD) if story.with_report else {}))
        results.append(measure(list(service.runs), begin, time.time(), periods))
        print(f'{service.folder.name}, {story.name}, {begin:.3f} to {time.time():.3f}: {results[-1]}', file=sys.stderr)
    return results


def check_migration():
    """The lines that the page removes and adds must be those of the two compiled services."""
    [diff] = re.findall(r'(?ms)^```diff\n(.*?)^```', (ROOT / 'module-info-docs/guide/alternatives.md').read_text())
    sources = ROOT / 'system-tests/shedlock/src/main/java/io/github/election4j/examples'
    for line in diff.splitlines():
        for name, signs in ('ShedLockJobs.java', '- '), ('Election4jJobs.java', '+ '):
            if line[:1] in signs and line[1:].strip() not in (sources / name).read_text():
                sys.exit(f'{name} lacks this line of the migration in alternatives.md: {line}')


def print_table(all_stories, results):
    print("| Scenario | Library | Ticks lost | Ticks repeated | Overlaps | Runs interrupted | Reports unfinished | Poller's longest gap |")
    print('|---|---|---|---|---|---|---|---|')
    for index, story in enumerate(all_stories):
        title = f'{story.name} ({story.times}×)'
        for library in results:
            result = results[library][index]
            print(f'| {title} | {library} | {result.lost} of {result.ticks} | {result.repeated} | {result.overlaps} '
                  f'| {result.cut_short} | {result.unfinished if story.with_report else ""} | {result.gap:.2f} s |')
            title = ''


def main():
    parser = argparse.ArgumentParser(prog='system-tests/shedlock/run', description=__doc__)
    parser.add_argument('--restarts', type=int, default=40, help='how often the rolling restart replaces the leader (default 40)')
    parser.add_argument('--repeats', type=int, default=3, help='how often each other story has its fault (default 3)')
    options = parser.parse_args()
    all_stories = stories(options.restarts, options.repeats)
    check_migration()
    signal.signal(signal.SIGTERM, lambda *ignored: sys.exit(128 + signal.SIGTERM))

    with postgresql(PLACE / 'postgresql.log') as url, concurrent.futures.ThreadPoolExecutor() as pool:
        replicas = ','.join(f'127.0.0.1:{port}' for port in free_ports(3))
        services = [
            # Like the readiness check of a rollout, this waits until a new replica knows the leader.
            Service(PLACE / 'Election4j', {'election.replicas': replicas}, ['Started Service', 'is the leader of term']),
            # On Spring's single thread, the other jobs of a process would wait for its report.
            Service(PLACE / 'ShedLock', {'spring.datasource.url': url, 'spring.task.scheduling.pool.size': 3}, ['Started Service']),
        ]
        try:
            plays = {service.folder.name: pool.submit(play, service, all_stories) for service in services}
            for ended in concurrent.futures.as_completed(plays.values()):
                ended.result()
        finally:
            for service in services:
                service.close()

    results = {library: ended.result() for library, ended in plays.items()}
    print_table(all_stories, results)
    misses = [f'Election4j misses a bound in "{story.name}": {name} is {getattr(result, name)}, and may be at most {limit}.'
              for story, result in zip(all_stories, results['Election4j'])
              for name, limit in story.limits.items() if getattr(result, name) > limit]
    sys.exit('\n'.join(misses) or None)


if __name__ == '__main__':
    main()
