# For `promtool test rules`, which metrics.sh runs.
rule_files: [../../packaging/monitoring/alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'gd2_heal_pending_entries{volume="large"}', values: 100000+0x800}
      - {series: 'gd2_heal_pending_entries{volume="stuck"}', values: 5+0x90}
      - {series: 'gd2_heal_pending_entries{volume="healing"}', values: 900-1x90}
      - {series: 'gd2_brick_limit_used_percent{volume="full"}', values: 95+0x90}
      - {series: 'gd2_thin_pool_used_percent{pool="vg/full"}', values: 95+0x90}
      - {series: 'gd2_thin_pool_used_percent{pool="vg/half"}', values: 50+0x90}
    promql_expr_test:
      - expr: count without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 1h
        exp_samples:
          - {labels: '{alertname="GlusterHealStuck", volume="stuck"}', value: 1}
          - {labels: '{alertname="GlusterBrickFull", volume="full"}', value: 1}
          - {labels: '{alertname="GlusterThinPoolFull", pool="vg/full"}', value: 1}
      - expr: count without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 13h
        exp_samples:
          - {labels: '{alertname="GlusterHealBacklog", volume="large"}', value: 1}
  # Each finding raises one alert, although several nodes report it. Planned work raises none at first.
  - interval: 1m
    input_series:
      - {series: 'gd2_problem{instance="h1", code="SPLIT_BRAIN", severity="error", volume="gv0"}', values: 1+0x30}
      - {series: 'gd2_problem{instance="h2", code="SPLIT_BRAIN", severity="error", volume="gv0"}', values: 1+0x30}
      - {series: 'gd2_problem{instance="h1", code="SETS_UNEVEN", severity="warning", volume="gv1"}', values: 1+0x30}
      - {series: 'gd2_problem{instance="h1", code="HEALS_PENDING", severity="warning", volume="gv2"}', values: 1+0x30}
      - {series: 'gd2_problem{instance="h1", code="PEER_IN_MAINTENANCE", severity="warning", node="h3"}', values: 1+0x800}
      - {series: 'gd2_brick_up{instance="h3", volume="gv2"}', values: 0+0x800}
      - {series: 'gd2_maintenance{instance="h3"}', values: 1+0x800}
      - {series: 'gd2_brick_up{instance="h2", volume="gv3"}', values: 0+0x30}
      - {series: 'gd2_maintenance{instance="h2"}', values: 0+0x800}
    promql_expr_test:
      - expr: count without (alertstate, severity, instance) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="GlusterError", code="SPLIT_BRAIN", volume="gv0"}', value: 1}
          - {labels: '{alertname="GlusterWarning", code="SETS_UNEVEN", volume="gv1"}', value: 1}
          - {labels: '{alertname="GlusterBrickDown", volume="gv3"}', value: 1}
      - expr: count without (alertstate, severity, instance) (ALERTS{alertstate="firing"})
        eval_time: 13h
        exp_samples:
          - {labels: '{alertname="GlusterWorkUnfinished", code="PEER_IN_MAINTENANCE", node="h3"}', value: 1}
  # The rules for nodes, daemons, the store and quotas.
  - interval: 1m
    input_series:
      - {series: 'gd2_volume_writable{job="c", volume="gv0"}', values: 0+0x30}
      - {series: 'gd2_volume_writable{job="c", volume="gv1"}', values: 1+0x30}
      - {series: 'gd2_peers{job="c"}', values: 3+0x30}
      - {series: 'gd2_peers_online{job="c"}', values: 2+0x30}
      - {series: 'gd2_store_current{job="c", instance="h2"}', values: 0+0x30}
      - {series: 'up{job="c", instance="h2"}', values: 0+0x30}
      - {series: 'up{job="other", instance="db"}', values: 0+0x30}
      - {series: 'gd2_program_up{job="c", program="gd2-pmap"}', values: 0+0x30}
      - {series: 'gd2_quota_used_bytes{job="c", path="/a"}', values: 95+0x30}
      - {series: 'gd2_quota_limit_bytes{job="c", path="/a"}', values: 100+0x30}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="GlusterVolumeNotWritable"}', value: 1}
          - {labels: '{alertname="GlusterPeerDown"}', value: 1}
          - {labels: '{alertname="GlusterStoreLost"}', value: 1}
          - {labels: '{alertname="GlusterNotScraped"}', value: 1}
          - {labels: '{alertname="GlusterProgramDown"}', value: 1}
          - {labels: '{alertname="GlusterQuotaFull"}', value: 1}
  - interval: 1m
    input_series:
      - {series: 'gd2_backup_age_seconds{instance="h1", volume="old"}', values: 200000+60x10}
      - {series: 'gd2_backup_overdue{instance="h1", volume="old"}', values: 1+0x10}
      - {series: 'gd2_backup_age_seconds{instance="h1", volume="weekly"}', values: 200000+60x10}
      - {series: 'gd2_backup_overdue{instance="h1", volume="weekly"}', values: 0+0x10}
    promql_expr_test:
      - expr: count without (alertstate, severity) (ALERTS{alertstate="firing"})
        eval_time: 10m
        exp_samples:
          - {labels: '{alertname="GlusterBackupOld", volume="old"}', value: 1}
