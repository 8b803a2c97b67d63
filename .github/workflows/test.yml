name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 18 * * *" # 03:17 in Seoul

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true

jobs:
  check:
    name: Style, types and translations
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    container: python:3.14-bookworm
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      - run: make dev test-pages check

  test:
    name: Test the ${{ matrix.lane }}
    if: github.event_name != 'schedule'
    strategy:
      fail-fast: false
      matrix:
        lane: [browser, content, engine, server]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # tools/machine.py installs Debian's browsers. Ubuntu only ships Chromium and Firefox as snaps.
    container:
      image: python:3.14-bookworm
      # The failover tests kill processes, whose children need an init process to reap them.
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      # tools/machine.py installs kubectl, Helm and geckodriver with it.
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none

      - run: .ci/run ${{ matrix.lane }}

  image:
    name: Build and start the image
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      - run: .github/check-image

  # The other jobs use the Python in .python-version.
  latest-python:
    name: Fast tests on the latest Python
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container:
      image: python:3.15-trixie
      options: --init --shm-size=2g
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      - run: make dev test-fast

  soak:
    name: Soak
    if: github.event_name == 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: python:3.14-bookworm
      options: --init --shm-size=2g
    env:
      BROWSER_TESTS: required
      POSTGRES_TESTS: required
      CLIENT_TESTS: required
      LMS_TESTS: required
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false

      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none

      # One test installs from this checkout's Git URL, and Git refuses to clone another user's repository.
      - run: chown -R root "$GITHUB_WORKSPACE"

      - run: make test-setup soak
