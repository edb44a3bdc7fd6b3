# Runs the parts of `.ci/run` side by side.
# That script needs Linux, so Windows and macOS test the library and run the demo. Their jobs start only by hand.
name: ci

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    name: ${{ matrix.part }}
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        part: [tests, faults, packaging]
    steps:
      # Actions are pinned by commit: a tag may be moved.
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # system-tests/upgrade/run builds the latest release from the history.
          fetch-depth: 0
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/maven
      # .ci/run installs packages only as root. Some distributions have promtool in the package prometheus.
      - name: Install PostgreSQL, GnuPG and Prometheus
        if: matrix.part == 'packaging'
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq --no-install-recommends postgresql gnupg prometheus
          command -v promtool || sudo apt-get install -y -qq --no-install-recommends promtool
      - run: .ci/run ${{ matrix.part }}

  other-systems:
    if: github.event_name == 'workflow_dispatch'
    name: ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
    env:
      # Maven adds these to every call, also to the one in ./election.
      MAVEN_ARGS: -B -ntp
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: ./.github/actions/maven
      - name: Build the command and run the demo
        run: ./election demo --timing wide
      - name: Test the library
        if: ${{ !cancelled() }}
        run: mvn -pl "election-core,transport-socket,transport-inmemory,election-jfr,election-jmx,election-kubernetes" -am verify
