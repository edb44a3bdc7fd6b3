"""Stands in for CoreDNS: dnsmasq serves the EndpointSlices of headless services, as late as a cache would."""

import signal
import time

from control_plane import Unavailable
from processes import in_background, serve

SLICES = '/apis/discovery.k8s.io/v1/namespaces/default/endpointslices'
DOMAIN = 'default.svc.cluster.local'


class Names:

    def __init__(self, api, folder, address, cache_seconds):
        self.api = api
        self.hosts = folder / 'hosts'
        self.log = folder / 'names.log'
        self.records = set()
        self.changed_at = 0
        self.hosts.touch()
        self.server = serve(self.log, 'dnsmasq', '--no-daemon', '--conf-file=/dev/null', '--no-resolv', '--no-hosts', '--local=/#/',
                            '--bind-interfaces', f'--listen-address={address}', f'--addn-hosts={self.hosts}')
        in_background(self.refresh, cache_seconds)

    def refresh(self, cache_seconds):
        while True:
            time.sleep(max(cache_seconds, 0.5))
            try:
                slices = self.api.call('GET', SLICES)['items']
            except Unavailable:
                continue  # CoreDNS, too, serves its last state
            records = {(address, name)
                       for each in slices
                       for endpoint in each['endpoints'] or [] if endpoint['conditions']['ready']
                       for address in endpoint['addresses']
                       for name in names_of(each, endpoint)}
            if records != self.records:
                self.hosts.write_text(''.join(f'{address} {name}.{DOMAIN}\n' for address, name in records))
                self.server.send_signal(signal.SIGHUP)
                self.records, self.changed_at = records, time.time()
                with open(self.log, 'a') as log:
                    print(time.strftime('%T'), sorted(records), file=log)


def names_of(endpoint_slice, endpoint):
    """A pod of a StatefulSet also has a name of its own."""
    service = endpoint_slice['metadata']['labels']['kubernetes.io/service-name']
    return [service, f'{endpoint["hostname"]}.{service}'] if 'hostname' in endpoint else [service]
