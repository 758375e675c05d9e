name: Simulation

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  simulate:
    name: New seeds
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      - run: npm run simulate -- --seconds 1800

  mutate:
    name: Mutation testing of the migration rules
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      - run: npm ci
      # With the results of the last run, only the mutants of changed code and tests run again.
      - uses: actions/cache@v4
        with:
          path: reports/incremental
          key: mutants-${{ hashFiles('test/support/**', 'test/unit/domain/**', 'test/unit/engine/**', '!**/*.test.ts') }}-${{ github.run_id }}
          restore-keys: mutants-${{ hashFiles('test/support/**', 'test/unit/domain/**', 'test/unit/engine/**', '!**/*.test.ts') }}-
      - run: npm run mutate
