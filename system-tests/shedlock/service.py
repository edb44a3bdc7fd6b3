"""Three processes of the service, and the PostgreSQL server that the other libraries need."""

import contextlib
import dataclasses
import os
import random
import re
import secrets
import signal
import socket
import subprocess
import tempfile
import threading
import time
from pathlib import Path
from typing import Optional

PATIENCE = 60
EVENT = re.compile(r'run (\d+) of (\w+) (begins|finishes|aborts) at (\d+)')
NOBODY = 65534
TABLE = '''CREATE TABLE shedlock (name VARCHAR(64) PRIMARY KEY, lock_until TIMESTAMP NOT NULL,
                                  locked_at TIMESTAMP NOT NULL, locked_by VARCHAR(255) NOT NULL)'''


def free_ports(count):
    """Below Linux's ephemeral ports, so no connection takes a port while its process restarts."""
    ports = []
    for port in range(random.randrange(12_000, 30_000), 32_000):
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(('127.0.0.1', port))
            ports.append(port)
        if len(ports) == count:
            return ports
    raise RuntimeError('too few free ports')


@contextlib.contextmanager
def postgresql(log, table=TABLE):
    """Runs a server on loopback with one table, and yields its JDBC URL."""
    programs = Path(os.environ['POSTGRESQL_BIN'])
    password = secrets.token_hex()
    port = str(free_ports(1)[0])
    with tempfile.TemporaryDirectory() as folder, open(log, 'w') as output:
        secret = Path(folder, 'password')
        secret.write_text(password)
        options = dict(cwd=folder, stdout=output, stderr=output, env={'LC_ALL': 'C', 'PGPASSWORD': password})
        if os.geteuid() == 0:
            # PostgreSQL refuses to run as root.
            options.update(user=NOBODY, group=NOBODY, extra_groups=[])
            for path in folder, secret:
                os.chown(path, NOBODY, NOBODY)
        subprocess.run([programs / 'initdb', *'-D data -U test -A scram-sha-256 --pwfile=password --no-sync'.split()], check=True, **options)
        server = subprocess.Popen(
            [programs / 'postgres', *'-D data -h 127.0.0.1 -c unix_socket_directories= -c fsync=off -p'.split(), port], **options)
        try:
            deadline = time.monotonic() + PATIENCE
            while subprocess.run([programs / 'psql', *'-X -h 127.0.0.1 -U test -d postgres -p'.split(), port, '-c', table], **options).returncode:
                if server.poll() is not None or time.monotonic() > deadline:
                    raise RuntimeError(f'PostgreSQL has not started: see {log}')
                time.sleep(0.1)
            yield f'jdbc:postgresql://127.0.0.1:{port}/postgres?user=test&password={password}'
        finally:
            # This is PostgreSQL's fast shutdown, which does not wait for clients.
            server.send_signal(signal.SIGINT)
            server.wait()


@dataclasses.dataclass
class Run:
    """Times are seconds of the wall clock, which all processes share."""
    job: str
    process: subprocess.Popen
    begin: float
    end: Optional[float] = None
    cut_short: bool = False


class Service:
    """The processes of one library, and the runs that they have reported."""

    def __init__(self, folder, properties, ready_phrases):
        self.folder = folder
        self.properties = properties
        self.ready_phrases = ready_phrases
        self.report_cron = '-'
        self.runs = []
        self.processes = []
        self._started = 0
        self._awaited_phrases = {}
        self._closed = False
        self._changed = threading.Condition()

    def _command(self, *options):
        jars = sorted(map(str, self.folder.glob('target/**/*.jar')))
        return [Path(os.environ['JAVA_HOME'], 'bin', 'java'), '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xmx128m', *options,
                '-cp', os.pathsep.join(jars), 'io.github.election4j.examples.Service', f'--report.cron={self.report_cron}',
                *(f'--{key}={value}' for key, value in self.properties.items())]

    def archive_classes(self):
        """Shortens all later starts, so that they take less processor time from the running processes."""
        with open(self.folder / 'archive.log', 'w') as log:
            subprocess.run(self._command('-XX:ArchiveClassesAtExit=classes.jsa', '-Dspring.context.exit=onRefresh'),
                           cwd=self.folder, stdout=log, stderr=log, check=True, timeout=PATIENCE)

    def start_missing(self):
        """Returns when three processes are ready."""
        with self._changed:
            while len(self.processes) < 3 and not self._closed:
                process = subprocess.Popen(self._command('-XX:SharedArchiveFile=classes.jsa'), cwd=self.folder, text=True,
                                           stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
                self.processes.append(process)
                self._awaited_phrases[process] = self.ready_phrases
                self._started += 1
                threading.Thread(target=self._read, args=(process, self.folder / f'{self._started}.log')).start()
        self._await('the processes are ready', lambda: not any(self._awaited_phrases[process] for process in self.processes))

    def _read(self, process, path):
        under_way = {}
        with open(path, 'w', buffering=1) as log:
            for line in process.stdout:
                log.write(line)
                with self._changed:
                    self._awaited_phrases[process] = [phrase for phrase in self._awaited_phrases[process] if phrase not in line]
                    if event := EVENT.search(line):
                        number, job, what, millis = event.groups()
                        if what == 'begins':
                            under_way[number] = Run(job, process, int(millis) / 1000)
                            self.runs.append(under_way[number])
                        else:
                            run = under_way.pop(number)
                            run.end, run.cut_short = int(millis) / 1000, what == 'aborts'
                    self._changed.notify_all()
        for run in under_way.values():
            run.end, run.cut_short = time.time(), True

    def _await(self, what, condition):
        with self._changed:
            result = self._changed.wait_for(lambda: self._closed or condition(), PATIENCE)
            if self._closed or not result:
                raise RuntimeError(f'Gave up waiting until {what}: see the logs in {self.folder}')
            return result

    def next_run(self, job):
        """Returns as soon as a further run of the job has begun."""
        known = len(self.runs)
        return self._await(f'the {job} runs', lambda: next((run for run in self.runs[known:] if run.job == job), None))

    def stop(self, processes, how):
        """Sends the signal to the processes, and returns when they have exited."""
        processes = list(processes)
        for process in processes:
            process.send_signal(how)
        for process in processes:
            process.wait(PATIENCE)
            with self._changed:
                self.processes.remove(process)

    def close(self):
        """Also ends a story that another thread is running."""
        with self._changed:
            self._closed = True
            for process in self.processes:
                process.kill()
            self._changed.notify_all()
