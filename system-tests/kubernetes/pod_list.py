"""The scenarios for replicas that ask the API server, and for the ways to and around that."""

import collections
import re
import shlex
import time

import manual
from cluster import container_of, exempt_from_placement
from control_plane import NAMESPACE, SERVICE_HOST, Refused
from kubelet import CRASHES
from processes import wait_until
from sandbox import PREVIOUS_IMAGE
from status import PODS
from steps import COMMAND_CRASH_GAP_SECONDS, CRASH_GAP_SECONDS, FAILOVER_SLACK_SECONDS, listed

# Several times what a bootstrap takes, and longer than a kubelet's first back-off.
NO_LEADER_SECONDS = 20

# Three JVMs start and load the code of TLS, and then the bootstrap delay passes.
JAVA_START_SECONDS = 10

# Longer than the pause between two requests of a leader.
LEADER_STAYS_SECONDS = 25

# Of a whole cluster. At rest only the leader asks, every 20 s.
REQUESTS_PER_MINUTE = 4

# After a bootstrap or an update, replicas ask more often for a while.
REST_AFTER_SECONDS = 10

# One failover may be slower than another by about an election timeout.
SINGLE_FAILOVER_SLACK_SECONDS = 0.3 + FAILOVER_SLACK_SECONDS

LIST_FAILURE = f'the API server at {SERVICE_HOST} does not answer'
ROLE_COMMAND = re.compile(r"'(kubectl -n \S+ create role[^']*)'")


def bootstrap(steps):
    cluster = steps.cluster
    steps.first_leader('first start of 3', cluster.apply)
    status(steps)
    steps.first_leader('kill all 3', lambda: cluster.kill(3))
    steps.first_leader('Recreate', cluster.recreate)
    steps.take(lambda: cluster.scale(0))
    steps.first_leader('0 to 3', lambda: cluster.scale(3))
    steps.orderly('3 to 1', lambda: cluster.scale(1))
    steps.first_leader('kill the sole replica', lambda: cluster.kill(1))


def status(steps):
    """As by kubectl exec."""
    began, pods = time.time(), steps.cluster.kubelet.running()
    succeeded = pods[0].container.succeeds(pods[0].command('status'), 30)
    named = sum(pod.name in pods[0].container.output.read_text() for pod in pods)
    steps.report('election status', began, f'names {named} of {len(pods)} pods', succeeded and named == len(pods))


def outage(steps):
    """The API server is stopped. The kubelets go on probing and restarting containers."""
    cluster, activity = steps.cluster, steps.cluster.activity
    steps.take(cluster.apply)
    [usual] = activity.gaps(steps.take(lambda: cluster.kill(1)))[:1]
    steps.take(cluster.replace_restarted)

    began = time.time()
    cluster.api.stop_server()
    time.sleep(LEADER_STAYS_SECONDS)
    steps.report('no API server: the leader stays', began, f'gaps {listed(activity.gaps(began))}',
                 activity.current() and not activity.gaps(began))

    began = time.time()
    cluster.kill(1)
    [gap, *_] = wait_until('a successor', lambda: activity.gaps(began), COMMAND_CRASH_GAP_SECONDS)
    steps.report('no API server: kill the leader', began, f'gap {gap:.2f} s; {usual:.2f} s with the API server',
                 gap <= usual + SINGLE_FAILOVER_SLACK_SECONDS)

    time.sleep(3)
    logged = {pod: len(pod.log()) for pod in cluster.kubelet.running()}
    cluster.kill(3)
    began = time.time()
    time.sleep(NO_LEADER_SECONDS)
    explained = sum(LIST_FAILURE in pod.log()[length:] for pod, length in logged.items())
    steps.report('no API server: kill all 3', began, f'new leaders {len(activity.changes(began))}; {explained} of 3 logs say why',
                 not activity.changes(began) and explained == 3)

    cluster.api.start_server()
    began = steps.take(lambda: None)
    delay = activity.leaderships()[-1].first - began
    steps.report('the API server returns', began, f'active {delay:.1f} s after it was ready', met=True)


def requests(steps):
    cluster = steps.cluster
    steps.take(cluster.apply)
    steps.take(lambda: cluster.scale(6))
    began = time.time()
    by_pod = requests_at_rest(cluster)
    steps.report('6 replicas rest for a minute', began, f'{by_pod.total()} requests by {len(by_pod)} of the pods, limit {REQUESTS_PER_MINUTE}',
                 0 < by_pod.total() <= REQUESTS_PER_MINUTE)


def requests_at_rest(cluster):
    """Those of one minute, by pod."""
    time.sleep(REST_AFTER_SECONDS)
    before = len(cluster.api.requests_of_pods())
    time.sleep(60)
    return collections.Counter(cluster.api.requests_of_pods()[before:])


def rotation(steps):
    """A token lasts ten minutes or more. So the old ones are made invalid by replacing their ServiceAccount."""
    cluster = steps.cluster
    steps.take(cluster.apply)
    old = cluster.leader().credentials.token()
    cluster.api.call('DELETE', f'{NAMESPACE}/serviceaccounts/report')
    cluster.apply()
    for pod in cluster.kubelet.running():
        pod.credentials.renew()
    wait_until('the old token to be refused', lambda: is_refused(cluster.api, old))
    # The survivor takes part in the bootstrap, and so must list the pods with its new token.
    steps.bootstrap('rotate the tokens; kill two of 3', lambda: cluster.kill(2))
    for pod in cluster.kubelet.running():
        if any(token in pod.log() for token in (old, pod.credentials.token())):
            steps.misses.append(f'the log of {pod.name} has a token')


