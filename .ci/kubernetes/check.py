"""Lets real Kubernetes controllers drive the manual's manifests. Start it by .ci/kubernetes/run."""

import argparse
import os
import shutil
import signal
import sys
from pathlib import Path

from cluster import Cluster
from statefulset import StatefulSetSteps
from steps import SCENARIOS, Steps

FOLDER = Path('target/kubernetes/run').absolute()
COMMAND_IMAGE = 'election-cli/target/image'
SPRING_IMAGE = 'target/kubernetes/spring'


def options():
    parser = argparse.ArgumentParser(prog='.ci/kubernetes/run', description=__doc__)
    parser.add_argument('--statefulset', action='store_true', help='drive the members with disks instead of the replicas')
    parser.add_argument('--only', nargs='+', choices=SCENARIOS, metavar='SCENARIO', help=f'runs some of: {", ".join(SCENARIOS)}')
    parser.add_argument('--staleness', type=int, metavar='SECONDS', help='adds --replica-staleness to the manifest, for a quick run')
    parser.add_argument('--dns-cache', type=int, default=30, metavar='SECONDS', help='how old a DNS answer may be (30, as in CoreDNS)')
    parser.add_argument('--kills', type=int, default=5, help='of the leader of three, without disks and with them (5)')
    parser.add_argument('--image', metavar='FOLDER', help='take this image of the command instead of building one')
    parser.add_argument('--list-images', action='store_true', help=argparse.SUPPRESS)  # tells run what to build
    plan = parser.parse_args()
    if plan.statefulset and plan.staleness is not None:
        parser.error('--staleness applies to replicas only, not to --statefulset')
    if plan.statefulset and plan.only:
        parser.error('--only applies to replicas only, not to --statefulset')
    if plan.kills < 1:
        parser.error('--kills must be 1 or more')
    if plan.staleness is not None and plan.staleness < plan.dns_cache + 3:
        parser.error('--staleness must exceed --dns-cache by 3 or more, for the cache of the JVM and the publishing of a pod')
    plan.scenarios = [] if plan.statefulset else [each for each in SCENARIOS if each in (plan.only or SCENARIOS)]
    return plan


def main():
    plan = options()
    spring = 'spring' in plan.scenarios
    if plan.list_images:
        print('' if plan.image else 'command', 'spring' if spring else '')
        return
    if os.getpid() != 1:
        sys.exit('Start this by .ci/kubernetes/run, which makes its namespaces.')
    # Process 1 gets only the signals that it handles.
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: sys.exit('Interrupted.'))
    os.umask(0o022)
    shutil.rmtree(FOLDER, ignore_errors=True)
    FOLDER.mkdir(parents=True)
    print(f'The logs go to {FOLDER}.')

    cluster = Cluster(FOLDER, plan.image or COMMAND_IMAGE, SPRING_IMAGE if spring else None, plan.dns_cache)
    steps = StatefulSetSteps(cluster, plan.dns_cache) if plan.statefulset else Steps(cluster, plan.scenarios, plan.staleness, plan.kills)
    try:
        failures = steps.run()
    except TimeoutError as stuck:
        failures = [str(stuck), *cluster.activity.violations()]
    failures += cluster.kubelet.faults + steps.misses
    if failures:
        sys.exit('\n'.join(['FAILED:', *failures]))
    print('The manifest works, and all targets are met.')


if __name__ == '__main__':
    main()
