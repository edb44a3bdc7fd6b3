"""The active/standby service behind HAProxy, with a client that sends numbered requests throughout."""

import collections
import concurrent.futures
import http.client
import itertools
import threading
import time

from processes import in_background, wait_until
from status import PODS
from steps import NODE_OUTAGE_SECONDS

BALANCER_PORT = 8000

# The longest time in which the client may get no 200, after a hand-over, a kill or the failure of a node.
OUTAGE_SECONDS = 2

# StandbyReport takes this long for a request whose body begins with "slow".
SLOW_SECONDS = 6

PAUSE_SECONDS = 0.02
TIMEOUT_SECONDS = 15


def standby(steps):
    cluster = steps.cluster
    steps.take(cluster.apply_standby)
    with Client(cluster) as client:
        serves_through(steps, client, 'standby: rolling update', cluster.update)
        serves_through(steps, client, 'standby: kill the leader', lambda: cluster.kill(1))
        serves_through(steps, client, "standby: the leader's node fails", lambda: fail_node(cluster, client))
        slow_request(steps, client)
    runs = collections.Counter(cluster.kubelet.runtime.requests.read_text().splitlines())
    allowed = {200: [1], 503: [0]}
    wrong = [entry for entry, status in client.statuses.items() if runs[entry] not in allowed.get(status, [0, 1])]
    steps.report('standby: each request at most once', time.time(),
                 f'statuses {dict(collections.Counter(client.statuses.values()))}; {len(wrong)} ran too often or not at all', not wrong)


def serves_through(steps, client, name, action):
    client.await_service()
    began = steps.take(action)
    client.await_service()
    outage = client.longest_outage(began)
    steps.report(name, began, f'clients were not served for {outage:.2f} s, limit {OUTAGE_SECONDS} s', outage <= OUTAGE_SECONDS)


def fail_node(cluster, client):
    """A Service would send the client to a balancer that is still running."""
    node = cluster.leader().node
    client.balancer = next(pod for pod in balancers(cluster) if pod.node is not node)
    # The request that is under way at the other balancer ends first.
    client.await_service()
    node.fail()
    time.sleep(NODE_OUTAGE_SECONDS)
    node.recover()


def slow_request(steps, client):
    cluster = steps.cluster
    with concurrent.futures.ThreadPoolExecutor() as executor:
        status = executor.submit(client.post, 'slow')
        wait_until('the slow request to begin', lambda: 'slow' in cluster.kubelet.runtime.requests.read_text(), TIMEOUT_SECONDS)
        began = steps.take(lambda: cluster.api.call('DELETE', f'{PODS}/{cluster.leader().name}'))
    steps.report(f'standby: SIGTERM in a request of {SLOW_SECONDS} s', began, f'status {status.result()}', status.result() == 200)


def balancers(cluster):
    return [pod for pod in cluster.kubelet.running() if pod.name.startswith('report-balancer-')]


class Client:
    """Sends one request at a time to a pod of the balancer, because no kube-proxy runs."""

    def __init__(self, cluster):
        self.balancer = balancers(cluster)[0]
        self.statuses = {}
        self.served_at = []
        self.stopping = threading.Event()
        self.stopped = threading.Event()

    def __enter__(self):
        in_background(self.send_all)
        return self

    def __exit__(self, *_):
        self.stopping.set()
        self.stopped.wait()

    def send_all(self):
        for number in itertools.count():
            if self.stopping.wait(PAUSE_SECONDS):
                break
            if self.post(f'request {number}') == 200:
                self.served_at.append(time.time())
        self.stopped.set()

    def post(self, entry):
        """Returns the status, or None if there was no reply."""
        connection = http.client.HTTPConnection(self.balancer.address, BALANCER_PORT, timeout=TIMEOUT_SECONDS)
        try:
            connection.request('POST', '/', entry)
            self.statuses[entry] = connection.getresponse().status
        except (OSError, http.client.HTTPException):
            self.statuses[entry] = None
        finally:
            connection.close()
        return self.statuses[entry]

    def await_service(self):
        served = len(self.served_at)
        wait_until('the balancer to serve', lambda: len(self.served_at) > served + 1)

    def longest_outage(self, since):
        return max(later - earlier for earlier, later in itertools.pairwise(list(self.served_at)) if later > since)
