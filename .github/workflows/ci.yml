name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

env:
  # A check that needs a database server, the browser or a validator fails without it, instead of being skipped.
  REQUIRE_TEST_PROGRAMS: 1

jobs:
  check:
    name: Node.js ${{ matrix.node }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24, 26]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci
      - run: npm run check

  long:
    name: Long tests on Node.js ${{ matrix.node }}
    runs-on: ubuntu-latest
    # The runner's own MySQL conflicts with MariaDB's package, so these tests run on Debian.
    container:
      image: node:${{ matrix.node }}-bookworm
      options: --init
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: apt-get update && apt-get install -y --no-install-recommends python3-pip
      - uses: mamba-org/setup-micromamba@v2
      - run: .ci/install-databases
      - run: npm ci
      - run: npm run test:long

  demo:
    name: Demo on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 15
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    defaults:
      run:
        shell: bash
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - name: Test the quick start, practice mode and doctor
        run: npm run build --silent && npx vitest run test/e2e/process/quick-start test/e2e/practice.test.ts test/e2e/process/doctor
      # The runner stops the demo when the job ends.
      - name: Start the demo and load its page
        env:
          MOVEOUT_LOCAL_PORT: 3000
        run: |
          npm start > demo.log 2>&1 &
          trap 'cat demo.log' EXIT
          for _ in {1..120}; do
            grep -qs 'Moveout is running' demo.log && break
            sleep 1
          done
          curl --fail --silent --show-error "http://127.0.0.1:$MOVEOUT_LOCAL_PORT/"

  deploy:
    name: Deployment files
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      - uses: mamba-org/setup-micromamba@v2
      # The script downloads Prometheus's package, and cannot update the lists without root.
      - run: sudo apt-get update
      - run: .ci/check-deploy

  audit:
    name: Known vulnerabilities
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
      # `--include` replaces the list in .npmrc, which would override `--omit`.
      - run: npm audit --omit=dev --include=prod

  image:
    name: Container image
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - run: docker build -f docs/deploy/Dockerfile -t moveout .
      - run: docker run --rm --read-only moveout --version
