"""Tables for people, out of the results of a run; see chart.py for the picture."""

import json
import os
import textwrap

import chart
from building import BENCHMARKS, CHECKOUT
from conditions import CONDITIONS
from contestants import COMPARISONS, CONTESTANTS, DEFAULTS, OURS
from figures import PHASES, contestants, key_of, median, number, rank, values

RESULTS = os.path.join(BENCHMARKS, 'results')
# The manual has the comparison with default timeouts, and the README of the benchmarks has the other summaries.
MANUAL_PAGE = os.path.join(CHECKOUT, 'module-info-docs', 'reference', 'performance.md')
README = os.path.join(BENCHMARKS, 'README.md')
BEGIN, END = '<!-- written by benchmarks/run, {} -->\n', '<!-- end of what benchmarks/run wrote -->\n'
PAGE_WIDTH = 140
BUSY = 0.1
PARTS, STEADINESS = 'parts.json', 'steadiness.json'
LEGEND = '''| Column | Meaning |
|---|---|
| n, failed | The number of measurements, and of attempts that timed out |
| median, 90%, maximum | Milliseconds until another member reports that it leads; in a cold start, until all members agree |
| all agree | The median of the milliseconds until all running members agree on the leader |
| of ours | The row's median, divided by the median in the first row of Election4j |
| stretched | The number of failovers that began while Election4j had lengthened its timeouts |
| claims to lead | Milliseconds (median / maximum) from the end of the freeze until the old leader reports that it does not lead |
| disturbed | How often the old leader's return was followed by another change of the leadership |

'''


def table(heads, rows):
    numbers = '---:|' * (len(heads) - 1)
    lines = ['| ' + ' | '.join(heads) + ' |', '|---|' + numbers, *('| ' + ' | '.join(row) + ' |' for row in rows)]
    return '\n'.join(lines) + '\n'


def libraries(results):
    """The first contestant of each library."""
    first = {}
    for name in contestants(results):
        first.setdefault(CONTESTANTS[name].built, name)
    return list(first.values())


def losses(results, phase):
    """A table of one kind of loss, ours first; the last columns say how many times as long as ours."""
    own = next(filter(None, (values(results, phase, name, key_of(phase)) for name in OURS)), [])
    rows = []
    for name in contestants(results):
        took = values(results, phase, name, key_of(phase))
        if not took:
            continue
        agreed = values(results, phase, name, 'agreed_ms')
        ratio = f'{median(took) / median(own):.2f}' if own else ''
        rows.append([CONTESTANTS[name].title, str(len(took)), number(median(took)), number(rank(took, 90)), number(took[-1]),
                     number(median(agreed)), ratio, stretched(results, phase, name), *remarks(results, phase, name)])
    if not rows:
        return ''
    heads = ['', 'n', 'median', '90%', 'maximum', 'all agree', 'of ours', 'stretched', 'failed',
             *(['claims to lead', 'disturbed'] if phase == 'hang' else [])]
    return f'### {PHASES[phase]}\n\n' + table(heads, rows) + '\n'


def stretched(results, phase, name):
    """At how many losses the leader's times were longer than the configured ones."""
    known = values(results, phase, name, 'stretched')
    return str(sum(known)) if known else ''


def remarks(results, phase, name):
    runs = [run for run in results['runs'] if run['contestant'] == name and phase in ('start', run['phase'])]
    if phase == 'start':
        return [str(sum(not run['start'] for run in runs))]
    rows = [row for run in runs for row in run['rows']]
    failed = str(sum('failed' in row for row in rows) + sum('failed' in run for run in runs))
    if phase != 'hang':
        return [failed]
    claims = values(results, phase, name, 'claims_ms')
    disturbed = [row['disturbed'] for row in rows if 'disturbed' in row]
    return [failed, f'{number(median(claims))} / {number(claims[-1])}' if claims else '', f'{sum(disturbed)} of {len(disturbed)}' if disturbed else '']


def idle(results):
    rows = []
    for run in results['runs']:
        for row in run['rows'] if run['phase'] == 'idle' else []:
            for name, process in sorted(row['processes'].items()):
                of = ' (leader)' if name == row['leader'] else ' (ZooKeeper)' if name.startswith('z') else ''
                whole = name == 'm0'
                rows.append([CONTESTANTS[run['contestant']].title + of, str(row.get('after_seconds', '')), f'{process["cpu_seconds"]:.2f}',
                             f'{process["jit_seconds"]:.2f}' if 'jit_seconds' in process else '', str(process['resident_mib']),
                             str(process['threads']), str(process['switches_a_second']),
                             number(row['packets_a_second']) if whole else '', f'{row["bytes_a_second"]:,}' if whole else ''])
    if not rows:
        return ''
    heads = ['', 'after s', 'CPU s', 'of the JIT', 'resident MiB', 'threads', 'switches/s', 'packets/s', 'bytes/s']
    return f'### {results["settings"]["idle_seconds"]} s without a loss\n\n' + table(heads, rows) + '\n'


