# An apply that is killed during each of its steps completes when repeated. A bad file changes nothing, and neither does
# the cluster's own dump. Tests/hosts/apply.sh covers ssh and gateways.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
nodes_start 3
F=$E2E_DISK/cluster.yaml OTHER=$E2E_DISK/other.yaml
for i in 1 2 3; do btrfs_pool $i /run/a; done
for i in 1 2; do on $i bash -c 'umask 027; echo 8f1c2a7e5d3b49068f1c2a7e5d3b4906a1 >/etc/gd2/probe-token' || fail "no token"; done
cli_on 3 peer pair >"$E2E_DISK/h3.code" || fail "no code"
echo RESTIC_PASSWORD=hunter2 >"$E2E_DISK/credentials"
cat >"$F" <<YAML
nodes:
  h1: {devices: [/run/a]}
  h2: {devices: [/run/a], zone: rack2}
  h3: {devices: [/run/a], code-file: h3.code}
networks:
  office: {subnets: [10.9.0.0/24]}
backup-targets:
  disk: {url: $E2E_DISK/repository, credentials-file: credentials, allow-root-dir: true}
volumes:
  gv0:
    size: 300M
    options: {performance.write-behind: off, user.code: 010}
    quota: {/: {size: 100M}}
    snapshots: {nightly: {every: 24h, keep: 2, time-zone: Asia/Kolkata}}
    backups: {disk: {every: 1d, at: "$(date -ud '12 hours' +%H:%M)", time-zone: Europe/Berlin, keep: {daily: 7}}}
users:
  ann: {role: viewer}
notifications:
  webhooks: ["http://127.0.0.1:9/hunter2"]
repair: {after: 30m}
YAML
apply_edited() { sed "$1" "$F" >"$OTHER" && cli_on 1 apply -f "$OTHER" "${@:2}" </dev/null; } # SED-SCRIPT FLAGS...
apply_killed() { on 1 python3 Tests/e2e/apply-killer.py "$BIN/glustercli" "$F" >"$E2E_DISK/kills" || fail "apply does not complete"; }
volume() { cli_on 1 volume list -o json | jq -r ".[0] | $1" | xargs; }

say "validation"
exits 2 'other.yaml:12:.*performance.write-behind' apply_edited s/write-behind/write-behnd/
exits 2 'other.yaml:8:' apply_edited 's/file: credentials/file: missing/'
exits 3 'create volume gv0' cli_on 1 apply -f "$F" --dry-run
equal "nodes" h1 "$(cli_on 1 peer list -o name)"

say "killed at every step"
apply_killed
[ "$(wc -l <"$E2E_DISK/kills")" = 16 ] || fail "expected 16 kills, got: $(cut -c15-90 "$E2E_DISK/kills" | paste -sd ';')"
equal "the volume" "Started 3 none off 010" \
    "$(volume '.state, ."replica-count", (.options | ."auth.allow", ."performance.write-behind", ."user.code")')"
prints "nothing to change" cli_on 1 apply -f "$F"
prints T18:30:00Z cli_on 1 snapshot schedule show nightly -o json
sed -i s/300M/400M/ "$F"
apply_killed
equal "the capacity" $((400 << 20)) "$(volume .capacity)"

say "losses"
exits 2 "cannot shrink" apply_edited s/400M/300M/ --yes
exits 2 "Add --yes" apply_edited s/viewer/admin/
exits 2 "cluster's secrets" apply_edited '$a store-backups: {disk: {every: 1d}}'
exits 2 "bricks of h2 at 10.9.0.22" apply_edited 's/zone: rack2/addresses: [10.9.0.22]/'
prints "not in the file: user/ann" apply_edited '/^users:/,+1d'
must apply -f "$F" --dry-run

say "dump"
cli_on 1 cluster dump >"$OTHER" || fail "no dump"
omits hunter2 cli_on 1 cluster dump
prints "nothing to change" cli_on 1 apply -f "$OTHER"
end_if_short

say "a brick that does not start"
echo 'volumes: {gv1: {bricks: ["h1:/run/a/gv1"], replica: 1, started: false}}' >"$F"
must apply -f "$F"
on 1 mount --bind /bin/false /usr/sbin/glusterfsd || fail "cannot replace glusterfsd"
exits 7 "failed to start" apply_edited s/false/true/
