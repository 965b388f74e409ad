name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # `make test` promises to need only Go, so this job installs nothing else.
  quick:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04, macos-15]
        go: ["1.26", "1.27"]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: ${{ matrix.go }}
          check-latest: true
          cache: false
      - run: make test

  # .ci/run has the list of the checks. The other jobs need another machine than its own, or concern only GitHub.
  check:
    runs-on: ubuntu-24.04
    timeout-minutes: 75 # 60 for .ci/run, and the rest for the container and the setup
    # The tests take their servers, Chromium and protoc from the packages of Debian 12.
    container:
      image: buildpack-deps:bookworm
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0 # test/compat builds the previous release
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: make check

  workflows:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: make workflow-check

  python:
    strategy:
      fail-fast: false
      matrix:
        python: ["3.11", "3.12", "3.13", "3.14", "3.15"]
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    container:
      image: python:${{ matrix.python }}-bookworm
      options: --init --shm-size 2g
    steps:
      - uses: actions/checkout@v6
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: scripts/deps.sh && scripts/npm.sh && PYTHON=python${{ matrix.python }} scripts/python.sh test

  compose:
    runs-on: ubuntu-24.04
    timeout-minutes: 75
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: make release-check PART=compose
