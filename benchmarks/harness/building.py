"""Builds this library, from the checkout that this folder is part of, and the member programs; in a Maven repository of their own."""

import glob
import os
import re
import shutil
import subprocess
import sys
import xml.etree.ElementTree as xml

HERE = os.path.dirname(os.path.abspath(__file__))
BENCHMARKS = os.path.dirname(HERE)
CHECKOUT = os.path.dirname(BENCHMARKS)
MADE = os.path.join(BENCHMARKS, 'target')
OLDEST_JDK = 25


def jdk():
    """The folder of the newest JDK of those that are named or installed where JDKs usually are."""
    found = {}
    for folder in [os.environ.get('JAVA_HOME', ''), *glob.glob('/usr/lib/jvm/*')]:
        if os.path.exists(f'{folder}/bin/javac'):
            said = subprocess.run([f'{folder}/bin/java', '-version'], capture_output=True, text=True).stderr
            version = re.search(r'version "(\d+)[^"]*"', said)
            if version and int(version[1]) >= OLDEST_JDK:
                found[int(version[1])] = folder, re.search(r'\(build ([^)]*)\)', said)[1]
    if not found:
        sys.exit(f'no JDK was found; expected one of {OLDEST_JDK} or newer; install it, or set JAVA_HOME')
    return found[max(found)]


def maven(folder, java_home, *words):
    command = ['mvn', '-B', '-q', f'-Dmaven.repo.local={MADE}/repository', *words]
    if subprocess.run(command, cwd=folder, env=dict(os.environ, JAVA_HOME=java_home)).returncode:
        sys.exit('Maven failed: see above')


def build(java_home):
    print('building; the first time fetches what the others depend on', flush=True)
    maven(CHECKOUT, java_home, '-DskipTests', '-pl', 'election-api,election-core,transport-socket', '-am', 'install')
    subprocess.run(['rm', '-rf', f'{MADE}/members'], check=True)  # so that no jar of an earlier version stays
    maven(BENCHMARKS, java_home, f'-Dmade={MADE}', 'package')
    for classes in glob.glob(f'{MADE}/members/*/build/classes'):
        pack(classes, os.path.join(os.path.dirname(classes), 'program'))


def build_quickly(java_home, class_path, modules):
    """Takes this library from folders of classes, and compiles only these member programs. Maven runs only to fetch a missing library."""
    missing = [module for module in modules if module not in ('election4j', 'floor') and not glob.glob(f'{MADE}/members/{module}/closure/*')]
    if missing:
        maven(BENCHMARKS, java_home, f'-Dmade={MADE}', '-pl', ','.join(f'members/{module}' for module in missing), '-am', 'package')
    pack_library(class_path, 'election4j')
    for module in modules:
        compile_program(java_home, module, module)


def pack_library(class_path, built):
    shutil.rmtree(f'{MADE}/members/{built}/closure', ignore_errors=True)
    for number, folder in enumerate(class_path.split(':')):
        if not os.path.isdir(folder):
            sys.exit(f'{folder} is not a folder; expected the class folders of the api, the core and the socket transport')
        pack(folder, f'{MADE}/members/{built}/closure/library{number}')


def compile_program(java_home, module, built):
    source, made = f'{BENCHMARKS}/members/{module}', f'{MADE}/members/{built}'
    classes = f'{made}/build/classes'
    shutil.rmtree(classes, ignore_errors=True)
    if os.path.isdir(f'{source}/resources'):
        shutil.copytree(f'{source}/resources', classes)
    files = [*glob.glob(f'{source}/src/benchmarks/*.java'), *glob.glob(f'{BENCHMARKS}/members/common/src/benchmarks/*.java')]
    if built == 'election4j':
        files += glob.glob(f'{source}/http/benchmarks/*.java')
        files += glob.glob(f'{CHECKOUT}/module-info-docs/examples/transport-http/src/main/java/io/**/*.java', recursive=True)
    subprocess.run([f'{java_home}/bin/javac', '-J-XX:TieredStopAtLevel=1', '--release', str(OLDEST_JDK), '-proc:none', '-nowarn',
                    '-cp', f'{made}/closure/*:{made}/beside/*', '-d', classes, *files], check=True)
    pack(classes, f'{made}/build/program')


def pack(classes, name):
    """Makes a jar, because a class path with a folder has no ahead-of-time cache."""
    os.replace(shutil.make_archive(name, 'zip', classes), f'{name}.jar')


def is_built(modules):
    return all(os.path.exists(f'{MADE}/members/{module}/build/program.jar') for module in modules)


def revision():
    """The commit that this library was built from, as far as git knows."""
    def git(*words):
        return subprocess.run(['git', *words], cwd=CHECKOUT, capture_output=True, text=True).stdout.strip()

    changed = git('status', '--porcelain', '--', 'election-api/src/main', 'election-core/src/main', 'transport-socket/src/main')
    return git('rev-parse', '--short', 'HEAD') + (' with changes' if changed else '')


def versions():
    """The properties of the build that are versions."""
    project = xml.parse(os.path.join(BENCHMARKS, 'pom.xml')).getroot()
    space = {'maven': 'http://maven.apache.org/POM/4.0.0'}
    return {entry.tag.split('}')[1]: entry.text for entry in project.find('maven:properties', space)
            if entry.tag.endswith('.version')}


def footprint(module):
    """How many jars, of how many bytes, a program ships that uses the library."""
    jars = glob.glob(f'{MADE}/members/{module}/closure/*.jar')
    return dict(jars=len(jars), bytes=sum(map(os.path.getsize, jars)))
