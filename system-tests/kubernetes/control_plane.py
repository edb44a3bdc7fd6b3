"""The real etcd, API server, controller manager and scheduler, with authentication, RBAC and Pod Security, and a client for them."""

import http.client
import json
import secrets
import ssl
import time
import urllib.error
import urllib.request

from processes import kill, run, serve, wait_until

# The cluster IP of the service `kubernetes`. There is no kube-proxy, so the API server listens there itself.
SERVICE_HOST = '10.96.0.1'
SERVICE_PORT = 443
SERVER = f'https://{SERVICE_HOST}:{SERVICE_PORT}'
ETCD = 'http://127.0.0.1:2379'
NAMESPACE = '/api/v1/namespaces/default'

# Without the controllers of nodes, the stand-ins need to send no heartbeats.
CONTROLLERS = ('deployment,replicaset,statefulset,disruption,endpointslice,serviceaccount,garbagecollector,root-ca-cert-publisher,'
               'persistentvolume-binder')

# Records each request of a pod once, and no other.
AUDIT_POLICY = {'apiVersion': 'audit.k8s.io/v1', 'kind': 'Policy', 'omitStages': ['ResponseStarted', 'ResponseComplete', 'Panic'],
                'rules': [{'level': 'Metadata', 'userGroups': ['system:serviceaccounts']}]}


class Unavailable(Exception):
    """The API server is stopped, or still starts."""


class Refused(Exception):

    def __init__(self, status, text):
        super().__init__(text)
        self.status = status


class ControlPlane:

    def __init__(self, folder, address):
        self.folder = folder
        self.address = address
        self.token = secrets.token_hex()
        self.make_credentials()
        https = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=folder / 'ca.pem'))
        self.client = urllib.request.build_opener(urllib.request.ProxyHandler({}), https)
        self.kubectl('config', 'set-cluster', 'check', f'--server={SERVER}', f'--certificate-authority={folder}/ca.pem')
        self.kubectl('config', 'set-credentials', 'check', f'--token={self.token}')
        self.kubectl('config', 'set-context', 'check', '--cluster=check', '--user=check')
        self.kubectl('config', 'use-context', 'check')
        (folder / 'audit-policy.json').write_text(json.dumps(AUDIT_POLICY))

        self.start('etcd', f'--data-dir={folder}/etcd', f'--listen-client-urls={ETCD}', f'--advertise-client-urls={ETCD}')
        self.start_server()
        self.start('kube-controller-manager', f'--kubeconfig={folder}/kubeconfig', f'--controllers={CONTROLLERS}',
                   f'--root-ca-file={folder}/ca.pem', '--leader-elect=false', '--secure-port=0')
        self.start('kube-scheduler', f'--kubeconfig={folder}/kubeconfig', '--leader-elect=false', '--secure-port=0')
        wait_until('the controller manager', lambda: self.call('GET', f'{NAMESPACE}/serviceaccounts/default')
                   and self.call('GET', f'{NAMESPACE}/configmaps/kube-root-ca.crt'))
        self.kubectl('label', 'namespaces', '--all', 'pod-security.kubernetes.io/enforce=restricted')

    def make_credentials(self):
        """RSA keys and an authority of the cluster, as kubeadm makes them."""
        folder = self.folder
        request = ['openssl', 'req', '-x509', '-newkey', 'rsa:2048', '-nodes']
        run(*request, '-subj', '/CN=kubernetes', '-keyout', folder / 'ca-key.pem', '-out', folder / 'ca.pem')
        run(*request, '-subj', '/CN=kube-apiserver', '-keyout', folder / 'server-key.pem', '-out', folder / 'server.pem',
            '-CA', folder / 'ca.pem', '-CAkey', folder / 'ca-key.pem', '-addext', 'basicConstraints=critical,CA:FALSE',
            '-addext', 'extendedKeyUsage=serverAuth', '-addext', f'subjectAltName=DNS:kubernetes.default.svc,IP:{SERVICE_HOST}')
        run('openssl', 'genrsa', '-out', folder / 'tokens-key.pem', '2048')
        (folder / 'tokens.csv').write_text(f'{self.token},check,check,system:masters\n')

    def start_server(self):
        folder = self.folder
        self.server = self.start(
            'kube-apiserver', f'--etcd-servers={ETCD}', f'--bind-address={SERVICE_HOST}', f'--secure-port={SERVICE_PORT}',
            f'--advertise-address={self.address}', f'--tls-cert-file={folder}/server.pem', f'--tls-private-key-file={folder}/server-key.pem',
            '--authorization-mode=RBAC', '--anonymous-auth=false', f'--token-auth-file={folder}/tokens.csv',
            f'--service-account-key-file={folder}/tokens-key.pem', f'--service-account-signing-key-file={folder}/tokens-key.pem',
            '--service-account-issuer=https://kubernetes.default.svc.cluster.local', '--service-cluster-ip-range=10.96.0.0/24',
            f'--audit-policy-file={folder}/audit-policy.json', f'--audit-log-path={folder}/audit.log')
        self.insist('GET', '/readyz', read=http.client.HTTPResponse.read)

    def stop_server(self):
        """Connections are then refused, as they are by a service without endpoints."""
        kill(self.server)

    def start(self, program, *options):
        return serve(self.folder / f'{program}.log', program, *options)

    def kubectl(self, *arguments, text=None):
        return run('kubectl', f'--kubeconfig={self.folder}/kubeconfig', f'--cache-dir={self.folder}/cache', *arguments, text=text)

    def shell(self, commands):
        """Runs commands of the manual in the folder of this run, where `kubectl` reaches this control plane."""
        run('env', '--chdir', self.folder, f'KUBECONFIG={self.folder}/kubeconfig', f'KUBECACHEDIR={self.folder}/cache',
            'sh', '-euc', f'mkdir -p manual; cd manual\n{commands}')

    def requests_of_pods(self):
        """The name of the pod for each authenticated request so far."""
        *lines, _ = (self.folder / 'audit.log').read_text().split('\n')
        return [json.loads(line)['user']['extra']['authentication.kubernetes.io/pod-name'][0] for line in lines]

    def open(self, method, path, body=None, token=None):
        kind = 'application/strategic-merge-patch+json' if method == 'PATCH' else 'application/json'
        request = urllib.request.Request(SERVER + path, body and json.dumps(body).encode(), method=method,
                                         headers={'Authorization': f'Bearer {token or self.token}', 'Content-Type': kind})
        return self.client.open(request)

    def call(self, method, path, body=None, token=None, read=json.load):
        """Returns None if the object is gone."""
        try:
            with self.open(method, path, body, token) as response:
                return read(response)
        except urllib.error.HTTPError as error:
            if error.code == 404:
                return None
            text = f'{method} {path}: {error.read().decode()}'
            raise Unavailable(text) if error.code >= 500 or 'Retry-After' in error.headers else Refused(error.code, text) from error
        except (OSError, http.client.HTTPException) as error:
            raise Unavailable(f'{method} {path}: {error}') from error

    def insist(self, *arguments, **options):
        """Repeats a call until the API server is available."""
        def attempt():
            try:
                return [self.call(*arguments, **options)]
            except Unavailable:
                return None
        return wait_until('the API server', attempt)[0]

    def watch(self, path):
        """Yields the kind of each change, and the object. After an outage it yields each object as added again."""
        while True:
            try:
                with self.open('GET', f'{path}?watch=true&timeoutSeconds=86400') as response:
                    for event in map(json.loads, response):
                        if event['type'] != 'ERROR':
                            yield event['type'], event['object']
            except (OSError, http.client.HTTPException, json.JSONDecodeError):
                time.sleep(0.5)
