"""Stands in for the kubelet's projected volume, by which a pod gets its token, the cluster's authority and its namespace."""

import os
import time

from control_plane import NAMESPACE

# Of a token's lifetime, after which a kubelet replaces it.
RENEW_AFTER = 0.8


class Credentials:

    def __init__(self, api, pod, sources, folder):
        """`sources` are those that the API server has put into the pod."""
        self.api = api
        self.pod = pod
        self.sources = {kind: source for each in sources for kind, source in each.items()}
        self.folder = folder
        self.lifetime = self.sources['serviceAccountToken']['expirationSeconds']
        self.renew()

    def token(self):
        return (self.folder / self.sources['serviceAccountToken']['path']).read_text()

    def renew(self):
        """As in a kubelet, each file is a link through `..data`, and that link is replaced."""
        version = self.folder / f'..{time.time_ns()}'
        version.mkdir()
        for name, text in self.files().items():
            (version / name).write_text(text)
            if not (self.folder / name).is_symlink():
                (self.folder / name).symlink_to(f'..data/{name}')
        token = version / self.sources['serviceAccountToken']['path']
        token.chmod(0o600)
        os.chown(token, self.pod['spec']['securityContext']['runAsUser'], 0)
        (self.folder / '..data_tmp').symlink_to(version.name)
        (self.folder / '..data_tmp').rename(self.folder / '..data')

    def files(self):
        metadata, sources = self.pod['metadata'], self.sources
        bound = {'apiVersion': 'v1', 'kind': 'Pod', 'name': metadata['name'], 'uid': metadata['uid']}
        answer = self.api.insist('POST', f'{NAMESPACE}/serviceaccounts/{self.pod["spec"]["serviceAccountName"]}/token',
                                 {'spec': {'expirationSeconds': self.lifetime, 'boundObjectRef': bound}})
        data = self.api.insist('GET', f'{NAMESPACE}/configmaps/{sources["configMap"]["name"]}')['data']
        return {sources['serviceAccountToken']['path']: answer['status']['token'],
                **{each['path']: data[each['key']] for each in sources['configMap']['items']},
                **{each['path']: metadata['namespace'] for each in sources['downwardAPI']['items']}}
