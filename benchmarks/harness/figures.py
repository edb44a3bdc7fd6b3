"""The measured values of a run and their statistics, for the tables and for the chart."""

PHASES = {'start': 'Cold start', 'kill': '`kill -9`', 'tenth': '`kill -9` of practised processes', 'hang': 'SIGSTOP', 'stop': 'Orderly stop', 'transfer': 'Transfer'}


def contestants(results):
    return list(results['footprint'])


def values(results, phase, name, key):
    """All that were measured, in milliseconds."""
    runs = [run for run in results['runs'] if run['contestant'] == name]
    rows = [run['start'] for run in runs] if phase == 'start' else [row for run in runs if run['phase'] == phase for row in run['rows']]
    return sorted(row[key] for row in rows if row.get(key) is not None)


def key_of(phase):
    return 'agreed_ms' if phase == 'start' else 'leader_ms'


def rank(sorted_values, share):
    """The nearest rank."""
    return sorted_values[max(0, -(-len(sorted_values) * share // 100) - 1)]


def median(sorted_values):
    half = len(sorted_values) // 2
    return sorted_values[half] if len(sorted_values) % 2 else (sorted_values[half - 1] + sorted_values[half]) / 2


def number(value):
    return '' if value is None else f'{value:.1f}' if value < 100 else f'{value:,.0f}'
