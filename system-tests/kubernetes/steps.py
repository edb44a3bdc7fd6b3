"""The steps of the check, and the target of each."""

import os
import statistics
import time

from processes import wait_until
from sandbox import USUAL_STOP_SECONDS

ORDERLY_GAP_SECONDS = 1

# Includes the 5 s for which a survivor of the old cluster delays its program.
BOOTSTRAP_SLACK_SECONDS = 15

# With the list of pods: from the last process's start of its election to an active leader.
FIRST_LEADER_SECONDS = 5

# Covers the longest election timeout and lease of stretched times, and the start of the program.
CRASH_GAP_SECONDS = 8

# Without a hand-over, `election run` waits this long for an earlier leader's program, even in a new cluster of replicas.
PROGRAM_WAIT_SECONDS = 5

COMMAND_CRASH_GAP_SECONDS = CRASH_GAP_SECONDS + PROGRAM_WAIT_SECONDS
# A new cluster takes its first term from the clock, which adds this much in a second. A few elections add far less.
NEW_CLUSTER_TERMS = 100

# The framework starts before its replica does, and again takes time before that is eligible.
SPRING_START_SECONDS = 30

# Below the manifest's --grace, and above each moment of a kill.
SLOW_STOP_SECONDS = 4
KILL_AFTER_SECONDS = (0.2, 1, 3)

# Long enough for the leader to drop the members of the failed node.
NODE_OUTAGE_SECONDS = 10

# How much slower than with disks the median failover may be. It covers the scatter of a few kills.
FAILOVER_SLACK_SECONDS = 0.1

# The command's default: 40 s more than its JVM caches an address.
DEFAULT_STALENESS_SECONDS = 41
SPRING_STALENESS_SECONDS = 70

# The longest lease, which a replica waits for if the staleness is shorter.
LEASE_SECONDS = 2

# A replica waits this much longer than the staleness, because its clock may run fast.
DRIFT = 1.1


