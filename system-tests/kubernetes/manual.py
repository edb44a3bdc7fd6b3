"""Reads what the manual prints, so that the check runs that and no copy."""

import functools
import json
import re
from pathlib import Path

MANIFEST = Path('module-info-docs/examples/kubernetes/replicas.yaml')
DNS_MANIFEST = MANIFEST.with_name('replicas-dns.yaml')
FIXED_LIST_MANIFEST = MANIFEST.with_name('replicas-fixed-list.yaml')
SPRING_MANIFEST = MANIFEST.with_name('spring.yaml')
JAVA_MANIFEST = MANIFEST.with_name('java.yaml')
PERSISTENT_MANIFEST = MANIFEST.with_name('persistent-command.yaml')
PERSISTENT_SPRING_MANIFEST = MANIFEST.with_name('persistent-spring.yaml')


def page(name):
    return Path('module-info-docs', name).read_text()


def block(name, text):
    """The only block of a page that contains this text."""
    [found] = (each for each in re.findall(r'(?ms)^```\w+\n(.*?)^```$', page(name)) if text in each)
    return found


def parse(api, document):
    return json.loads(as_json(api, document))


@functools.cache
def as_json(api, document):
    return api.kubectl('create', '--dry-run=client', '--output=json', '--filename=-', text=document)


def objects(api, manifest):
    """Those of a file, by their kinds."""
    return {each['kind']: each for each in (parse(api, document) for document in manifest.read_text().split('\n---\n'))}
