"""Stands in for the status manager of a kubelet: tells the API server of a pod, late."""

import queue
import threading
import time

from control_plane import NAMESPACE, Refused, Unavailable
from processes import in_background

PODS = f'{NAMESPACE}/pods'

# A kubelet looks at its containers once a second. The stand-in always takes that whole second, also for the pod's address.
DELAY_SECONDS = 1

# After a failed update a kubelet waits for its periodic pass over all statuses.
RETRY_SECONDS = 10


def timestamp():
    return time.strftime('%FT%TZ', time.gmtime())


class Status:

    def __init__(self, api, node, pod):
        self.api = api
        self.node = node
        self.path = f'{PODS}/{pod["metadata"]["name"]}'
        self.uid = pod['metadata']['uid']
        [spec] = pod['spec']['containers']
        self.pod = {'phase': 'Pending', 'startTime': timestamp()}
        self.container = {'name': spec['name'], 'image': spec['image'], 'imageID': '', 'restartCount': 0, 'lastState': {}}
        self.last_exit = None
        self.lock = threading.Lock()
        self.updates = queue.Queue()
        self.change(state={'waiting': {'reason': 'ContainerCreating'}}, started=False, ready=False, delay=0)
        in_background(self.send_all)

    def set_address(self, address):
        """It is published with the next change, so not before the container has started or its image has failed."""
        self.pod.update(podIP=address, podIPs=[{'ip': address}])

    def cannot_pull(self):
        self.change(state={'waiting': {'reason': 'ErrImagePull'}})
        self.change(state={'waiting': {'reason': 'ImagePullBackOff'}})

    def running(self):
        restarts = self.container['restartCount'] + bool(self.last_exit)
        self.change('Running', state={'running': {'startedAt': timestamp()}}, lastState=self.last_exit or {}, restartCount=restarts,
                    containerID=f'check://{self.uid}-{restarts}', imageID=self.container['image'])

    def probed(self, **results):
        if 'running' in self.container['state']:
            self.change(**results)

    def exited(self, code):
        """`code` is negative for a signal."""
        self.last_exit = {'terminated': {'exitCode': code if code >= 0 else 128 - code, 'reason': 'Error' if code else 'Completed',
                                         'finishedAt': timestamp(), **self.container['state']['running']}}
        self.change(state=self.last_exit, started=False, ready=False)

    def backing_off(self):
        self.change(state={'waiting': {'reason': 'CrashLoopBackOff'}}, lastState=self.last_exit)

    def finish(self):
        """Publishes the last phase of a deleted pod, and then removes the pod."""
        self.change('Succeeded' if self.last_exit and self.last_exit['terminated']['exitCode'] == 0 else 'Failed')
        self.updates.join()
        self.call(self.api.insist, 'DELETE', self.path, {'gracePeriodSeconds': 0, 'preconditions': {'uid': self.uid}})

    def change(self, phase=None, delay=DELAY_SECONDS, **container):
        with self.lock:
            self.container = {**self.container, **container}
            self.pod['phase'] = phase or self.pod['phase']
            conditions = [{'type': kind, 'status': str(self.container['ready']), 'lastTransitionTime': timestamp()}
                          for kind in ('ContainersReady', 'Ready')]
            self.updates.put((time.monotonic() + delay, {**self.pod, 'conditions': conditions, 'containerStatuses': [self.container]}))

    def send_all(self):
        while True:
            due, status = self.updates.get()
            time.sleep(max(due - time.monotonic(), 0))
            while not self.send(status):
                time.sleep(RETRY_SECONDS)
            self.updates.task_done()
            if status['phase'] in ('Succeeded', 'Failed'):
                return

    def send(self, status):
        self.node.up.wait()
        try:
            self.call(self.api.call, 'PATCH', f'{self.path}/status', {'metadata': {'uid': self.uid}, 'status': status})
            return True
        except Unavailable:
            return False

    @staticmethod
    def call(how, *arguments):
        try:
            how(*arguments)
        except Refused as refusal:
            # A StatefulSet may already have made another pod of this name.
            if refusal.status != 409 and 'metadata.uid' not in str(refusal):
                raise
