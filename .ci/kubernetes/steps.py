"""The steps of the check, and the target of each."""

import os
import statistics
import time

ORDERLY_GAP_SECONDS = 1
BOOTSTRAP_SLACK_SECONDS = 10

# How much slower than with disks the median failover may be. It covers the scatter of a few kills.
FAILOVER_SLACK_SECONDS = 0.1

# The command's default: 40 s more than its JVM caches an address.
DEFAULT_STALENESS_SECONDS = 41

# A replica waits this much longer than the staleness, because its clock may run fast.
DRIFT = 1.1


class Steps:

    def __init__(self, cluster, staleness, kills):
        self.cluster = cluster
        self.staleness = staleness
        self.wait = DRIFT * (staleness or DEFAULT_STALENESS_SECONDS)
        self.kills = kills
        self.misses = []

    def run(self):
        """Returns the violations of safety, which no load of the machine excuses."""
        cluster = self.cluster
        print(f'{"step":<28}{"took":>7}{"load":>6}  result')
        self.bootstrap('0 to 3, the first start', lambda: cluster.apply(self.staleness))
        self.orderly('rolling update of 3', cluster.update)
        self.orderly('3 to 8', lambda: cluster.scale(8))
        self.orderly('8 to 1', lambda: cluster.scale(1))
        self.orderly('rolling update of 1', cluster.update)
        self.orderly('1 to 2', lambda: cluster.scale(2))
        self.bootstrap('kill the leader of 2', lambda: cluster.kill(1))
        self.orderly('2 to 3', lambda: cluster.scale(3))
        without_disks = self.failovers('kill the leader of 3')
        self.bootstrap('kill two of 3', lambda: cluster.kill(2))
        self.bootstrap('kill and delete two of 3', lambda: cluster.lose(2))
        self.bootstrap('Recreate', cluster.recreate)
        self.orderly('3 to 0', lambda: cluster.scale(0))
        self.bootstrap('0 to 3', lambda: cluster.scale(3))
        self.orderly('3 to 0', lambda: cluster.scale(0))
        # Members with disks begin at term 1, so the verdict comes before them.
        violations = cluster.activity.violations()
        print(f'{len(cluster.activity.leaderships())} leaderships, {len(violations)} overlaps or terms that did not rise')

        self.take(cluster.apply_with_disks)
        with_disks = self.failovers('the same kill with disks')
        if without_disks > with_disks + FAILOVER_SLACK_SECONDS:
            self.misses.append(f'a killed leader is followed after {without_disks:.2f} s, but with disks after {with_disks:.2f} s')
        return violations

    def take(self, action):
        """Returns when the step began."""
        began = time.time()
        action()
        self.cluster.settle(self.wait + 180)
        return began

    def orderly(self, name, action):
        began = self.take(action)
        gaps = self.cluster.activity.gaps(began)
        self.report(name, began, f'gaps {listed(gaps)}', max(gaps, default=0) <= ORDERLY_GAP_SECONDS)

    def bootstrap(self, name, action):
        """The time counts from the step's last change of the DNS answer, or from the step's start if the answer stays."""
        began = self.take(action)
        activity = self.cluster.activity
        active = next(each.first for each in activity.leaderships() if each.first > began)
        delay = active - max(began, self.cluster.names.changed_at)
        limit = self.wait + BOOTSTRAP_SLACK_SECONDS
        result = f'gaps {listed(activity.gaps(began))}; active {delay:.1f} s after the list was right, limit {limit:.1f} s'
        self.report(name, began, result, delay <= limit)

    def failovers(self, name):
        """Returns the median gap."""
        began = time.time()
        for _ in range(self.kills):
            self.take(lambda: self.cluster.kill(1))
        gaps = self.cluster.activity.gaps(began)
        self.report(name, began, f'gaps {listed(gaps)}; median {statistics.median(gaps):.2f} s', met=True)
        return statistics.median(gaps)

    def report(self, name, began, result, met):
        print(f'{name:<28}{time.time() - began:5.0f} s{os.getloadavg()[0]:6.1f}  {result}{"" if met else "  MISSED"}')
        if not met:
            self.misses.append(f'{name}: {result}')


def listed(gaps):
    return ', '.join(f'{gap:.2f}' for gap in gaps) + ' s' if gaps else 'none'
