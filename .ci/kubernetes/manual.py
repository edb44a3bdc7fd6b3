"""Reads what the manual prints, so that the check runs that and no copy."""

import functools
import json
import re
import textwrap
from pathlib import Path

MANIFEST = Path('module-info-docs/examples/kubernetes/replicas.yaml')
DNS_MANIFEST = MANIFEST.with_name('replicas-dns.yaml')
DEPLOYMENT_PAGE = Path('module-info-docs/deployment.md')
EMBEDDING_PAGE = Path('module-info-docs/embedding.md')


def yaml_blocks(heading):
    """Those of the deployment page from a heading on."""
    _, text = DEPLOYMENT_PAGE.read_text().split(f'# {heading}\n')
    return re.findall(r'(?ms)^```yaml\n(.*?)^```$', text)


def spring_properties():
    """The recipe's settings for replicas: all but those of a member with a disk."""
    return re.findall(r'(?m)^(?:election\.(?!id |members |state )|management\.)\S+ = .*$', EMBEDDING_PAGE.read_text())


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
