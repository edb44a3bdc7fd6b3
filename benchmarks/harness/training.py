"""An ahead-of-time cache for a program that uses this library, as module-info-docs/examples/jlink/faster-failover.sh has users train theirs."""

import os

from cluster import Cluster
from phases import kill, transfer

TRAINED = 'm0'
HAND_OVERS = 30
KILLS = 3
SECONDS_TO_WRITE = 120

# A member takes over only if it has answered lately.
CALM = 0.5


class Training(Cluster):
    """One of its members makes the cache, when it ends."""

    def cache_flags(self, name):
        return [f'-XX:AOTCacheOutput={self.cache}'] if name == TRAINED else []

    def lead_by_another(self):
        leader = self.calm(CALM)
        while leader == TRAINED:
            transfer(self, leader, {})
            leader = self.calm(CALM)
        return leader


def train(contestant, java, made):
    """Lets a member go through what a cache is to be good at: hand-overs, leaders that die, and its own end."""
    cluster = Training(contestant, java, made, 0)
    try:
        cluster.start()
        for _ in range(HAND_OVERS):
            transfer(cluster, cluster.calm(CALM), {})
        for _ in range(KILLS):
            kill(cluster, cluster.lead_by_another(), {})
        cluster.calm(CALM)
        cluster.order(TRAINED, 'stop')
        process = cluster.processes[TRAINED]
        process.say('exit')
        process.child.wait(SECONDS_TO_WRITE)
    finally:
        cluster.close()
    if not os.path.exists(cluster.cache):
        raise SystemExit(f'no cache was written: see {cluster.folder}/{TRAINED}.log')