def median_and_maximum(ordered):
    """A single time stands alone."""
    if len(ordered) < 2:
        return ''.join(map(number, ordered))
    return f'{number(median(ordered))} / {number(ordered[-1])}'


def summary(results):
    """One row for each contestant: medians and maxima of its losses, and what it takes at rest."""
    phases = {'kill': '`kill -9`', 'hang': 'SIGSTOP', 'stop': 'orderly stop'}
    rows = []
    for name in contestants(results):
        took = [values(results, phase, name, key_of(phase)) for phase in phases]
        rest = [dict(process, cpu_seconds=process['cpu_seconds'] * 60 / row['seconds'])
                for run in results['runs'] if (run['contestant'], run['phase']) == (name, 'idle')
                for row in run['rows'][:1] for process in row['processes'].values()]
        parts = results['footprint'][name]
        rows.append([CONTESTANTS[name].title, *map(median_and_maximum, took),
                     number(sum(process['cpu_seconds'] for process in rest)) if rest else '',
                     number(sum(process['resident_mib'] for process in rest)) if rest else '',
                     f'{parts["bytes"] / 1e6:.1f}' if parts['jars'] and name in libraries(results) else ''])
    return table(['', *phases.values(), 'CPU', 'memory', 'jars'], rows) + '\n'


def footprint(results):
    rows = [[CONTESTANTS[name].title, str(parts['jars']), f'{parts["bytes"] / 1e6:.2f}']
            for name, parts in results['footprint'].items() if name in libraries(results) and parts['jars']]
    return '### What a program ships\n\n' + table(['', 'jars', 'MB'], rows) + '\n'


def method(results):
    """What a reader of the page needs to know of a run."""
    at, settings, versions = results['machine'], results['settings'], results['versions']
    others = ', '.join(f'{CONTESTANTS[CONTESTANTS[name].module].title.split(" with ")[0]} {versions[CONTESTANTS[name].version]}'
                       for name in libraries(results) if CONTESTANTS[name].version)
    is_slow = any(run['phase'] in CONTESTANTS[run['contestant']].slow for run in results['runs'])
    slow = f' ({settings["slow_repetitions"]} where a failover takes tens of seconds)' if is_slow else ''
    return (f'Each time is from {settings["repetitions"]} failovers{slow}, each after {settings["calm_seconds"]:g} s of calm. '
            f'{at["processor"]}, {at["cores"]} processors, Linux, JDK {at["java"]}, `{settings["jvm"][0]}`. '
            + f'The other libraries: {others}. ' * bool(others))


def circumstances(results):
    settings, versions = results['settings'], results['versions']
    busy = [run['neighbours'] for run in results['runs']]
    blocks = sum(share > BUSY for share in busy)
    return (f'{method(results)}A cold start is measured once for each kind of loss. '
            f'Election4j {versions["election4j.version"]} at {versions["revision"]}. Turns: {settings["turns"]}. '
            f'The run took {results.get("minutes", "?")} minutes; others used {max(busy, default=0):.2f} processors at most, '
            f'and more than {BUSY} in {blocks} of {len(busy)} blocks{": take no time from this run" if blocks * 2 > len(busy) else ""}.\n\n')


def line(run):
    """One block, while the run goes on."""
    took = sorted(row['leader_ms'] for row in run['rows'] if row.get('leader_ms') is not None)
    said = f'median {number(median(took))} ms of {len(took)}' if took else ''
    failed = [row['failed'] for row in [run, *run['rows']] if 'failed' in row]
    return f'{run["phase"]:8} {run["contestant"]:20} {said} {"; ".join(failed)} (neighbours {run["neighbours"]})'


def in_order(runs):
    """Of the runs under conditions: by contestant, each library beside its variants, and then by condition."""
    modules = [contestant.module for contestant in CONTESTANTS.values()]
    return sorted(runs, key=lambda run: (modules.index(CONTESTANTS[run['contestant']].module), list(CONTESTANTS).index(run['contestant']),
                                         list(CONDITIONS).index(run['condition'])))


def steadiness_cell(run):
    if 'failed' in run:
        return 'failed'
    kill = f'; kill {run["kill_ms"] / 1000:.2f} s' if 'kill_ms' in run else ''
    return f'{run["lost"]} ({run["lost_in_second_half"]}); {run["no_leader_seconds"]:.1f} s{kill}'


def steadiness_summary(runs):
    cells = {(run['contestant'], run['condition']): steadiness_cell(run) for run in runs}
    rows = [[CONTESTANTS[name].title, *(cells.get((name, condition), '') for condition in CONDITIONS)]
            for name in dict.fromkeys(run['contestant'] for run in in_order(runs))]
    return table(['', *(condition.title for condition in CONDITIONS.values())], rows) + '\n'


def steadiness_method(runs):
    means = {run.get('limited_by') for run in runs}
    return (f'Each run lasts {runs[0]["seconds"]} s. '
            + ('The CPU limit was emulated with signals. ' if 'signals' in means else 'The CPU limit was a cgroup. ' * ('cgroup' in means)))


