name: self-test

on:
  push:
    branches: [main]
  pull_request:

permissions: {}

concurrency:
  group: self-test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  self-test:
    name: self-test
    permissions:
      contents: read
    strategy:
      fail-fast: false
      matrix:
        # Not ubuntu-22.04, whose bubblewrap is older than 0.8.
        image: [ubuntu-24.04, ubuntu-24.04-arm, ubuntu-26.04]
    runs-on: ${{ matrix.image }}
    timeout-minutes: 15
    steps:
      # The token stays, so that the self-test has a real one to look for.
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: true
      - run: npm ci
      - name: From source, on the image as it comes
        uses: ./ # zizmor: ignore[self-repository] it needs what the step before made
        with:
          self-test: true
      # The tag exists only on this runner.
      - run: npm run release
      - run: git switch --detach "v$(npm pkg get version | tr -d '"')" && rm -r node_modules
      - name: From the bundle, with nothing installed
        uses: ./ # zizmor: ignore[self-repository] it needs what the step before made
        with:
          self-test: true
