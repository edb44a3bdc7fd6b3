"""Reads what the manual prints, so that the check runs that and no copy."""

import functools
import json
import re
import shlex
from pathlib import Path

from processes import run

MANIFEST = Path('module-info-docs/examples/kubernetes/replicas.yaml')
DNS_MANIFEST = MANIFEST.with_name('replicas-dns.yaml')
FIXED_LIST_MANIFEST = MANIFEST.with_name('replicas-fixed-list.yaml')
SPRING_MANIFEST = MANIFEST.with_name('spring.yaml')
JAVA_MANIFEST = MANIFEST.with_name('java.yaml')
STANDBY_MANIFEST = MANIFEST.with_name('standby.yaml')
BALANCER_MANIFEST = MANIFEST.with_name('standby-balancer.yaml')
PERSISTENT_MANIFEST = MANIFEST.with_name('persistent-command.yaml')
PERSISTENT_SPRING_MANIFEST = MANIFEST.with_name('persistent-spring.yaml')

GUIDE = 'guide/kubernetes.md'
TLS_GUIDE = 'guide/tls.md'
REFERENCE = 'reference/kubernetes-manifests.md'


def page(name):
    return Path('module-info-docs', name).read_text()


def block(name, text):
    """The only block of a page that contains this text."""
    [found] = (each for each in re.findall(r'(?ms)^```\w+\n(.*?)^```$', page(name)) if text in each)
    return found


def secret_commands(persistent=False):
    """The guide's commands that create cluster.pem and its Secret. For persistent members, the reference has another first line."""
    lines = block(GUIDE, 'kubectl create secret').splitlines()
    if persistent:
        [lines[0]] = re.findall(r'`(group=.*?)`', page(REFERENCE))
    return '\n'.join(lines)


def secret_update_command():
    """The guide's command that stores renewed.pem in the Secret."""
    [command] = re.findall(r'`(kubectl create secret .*?renewed\.pem.*?)`', page(GUIDE))
    return command


def pod_command(text, pods):
    """The pod and the words of the reference's only `kubectl exec` with this text. `pods` replaces names of the page's example."""
    [line] = (each for each in re.findall(r'(?m)^kubectl exec (.*)', page(REFERENCE)) if text in each)
    pod, _, *words = shlex.split(re.sub(r'report-\d', lambda found: pods.get(found[0], found[0]), line))
    return pod, words


def parse_all(api, text):
    return [json.loads(as_json(api, document)) for document in text.split('\n---\n')]


@functools.cache
def as_json(api, document):
    return api.kubectl('create', '--dry-run=client', '--output=json', '--filename=-', text=document)


def objects(api, manifest):
    """Those of a file, by their kinds."""
    return by_kind(api, manifest.read_text())


def released_objects(api, manifest):
    """Those that the file had in the release from which the upgrade test starts."""
    [release] = re.findall(r'(?m)^released=(.*)', Path('system-tests/upgrade/run').read_text())
    return by_kind(api, run('git', 'show', f'{release}:{manifest}'))


def by_kind(api, text):
    return {each['kind']: each for each in parse_all(api, text)}
