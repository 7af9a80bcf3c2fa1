name: release

on:
  workflow_dispatch:

permissions: {}

concurrency:
  group: release

jobs:
  release:
    name: release
    permissions:
      contents: write # to push the tag
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # Ubuntu's AppArmor profile keeps bubblewrap from making user namespaces.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: .ci/run
      - run: npm run release
      # Without --force, so a published tag never moves.
      - run: gh auth setup-git && git push origin --tags
        env:
          GH_TOKEN: ${{ github.token }}
