# glusterd.info, peers and PID files match what gluster prints, also for multiplexed bricks. No stale PID file remains.
. Tests/e2e/nodes.sh
cluster_start 2
on 1 bash -c 'mkdir -p /run/called && ln -s "$0/glustercli" /run/called/gluster' "$BIN"
g() { on 1 /run/called/gluster --mode=script "$@"; }
id=$(g system:: uuid get | awk '{ print $2 }')
wait_for 20 glusterd.info on 1 grep -x "UUID=$id" /var/lib/glusterd/glusterd.info || fail "glusterd.info has another ID"
wait_for 20 peers on 2 grep -x "uuid=$id" "/var/lib/glusterd/peers/$id" || fail "h2 has no file for h1"

for multiplex in off on; do
    g volume set all cluster.brick-multiplex $multiplex && g volume create $multiplex-v replica 2 h1:/run/bricks/$multiplex-{a,b} force &&
        g volume start $multiplex-v || fail "cannot start a volume with multiplexing $multiplex"
    host=$(g volume info $multiplex-v | sed -n 's|^Brick1: \(.*\):/.*|\1|p')
    for brick in a b; do
        pid=$(on 1 cat "/run/gluster/vols/$multiplex-v/$host-run-bricks-$multiplex-$brick.pid") &&
            g volume status $multiplex-v "$host:/run/bricks/$multiplex-$brick" | grep -w "$pid" || fail "wrong PID file for brick $brick"
        on 1 test -s "/var/log/glusterfs/bricks/run-bricks-$multiplex-$brick.log" || fail "no log for brick $brick"
    done
    wait_for 20 "the self-heal daemon" on 1 pgrep -F "/run/gluster/shd/$multiplex-v/$multiplex-v-shd.pid" || fail "no PID file for shd"
    g volume stop $multiplex-v || fail stop
    [ -z "$(on 1 find /run/gluster/vols /run/gluster/shd -name '*.pid')" ] || fail "PID files remain after a stop"
done
