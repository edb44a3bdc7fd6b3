"""Runs the same job under Election4j and under fabric8's LeaderElector, and prints a table of the times without a leader."""

import statistics
import time

from cluster import container_of, exempt_from_placement
from pod_list import requests_at_rest

# Longer than the lease of 15 s and the longest pause between two attempts to take it.
FAULT_SECONDS = 25
API_OUTAGE_SECONDS = 60

LEASE_RULES = [{'apiGroups': ['coordination.k8s.io'], 'resources': ['leases'], 'verbs': ['get', 'create', 'update', 'patch']}]


def comparison(steps):
    steps.judge()
    contestants = [Contestant(steps, 'Election4j', 'election', 'ElectionReport'),
                   Contestant(steps, 'fabric8', 'lease', 'LeaseReport', LEASE_RULES)]
    for number in range(1, steps.plan.rounds + 1):
        for each in contestants:
            each.round(with_long_steps=number == steps.plan.rounds)
    print('| Step |', ' | '.join(each.name for each in contestants), '|\n|---|---|---|')
    for row in contestants[0].results:
        print(f'| {row} |', ' | '.join(cell(each.results[row]) for each in contestants), '|')


def cell(results):
    if len(results) == 1:
        return results[0] if isinstance(results[0], str) else f'{results[0]:.1f} s'
    return f'{statistics.median(results):.1f} s ({min(results):.1f} to {max(results):.1f})'


class Contestant:

    def __init__(self, steps, name, jars, main, rules=None):
        """`rules` replace those of the manifest's Role."""
        self.steps = steps
        self.cluster = steps.cluster
        self.activity = steps.cluster.activity
        self.name = name
        self.command = ['/opt/comparison/java/bin/java', '-cp', f'/opt/comparison/classes:/opt/comparison/{jars}/*', main]
        self.rules = rules
        self.results = {}

    def apply(self):
        """The manifest with this program, and with a readiness probe that both programs can have."""
        objects = self.cluster.objects()
        if self.rules:
            objects['Role']['rules'] = self.rules
            exempt_from_placement(objects['Deployment'])
        container = container_of(objects['Deployment'])
        container['command'] = self.command
        container['env'] = [each for each in container['env'] if each['name'] != 'ELECTION_JAVA_OPTIONS']
        container['readinessProbe'] = {'exec': {'command': ['sh', '-c', 'test -e /tmp/ready-$(cut -d " " -f 22 /proc/1/stat)']}, 'periodSeconds': 1}
        del container['livenessProbe']
        self.cluster.apply_objects(objects)

    def round(self, with_long_steps):
        """No container is killed twice, so the kubelet's back-off is in no figure."""
        cluster = self.cluster
        began = self.steps.take(self.apply)
        active, pods = self.activity.first_after(began).first, cluster.kubelet.running()
        self.record('First start', began, active - min(pod.starts[0] for pod in pods))
        self.record('The same, from the start of the election', began, active - min(pod.election_starts()[0] for pod in pods))
        self.measure('Leader killed', lambda: cluster.kill(1))
        self.measure('Rolling update', cluster.update)
        self.measure('All killed', lambda: cluster.kill(3))
        self.measure('`Recreate`', cluster.recreate)
        if with_long_steps:
            self.long_steps()
        cluster.remove()
        if self.rules:
            print(f'{self.name}: {len(self.activity.leaderships())} leaderships, {len(self.activity.violations())} overlaps')
            self.activity.forget()
        self.steps.judge()

    def long_steps(self):
        cluster = self.cluster
        self.record('Requests in a minute at rest', time.time(), str(requests_at_rest(cluster).total()))
        self.measure(f'API server stopped for {API_OUTAGE_SECONDS} s', self.stop_server)
        self.measure(f'No traffic between pods for {FAULT_SECONDS} s', self.isolate)
        self.measure(f"The leader's node fails for {FAULT_SECONDS} s", self.fail_node)
        self.steps.take(cluster.replace_restarted)
        self.measure('The same, and the other two are killed', lambda: self.fail_node(kill_others=True))
        self.steps.take(lambda: cluster.scale(2))
        self.measure('The same with two replicas, and no kill', self.fail_node)

    def stop_server(self):
        self.cluster.api.stop_server()
        time.sleep(API_OUTAGE_SECONDS)
        self.cluster.api.start_server()

    def isolate(self):
        pods = self.cluster.kubelet.running()
        for pod in pods:
            pod.sandbox.isolate(True)
        time.sleep(FAULT_SECONDS)
        for pod in pods:
            pod.sandbox.isolate(False)

    def fail_node(self, kill_others=False):
        node = self.cluster.leader().node
        if len(node.pods()) > 1:
            raise RuntimeError(f'{node.name} has several pods, so its failure is not the one that the table names')
        node.fail()
        for pod in self.cluster.kubelet.running():
            if kill_others and pod.node is not node:
                pod.kill()
        time.sleep(FAULT_SECONDS)
        node.recover()

    def measure(self, row, action):
        began = self.steps.take(action)
        self.record(row, began, sum(max(gap, 0) for gap in self.activity.gaps(began)))

    def record(self, row, began, result):
        self.results.setdefault(row, []).append(result)
        text = result if isinstance(result, str) else f'{result:.2f} s without a leader'
        self.steps.report(f'{self.name}: {row}'[:39], began, text, met=True)
