# Each alert fires in one case and stays quiet in another: `promtool test rules alerts.test.yml`.
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: QuorumDown fires
    interval: 1m
    input_series:
      - { series: 'quorum_build_info{role="worker"}', values: 1x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumDown
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: No Quorum process takes webhooks
              runbook: docs/monitoring.md#quorumdown
  - name: QuorumDown is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_build_info{role="web"}', values: 1x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumDown, exp_alerts: [] }]

  - name: QuorumProcessDown fires
    interval: 1m
    input_series:
      - { series: 'up{job="quorum-worker", instance="a"}', values: 0x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumProcessDown
        exp_alerts:
          - exp_labels: { severity: warning, job: quorum-worker, instance: a }
            exp_annotations:
              summary: The process a does not answer
              runbook: docs/monitoring.md#quorumprocessdown
  - name: QuorumProcessDown is quiet
    interval: 1m
    input_series:
      - { series: 'up{job="quorum-worker", instance="a"}', values: 1x56 0x3 }
      - { series: 'up{job="node"}', values: 0x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumProcessDown, exp_alerts: [] }]

  - name: QuorumDatabaseDown fires
    interval: 1m
    input_series:
      - { series: 'quorum_database_up{instance="a"}', values: 0x60 }
      - { series: 'quorum_database_up{instance="b"}', values: 1x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumDatabaseDown
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: PostgreSQL does not answer
              runbook: docs/monitoring.md#quorumdatabasedown
  - name: QuorumDatabaseDown is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_database_up{instance="a"}', values: 1x59 0 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumDatabaseDown, exp_alerts: [] }]

  - name: QuorumShardsUnowned fires
    interval: 1m
    input_series:
      - { series: 'quorum_shards_unowned', values: 64x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumShardsUnowned
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Some repositories have no worker
              runbook: docs/monitoring.md#quorumshardsunowned
  - name: QuorumShardsUnowned is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_shards_unowned', values: 0x59 32 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumShardsUnowned, exp_alerts: [] }]

  - name: QuorumLeasesLost fires
    interval: 1m
    input_series:
      - { series: 'quorum_leases_lost_total', values: 0+1x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumLeasesLost
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Workers keep losing their leases
              runbook: docs/monitoring.md#quorumleaseslost
  - name: QuorumLeasesLost is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_leases_lost_total', values: 0x50 1x10 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumLeasesLost, exp_alerts: [] }]

  - name: QuorumJobsWaiting fires
    interval: 1m
    input_series:
      - { series: 'quorum_jobs{queue="model", state="waiting"}', values: 150x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumJobsWaiting
        exp_alerts:
          - exp_labels: { severity: warning, queue: model }
            exp_annotations:
              summary: The model queue has a backlog
              runbook: docs/monitoring.md#quorumjobswaiting
  - name: QuorumJobsWaiting is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_jobs{instance="a", queue="model", state="waiting"}', values: 80x60 }
      - { series: 'quorum_jobs{instance="b", queue="model", state="waiting"}', values: 80x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumJobsWaiting, exp_alerts: [] }]

  - name: QuorumWebhooksLate fires
    interval: 1m
    input_series:
      - { series: 'quorum_webhook_lag_seconds_bucket{le="60"}', values: 0+1x60 }
      - { series: 'quorum_webhook_lag_seconds_bucket{le="120"}', values: 0+10x60 }
      - { series: 'quorum_webhook_lag_seconds_bucket{le="+Inf"}', values: 0+10x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumWebhooksLate
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Webhooks wait for more than a minute
              runbook: docs/monitoring.md#quorumwebhookslate
  - name: QuorumWebhooksLate is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_webhook_lag_seconds_bucket{le="60"}', values: 0+10x60 }
      - { series: 'quorum_webhook_lag_seconds_bucket{le="120"}', values: 0+10x60 }
      - { series: 'quorum_webhook_lag_seconds_bucket{le="+Inf"}', values: 0+10x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumWebhooksLate, exp_alerts: [] }]

  - name: QuorumInboxStuck fires
    interval: 1m
    input_series:
      - { series: 'quorum_inbox_webhooks{state="waiting"}', values: 3x60 }
      - { series: 'quorum_webhook_attempts_total{outcome="done"}', values: 7x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumInboxStuck
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Webhooks are stored, but none is handled
              runbook: docs/monitoring.md#quoruminboxstuck
  - name: QuorumInboxStuck is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_inbox_webhooks{state="waiting"}', values: 3x60 }
      - { series: 'quorum_webhook_attempts_total{outcome="done"}', values: 0+1x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumInboxStuck, exp_alerts: [] }]

  - name: QuorumWebhooksDead fires
    interval: 1m
    input_series:
      - { series: 'quorum_webhook_attempts_total{outcome="dead"}', values: 0x50 1x10 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumWebhooksDead
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A webhook failed after its last retry
              runbook: docs/monitoring.md#quorumwebhooksdead
  - name: QuorumWebhooksDead is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_webhook_attempts_total{outcome="dead"}', values: 1x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumWebhooksDead, exp_alerts: [] }]

  - name: QuorumModelFailing fires
    interval: 1m
    input_series:
      - { series: 'quorum_model_calls_total{model="m", outcome="failed"}', values: 0+3x60 }
      - { series: 'quorum_model_calls_total{model="m", outcome="answered"}', values: 0+1x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumModelFailing
        exp_alerts:
          - exp_labels: { severity: critical, model: m }
            exp_annotations:
              summary: Most calls to m fail
              runbook: docs/monitoring.md#quorummodelfailing
  - name: QuorumModelFailing is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_model_calls_total{model="m", outcome="failed"}', values: 0+1x60 }
      - { series: 'quorum_model_calls_total{model="m", outcome="answered"}', values: 0+3x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumModelFailing, exp_alerts: [] }]

  - name: QuorumSpendingHigh fires
    interval: 1m
    input_series:
      - { series: 'quorum_model_cost_dollars_total{instance="a"}', values: 0+0.1x60 }
      - { series: 'quorum_model_cost_dollars_total{instance="b"}', values: 0+0.1x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumSpendingHigh
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Model calls cost more than $10 in the last hour
              runbook: docs/monitoring.md#quorumspendinghigh
  - name: QuorumSpendingHigh is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_model_cost_dollars_total{instance="a"}', values: 500+0.1x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumSpendingHigh, exp_alerts: [] }]

  - name: QuorumNoAgreement fires
    interval: 1m
    input_series:
      - { series: 'quorum_elections_total{outcome="no_agreement"}', values: 0+2x60 }
      - { series: 'quorum_elections_total{outcome="agreed"}', values: 0+1x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumNoAgreement
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Most elections end without agreement
              runbook: docs/monitoring.md#quorumnoagreement
  - name: QuorumNoAgreement is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_elections_total{outcome="no_agreement"}', values: 0+1x60 }
      - { series: 'quorum_elections_total{outcome="agreed"}', values: 0+2x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumNoAgreement, exp_alerts: [] }]

  - name: QuorumRedFlagSpike fires
    interval: 1m
    input_series:
      - { series: 'quorum_red_flags_total{effect="spoil", flag="format"}', values: 0+1x60 }
      - { series: 'quorum_samples_total', values: 0+2x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumRedFlagSpike
        exp_alerts:
          - exp_labels: { severity: warning, flag: format }
            exp_annotations:
              summary: The red flag format spoils many samples
              runbook: docs/monitoring.md#quorumredflagspike
  - name: QuorumRedFlagSpike is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_red_flags_total{effect="spoil", flag="format"}', values: 0+1x60 }
      - { series: 'quorum_samples_total', values: 0+10x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumRedFlagSpike, exp_alerts: [] }]

  - name: QuorumGitHubFailing fires
    interval: 1m
    input_series:
      - { series: 'quorum_github_requests_total{status="502"}', values: 0+1x60 }
      - { series: 'quorum_github_requests_total{status="200"}', values: 0+1x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumGitHubFailing
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Many requests to GitHub fail
              runbook: docs/monitoring.md#quorumgithubfailing
  - name: QuorumGitHubFailing is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_github_requests_total{status="404"}', values: 0+1x60 }
      - { series: 'quorum_github_requests_total{status="502"}', values: 4x60 }
      - { series: 'quorum_github_requests_total{status="200"}', values: 0+1x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumGitHubFailing, exp_alerts: [] }]

  - name: QuorumGitHubRateLimitLow fires
    interval: 1m
    input_series:
      - { series: 'quorum_github_rate_limit_remaining{instance="a", resource="core"}', values: 100x60 }
      - { series: 'quorum_github_rate_limit_remaining{instance="b", resource="core"}', values: 4000x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumGitHubRateLimitLow
        exp_alerts:
          - exp_labels: { severity: warning, resource: core }
            exp_annotations:
              summary: An installation has almost used up its core rate limit
              runbook: docs/monitoring.md#quorumgithubratelimitlow
  - name: QuorumGitHubRateLimitLow is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_github_rate_limit_remaining{resource="core"}', values: 4000x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumGitHubRateLimitLow, exp_alerts: [] }]

  - name: QuorumSandboxUnavailable fires
    interval: 1m
    input_series:
      - { series: 'quorum_sandbox_available', values: 1x60 }
      - { series: 'quorum_sandbox_jobs_total{outcome="unavailable"}', values: 0+1x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumSandboxUnavailable
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: The sandbox cannot run jobs
              runbook: docs/monitoring.md#quorumsandboxunavailable
  - name: QuorumSandboxUnavailable is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_sandbox_available', values: 1x60 }
      - { series: 'quorum_sandbox_jobs_total{outcome="failed"}', values: 0+1x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumSandboxUnavailable, exp_alerts: [] }]

  - name: QuorumJournalFailing fires
    interval: 1m
    input_series:
      - { series: 'quorum_journal_errors_total', values: 0+1x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumJournalFailing
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: Events cannot be stored
              runbook: docs/monitoring.md#quorumjournalfailing
  - name: QuorumJournalFailing is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_journal_errors_total', values: 2x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumJournalFailing, exp_alerts: [] }]

  - name: QuorumJournalSlow fires
    interval: 1m
    input_series:
      - { series: 'quorum_journal_flush_seconds_bucket{le="1"}', values: 0+1x60 }
      - { series: 'quorum_journal_flush_seconds_bucket{le="2.5"}', values: 0+10x60 }
      - { series: 'quorum_journal_flush_seconds_bucket{le="+Inf"}', values: 0+10x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumJournalSlow
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: Storing events takes more than a second
              runbook: docs/monitoring.md#quorumjournalslow
  - name: QuorumJournalSlow is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_journal_flush_seconds_bucket{le="1"}', values: 0+10x60 }
      - { series: 'quorum_journal_flush_seconds_bucket{le="2.5"}', values: 0+10x60 }
      - { series: 'quorum_journal_flush_seconds_bucket{le="+Inf"}', values: 0+10x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumJournalSlow, exp_alerts: [] }]

  - name: QuorumDiskLow fires
    interval: 1m
    input_series:
      - { series: 'quorum_disk_free_bytes{instance="a"}', values: 5x60 }
      - { series: 'quorum_disk_size_bytes{instance="a"}', values: 100x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumDiskLow
        exp_alerts:
          - exp_labels: { severity: warning, instance: a }
            exp_annotations:
              summary: Less than 10% of the disk of a is free
              runbook: docs/monitoring.md#quorumdisklow
  - name: QuorumDiskLow is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_disk_free_bytes{instance="a"}', values: 50x60 }
      - { series: 'quorum_disk_size_bytes{instance="a"}', values: 100x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumDiskLow, exp_alerts: [] }]

  - name: QuorumStorageLow fires
    interval: 1m
    input_series:
      - { series: 'quorum_storage_low{instance="a"}', values: 1x60 }
      - { series: 'quorum_storage_low{instance="b"}', values: 0x60 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumStorageLow
        exp_alerts:
          - exp_labels: { severity: critical }
            exp_annotations:
              summary: A disk limit refuses new runs
              runbook: docs/monitoring.md#quorumstoragelow
  - name: QuorumStorageLow is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_storage_low', values: 1x50 0x10 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumStorageLow, exp_alerts: [] }]

  - name: QuorumBug fires
    interval: 1m
    input_series:
      - { series: 'quorum_actions_total{outcome="bug"}', values: 0x50 1x10 }
    alert_rule_test:
      - eval_time: 1h
        alertname: QuorumBug
        exp_alerts:
          - exp_labels: { severity: warning }
            exp_annotations:
              summary: A bug in Quorum made a run fail
              runbook: docs/monitoring.md#quorumbug
  - name: QuorumBug is quiet
    interval: 1m
    input_series:
      - { series: 'quorum_actions_total{outcome="bug"}', values: 0x60 }
      - { series: 'quorum_actions_total{outcome="retried"}', values: 0+1x60 }
    alert_rule_test: [{ eval_time: 1h, alertname: QuorumBug, exp_alerts: [] }]
