# The GitHub App's manifest: exactly what Quorum needs, and nothing that could change CI or settings.
name: quorum
description: Turns a labelled issue into voted, verified, merged pull requests.
# Replace the host by the one that this app runs on; the path stays.
url: https://quorum.example.com
hook_attributes:
  url: https://quorum.example.com/api/github/webhooks
  active: true
# A private app can only be installed on the account that owns it, so register it under the
# organization that owns the repositories. A public app too serves only its owner, unless
# QUORUM_ACCOUNTS lists the accounts that may spend your model budget.
public: false
default_permissions:
  # mandatory; also collaborators' permissions
  metadata: read
  # blobs, trees, commits, refs under quorum/, merges by the gate
  contents: write
  # labels, the status comment, issues of child runs and of fixes
  issues: write
  # opening, describing and merging pull requests
  pull_requests: write
  # publishing quorum/gate and quorum/check, reading CI
  checks: write
  # CI that still reports commit statuses
  statuses: read
  # whether a workflow will start more jobs; without it, checks are read twice
  actions: read
  # to report both checks on merge groups, where a merge queue requires them
  merge_queues: read
default_events:
  - issues
  - issue_comment
  - pull_request
  - pull_request_review
  - pull_request_review_comment
  - check_suite
  - check_run
  - workflow_run
  - status
  - merge_group
  - push
  - repository
