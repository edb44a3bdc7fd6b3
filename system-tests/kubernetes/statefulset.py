"""The steps for the StatefulSet of persistent-command.yaml."""

import json
import os
import re
import time

import manual
from cluster import STATEFUL_SETS
from control_plane import Refused, Unavailable
from processes import wait_until
from status import PODS
from steps import listed

# After the DNS cache, a pod that was wrongly ready would let the rollout continue within this time: probes, and minReadySeconds.
STALL_SECONDS = 30

# Three failures of the readiness probe, and one more period.
UNREADY_SECONDS = 20

PATIENCE_SECONDS = 300


class StatefulSetSteps:

    def __init__(self, cluster, cache_seconds):
        self.cluster = cluster
        self.api = cluster.api
        self.cache_seconds = cache_seconds
        self.misses = []

    def run(self):
        """Returns the violations of safety."""
        print(f'{"step":<40}{"took":>7}{"load":>6}  result')
        self.step('first start of 3', self.start)
        self.step('cut all links for 20 s', self.cut_off_all)
        self.step('lose the volume of 2, and roll out', self.stalled_rollout)
        self.step('members replace', lambda: self.repair('report-2'))
        self.step('lose the volume of 0, and roll out', self.unguarded_rollout)
        self.step('members replace; 3 to 4', self.grow)
        return self.cluster.activity.violations()

    def step(self, name, action):
        began = time.time()
        action()
        print(f'{name:<40}{time.time() - began:5.0f} s{os.getloadavg()[0]:6.1f}  gaps {listed(self.cluster.activity.gaps(began))}')

    def expect(self, holds, fault):
        if not holds:
            self.misses.append(fault)

    def start(self):
        self.cluster.create_secret(persistent=True)
        self.cluster.apply_objects(self.objects())
        self.cluster.settle(PATIENCE_SECONDS)

    def cut_off_all(self):
        """Each pod has its vote, so it must stay ready without a leader."""
        pods = self.cluster.kubelet.running()
        for pod in pods:
            pod.sandbox.connect(False)
        time.sleep(UNREADY_SECONDS)
        self.expect(not self.cluster.activity.current(), 'a minority has a leader')
        self.expect(all(pod.ready for pod in pods), 'a pod is unready only because there is no leader')
        for pod in pods:
            pod.sandbox.connect(True)
        self.cluster.settle(PATIENCE_SECONDS)

    def stalled_rollout(self):
        self.cluster.lose_volume('report-2')
        others = [self.pod('report-0'), self.pod('report-1')]
        leadership = wait_until('a leader', self.cluster.activity.current)
        self.api.kubectl('rollout', 'restart', 'statefulset/report')
        wait_until('the first pod of the rollout', lambda: self.updated() > 0)
        time.sleep(self.cache_seconds + STALL_SECONDS)
        self.expect(not self.pod('report-2').ready, 'a pod without a vote is ready')
        self.expect(not any(pod.deleted.is_set() for pod in others), 'the rollout has stopped one of the two voters')
        self.expect(wait_until('a leader', self.cluster.activity.current) is leadership, 'the leader has not remained')
        self.expect(not self.may_evict('report-0'), 'the budget lets a drain stop one of the two voters')

    def repair(self, name):
        self.cluster.replace_member(name)
        self.cluster.settle(PATIENCE_SECONDS)
        self.await_all_voters()
        self.expect(self.may_evict('report-0'), 'the budget refuses a drain although all pods vote')

    def unguarded_rollout(self):
        """Shows what the page warns of: the controller does not look at lower pods. It rolls out the template for scaling."""
        self.cluster.lose_volume('report-0')
        self.cluster.apply_objects(self.joining(self.objects()))
        wait_until('the last pod of the rollout', lambda: self.updated() == 3, PATIENCE_SECONDS)

    def grow(self):
        self.repair('report-0')
        # The manifest requires a node for each member.
        self.cluster.kubelet.add_node()
        self.api.kubectl('scale', 'statefulset/report', '--replicas=4')
        self.cluster.await_answer('report-3')
        self.expect(not self.pod('report-3').ready, 'a pod is ready before it was added')
        self.cluster.follow('members add', {})
        self.cluster.settle(PATIENCE_SECONDS)
        self.await_all_voters()

    def await_all_voters(self):
        def attempt():
            leader = self.cluster.leader()
            return self.cluster.succeeds(leader.name, leader.command('status --all'))
        wait_until('election status --all', attempt, PATIENCE_SECONDS, interval=2)

    def may_evict(self, name):
        eviction = {'apiVersion': 'policy/v1', 'kind': 'Eviction', 'metadata': {'name': name}}
        try:
            self.api.call('POST', f'{PODS}/{name}/eviction?dryRun=All', eviction)
            return True
        except (Refused, Unavailable) as refusal:
            if 'disruption budget' not in str(refusal):
                raise
            return False

    def pod(self, name):
        return self.cluster.kubelet.pods.get(name)

    def updated(self):
        """The number of pods with the latest template."""
        found = self.api.call('GET', f'{STATEFUL_SETS}/report')
        return found['status'].get('updatedReplicas', 0) if found['status']['observedGeneration'] == found['metadata']['generation'] else 0

    def objects(self):
        return manual.objects(self.api, manual.PERSISTENT_MANIFEST)

    def joining(self, objects):
        [words] = re.findall(r'`("--joining".*?)`', manual.page(manual.REFERENCE))
        objects['StatefulSet']['spec']['template']['spec']['containers'][0]['command'][2:2] = json.loads(f'[{words}]')
        return objects
