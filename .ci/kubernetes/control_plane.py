"""The real etcd, API server and controller manager on loopback, and a client for them."""

import json
import secrets
import ssl
import urllib.error
import urllib.request

from processes import run, serve, wait_until

SERVER = 'https://127.0.0.1:6443'
ETCD = 'http://127.0.0.1:2379'

# Without the controllers of nodes, the stand-ins need to send no heartbeats.
CONTROLLERS = 'deployment,replicaset,statefulset,disruption,endpointslice,serviceaccount,garbagecollector'


class ControlPlane:

    def __init__(self, folder, address):
        self.folder = folder
        self.token = secrets.token_hex()
        key, certificate, tokens = folder / 'key.pem', folder / 'certificate.pem', folder / 'tokens.csv'
        run('openssl', 'req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes',
            '-subj', '/CN=kubernetes', '-addext', 'subjectAltName=IP:127.0.0.1', '-keyout', key, '-out', certificate)
        tokens.write_text(f'{self.token},check,check,system:masters\n')
        https = urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=certificate))
        self.client = urllib.request.build_opener(urllib.request.ProxyHandler({}), https)
        self.kubectl('config', 'set-cluster', 'check', f'--server={SERVER}', f'--certificate-authority={certificate}')
        self.kubectl('config', 'set-credentials', 'check', f'--token={self.token}')
        self.kubectl('config', 'set-context', 'check', '--cluster=check', '--user=check')
        self.kubectl('config', 'use-context', 'check')

        self.start('etcd', f'--data-dir={folder}/etcd', f'--listen-client-urls={ETCD}', f'--advertise-client-urls={ETCD}')
        self.start('kube-apiserver', f'--etcd-servers={ETCD}', '--bind-address=127.0.0.1', f'--advertise-address={address}',
                   f'--tls-cert-file={certificate}', f'--tls-private-key-file={key}', f'--token-auth-file={tokens}',
                   f'--service-account-key-file={certificate}', f'--service-account-signing-key-file={key}',
                   f'--service-account-issuer={SERVER}', '--service-cluster-ip-range=10.96.0.0/24')
        wait_until('the API server', lambda: self.exists('/api/v1/namespaces/default'))
        self.start('kube-controller-manager', f'--kubeconfig={folder}/kubeconfig', f'--controllers={CONTROLLERS}',
                   '--leader-elect=false', '--secure-port=0')
        wait_until('the controller manager', lambda: self.exists('/api/v1/namespaces/default/serviceaccounts/default'))

    def start(self, program, *options):
        serve(self.folder / f'{program}.log', program, *options)

    def kubectl(self, *arguments, text=None):
        return run('kubectl', f'--kubeconfig={self.folder}/kubeconfig', f'--cache-dir={self.folder}/cache', *arguments, text=text)

    def open(self, method, path, body=None):
        kind = 'application/strategic-merge-patch+json' if method == 'PATCH' else 'application/json'
        request = urllib.request.Request(SERVER + path, body and json.dumps(body).encode(), method=method,
                                         headers={'Authorization': f'Bearer {self.token}', 'Content-Type': kind})
        return self.client.open(request)

    def call(self, method, path, body=None):
        """Returns None if the object is gone."""
        try:
            with self.open(method, path, body) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            if error.code == 404:
                return None
            raise RuntimeError(f'{method} {path}: {error.read().decode()}') from error

    def exists(self, path):
        try:
            return self.call('GET', path) is not None
        except (OSError, RuntimeError):
            return False  # the server is still starting

    def watch(self, path):
        """Yields the kind of each change, and the object."""
        with self.open('GET', f'{path}?watch=true&timeoutSeconds=86400') as response:
            for line in response:
                event = json.loads(line)
                yield event['type'], event['object']
        raise RuntimeError(f'the API server has ended the watch of {path}')
