"""Stands in for the scheduler and the kubelets of three nodes: places, runs, probes, restarts and stops the pods of the API server."""

import http.client
import itertools
import re
import signal
import subprocess
import threading
import time

from processes import in_background
from sandbox import ENTRY_POINTS, MISSING_IMAGE, Container, Sandbox

PODS = '/api/v1/namespaces/default/pods'
CONFIG_MAPS = '/api/v1/namespaces/default/configmaps'
NODES = 3

# A pod with this annotation is meant to exit.
CRASHES = 'check/crashes'

# About what the kubelet takes to notice an exit. It would also back off from the second restart on.
RESTART_SECONDS = 1


def expand(text, variables):
    """Replaces each $(NAME) that is defined, and leaves the others, as Kubernetes does."""
    return re.sub(r'\$\((\w+)\)', lambda found: variables.get(found[1], found[0]), text)


class Kubelet:

    def __init__(self, api, runtime):
        self.api = api
        self.runtime = runtime
        self.pods = {}
        self.faults = []
        self.nodes = [Node(self, number) for number in range(1, NODES + 1)]
        in_background(self.follow)

    def follow(self):
        for change, pod in self.api.watch(PODS):
            name = pod['metadata']['name']
            if change == 'ADDED':
                node = min((each for each in self.nodes if each.up.is_set()), key=Node.load)
                self.api.call('POST', f'{PODS}/{name}/binding', {'metadata': {'name': name}, 'target': {'name': node.name}})
                self.pods[name] = Pod(self, node, pod)
                in_background(self.pods[name].live)
            elif name in self.pods and (change == 'DELETED' or 'deletionTimestamp' in pod['metadata']):
                self.pods[name].deleted.set()

    def running(self):
        return [pod for pod in list(self.pods.values()) if not pod.gone]


class Node:
    """A machine with its own range of addresses."""

    def __init__(self, kubelet, number):
        self.kubelet = kubelet
        self.name = f'node-{number}'
        self.addresses = (f'10.244.{number}.{host}' for host in itertools.count(2))
        self.up = threading.Event()
        self.up.set()
        kubelet.api.call('POST', '/api/v1/nodes', {'metadata': {'name': self.name}})

    def pods(self):
        return [pod for pod in self.kubelet.running() if pod.node is self]

    def load(self):
        return sum(not pod.deleted.is_set() for pod in self.pods())

    def fail(self):
        """As a loss of power: its pods stay listed, and no peer learns of their end by a closed connection."""
        self.up.clear()
        for pod in self.pods():
            pod.sandbox.connect(False)
        for pod in self.pods():
            pod.kill()

    def recover(self):
        for pod in self.pods():
            pod.sandbox.connect(True)
        self.up.set()


