# When a brick fails to start, gluster volume start stops the volume again, unless clients have mounted it.
. Tests/e2e/nodes.sh
export REST_FLAGS="--set convergence-seconds=40"
cluster_start 2
on 1 bash -c 'mkdir -p /run/called && ln -s "$0/glustercli" /run/called/gluster' "$BIN"
g() { on 1 /run/called/gluster --mode=script "$@"; }
signal_h2() { on 2 bash -c 'kill "$0" "$(cat /run/gd2-node/gd2-brickd.pid)"' "$1"; }
g volume create gv0 h{1,2}:/run/bricks/a force || fail create
on 2 mv /run/bricks/a /run/bricks/away

say "without clients"
out=$(g volume start gv0 2>&1) && fail "the start succeeded"
g volume info gv0 | grep -x "Status: Stopped" || fail "the volume is not stopped: $out"

say "a client mounts before h2 reports its failure"
settle
signal_h2 -STOP
g volume start gv0 >"$E2E_DISK/start" 2>&1 & command=$!
is_online() { on 1 pgrep -x glusterfsd && g volume info gv0 | grep -x "Status: Started"; }
wait_for 20 "the brick of h1" is_online || fail "the brick of h1 does not start"
on 1 mount -t glusterfs h1:/gv0 /run/mnt || fail mount
wait_for 20 "the client" on 1 ls /run/mnt || fail "the client does not connect"
signal_h2 -CONT
wait $command && fail "the start succeeded"
grep "clients have mounted it" "$E2E_DISK/start" || fail "$(cat "$E2E_DISK/start")"
g volume info gv0 | grep -x "Status: Started" || fail "the volume was stopped"
