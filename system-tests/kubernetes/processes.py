"""Starts programs and threads, and waits. What still runs at the end is ended with the check's PID namespace."""

import os
import subprocess
import threading
import time
import traceback


def run(*command, text=None):
    done = subprocess.run([str(word) for word in command], input=text or '', capture_output=True, text=True)
    if done.returncode != 0:
        raise RuntimeError(f'{command} failed: {done.stderr}')
    return done.stdout


def start(log, *command, env=None):
    with open(log, 'a') as output:
        return subprocess.Popen([str(word) for word in command], stdin=subprocess.DEVNULL, stdout=output, stderr=output, env=env)


def serve(log, *command):
    """Starts a program that must run until the check ends, or until it is given to `kill`."""
    def watch():
        server.wait()
        if not server.killed:
            raise RuntimeError(f'{command[0]} has exited with status {server.returncode}: see {log}')
    server = start(log, *command)
    server.killed = False
    in_background(watch)
    return server


def kill(server):
    server.killed = True
    server.kill()
    server.wait()


def in_background(job, *arguments):
    """A failure ends the check, whose results would mean nothing without the job."""
    def guarded():
        try:
            job(*arguments)
        except Exception:
            traceback.print_exc()
            os._exit(2)
    threading.Thread(target=guarded, daemon=True).start()


def wait_until(what, condition, seconds=180, interval=0.25):
    """Returns the first true value of the condition."""
    deadline = time.monotonic() + seconds
    while not (value := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f'waited {seconds:.0f} s for {what}')
        time.sleep(interval)
    return value
