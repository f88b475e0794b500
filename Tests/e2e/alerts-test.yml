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
