"""Reads what the manual prints, so that the check runs that and no copy."""

import functools
import json
import re
import textwrap
from pathlib import Path

MANIFEST = Path('module-info-docs/examples/kubernetes/replicas.yaml')
DNS_MANIFEST = MANIFEST.with_name('replicas-dns.yaml')


def page(name):
    return Path('module-info-docs', name).read_text()


def yaml_blocks(name):
    return re.findall(r'(?ms)^```yaml\n(.*?)^```$', page(name))


def spring_properties():
    """The settings for Kubernetes and for the probes. The page's other blocks are for one machine."""
    blocks = re.findall(r'(?ms)^```properties\n(.*?)^```$', page('guide/spring.md'))
    settings, probes = (block for block in blocks if 'kubernetes:' in block or block.startswith('management.'))
    return (settings + probes).splitlines()


def parse(api, document):
    return json.loads(as_json(api, document))


@functools.cache
def as_json(api, document):
    return api.kubectl('create', '--dry-run=client', '--output=json', '--filename=-', text=document)


def objects(api, manifest):
    """Those of a file, by their kinds."""
    return {each['kind']: each for each in (parse(api, document) for document in manifest.read_text().split('\n---\n'))}


def parse_container(api, fields):
    pod = 'apiVersion: v1\nkind: Pod\nmetadata: {name: any}\nspec:\n  containers:\n  - name: report\n' + textwrap.indent(fields, '    ')
    return parse(api, pod)['spec']['containers'][0]