class Steps:
    """How a step is taken and judged, and the scenarios that run with either manifest."""

    def __init__(self, cluster, plan):
        self.cluster = cluster
        self.plan = plan
        self.wait = self.bootstrap_wait(DEFAULT_STALENESS_SECONDS)
        self.misses = []
        self.violations = []
        self.leaderships = 0

    def bootstrap_wait(self, dns_staleness):
        return DRIFT * (self.plan.staleness or (dns_staleness if self.plan.dns else LEASE_SECONDS))

    def run(self, scenarios):
        """Returns the violations of safety, which no load of the machine excuses."""
        print(f'{"step":<40}{"took":>7}{"load":>6}  result')
        for scenario in scenarios:
            self.cluster.create_secret()
            scenario(self)
            self.cluster.remove()
        self.judge()
        print(f'{self.leaderships} leaderships, {len(self.violations)} overlaps or terms that did not rise')
        return self.violations

    def judge(self):
        """Judges the leaderships so far, and forgets them. No pod may run."""
        activity = self.cluster.activity
        self.violations += activity.violations()
        self.leaderships += len(activity.leaderships())
        activity.forget()

    def apply(self):
        self.cluster.apply()

    def broken_image(self):
        self.correct('correct a broken image', self.cluster.apply_missing_image)

    def crash_loop(self):
        self.correct('correct a crash loop', self.cluster.apply_crash_loop)

    def first_release(self):
        self.correct('first release with library', self.cluster.apply_without_library)

    def correct(self, name, apply_old):
        """The old pods never answer. Nothing but the manifest is applied."""
        apply_old()
        self.cluster.await_published(3)
        self.bootstrap(name, self.apply)

    def grace(self):
        self.take(self.apply)
        self.cluster.kubelet.runtime.set_stop_time(SLOW_STOP_SECONDS)
        for seconds in KILL_AFTER_SECONDS:
            self.within(COMMAND_CRASH_GAP_SECONDS, f'kill {seconds} s into the grace', lambda: self.cluster.kill_during_grace(seconds))
        self.cluster.kubelet.runtime.set_stop_time(USUAL_STOP_SECONDS)

    def rollout(self):
        """A pod must start more slowly than it stops, as it does here. Otherwise even a wrong manifest gives each node one pod."""
        self.take(self.apply)
        self.orderly('rolling update on 3 nodes', self.cluster.update)
        self.fail_each_node()

    def nodes(self):
        self.take(self.apply)
        self.orderly('3 to 9', lambda: self.cluster.scale(9))
        self.fail_each_node()

    def fail_each_node(self):
        """Each node fails in turn, so one of them has the leader, and one the most voters."""
        kubelet = self.cluster.kubelet
        for node in kubelet.nodes.values():
            name = f'{node.name} fails, with {len(node.pods())} of {len(kubelet.running())}'
            self.within(COMMAND_CRASH_GAP_SECONDS, name, lambda: self.outage(node))

    def outage(self, node):
        node.fail()
        time.sleep(NODE_OUTAGE_SECONDS)
        try:
            wait_until('a leader', self.cluster.activity.current, COMMAND_CRASH_GAP_SECONDS)
        except TimeoutError:
            self.misses.append(f'there is no leader while {node.name} is down')
        node.recover()

    def spring(self):
        cluster = self.cluster
        wait = self.bootstrap_wait(SPRING_STALENESS_SECONDS)
        self.bootstrap('Spring: first start of 3', cluster.apply_spring, wait + SPRING_START_SECONDS)
        self.orderly('Spring: rolling update of 3', cluster.update)
        self.orderly('Spring: 3 to 4, one observes', lambda: cluster.scale(4))
        self.misses += [f'/actuator/health of {pod.name} is down'
                        for pod in cluster.kubelet.running() if not pod.serves(8080, '/actuator/health', 10)]
        self.misses += [f'the readiness of {pod.name} lacks the indicator electionVote'
                        for pod in cluster.kubelet.running() if not pod.serves(8080, '/actuator/health/readiness/electionVote', 10)]

    def persistent_spring(self):
        cluster = self.cluster
        # Its terms begin at 1, below those of the replicas before it.
        self.judge()
        self.within(ORDERLY_GAP_SECONDS, 'Spring with disks: first start of 3', cluster.apply_persistent_spring)
        self.within(CRASH_GAP_SECONDS, 'Spring with disks: kill the leader', lambda: cluster.kill(1))
        self.within(CRASH_GAP_SECONDS, 'Spring with disks: rolling update', lambda: cluster.update('statefulset'))
        self.within(CRASH_GAP_SECONDS, 'Spring with disks: members replace', lambda: self.replace_disk('report-2'))
        cluster.remove()
        self.judge()

    def replace_disk(self, name):
        """The command runs in the Spring pods, with their variables and their certificate."""
        self.cluster.lose_volume(name)
        self.cluster.replace_member(name)

    def scaling(self):
        cluster = self.cluster
        self.bootstrap('0 to 3, the first start', self.apply)
        self.orderly('rolling update of 3', cluster.update)
        self.orderly('3 to 8', lambda: cluster.scale(8))
        self.orderly('8 to 1', lambda: cluster.scale(1))
        self.orderly('rolling update of 1', cluster.update)
        self.orderly('1 to 2', lambda: cluster.scale(2))
        self.bootstrap('kill the leader of 2', lambda: cluster.kill(1))
        self.orderly('2 to 3', lambda: cluster.scale(3))
        without_disks = self.failovers('kill the leader of 3')
        self.take(cluster.replace_restarted)
        self.bootstrap('kill two of 3', lambda: cluster.kill(2))
        self.bootstrap('kill and delete two of 3', lambda: cluster.lose(2))
        self.bootstrap('Recreate', cluster.recreate)
        self.orderly('3 to 0', lambda: cluster.scale(0))
        self.bootstrap('0 to 3', lambda: cluster.scale(3))
        self.orderly('3 to 0', lambda: cluster.scale(0))
        cluster.remove()
        self.judge()

        self.take(cluster.apply_with_disks)
        with_disks = self.failovers('the same kill with disks')
        if without_disks > with_disks + FAILOVER_SLACK_SECONDS:
            self.misses.append(f'a killed leader is followed after {without_disks:.2f} s, but with disks after {with_disks:.2f} s')

    def take(self, action):
        """Returns when the step began."""
        began = time.time()
        action()
        # An update that corrects three pods waits once for each, and twice for the bootstrap.
        self.cluster.settle(5 * self.wait + 180)
        return began

    def orderly(self, name, action):
        self.within(ORDERLY_GAP_SECONDS, name, action)

    def within(self, gap_seconds, name, action):
        """The cluster must survive the action."""
        began = self.take(action)
        gaps = self.cluster.activity.gaps(began)
        lost = any(later.term - earlier.term >= NEW_CLUSTER_TERMS for earlier, later in self.cluster.activity.changes(began))
        result = f'gaps {listed(gaps)}{"; the cluster was lost" if lost else ""}'
        self.report(name, began, result, max(gaps, default=0) <= gap_seconds and not lost)

    def bootstrap(self, name, action, wait=None):
        """The time counts from the step's last change of the list, or from the step's start if the list stays."""
        began = self.take(action)
        activity = self.cluster.activity
        delay = activity.first_after(began).first - max(began, self.cluster.list_changed_at())
        limit = (wait or self.wait) + BOOTSTRAP_SLACK_SECONDS
        result = f'gaps {listed(activity.gaps(began))}; active {delay:.1f} s after the list was right, limit {limit:.1f} s'
        self.report(name, began, result, delay <= limit)

    def first_leader(self, name, action):
        """A bootstrap by pods that have all started anew."""
        began = self.take(action)
        active = self.cluster.activity.first_after(began).first - PROGRAM_WAIT_SECONDS
        pods = self.cluster.kubelet.running()
        # A process that starts after the leader has joined its cluster, and did not bootstrap it.
        election = active - max(at for pod in pods for at in pod.election_starts() if at < active)
        container = active - max(at for pod in pods for at in pod.starts if at < active)
        result = (f'gaps {listed(self.cluster.activity.gaps(began))}; active {election:.1f} s after the last start of an election, '
                  f'limit {FIRST_LEADER_SECONDS} s; {container:.1f} s after that of a container')
        self.report(name, began, result, election <= FIRST_LEADER_SECONDS)

    def failovers(self, name):
        """Returns the median gap."""
        began = time.time()
        gaps = []
        for _ in range(self.plan.kills):
            gaps.append(sum(self.cluster.activity.gaps(self.take(lambda: self.cluster.kill(1)))))
        self.report(name, began, f'gaps {listed(gaps)}; median {statistics.median(gaps):.2f} s', met=True)
        return statistics.median(gaps)

    def report(self, name, began, result, met):
        print(f'{name:<40}{time.time() - began:5.0f} s{os.getloadavg()[0]:6.1f}  {result}{"" if met else "  MISSED"}')
        if not met:
            self.misses.append(f'{name}: {result}')


def listed(gaps):
    return ', '.join(f'{gap:.2f}' for gap in gaps) + ' s' if gaps else 'none'
