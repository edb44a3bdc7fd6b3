"""Checks that the failure of any one node would leave a majority of the voters."""

import collections
import json

from processes import wait_until

# Pods with this annotation are not checked: they have no voters, or their manifest is not a current one of the manual.
NOT_SPREAD = 'check/not-spread'

# With fewer pods, one node always has half of the voters or more.
MIN_PODS = 3

# For how long a leader may still count a pod that has gone as a voter.
STALE_VOTER_SECONDS = 30


class Placement:

    def __init__(self, cluster):
        self.cluster = cluster
        self.checked = set()
        self.checks = 0
        self.faults = []

    def check(self):
        """Does nothing unless the scheduler has placed a pod since the last check, as in a first start, a rollout or a scale-up."""
        pods = [pod for pod in self.cluster.kubelet.running() if NOT_SPREAD not in pod.annotations]
        if len(pods) < MIN_PODS or set(pods) <= self.checked:
            return
        self.checked = set(pods)
        self.checks += 1
        voters = wait_until('the voters to be running pods', lambda: self.voters(pods), STALE_VOTER_SECONDS, interval=1)
        [(node, count)] = collections.Counter(pod.node for pod in voters).most_common(1)
        if 2 * count >= len(voters):
            self.faults.append(f'{node.name} has {count} of {len(voters)} voters: {", ".join(pod.name for pod in voters if pod.node is node)}')

    def voters(self, pods):
        """The voters as the leader lists them, or None if the leader does not answer or lists a voter that is not among the pods."""
        leader = self.cluster.leader()
        output = leader.container.output_of(leader.command('members list --json'), 30)
        if not output:
            return None
        hosts = [each['address'].rpartition(':')[0] for each in json.loads(output)['members'] if each['kind'] == 'voter']
        # A replica is listed with its address, and the pod of a StatefulSet with a name such as report-0.report.
        voters = [pod for pod in pods for host in hosts if host == pod.address or host.startswith(f'{pod.name}.')]
        return voters if len(voters) == len(hosts) else None
