name: audit

on:
  push:
    branches: [main]
  pull_request:
  # Advisories appear without a commit.
  schedule:
    - cron: "23 5 * * 1"

permissions: {}

concurrency:
  group: audit-${{ github.ref }}
  cancel-in-progress: true

jobs:
  audit:
    name: audit
    permissions:
      contents: read
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - run: python3 -m venv "$RUNNER_TEMP/lint"
      - run: '"$RUNNER_TEMP/lint/bin/pip" install --require-hashes -r .github/requirements.txt'
      - run: '"$RUNNER_TEMP/lint/bin/zizmor" --offline --persona pedantic --strict-collection .github'
      - run: npm audit --package-lock-only --omit dev --audit-level high
