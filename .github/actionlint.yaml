# actionlint 1.7.12 does not know this image of GitHub yet.
self-hosted-runner:
  labels: [ubuntu-26.04]
