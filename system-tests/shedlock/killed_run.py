"""Measures the time from SIGKILL during a run until another process restarts that run, with Election4j and with db-scheduler."""

import random
import signal
import statistics
import sys
import time
from pathlib import Path

from service import Service, free_ports, postgresql

PLACE = Path('target/shedlock').absolute()
TRIALS = 5
PERIOD = 30
TABLE = '''CREATE TABLE scheduled_tasks (
    task_name TEXT, task_instance TEXT, PRIMARY KEY (task_name, task_instance), task_data BYTEA, priority SMALLINT, version BIGINT,
    execution_time TIMESTAMPTZ, picked BOOLEAN, picked_by TEXT, last_heartbeat TIMESTAMPTZ,
    last_success TIMESTAMPTZ, last_failure TIMESTAMPTZ, consecutive_failures INT)'''


def trial(service):
    service.start_missing()
    run = service.next_run('report')
    while run.begin % PERIOD > 2:
        run = service.next_run('report')
    # The kill must fall at a random point between two heartbeats.
    time.sleep(random.uniform(1, 5))
    killed = time.time()
    service.stop([run.process], signal.SIGKILL)
    again = service.next_run('report')
    if again.begin // PERIOD != run.begin // PERIOD:
        raise RuntimeError(f'The killed run has not restarted before the next tick: see the logs in {service.folder}')
    return again.begin - killed


def measure(name, service):
    service.report_cron = f'*/{PERIOD} * * * * *'
    try:
        seconds = sorted(trial(service) for _ in range(TRIALS))
    finally:
        service.close()
    print(f'{name}: median {statistics.median(seconds):.1f} s of', ', '.join(f'{each:.1f}' for each in seconds))


def main():
    signal.signal(signal.SIGTERM, lambda *ignored: sys.exit(128 + signal.SIGTERM))
    replicas = ','.join(f'127.0.0.1:{port}' for port in free_ports(3))
    measure('Election4j', Service(PLACE / 'Election4j', {'election.replicas': replicas}, ['Started Service', 'is the leader of term']))
    for heartbeat in '2s', '1s':
        with postgresql(PLACE / 'postgresql.log', TABLE) as url:
            properties = {'spring.datasource.url': url, 'db-scheduler.polling-interval': '1s',
                          'db-scheduler.heartbeat-interval': heartbeat, 'db-scheduler.missed-heartbeats-limit': 4}
            measure(f'db-scheduler, heartbeat {heartbeat}', Service(PLACE / 'db-scheduler', properties, ['Started Service']))


if __name__ == '__main__':
    main()
