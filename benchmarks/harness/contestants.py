"""Who is compared: how to start a member of each, and what it can be asked to do.

To add one, write a program with the class Member of members/common in a module of its own, list the module in pom.xml, and add an entry.
"""

import copy
import os

HERE = os.path.dirname(os.path.abspath(__file__))
MEMBERS = 3
WARNINGS_ONLY = '-Dorg.slf4j.simpleLogger.defaultLogLevel=warn'
JVM = ['-Xmx256m', WARNINGS_ONLY]
OPENS = ['--add-opens=java.base/java.lang=ALL-UNNAMED', '--add-opens=java.base/java.nio=ALL-UNNAMED',
         '--add-opens=java.base/java.util=ALL-UNNAMED', '--enable-native-access=ALL-UNNAMED']
QUIET = [f'-Djava.util.logging.config.file={HERE}/logging.properties']
LOSSES = ['kill', 'hang', 'stop', 'transfer']
STEADINESS = 'steadiness'
DEFAULTS, EQUAL = 'defaults', 'equal'
COMPARISONS = {DEFAULTS: 'Every library with its own defaults', EQUAL: 'Every library with 150 to 300 ms'}


class Contestant:
    """A library in one setting: its module, what its command line adds, and the phases that it takes part in."""

    def __init__(self, title, module, main, phases, **more):
        self.title, self.module, self.main, self.phases = title, module, main, phases
        # The name of the folder with its jars.
        self.built = module
        self.jvm, self.args = more.get('jvm', []), more.get('args', [])
        self.zookeeper = more.get('zookeeper', False)
        # Of Curator's latch only the holder knows that it leads.
        self.all_know_leader = more.get('all_know_leader', True)
        self.resident = more.get('resident', False)
        # With an ahead-of-time cache, which training.py makes.
        self.trained = more.get('trained', False)
        # The property of pom.xml that has the library's version. Only other libraries have one.
        self.version = more.get('version')
        # With its own default times, or with a heartbeat of 50 ms and an election timeout of 150 to 300 ms. If both, it is measured once.
        self.comparisons = more.get('comparisons', [EQUAL])
        # The phases in which a loss takes tens of seconds, and which are therefore repeated less often.
        self.slow = more.get('slow', [])
        # Its times stretch after a pause, so a process that was paused is no longer the calm case.
        self.stretches = more.get('stretches', False)
        # A frozen leader is killed instead of continued, so the others do not learn that it was only paused.
        self.never_returns = more.get('never_returns', False)

    @property
    def default_times(self):
        return DEFAULTS in self.comparisons

    def variant(self, title, **changes):
        other = copy.copy(self)
        vars(other).update(changes, title=f'{self.title}, {title}')
        return other


def ours(title, phases, comparison=DEFAULTS, main='Election4jMember', **more):
    return Contestant(title, 'election4j', main, phases, jvm=QUIET, comparisons=[comparison], stretches=True, **more)


CONTESTANTS = {
    'ours': ours('Election4j', ['idle', *LOSSES, STEADINESS]),
    'ours-replicas': ours('Election4j, replicas', ['idle', 'kill', 'hang', 'stop', STEADINESS], args=['--replicas', 'true']),
    'ours-http': ours('Election4j, over the HTTP example', ['idle', 'kill', 'hang', 'stop'], main='HttpMember'),
    'ours-dead': ours('Election4j, a dead machine', ['hang'], never_returns=True),
    'ours-elected': ours('Election4j, `WHEN_ELECTED`', ['kill'], args=['--activation', 'WHEN_ELECTED']),
    'ours-refused': ours('Election4j, `refusedMeansDead`', ['kill', 'tenth'], args=['--refused-means-dead', 'true']),
    'ours-trained': ours('Election4j, `refusedMeansDead`, trained cache', ['idle', 'kill', 'stop', 'transfer'],
                         args=['--refused-means-dead', 'true'], trained=True),
    'ours-local': ours('Election4j, `timing=local`', ['idle', *LOSSES, STEADINESS], EQUAL),
    'ours-local-dead': ours('Election4j, `timing=local`, a dead machine', ['hang'], EQUAL, never_returns=True),
    'jgroups': Contestant('jgroups-raft', 'jgroups', 'JGroupsMember', ['idle', 'kill', 'hang', 'stop', STEADINESS],
                          jvm=['-Djava.net.preferIPv4Stack=true', *QUIET], version='jgroups-raft.version'),
    'jgroups-unverified': Contestant('jgroups-raft, no verification', 'jgroups', 'JGroupsMember', ['kill'],
                                     jvm=['-Djava.net.preferIPv4Stack=true', *QUIET], args=['--verify-suspects', 'false']),
    'jraft': Contestant('SOFA JRaft', 'jraft', 'JRaftMember', ['idle', *LOSSES, STEADINESS], jvm=OPENS, version='jraft.version'),
    'ratis': Contestant('Apache Ratis', 'ratis', 'RatisMember', ['idle', *LOSSES, STEADINESS], jvm=OPENS, version='ratis.version',
                        comparisons=[DEFAULTS, EQUAL]),
    'curator': Contestant('Curator with ZooKeeper', 'curator', 'CuratorMember', ['idle', 'kill', 'hang', 'stop', STEADINESS],
                          zookeeper=True, all_know_leader=False, version='curator.version'),
    'floor': Contestant('baseline', 'floor', 'FloorMember', ['idle', 'kill', 'stop', 'transfer'], resident=True),
}
PROBED = Contestant('Election4j, probed', 'election4j', 'ProbedMember', [], jvm=QUIET, comparisons=[DEFAULTS])

OURS = [name for name in CONTESTANTS if name.startswith('ours')]
FLOOR = 'floor'
PEERS = [name for name, contestant in CONTESTANTS.items() if contestant.version]

# The default times of Ratis are the ones that all get. A frozen leader of JGroups is killed, which saves the wait for a merge.
CONTESTANTS.update({f'{name}-defaults': CONTESTANTS[name].variant('its defaults', comparisons=[DEFAULTS], **changes) for name, changes in {
    'jgroups': dict(slow=['hang'], never_returns=True), 'jraft': {}, 'curator': dict(slow=['kill', 'hang'])}.items()})

# The same member program with the classes of --earlier.
EARLIER_BUILD = 'election4j-earlier'
EARLIER = {name: f'{name}-earlier' for name in OURS if name != 'ours-http'}
CONTESTANTS.update({twin: CONTESTANTS[name].variant('earlier build', built=EARLIER_BUILD) for name, twin in EARLIER.items()})


def variants(name):
    """A library's own name, and those of its other settings."""
    return [other for other, contestant in CONTESTANTS.items() if contestant.module == CONTESTANTS[name].module]
