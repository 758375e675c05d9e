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

jobs:
  check:
    name: Node.js ${{ matrix.node }}
    runs-on: ubuntu-latest
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24]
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
      - run: npm run test:long -- test/e2e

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
        run: npm test -- test/e2e/process/quick-start.test.ts test/e2e/practice.test.ts test/e2e/process/doctor.test.ts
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
