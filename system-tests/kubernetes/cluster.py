"""The manifest in a running control plane, and what an operator or a fault does to it."""

import json
import time

import manual
from activity import Activity
from control_plane import ControlPlane, Refused
from kubelet import CRASHES, Kubelet
from names import Names
from placement import NOT_SPREAD, Placement
from processes import wait_until
from sandbox import HOST_ADDRESS, JAVA_IMAGE, MISSING_IMAGE, SPRING_IMAGE, STANDBY_IMAGE, Runtime
from status import PODS

SERVICE = 'report-peers'
DEPLOYMENTS = '/apis/apps/v1/namespaces/default/deployments'
STATEFUL_SETS = '/apis/apps/v1/namespaces/default/statefulsets'

# A late change of leader still counts for the step that caused it.
CALM_SECONDS = 3

# For how long an operator repeats a command.
COMMAND_SECONDS = 300

MAX_PERSISTENT_MEMBERS = 4


class Cluster:

    def __init__(self, folder, images, plan):
        runtime = Runtime(folder, images)
        self.dns = plan.dns
        self.staleness = plan.staleness
        self.api = ControlPlane(folder, HOST_ADDRESS)
        self.kubelet = Kubelet(self.api, runtime)
        self.names = Names(self.api, folder, HOST_ADDRESS, plan.dns_cache)
        self.activity = Activity(runtime.activity)
        self.placement = Placement(self)
        self.create_volumes()

    def create_volumes(self):
        """The scheduler places a pod only when its claim is bound. The stand-in for the kubelet ignores the volume's path."""
        for number in range(MAX_PERSISTENT_MEMBERS):
            self.api.call('POST', '/api/v1/persistentvolumes', {
                'metadata': {'name': f'volume-{number}'},
                'spec': {'capacity': {'storage': '1Gi'}, 'accessModes': ['ReadWriteOnce'], 'hostPath': {'path': f'/volume-{number}'}}})

    def refuses_unrestricted_pod(self):
        """Whether Pod Security refuses the manifest's pod without the fields that only the level `restricted` requires."""
        spec = self.objects()['Deployment']['spec']['template']['spec']
        del spec['securityContext']['seccompProfile'], spec['containers'][0]['securityContext']
        spec['serviceAccountName'] = 'default'
        try:
            self.api.call('POST', f'{PODS}?dryRun=All', {'metadata': {'name': 'unrestricted'}, 'spec': spec})
            return False
        except Refused as refusal:
            if 'violates PodSecurity' not in str(refusal):
                raise
            return True

    def create_secret(self, persistent=False):
        self.api.kubectl('delete', 'secrets', '--all')
        self.api.shell(manual.secret_commands(persistent))

    def create_secret_of(self, namespace):
        """Follows the guide in another namespace, and then stores that namespace's cluster.pem in the Secret of the pods."""
        self.api.kubectl('create', 'namespace', namespace)
        wait_until('its ServiceAccount', lambda: self.api.call('GET', f'/api/v1/namespaces/{namespace}/serviceaccounts/default'))
        self.api.kubectl('config', 'set-context', '--current', f'--namespace={namespace}')
        self.create_secret()
        self.api.kubectl('config', 'set-context', '--current', '--namespace=default')
        self.api.kubectl('delete', 'secrets', '--all')
        self.api.shell(manual.secret_commands().splitlines()[-1])

    def update_secret(self, commands):
        """Stores the file `renewed.pem`, which the commands write, in the Secret as the guide does, and lets it reach the running pods."""
        self.api.shell(f'{commands}\n{manual.secret_update_command()}')
        for pod in self.kubelet.running():
            pod.update_secrets()

    def apply(self):
        """Without a staleness, the manifest is applied as it is."""
        manifest = self.manifest().read_text()
        if self.staleness:
            manifest = manifest.replace(', run, ', f', run, --replica-staleness, {self.staleness}s, ')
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

    def apply_spring(self):
        """With --dns, the pods of the Spring manifest find each other as those of the DNS manifest do."""
        objects = manual.objects(self.api, manual.SPRING_MANIFEST)
        container = container_of(objects['Deployment'])
        container['image'] = SPRING_IMAGE
        if self.dns:
            with_dns = self.objects()
            objects['Service'] = with_dns['Service']
            variables = [each for each in container_of(with_dns['Deployment'])['env'] if each['name'] != 'ELECTION_JAVA_OPTIONS']
            container['env'] = variables + [each for each in container['env'] if each['name'].startswith('MANAGEMENT_')]
        if self.staleness:
            container['env'].append({'name': 'ELECTION_REPLICA_STALENESS', 'value': f'{self.staleness}s'})
        self.apply_objects(objects)

    def apply_persistent_spring(self):
        self.create_secret(persistent=True)
        objects = manual.objects(self.api, manual.PERSISTENT_SPRING_MANIFEST)
        container_of(objects['StatefulSet'])['image'] = SPRING_IMAGE
        self.apply_objects(objects)

    def apply_java(self):
        objects = manual.objects(self.api, manual.JAVA_MANIFEST)
        container_of(objects['Deployment'])['image'] = JAVA_IMAGE
        self.apply_objects(objects)

    def apply_standby(self):
        objects = manual.objects(self.api, manual.STANDBY_MANIFEST)
        container_of(objects['Deployment'])['image'] = STANDBY_IMAGE
        self.apply_objects(objects)
        # This manifest has two Services, so its objects are applied one by one.
        for each in manual.parse_all(self.api, manual.BALANCER_MANIFEST.read_text()):
            if each['kind'] == 'Deployment':
                exempt_from_placement(each)
            self.apply_objects({each['kind']: each})

    def apply_fixed_list(self):
        self.apply_objects(manual.objects(self.api, manual.FIXED_LIST_MANIFEST))

    def apply_changed(self, change_container, annotations=()):
        objects = self.objects()
        objects['Deployment']['spec']['template']['metadata']['annotations'].update(annotations)
        change_container(container_of(objects['Deployment']))
        self.apply_objects(objects)

    def apply_objects(self, objects):
        self.api.kubectl('apply', '--filename=-', text=''.join(map(json.dumps, objects.values())))

    def manifest(self):
        return manual.DNS_MANIFEST if self.dns else manual.MANIFEST

    def objects(self):
        return manual.objects(self.api, self.manifest())

    def await_published(self, count):
        """Until so many pods have an address in the API server, and with --dns also in the name."""
        wait_until(f'{count} pods with addresses', lambda: sum('podIP' in each['status'] for each in self.api.call('GET', PODS)['items']) == count)
        if self.dns:
            wait_until(f'the name to list {count} pods', lambda: sum(name == SERVICE for _, name in self.names.records) == count)

    def list_changed_at(self):
        """When the name last changed, or the last pod left the API server."""
        return self.names.changed_at if self.dns else max(pod.ended_at for pod in self.kubelet.pods.values())

    def remove(self):
        self.api.kubectl('delete', 'deployments,statefulsets', '--all')
        wait_until('the pods to end', lambda: not self.kubelet.running())
        self.api.kubectl('delete', 'roles,rolebindings,leases,networkpolicies', '--all')
        self.api.kubectl('delete', 'services', '--field-selector=metadata.name!=kubernetes')
        self.await_published(0)

    def replace_restarted(self):
        """Spares the next kill the kubelet's back-off."""
        for pod in self.kubelet.running():
            if len(pod.starts) > 1:
                self.api.call('DELETE', f'{PODS}/{pod.name}')
                wait_until(f'{pod.name} to end', lambda: pod.gone)
                wait_until('its successor', self.is_settled)

    def leader(self):
        return self.kubelet.pods[wait_until('a leader', self.activity.current).pod]

    def scale(self, replicas):
        self.api.kubectl('scale', 'deployment/report', f'--replicas={replicas}')

    def update(self, kind='deployment'):
        self.api.kubectl('rollout', 'restart', f'{kind}/report')

    def recreate(self):
        self.api.call('PATCH', f'{DEPLOYMENTS}/report', {'spec': {'strategy': {'type': 'Recreate', 'rollingUpdate': None}}})
        self.update()

    def kill(self, count):
        """Kills the leader first, and then others. Returns their pods."""
        leader = self.leader()
        pods = sorted(self.kubelet.running(), key=lambda pod: pod is not leader)[:count]
        for pod in pods:
            pod.kill()
        return pods

    def kill_during_grace(self, seconds):
        """Deletes the leader's pod, and kills it that long after its SIGTERM."""
        pod = self.leader()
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

    def lose_volume(self, name):
        """Returns when the StatefulSet's new pod answers."""
        old = self.kubelet.pods[name]
        self.kubelet.runtime.lose_volume(f'state-{name}')
        self.api.call('DELETE', f'{PODS}/{name}')
        wait_until(f'a new {name}', lambda: self.kubelet.pods[name] is not old)
        self.await_answer(name)

    def await_answer(self, name):
        pod = wait_until(f'{name} to be scheduled', lambda: self.kubelet.pods.get(name))
        wait_until(f'{name} to answer', lambda: self.succeeds(name, pod.command('health')), interval=2)

    def replace_member(self, name):
        """Follows the reference for a pod that has lost its volume. In the page's example, report-0 answers and report-2 is replaced."""
        self.follow('election status', {'report-0': 'report-1'} if name == 'report-0' else {})
        self.follow('members replace', {'report-2': name})

    def follow(self, text, pods):
        """Repeats the reference's command with this text until it succeeds. In the page's example, report-1 leads."""
        def attempt():
            return self.succeeds(*manual.pod_command(text, {'report-1': self.leader().name, **pods}))
        wait_until(text, attempt, COMMAND_SECONDS, interval=2)

    def succeeds(self, name, command):
        """As by kubectl exec."""
        pod = self.kubelet.pods.get(name)
        return pod and pod.container and pod.container.succeeds(command, 60)

    def apply_with_disks(self):
        """For comparison: three members with names and state directories, each in a copy of the manifest."""
        members = ','.join(f'{name}={name}:7400' for name in 'abc')
        for name in 'abc':
            objects = manual.objects(self.api, manual.DNS_MANIFEST)
            service, deployment = objects['Service'], objects['Deployment']
            labels = {'app': name}
            service['metadata'], deployment['metadata'] = {'name': name}, {'name': name}
            template = deployment['spec']['template']
            service['spec']['selector'] = deployment['spec']['selector']['matchLabels'] = template['metadata']['labels'] = labels
            deployment['spec']['replicas'] = 1
            exempt_from_placement(deployment)
            container = container_of(deployment)
            container['command'][2:2] = ['--id', name, '--bind', '0.0.0.0:7400', '--state', '/tmp/election']
            container['env'] = [each for each in container['env'] if 'REPLICA' not in each['name'] and 'FOUNDERS' not in each['name']]
            container['env'] += [{'name': 'ELECTION_ID', 'value': name}, {'name': 'ELECTION_MEMBERS', 'value': members}]
            self.apply_objects(objects)

    def settle(self, seconds):
        wait_until('all pods to be ready, and a leader', self.is_settled, seconds)
        time.sleep(CALM_SECONDS)
        wait_until('all pods to stay ready, and a leader', self.is_settled, seconds)
        self.placement.check()

    def is_settled(self):
        pods = self.kubelet.running()
        if pods and not (all(pod.ready for pod in pods) and self.activity.current()):
            return False
        workloads = self.api.call('GET', DEPLOYMENTS)['items'] + self.api.call('GET', STATEFUL_SETS)['items']
        return all(map(is_rolled_out, workloads)) and len(pods) == sum(each['spec']['replicas'] for each in workloads)


def exempt_from_placement(workload):
    workload['spec']['template']['metadata'].setdefault('annotations', {})[NOT_SPREAD] = 'true'


def container_of(workload):
    [container] = workload['spec']['template']['spec']['containers']
    return container


def is_rolled_out(workload):
    status = workload['status']
    return (status.get('observedGeneration') == workload['metadata']['generation']
            and all(status.get(key, 0) == workload['spec']['replicas'] for key in ('replicas', 'updatedReplicas', 'readyReplicas')))
