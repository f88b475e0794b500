# Alert rules for Prometheus. They expect one scrape job per cluster.
groups:
  - name: gd2
    rules:
      # These three follow the findings of glustercli doctor. A consequence of another finding raises no alert.
      - alert: GlusterError
        expr: max without (instance) (gd2_problem{severity="error"})
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.code }} {{ $labels.volume }} {{ or $labels.brick $labels.node }}"
          description: "For the cause and the fix, run glustercli doctor"
      - alert: GlusterWarning
        expr: max without (instance) (gd2_problem{severity="warning", code!~"HEALS_PENDING|PEER_IN_MAINTENANCE|RESTARTS_PENDING|VERSIONS_MIXED"})
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.code }} {{ $labels.volume }} {{ or $labels.brick $labels.node }}"
          description: "For the cause and the fix, run glustercli doctor"
      - alert: GlusterWorkUnfinished
        expr: max without (instance) (gd2_problem{code=~"HEALS_PENDING|PEER_IN_MAINTENANCE|RESTARTS_PENDING|VERSIONS_MIXED"})
        for: 12h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.code }} {{ $labels.volume }} {{ $labels.node }} has lasted for 12 hours"
          description: "See glustercli doctor"
      - alert: GlusterVolumeNotWritable
        expr: min by (job, volume) (gd2_volume_writable) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Volume {{ $labels.volume }} has too few bricks for writes"
          description: "See glustercli volume status {{ $labels.volume }} sets"
      - alert: GlusterBrickDown
        expr: gd2_brick_up == 0 unless on (job, instance) gd2_maintenance == 1
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Brick {{ $labels.brick }} of volume {{ $labels.volume }} on {{ $labels.instance }} is offline"
          description: "See glustercli volume status {{ $labels.volume }}"
      - alert: GlusterPeerDown
        expr: max by (job) (gd2_peers - gd2_peers_online) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $value }} nodes are unreachable"
          description: "See glustercli peer status"
      - alert: GlusterStoreLost
        expr: gd2_store_current == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot reach the store"
          description: "See glustercli cluster status"
      - alert: GlusterProgramDown
        expr: gd2_program_up == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.program }} on {{ $labels.instance }} is not responding"
          description: "See systemctl status {{ $labels.program }}"
      - alert: GlusterNotScraped
        expr: up == 0 and on (job, instance) present_over_time(gd2_store_current[1d])
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is not serving metrics"
          description: "See systemctl status gd2-pmap gd2-rest"
      - alert: GlusterBrickFull
        expr: gd2_brick_free_bytes / gd2_brick_size_bytes < 0.1 or gd2_brick_free_inodes / gd2_brick_inodes < 0.1 or gd2_brick_limit_used_percent > 90
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Brick {{ $labels.brick }} on {{ $labels.instance }} is over 90% full"
          description: "See glustercli volume status {{ $labels.volume }} detail"
      - alert: GlusterThinPoolFull
        expr: max by (job, instance, pool) (gd2_thin_pool_used_percent) >= 90
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Thin pool {{ $labels.pool }} on {{ $labels.instance }} is {{ $value }}% full"
          description: "All bricks in a full pool fail. Extend the pool (lvextend), or delete snapshots."
      # The count stops at 100,000, so it shows no progress during a larger heal.
      - alert: GlusterHealBacklog
        expr: gd2_heal_pending_entries >= 100000
        for: 12h
        labels: {severity: warning}
        annotations:
          summary: "Volume {{ $labels.volume }} has had at least 100,000 files to heal for 12 hours"
          description: "See glustercli volume heal {{ $labels.volume }} info summary"
      - alert: GlusterHealStuck
        expr: gd2_heal_pending_entries > 0 < 100000 and delta(gd2_heal_pending_entries[30m]) >= 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "Files in volume {{ $labels.volume }} are not being healed"
          description: "See glustercli volume heal {{ $labels.volume }} info"
      # A failed backup, and one that has never succeeded, raise GlusterError.
      - alert: GlusterBackupOld
        expr: min without (instance) (gd2_backup_age_seconds and gd2_backup_overdue == 1)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The last good {{ $labels.operation }} of {{ or $labels.volume \"the store\" }} in {{ $labels.target }} is {{ humanizeDuration $value }} old"
          description: "See glustercli backup status"
      - alert: GlusterQuotaFull
        expr: max by (job, volume, path) (gd2_quota_used_bytes / gd2_quota_limit_bytes) > 0.9
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.path }} in volume {{ $labels.volume }} has used over 90% of its quota"
          description: "See glustercli quota list {{ $labels.volume }}"
