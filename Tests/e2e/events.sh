# An event stream follows a volume's lifecycle and loses nothing across a restart of gd2-rest. Every node lists
# the same events.
. Tests/e2e/nodes.sh
cluster_start 3

say "a stream"
on 2 timeout 300 "$BIN/glustercli" events --follow -o json >/run/stream 2>/run/stream.err &
follower=$!
names() { jq -r .name /run/stream; }
seen() { names | grep -qx "$1"; }
# The stream includes only events that occur after it has connected.
touch_volume() { cli_on 1 volume set all cluster.server-quorum-ratio "5$((n++ % 10))%" >/dev/null; seen volume.options.set; }
n=0
wait_for 30 "the first event" touch_volume || fail "no event arrives: $(cat /run/stream.err)"
cli_on 1 volume create gv0 replica 3 h{1,2,3}:/run/bricks/gv0 force --create-brick-dir && cli_on 1 volume start gv0 || fail "no volume"
wait_for 20 "the start" seen volume.started || fail "$(names)"

say "a restart of gd2-rest"
on 2 node_hold gd2-rest && on 2 node_release gd2-rest || fail "gd2-rest does not stop"
pid=$(cli_on 1 volume status gv0 -o json | jq '[.[] | select(.info.host | test("3$"))][0].pid')
on 3 kill -9 "$pid"
returned() { names | grep -A 1 -x brick.disconnected | grep -qx brick.connected; }
wait_for 60 "the brick's loss and return" returned || fail "$(names)"

say "an event of a brick itself"
cli_on 1 volume set gv0 storage.health-check-interval 1 || fail "set"
wait_for 10 "a file that can't be written" on 3 ln -sfn /run /run/bricks/gv0/.glusterfs/health_check || fail "the brick stays healthy"
wait_for 60 "the brick's event" seen posix_health_check_failed || fail "$(names)"
cli_on 1 volume stop gv0 --yes && cli_on 1 volume delete gv0 --yes || fail "stop and delete"
wait_for 30 "the end" seen volume.deleted || fail "$(names)"

say "the list, the same on each node"
cli_on 3 events
listed() { cli_on "$1" events -o json | jq -r '.[].id'; }
same() { alike "$(listed 1)" "$(listed 2)" && alike "$(listed 1)" "$(listed 3)"; }
wait_for 20 "the same lists" same || fail "the lists differ"
first=$(jq -r .id /run/stream | head -1)
complete() { alike "$(jq -r .id /run/stream | tail -n +2)" "$(cli_on 1 events --after "$first" -o json | jq -r '.[].id')"; }
wait_for 20 "the same stream" complete || fail "the stream differs from the list: $(names)"
cli_on 1 events -o name | grep -cx peer.added | grep -qx 2 || fail "two peers were added: $(cli_on 1 events -o name)"
kill $follower
say "done"