def is_refused(api, token):
    try:
        api.call('GET', PODS, token=token)
        return False
    except Refused as refusal:
        return refusal.status == 401


def role(steps):
    cluster = steps.cluster
    began = time.time()
    cluster.apply_objects({kind: each for kind, each in cluster.objects().items() if not kind.startswith('Role')})
    cluster.await_published(3)
    pod = cluster.kubelet.running()[0]
    commands = wait_until('the commands in the log', lambda: ROLE_COMMAND.findall(pod.log())[:2], 60)
    time.sleep(NO_LEADER_SECONDS / 2)
    leaders = sum(each.first > began for each in cluster.activity.leaderships())
    steps.report('without the Role', began, f'leaders {leaders}; the log has {len(commands)} commands', not leaders and len(commands) == 2)
    steps.bootstrap('run those commands', lambda: [cluster.api.kubectl(*shlex.split(each)[1:]) for each in commands])


def wrong_group(steps):
    """The Secret holds the file of another namespace, so the pods exit."""
    cluster = steps.cluster
    began = time.time()
    cluster.create_secret_of('staging')
    cluster.apply_changed(lambda container: None, {CRASHES: 'true'})
    cluster.await_published(3)
    pods = cluster.kubelet.running()
    wait_until('each pod to exit', lambda: all(len(pod.starts) > 1 for pod in pods), 60)
    explained = sum('report.staging' in pod.log() and 'report.default' in pod.log() for pod in pods)
    steps.report('the certificate of another group', began, f'{explained} of 3 logs name both groups', explained == 3)


def wrong_secret(steps):
    """The Secret of a running cluster gets wrong files, and then the renewal of the TLS guide."""
    cluster = steps.cluster
    steps.take(cluster.apply)
    pods = cluster.kubelet.running()
    for name, commands in [('another group', manual.block(manual.TLS_GUIDE, '-newkey').replace('cluster.pem', 'renewed.pem')),
                           ('a damaged file', 'head -c 900 cluster.pem > renewed.pem')]:
        began = time.time()
        cluster.update_secret(commands)
        live, ready = (sum(pod.passes_now(probe) for pod in pods) for probe in ('livenessProbe', 'readinessProbe'))
        gaps = cluster.activity.gaps(began)
        # The readiness probe reads the new file, so its failure shows that the update has arrived.
        steps.report(f'a Secret with {name}', began, f'{live} of 3 pods are live, and {ready} ready; gaps {listed(gaps)}',
                     live == 3 and ready == 0 and cluster.activity.current() and not gaps)
    steps.orderly('renew the certificate', lambda: cluster.update_secret(manual.block(manual.TLS_GUIDE, 'renewed.pem')))
    steps.within(COMMAND_CRASH_GAP_SECONDS, 'renewed: kill the leader', lambda: cluster.kill(1))


def upgrade(steps):
    """The cluster begins with the manifests of the latest release. Later it runs without TLS, and follows "Switch TLS on" of the TLS guide."""
    cluster = steps.cluster
    with_dns, with_list = (manual.released_objects(cluster.api, each) for each in (manual.DNS_MANIFEST, manual.MANIFEST))
    container_of(with_dns['Deployment'])['image'] = PREVIOUS_IMAGE
    for objects in (with_dns, with_list):
        exempt_from_placement(objects['Deployment'])
    steps.take(lambda: cluster.apply_objects(with_dns))
    steps.orderly('from DNS to the list of pods', lambda: cluster.apply_objects(with_list))
    cluster.api.kubectl('delete', 'service/report-peers')
    steps.first_leader('delete the Service; kill all 3', lambda: cluster.kill(3))
    steps.orderly('to the current manifest', cluster.apply)
    plain, current = cluster.objects(), cluster.objects()
    remove_tls(container_of(plain['Deployment']))
    for name, objects in [('off', plain), ('on', current)]:
        objects['Deployment']['spec']['strategy'] = {'type': 'Recreate'}
        steps.first_leader(f'switch TLS {name} with Recreate', lambda: cluster.apply_objects(objects))
    expect_tls(steps)


def remove_tls(container):
    container['env'] = [each for each in container['env'] if each['name'] != 'ELECTION_TLS_CERT']
    container['env'].append({'name': 'ELECTION_TRUSTED_NETWORK', 'value': 'true'})
    # This probe names the certificate itself.
    del container['livenessProbe']


def java(steps):
    cluster = steps.cluster
    steps.bootstrap('Java: first start of 3', cluster.apply_java, JAVA_START_SECONDS)
    steps.orderly('Java: rolling update', cluster.update)
    steps.within(CRASH_GAP_SECONDS, 'Java: kill the leader', lambda: cluster.kill(1))
    expect_tls(steps)


def expect_tls(steps):
    steps.misses += [f'{pod.name} runs without TLS' for pod in steps.cluster.kubelet.running() if 'with TLS' not in pod.log()]


def fixed_list(steps):
    """Its times depend on the DNS cache, so the first start has no target."""
    cluster, activity = steps.cluster, steps.cluster.activity
    began = steps.take(cluster.apply_fixed_list)
    steps.report('fixed list: first start of 3', began, f'active after {activity.first_after(began).first - began:.1f} s', met=True)
    steps.orderly('fixed list: rolling update', lambda: cluster.update('statefulset'))
    steps.within(COMMAND_CRASH_GAP_SECONDS, 'fixed list: kill the leader', lambda: cluster.kill(1))
    steps.first_leader('fixed list: kill all 3', lambda: cluster.kill(3))
