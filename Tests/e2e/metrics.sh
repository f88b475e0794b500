# A real Prometheus scrapes the metrics with a token, every dashboard panel has data, and a failed brick raises
# its alert. SCRAPE_SECONDS=n scrapes for n more seconds and checks that memory use stays flat.
. Tests/e2e/node.sh
REST_FLAGS="--set metrics-allow=127.0.0.2"
ip address add 10.9.0.1/24 dev lo
node_start
cli volume create gv0 replica 3 localhost:/run/bricks/{a,b,c} force && cli volume start gv0 || fail "no volume"
cli volume quota gv0 enable && cli volume quota gv0 limit-usage / 1GB && cli volume quota gv0 limit-objects / 100 || fail "no quota"
mkdir /run/mnt && mount -t glusterfs 127.0.0.1:/gv0 /run/mnt && echo 1 >/run/mnt/first || fail "no mount"
cli backup target add disk /run/bricks/backups --credentials <(echo RESTIC_PASSWORD=secret) --allow-root-dir &&
    cli backup create gv0 || fail "no backup"

say "who may scrape"
scrape() { curl -sf --compressed --interface 127.0.0.2 http://127.0.0.1:24007/metrics; }
equal "status for another address" 401 "$(curl -so /dev/null -w '%{http_code}' --interface 127.0.0.3 http://127.0.0.1:24007/metrics)"
# These need a device, a fault or a gateway, so another script checks each.
declare -A elsewhere=(
    [gd2_brick_limit_used_percent]=e2e/devices-space [gd2_thin_pool_used_percent]=soak/devices-tools
    [gd2_disk_failure_predicted]=hosts/repairs/probe
    [gd2_problem]=hosts/health [gd2_volume_condition]=hosts/health
    [gd2_gateway_active]=hosts/gateways [gd2_gateway_standby]=hosts/gateways
    [gd2_gateway_failed_exports]=hosts/gateways [gd2_gateway_takeovers]=hosts/gateways
)
for name in "${!elsewhere[@]}"; do
    grep -qsw "$name" "Tests/${elsewhere[$name]}"{.sh,} || fail "${elsewhere[$name]} does not check $name"
done
explained() {
    diff <({ scrape | grep -o '^gd2_[a-z_]*'; printf '%s\n' "${!elsewhere[@]}"; } | sort -u) \
        <(grep -ohE '`gd2_[a-z_]+`' docs/operators/*.md | tr -d '`' | sort -u)
}
wait_for 60 metrics explained || fail "metrics: < real, > explained: $(explained)"

say "Prometheus"
promtool test rules Tests/e2e/alerts-test.yml || fail "the alert rules"
cli user set prometheus --role viewer && cli user token create prometheus >/run/token || fail "no token"
cat >/run/prometheus.yml <<E
global: {scrape_interval: 1s, evaluation_interval: 1s}
rule_files: [$PWD/packaging/monitoring/alerts.yml]
scrape_configs:
  - job_name: gluster
    authorization: {credentials_file: /run/token}
    static_configs: [{targets: ["127.0.0.1:24007"]}]
E
prometheus --config.file=/run/prometheus.yml --storage.tsdb.path=/run/tsdb --web.listen-address=127.0.0.1:9090 2>/run/prometheus.log & prometheus=$!
has() { [ "$(curl -s http://127.0.0.1:9090/api/v1/query --data-urlencode "query=$1" | jq '.data.result | length')" -gt 0 ]; }
shows() { wait_for 60 data has "$1" || fail "no data for $1: $(tail -n 5 /run/prometheus.log; scrape)"; }
while read -r query; do shows "$query"; done < <(jq -r '.panels[].targets[].expr' packaging/monitoring/dashboard.json |
    sed 's/$job/gluster/g; s/$__rate_interval/1m/')
shows 'gd2_quota_limit_bytes{path="/"} == 2^30'
shows 'sum(gd2_brick_up) == 3'

if [ -n "${SCRAPE_SECONDS:-}" ]; then
    memory() { for name in store rest pmap brickd; do grep RssAnon "/proc/$(cat "$RUN/gd2-$name.pid")/status"; done | awk '{ sum += $2 } END { print sum }'; }
    # Only in `make soak`. These sleeps are the warm-up and the measurement period, not waits for a state.
    sleep 60; before=$(memory); sleep "$SCRAPE_SECONDS"
    say "memory of the four programs: $before kB, and $(memory) kB after $SCRAPE_SECONDS s"
    [ "$(memory)" -lt $((before * 11 / 10)) ] || fail "memory grows"
fi

say "a brick goes"
stopped() { cli volume reset-brick gv0 localhost:/run/bricks/c start; }
wait_for 60 "a stopped brick" stopped && echo 2 >/run/mnt/second || fail "the brick stays: $(stopped 2>&1)"
shows 'ALERTS{alertname="GlusterBrickDown", brick="/run/bricks/c"}'
shows 'gd2_heal_pending_entries{brick="/run/bricks/a"} > 0'
node_hold gd2-store
shows 'ALERTS{alertname="GlusterProgramDown", program="gd2-store"}'
shows 'ALERTS{alertname="GlusterStoreLost"}'
kill $prometheus
umount /run/mnt
node_stop
say "done"
