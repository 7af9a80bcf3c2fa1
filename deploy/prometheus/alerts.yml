# Alerts for Quorum. Each has a section in docs/monitoring.md, and cases in alerts.test.yml.
groups:
  - name: quorum
    rules:
      - alert: QuorumDown
        expr: absent(quorum_build_info{role=~"web|all"})
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: No Quorum process takes webhooks
          runbook: docs/monitoring.md#quorumdown

      - alert: QuorumProcessDown
        expr: up{job=~"quorum.*"} == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: The process {{ $labels.instance }} does not answer
          runbook: docs/monitoring.md#quorumprocessdown

      - alert: QuorumDatabaseDown
        expr: min(quorum_database_up) == 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: PostgreSQL does not answer
          runbook: docs/monitoring.md#quorumdatabasedown

      - alert: QuorumShardsUnowned
        expr: max(quorum_shards_unowned) > 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: Some repositories have no worker
          runbook: docs/monitoring.md#quorumshardsunowned

      - alert: QuorumLeasesLost
        expr: sum(increase(quorum_leases_lost_total[30m])) > 3
        labels: { severity: warning }
        annotations:
          summary: Workers keep losing their leases
          runbook: docs/monitoring.md#quorumleaseslost

      - alert: QuorumJobsWaiting
        expr: max by (queue) (quorum_jobs{state="waiting"}) > 100
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: The {{ $labels.queue }} queue has a backlog
          runbook: docs/monitoring.md#quorumjobswaiting

      - alert: QuorumWebhooksLate
        expr: |
          histogram_quantile(0.95, sum by (le) (rate(quorum_webhook_lag_seconds_bucket[10m]))) > 60
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Webhooks wait for more than a minute
          runbook: docs/monitoring.md#quorumwebhookslate

      - alert: QuorumInboxStuck
        expr: |
          max(quorum_inbox_webhooks{state="waiting"}) > 0
          and sum(rate(quorum_webhook_attempts_total{outcome="done"}[15m])) == 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: Webhooks are stored, but none is handled
          runbook: docs/monitoring.md#quoruminboxstuck

      - alert: QuorumWebhooksDead
        expr: sum(increase(quorum_webhook_attempts_total{outcome="dead"}[1h])) > 0
        labels: { severity: warning }
        annotations:
          summary: A webhook failed after its last retry
          runbook: docs/monitoring.md#quorumwebhooksdead

      - alert: QuorumModelFailing
        expr: |
          sum by (model) (rate(quorum_model_calls_total{outcome="failed"}[15m]))
          / sum by (model) (rate(quorum_model_calls_total[15m])) > 0.5
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: Most calls to {{ $labels.model }} fail
          runbook: docs/monitoring.md#quorummodelfailing

      - alert: QuorumSpendingHigh
        expr: sum(increase(quorum_model_cost_dollars_total[1h])) > 10
        labels: { severity: warning }
        annotations:
          summary: Model calls cost more than $10 in the last hour
          runbook: docs/monitoring.md#quorumspendinghigh

      - alert: QuorumNoAgreement
        expr: |
          sum(increase(quorum_elections_total{outcome="no_agreement"}[6h])) > 5
          and sum(increase(quorum_elections_total{outcome="no_agreement"}[6h]))
          > sum(increase(quorum_elections_total{outcome="agreed"}[6h]))
        labels: { severity: warning }
        annotations:
          summary: Most elections end without agreement
          runbook: docs/monitoring.md#quorumnoagreement

      - alert: QuorumRedFlagSpike
        expr: |
          sum by (flag) (increase(quorum_red_flags_total{effect="spoil", flag!="check"}[1h])) > 20
          > 0.3 * scalar(sum(increase(quorum_samples_total[1h])))
        labels: { severity: warning }
        annotations:
          summary: The red flag {{ $labels.flag }} spoils many samples
          runbook: docs/monitoring.md#quorumredflagspike

      - alert: QuorumGitHubFailing
        expr: |
          sum(rate(quorum_github_requests_total{status=~"5..|401|429|none"}[10m]))
          / sum(rate(quorum_github_requests_total[10m])) > 0.2
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Many requests to GitHub fail
          runbook: docs/monitoring.md#quorumgithubfailing

      - alert: QuorumGitHubRateLimitLow
        expr: min by (resource) (quorum_github_rate_limit_remaining) < 250
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: An installation has almost used up its {{ $labels.resource }} rate limit
          runbook: docs/monitoring.md#quorumgithubratelimitlow

      - alert: QuorumSandboxUnavailable
        expr: |
          min(quorum_sandbox_available) == 0
          or sum(increase(quorum_sandbox_jobs_total{outcome="unavailable"}[15m])) > 3
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The sandbox cannot run jobs
          runbook: docs/monitoring.md#quorumsandboxunavailable

      - alert: QuorumJournalFailing
        expr: sum(increase(quorum_journal_errors_total[5m])) > 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: Events cannot be stored
          runbook: docs/monitoring.md#quorumjournalfailing

      - alert: QuorumJournalSlow
        expr: |
          histogram_quantile(0.95, sum by (le) (rate(quorum_journal_flush_seconds_bucket[10m]))) > 1
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: Storing events takes more than a second
          runbook: docs/monitoring.md#quorumjournalslow

      - alert: QuorumDiskLow
        expr: quorum_disk_free_bytes / quorum_disk_size_bytes < 0.1
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: Less than 10% of the disk of {{ $labels.instance }} is free
          runbook: docs/monitoring.md#quorumdisklow

      - alert: QuorumStorageLow
        expr: max(quorum_storage_low) == 1
        labels: { severity: critical }
        annotations:
          summary: A disk limit refuses new runs
          runbook: docs/monitoring.md#quorumstoragelow

      - alert: QuorumBug
        expr: sum(increase(quorum_actions_total{outcome="bug"}[1h])) > 0
        labels: { severity: warning }
        annotations:
          summary: A bug in Quorum made a run fail
          runbook: docs/monitoring.md#quorumbug
