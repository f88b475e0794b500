# With ten busy loops per core, every change succeeds and the doctor does not report any slow node as failed.
. Tests/e2e/nodes.sh
cluster_start 3

loops=()
for _ in $(seq $((10 * $(nproc)))); do (while :; do :; done) & loops+=($!); done
at_exit 'status=$?; kill "${loops[@]}"; (exit $status); nodes_logs'
loaded() { awk -v cores="$(nproc)" '{ exit !($1 > 3 * cores) }' /proc/loadavg; }
wait_for 120 load loaded || fail "the host is not busy"

change() { cli_on "$@" >"$E2E_DISK/out" 2>&1 || fail "$*: $(cat "$E2E_DISK/out")"; }
for name in gv0 gv1 gv2 gv3; do
    change 1 volume create $name replica 3 h{1,2,3}:/run/bricks/$name force --create-brick-dir
    change 2 volume start $name
    change 3 volume set $name performance.cache-size 64MB
done
for i in 1 2 3; do
    cli_on $i doctor -o json >"$E2E_DISK/out"
    found=$(jq -r '.findings[].code' "$E2E_DISK/out" | grep -vx SNAPSHOT_OLD) && fail "h$i finds $found: $(cat "$E2E_DISK/out")"
done
for name in gv0 gv1 gv2 gv3; do
    change 3 volume stop $name --yes
    change 1 volume delete $name --yes
done
say "done"