def steadiness_circumstances(runs):
    def distinct(values):
        return ', '.join(dict.fromkeys(values))

    machines = distinct('{processor}, {cores} processors, JDK {java}'.format(**run['machine']) for run in runs)
    revisions = distinct(run['revision'] for run in runs if run['contestant'] in OURS)
    return (f'{steadiness_method(runs)}{machines}. ' + (f'Election4j at {revisions}. ' if revisions else '')
            + f'Other processes used {max(run["neighbours"] for run in runs):.2f} processors at most.\n\n')


def steadiness(runs):
    text = ''
    for name, condition in CONDITIONS.items():
        rows = [[CONTESTANTS[run['contestant']].title, str(run['seconds']), *(['failed', *[''] * 6] if 'failed' in run else [
            str(run['lost']), str(run['lost_in_second_half']), f'{run["no_leader_seconds"]:.2f}', f'{run["no_running_leader_seconds"]:.2f}',
            str(run['stalls']), str(run['longest_stall_ms']), str(max(run['timeouts_ms'].values(), default=''))])]
            for run in in_order(runs) if run['condition'] == name]
        heads = ['', 'seconds', 'lost', 'in the second half', 'no leader, s', 'no running leader, s', 'stalls', 'longest, ms', 'last timeout, ms']
        text += f'### Steadiness: {condition.title}\n\n{table(heads, rows)}\n' if rows else ''
    return text + steadiness_circumstances(runs)


def steadiness_line(run):
    said = run.get('failed') or f'lost {steadiness_cell(run)}; lost at {run["lost_at_seconds"]}'
    return f'{run["condition"]:8} {run["contestant"]:16} {said} (neighbours {run["neighbours"]})'


def parts(measured):
    """What JMH measured, in its units."""
    rows = []
    for one in measured:
        name = one['benchmark'].rsplit('.', 2)
        metric, garbage = one['primaryMetric'], one['secondaryMetrics'].get('gc.alloc.rate.norm', {})
        rows.append([f'{name[1].removesuffix("Benchmark")}, `{name[2]}`', f'{metric["score"]:,.2f} {metric["scoreUnit"].split("/")[0]}',
                     f'{metric["scoreError"]:.2f}' if isinstance(metric['scoreError'], float) else '', f'{garbage.get("score", 0):,.0f}'])
    return '## Parts\n\n' + table(['', 'each', '±', 'bytes'], rows) + '\n'


def read(folder, name):
    path = os.path.join(folder, name)
    if not os.path.exists(path):
        return None
    with open(path) as file:
        return json.load(file)


def write_results(folder, comparison, results):
    """Keeps the part of a run that belongs to a comparison. Without such a part, the earlier results stay."""
    names = [name for name in contestants(results) if comparison in CONTESTANTS[name].comparisons]
    runs = [run for run in results['runs'] if run['contestant'] in names]
    if runs:
        with open(os.path.join(folder, f'{comparison}.json'), 'w') as file:
            json.dump(dict(results, footprint={name: results['footprint'][name] for name in names}, runs=runs), file, indent=1)


def write(folder):
    """Prints all tables, and writes them beside the results; where these are the project's, the pages get the summaries."""
    measured, endured = read(folder, PARTS), read(folder, STEADINESS)
    text = ''.join(write_comparison(folder, comparison) for comparison in COMPARISONS)
    if endured:
        text += '## Steadiness\n\n' + steadiness(endured)
    if measured:
        text += parts(measured)
    print(text)
    with open(os.path.join(folder, 'tables.md'), 'w') as file:
        file.write('# Results\n\n' + LEGEND + text)
    if folder == RESULTS and endured:
        write_into_page(README, BEGIN.format('steadiness'), steadiness_summary(endured), steadiness_circumstances(endured))


def write_comparison(folder, comparison):
    """Writes its picture and its summary, and returns its tables."""
    results = read(folder, f'{comparison}.json')
    if not results:
        return ''
    with open(os.path.join(folder, f'{comparison}.svg'), 'w') as file:
        file.write(chart.svg(results))
    if folder == RESULTS:
        write_into_page(MANUAL_PAGE if comparison == DEFAULTS else README, BEGIN.format(comparison), summary(results), method(results))
    return (f'## {COMPARISONS[comparison]}\n\n{circumstances(results)}Every single figure is in [{comparison}.json]({comparison}.json).\n\n'
            f'![Every loss as a point]({comparison}.svg)\n\n'
            + ''.join(losses(results, phase) for phase in PHASES) + idle(results) + footprint(results))


def write_into_page(page, begin, table_text, paragraph):
    with open(page) as file:
        before, rest = file.read().split(begin)
    wrapped = textwrap.fill(paragraph.strip(), PAGE_WIDTH, break_on_hyphens=False)
    with open(page, 'w') as file:
        file.write(f'{before}{begin}\n{table_text}{wrapped}\n\n{END}{rest.split(END, 1)[1]}')
