name: test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "23 2 * * *"

permissions: {}

concurrency:
  # Each push is tested for its own changes, so a later one must not cancel it.
  group: test-${{ github.event_name }}-${{ github.head_ref && github.ref || github.sha }}
  cancel-in-progress: true

jobs:
  changed:
    name: changed
    if: github.event_name == 'push'
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          fetch-depth: 100 # to reach the commit before the push
      # Ubuntu's AppArmor profile keeps bubblewrap from making user namespaces.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run
        env:
          TEST_BASE: ${{ github.event.before }}

  shard:
    name: shard ${{ matrix.shard }}
    if: github.event_name != 'push'
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        shard: [1/5, 2/5, 3/5, 4/5, 5/5]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run --full --shard "$SHARD"
        env:
          SHARD: ${{ matrix.shard }}

  # The one check for a branch rule to require. GitHub would count a skipped one as passed.
  test:
    name: test
    if: always() && github.event_name != 'push'
    needs: shard
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - run: test "$RESULT" = success
        env:
          RESULT: ${{ needs.shard.result }}

  # Breadth that no single change needs.
  nightly:
    name: nightly
    if: github.event_name == 'schedule'
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: npm ci
      # Without their record, all verdicts on regular expressions are worked out again.
      - run: truncate --size 0 test/security/safe-patterns.txt
      - run: TEST_ALL_SCENES=1 npx vitest run test/security/patterns test/injection/corpus
      - run: npm run bench:backlog
      - run: npm run quorum -- simulate --seeds 2000
      - run: npm run quorum -- simulate --action --seeds 2000
      - run: npm run quorum -- simulate --seeds 1000 --from 2001 --bug exceptions
      - run: npm run quorum -- simulate --action --seeds 1000 --from 2001 --bug exceptions
      - run: npm run quorum -- simulate --seeds 1000 --from 3001 --bug interruptions
      - run: npm run quorum -- simulate --action --seeds 1000 --from 3001 --bug interruptions