class Pod:
    """A pod with one container."""

    def __init__(self, kubelet, node, pod):
        self.kubelet = kubelet
        self.node = node
        self.address = next(node.addresses)
        self.crashes = CRASHES in pod['metadata'].get('annotations', {})
        self.name = pod['metadata']['name']
        self.namespace = pod['metadata']['namespace']
        self.spec = pod['spec']
        [self.container_spec] = self.spec['containers']
        self.deleted = threading.Event()
        self.terminating = threading.Event()
        self.sandbox = self.container = self.killed = None
        self.ready = self.gone = False

    def live(self):
        self.sandbox = Sandbox(self.kubelet.runtime, self.name, self.address, self.mounts())
        if self.container_spec['image'] == MISSING_IMAGE:
            self.note('cannot pull its image')
            self.publish(ready=False)
            self.deleted.wait()
        while not self.deleted.is_set():
            self.start_container()
            while self.container.is_running() and not self.deleted.wait(0.05):
                pass
            if not self.deleted.is_set():
                if self.killed is not self.container and not self.crashes:
                    self.fault(f'exited with status {self.container.parent.returncode}')
                self.publish(ready=False)
                self.deleted.wait(RESTART_SECONDS)
            self.node.up.wait()
        if self.container and self.container.is_running() and self.container is not self.killed:
            self.stop_container()
        self.sandbox.close()
        self.kubelet.api.call('DELETE', f'{PODS}/{self.name}', {'gracePeriodSeconds': 0})
        self.gone = True

    def mounts(self):
        """The folders of claims and ConfigMaps, by their paths in the container."""
        folders = {}
        for volume in self.spec.get('volumes', []):
            if 'persistentVolumeClaim' in volume:
                folders[volume['name']] = self.kubelet.runtime.volume(volume['persistentVolumeClaim']['claimName'])
            elif 'configMap' in volume:
                folder = folders[volume['name']] = self.kubelet.runtime.volume(f'{volume["name"]}-{self.name}')
                for file, text in self.kubelet.api.call('GET', f'{CONFIG_MAPS}/{volume["configMap"]["name"]}')['data'].items():
                    (folder / file).write_text(text)
        return {each['mountPath']: folders[each['name']] for each in self.container_spec.get('volumeMounts', []) if each['name'] in folders}

    def start_container(self):
        fields = {'status.podIP': self.address, 'metadata.name': self.name, 'metadata.namespace': self.namespace}
        variables = {'HOSTNAME': self.name}
        for each in self.container_spec.get('env', []):
            variables[each['name']] = expand(each['value'], variables) if 'value' in each else fields[each['valueFrom']['fieldRef']['fieldPath']]
        self.note('starts')
        words = self.container_spec.get('command') or ENTRY_POINTS[self.container_spec['image']]
        command = [expand(word, variables) for word in words]
        self.container = Container(self.sandbox, command, variables, self.spec['securityContext']['runAsUser'])
        self.publish(ready=False)
        in_background(self.start_probes, self.container)

    def start_probes(self, container):
        """The other probes begin when the startup probe has succeeded."""
        if 'startupProbe' in self.container_spec:
            if not (started := next(self.results(container, self.container_spec['startupProbe']), None)):
                if started is not None:
                    self.fault('failed its startup probe')
                    self.kill()
                return
        if 'readinessProbe' in self.container_spec:
            in_background(self.probe, container, self.container_spec['readinessProbe'], self.on_readiness)
        else:
            self.on_readiness(True)
        if 'livenessProbe' in self.container_spec:
            in_background(self.probe, container, self.container_spec['livenessProbe'], self.on_liveness)

    def stop_container(self):
        self.note('SIGTERM')
        self.container.signal(signal.SIGTERM)
        self.terminating.set()
        try:
            self.container.parent.wait(self.spec['terminationGracePeriodSeconds'])
        except subprocess.TimeoutExpired:
            self.fault('outlasted its termination grace')
            self.kill()
            self.container.parent.wait()
        self.note(f'exited with status {self.container.parent.returncode}')

    def kill(self):
        """As the kernel does when memory runs out. The container starts again at the same address."""
        self.killed, self.ready = self.container, False
        self.container.signal()
        self.note('SIGKILL')

    def probe(self, container, spec, on_result):
        for result in self.results(container, spec):
            on_result(result)

    def results(self, container, spec):
        """Yields each success, and each failure from the threshold on, while the container runs."""
        failures = 0
        due = time.monotonic() + spec.get('initialDelaySeconds', 0)
        while not self.deleted.wait(due - time.monotonic()) and container.is_running():
            due = time.monotonic() + spec['periodSeconds']
            failures = 0 if self.passes(container, spec) else failures + 1
            if container is not self.killed and not self.deleted.is_set() and not 0 < failures < spec['failureThreshold']:
                yield failures == 0

    def passes(self, container, spec):
        if 'exec' in spec:
            return container.succeeds(spec['exec']['command'], spec['timeoutSeconds'])
        return self.serves(spec['httpGet']['port'], spec['httpGet']['path'], spec['timeoutSeconds'])

    def serves(self, port, path, seconds):
        connection = http.client.HTTPConnection(self.address, port, timeout=seconds)
        try:
            connection.request('GET', path)
            return 200 <= connection.getresponse().status < 400
        except (OSError, http.client.HTTPException):
            return False
        finally:
            connection.close()

    def on_readiness(self, ready):
        if ready != self.ready:
            self.note('ready' if ready else 'not ready')
            self.publish(ready)

    def on_liveness(self, live):
        if not live:
            self.fault('failed its liveness probe')
            self.kill()

    def publish(self, ready):
        self.ready = ready
        condition = {'type': 'Ready', 'status': str(ready), 'lastTransitionTime': time.strftime('%FT%TZ', time.gmtime())}
        phase = 'Running' if self.container else 'Pending'
        status = {'phase': phase, 'podIP': self.address, 'podIPs': [{'ip': self.address}], 'conditions': [condition]}
        self.kubelet.api.call('PATCH', f'{PODS}/{self.name}/status', {'status': status})

    def fault(self, text):
        self.note(text)
        self.kubelet.faults.append(f'{self.name} {text}')

    def note(self, text):
        now = time.time()
        with open(self.sandbox.log, 'a') as log:
            print(f'{time.strftime("%T", time.localtime(now))}.{int(now % 1 * 1000):03} kubelet: {self.address} {text}', file=log)
