"""Lets real Kubernetes controllers drive the manual's manifests. Start it by system-tests/kubernetes/run."""

import argparse
import os
import shutil
import signal
import sys
from pathlib import Path

import pod_list
from cluster import Cluster
from comparison import comparison
from processes import wait_until
from standby import standby
from statefulset import StatefulSetSteps
from steps import Steps

FOLDER = Path('target/kubernetes/run').absolute()
COMMAND_IMAGE = 'election-cli/target/image'

# Each scenario begins without pods. They run in this order, and `scaling` last: its members with disks begin at term 1.
POD_LIST_SCENARIOS = {'bootstrap': pod_list.bootstrap, 'outage': pod_list.outage, 'requests': pod_list.requests, 'rotation': pod_list.rotation,
                      'role': pod_list.role, 'wrong-group': pod_list.wrong_group, 'wrong-secret': pod_list.wrong_secret,
                      'upgrade': pod_list.upgrade, 'fixed-list': pod_list.fixed_list, 'java': pod_list.java, 'standby': standby,
                      'comparison': comparison}
COMMON_SCENARIOS = {'broken-image': Steps.broken_image, 'crash-loop': Steps.crash_loop, 'first-release': Steps.first_release,
                    'grace': Steps.grace, 'rollout': Steps.rollout, 'nodes': Steps.nodes, 'spring': Steps.spring,
                    'persistent-spring': Steps.persistent_spring, 'scaling': Steps.scaling}
SCENARIOS = POD_LIST_SCENARIOS | COMMON_SCENARIOS

# The image in target/kubernetes that a scenario needs, and that run builds.
IMAGES = {'spring': 'spring', 'persistent-spring': 'spring', 'java': 'java', 'standby': 'java', 'comparison': 'comparison'}


def options():
    parser = argparse.ArgumentParser(prog='system-tests/kubernetes/run', description=__doc__)
    parser.add_argument('--statefulset', action='store_true', help='drive the members with disks instead of the replicas')
    parser.add_argument('--dns', action='store_true', help='drive replicas-dns.yaml instead of replicas.yaml')
    parser.add_argument('--only', nargs='+', choices=SCENARIOS, metavar='SCENARIO', help=f'runs some of: {", ".join(SCENARIOS)}')
    parser.add_argument('--staleness', type=int, metavar='SECONDS', help='with --dns: adds --replica-staleness, for a quick run')
    parser.add_argument('--dns-cache', type=int, default=30, metavar='SECONDS', help='how old a DNS answer may be (30, as in CoreDNS)')
    parser.add_argument('--kills', type=int, default=3, help='of the leader of three, without disks and with them (3)')
    parser.add_argument('--rounds', type=int, default=3, help='of the short steps of the comparison (3)')
    parser.add_argument('--image', metavar='FOLDER', help='take this image of the command instead of building one')
    parser.add_argument('--previous-image', metavar='FOLDER', help='the image of the command from which the scenario upgrade starts')
    parser.add_argument('--list-images', action='store_true', help=argparse.SUPPRESS)  # tells run what to build
    plan = parser.parse_args()
    if plan.statefulset and (plan.dns or plan.only):
        parser.error('--dns and --only apply to replicas only, not to --statefulset')
    if plan.staleness is not None and not plan.dns:
        parser.error('--staleness needs --dns')
    if plan.kills < 1 or plan.rounds < 1:
        parser.error('--kills and --rounds must be 1 or more')
    if plan.staleness is not None and plan.staleness < plan.dns_cache + 3:
        parser.error('--staleness must exceed --dns-cache by 3 or more, for the cache of the JVM and the publishing of a pod')
    possible = {} if plan.statefulset else COMMON_SCENARIOS if plan.dns else SCENARIOS
    if not set(plan.only or []) <= set(possible):
        parser.error(f'with --dns the scenarios are: {", ".join(possible)}')
    plan.scenarios = [each for each in possible if each in (plan.only or possible)]
    return plan


def main():
    plan = options()
    images = {name: f'target/kubernetes/{name}' for scenario, name in IMAGES.items() if scenario in plan.scenarios}
    if plan.list_images:
        print('' if plan.image else 'command', *images)
        return
    if os.getpid() != 1:
        sys.exit('Start this by system-tests/kubernetes/run, which makes its namespaces.')
    # Process 1 gets only the signals that it handles.
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda *_: sys.exit('Interrupted.'))
    os.umask(0o022)
    shutil.rmtree(FOLDER, ignore_errors=True)
    FOLDER.mkdir(parents=True)
    print(f'The logs go to {FOLDER}.')

    images['election'] = plan.image or COMMAND_IMAGE
    if plan.previous_image:
        images['previous'] = plan.previous_image
    cluster = Cluster(FOLDER, images, plan)
    steps = StatefulSetSteps(cluster, plan.dns_cache) if plan.statefulset else Steps(cluster, plan)
    try:
        wait_until('Pod Security to refuse an unrestricted pod', cluster.refuses_unrestricted_pod, 10)
        print('Pod Security enforces "restricted": a pod without the security fields of the manifest is refused.')
        failures = steps.run() if plan.statefulset else steps.run([SCENARIOS[each] for each in plan.scenarios])
    except TimeoutError as stuck:
        failures = [str(stuck), *cluster.activity.violations()]
    print(f'{cluster.placement.checks} placements of the voters, {len(cluster.placement.faults)} that depend on one node')
    failures += cluster.kubelet.faults + cluster.placement.faults + steps.misses
    if failures:
        sys.exit('\n'.join(['FAILED:', *failures]))
    print('The manifest works, and all targets are met.')


if __name__ == '__main__':
    main()
