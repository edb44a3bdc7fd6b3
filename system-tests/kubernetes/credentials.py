"""Stands in for the kubelet's projected volume, by which a pod gets its token, the cluster's authority and its namespace."""

from control_plane import NAMESPACE
from volumes import publish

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
        publish(self.folder, self.files(), private={self.sources['serviceAccountToken']['path']: self.pod['spec']['securityContext']['runAsUser']})

    def files(self):
        metadata, sources = self.pod['metadata'], self.sources
        bound = {'apiVersion': 'v1', 'kind': 'Pod', 'name': metadata['name'], 'uid': metadata['uid']}
        answer = self.api.insist('POST', f'{NAMESPACE}/serviceaccounts/{self.pod["spec"]["serviceAccountName"]}/token',
                                 {'spec': {'expirationSeconds': self.lifetime, 'boundObjectRef': bound}})
        data = self.api.insist('GET', f'{NAMESPACE}/configmaps/{sources["configMap"]["name"]}')['data']
        return {sources['serviceAccountToken']['path']: answer['status']['token'],
                **{each['path']: data[each['key']] for each in sources['configMap']['items']},
                **{each['path']: metadata['namespace'] for each in sources['downwardAPI']['items']}}
