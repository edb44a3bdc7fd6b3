"""The manifest in a running control plane, and what an operator or a fault does to it."""

import json
import time

import manual
from activity import Activity
from control_plane import ControlPlane
from kubelet import CRASHES, PODS, Kubelet
from names import Names
from processes import wait_until
from sandbox import HOST_ADDRESS, MISSING_IMAGE, SPRING_IMAGE, Runtime

SERVICE = 'report-peers'
DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments'
STATEFUL_SETS = '/apis/apps/v1/namespaces/default/statefulsets'

# A late change of leader still counts for the step that caused it.
CALM_SECONDS = 3


class Cluster:

    def __init__(self, folder, image, spring_image, cache_seconds):
        runtime = Runtime(folder, image, spring_image)
        self.api = ControlPlane(folder, HOST_ADDRESS)
        self.kubelet = Kubelet(self.api, runtime)
        self.names = Names(self.api, folder, HOST_ADDRESS, cache_seconds)
        self.activity = Activity(runtime.activity)

    def apply(self, staleness):
        """Without a staleness, the manifest is applied as it is."""
        manifest = manual.MANIFEST.read_text()
        if staleness:
            manifest = manifest.replace(', run, ', f', run, --replica-staleness, {staleness}s, ')
        self.api.kubectl('apply', '--filename=-', text=manifest)

    def apply_missing_image(self):
        self.apply_changed(lambda container: container.update(image=MISSING_IMAGE))

    def apply_crash_loop(self):
        self.apply_changed(lambda container: container.update(command=['sh', '-c', 'sleep 2; exit 1']), {CRASHES: 'true'})

    def apply_without_library(self):
        def change(container):
            container['command'] = ['sh', '-c', 'trap exit TERM; sleep infinity & wait']
            del container['readinessProbe'], container['livenessProbe']
        self.apply_changed(change)

    def apply_spring(self, staleness):
        """With the changes that deployment.md names for a Spring Boot service."""
        def change(container):
            del container['command']
            container.update(manual.parse_container(self.api, manual.yaml_blocks('A Spring Boot service as replicas')[0]), image=SPRING_IMAGE)
            if staleness:
                container['env'].append({'name': 'ELECTION_REPLICA_STALENESS', 'value': f'{staleness}s'})
        self.apply_changed(change)

    def apply_changed(self, change_container, annotations=()):
        service, deployment = self.objects()
        template = deployment['spec']['template']
        template['metadata']['annotations'].update(annotations)
        change_container(*template['spec']['containers'])
        self.api.kubectl('apply', '--filename=-', text=json.dumps(service) + json.dumps(deployment))

    def await_listed(self, count):
        wait_until(f'the name to list {count} pods', lambda: sum(name == SERVICE for _, name in self.names.records) == count)

    def remove(self):
        self.api.kubectl('delete', 'deployment/report')
        wait_until('the pods to end', lambda: not self.kubelet.running())
        self.await_listed(0)

    def scale(self, replicas):
        self.api.kubectl('scale', 'deployment/report', f'--replicas={replicas}')

    def update(self):
        self.api.kubectl('rollout', 'restart', 'deployment/report')

    def recreate(self):
        self.api.call('PATCH', f'{DEPLOYMENTS}/report', {'spec': {'strategy': {'type': 'Recreate', 'rollingUpdate': None}}})
        self.update()

    def kill(self, count):
        """Kills the leader first, and then others. Returns their pods."""
        leader = wait_until('a leader to kill', self.activity.current).pod
        pods = sorted(self.kubelet.running(), key=lambda pod: pod.name != leader)[:count]
        for pod in pods:
            pod.kill()
        return pods

    def kill_during_grace(self, seconds):
        """Deletes the leader's pod, and kills it that long after its SIGTERM."""
        pod = self.kubelet.pods[wait_until('a leader to delete', self.activity.current).pod]
        self.api.call('DELETE', f'{PODS}/{pod.name}')
        wait_until('the SIGTERM', pod.terminating.is_set, interval=0.01)
        time.sleep(seconds)
        if not pod.container.is_running():
            pod.fault(f'ended within {seconds} s, before the kill that the step is about')
        pod.kill()

    def lose(self, count):
        """Kills pods for good, so that their addresses fall silent and the controller makes others."""
        for pod in self.kill(count):
            pod.deleted.set()
            self.api.call('DELETE', f'{PODS}/{pod.name}')

    def apply_with_disks(self):
        """For comparison: three members with names and state directories, each in a copy of the manifest."""
        members = ','.join(f'{name}={name}:7400' for name in 'abc')
        for name in 'abc':
            service, deployment = self.objects()
            labels = {'app': name}
            service['metadata'], deployment['metadata'] = {'name': name}, {'name': name}
            template = deployment['spec']['template']
            service['spec']['selector'] = deployment['spec']['selector']['matchLabels'] = template['metadata']['labels'] = labels
            deployment['spec']['replicas'] = 1
            [container] = template['spec']['containers']
            container['command'][2:2] = ['--id', name, '--bind', '0.0.0.0:7400', '--state', '/tmp/election']
            container['env'] = [each for each in container['env'] if 'REPLICA' not in each['name'] and 'FOUNDERS' not in each['name']]
            container['env'] += [{'name': 'ELECTION_ID', 'value': name}, {'name': 'ELECTION_MEMBERS', 'value': members}]
            self.api.kubectl('apply', '--filename=-', text=json.dumps(service) + json.dumps(deployment))

    def objects(self):
        return [manual.parse(self.api, document) for document in manual.MANIFEST.read_text().split('\n---\n')]

    def settle(self, seconds):
        wait_until('all pods to be ready, and a leader', self.is_settled, seconds)
        time.sleep(CALM_SECONDS)
        wait_until('all pods to stay ready, and a leader', self.is_settled, seconds)

    def is_settled(self):
        pods = self.kubelet.running()
        if pods and not (all(pod.ready for pod in pods) and self.activity.current()):
            return False
        workloads = self.api.call('GET', DEPLOYMENTS)['items'] + self.api.call('GET', STATEFUL_SETS)['items']
        return all(map(is_rolled_out, workloads)) and len(pods) == sum(each['spec']['replicas'] for each in workloads)


def is_rolled_out(workload):
    status = workload['status']
    return (status.get('observedGeneration') == workload['metadata']['generation']
            and all(status.get(key, 0) == workload['spec']['replicas'] for key in ('replicas', 'updatedReplicas', 'readyReplicas')))
