# Calls what everybody calls, `.ci/run`, on the oldest and the newest JDK that the library is for.
# That script needs Linux, so Windows and macOS test the library and run the demo.
name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  verify:
    name: JDK ${{ matrix.jdk }}
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        jdk: [21, 25]
    steps:
      # Actions are pinned by commit: a tag may be moved.
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
          cache: maven
      # A runner has other JDKs, too.
      - run: .ci/run -Dtoolchain.jdk.version='[${{ matrix.jdk }},${{ matrix.jdk }}.9999)'

  other-systems:
    name: ${{ matrix.os }}, JDK ${{ matrix.jdk }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [windows-2025, macos-15]
        jdk: [21, 25]
    env:
      # Maven 3.9 adds these to every call, also to the one in ./election.
      MAVEN_ARGS: -B -ntp -Dtoolchain.jdk.version=[${{ matrix.jdk }},${{ matrix.jdk }}.9999]
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with:
          persist-credentials: false
      - uses: actions/setup-java@c5195efecf7bdfc987ee8bae7a71cb8b11521c00 # v4.7.1
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
          cache: maven
      - name: Build the command and run the demo
        run: ./election demo --timing wide
      - name: Test the library
        if: ${{ !cancelled() }}
        run: mvn -pl "election-core,transport-socket,transport-inmemory,election-jfr,election-jmx,election-kubernetes" -am verify
