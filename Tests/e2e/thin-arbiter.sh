# Thin arbiters work on a node and on an external host that runs the stock process. Writes succeed while one replica is
# offline, and the stale replica is not served alone until it has healed.
. Tests/e2e/node.sh
node_start
mkdir -p /run/bricks/{b1,b2,ta,c1,c2,c3,c4} /run/mnt
pid_of() { cli volume status "$1" -o json | jq -r ".[] | select(.info.path == \"$2\") | .pid"; }
mounted() { mount -t glusterfs "127.0.0.1:/$1" /run/mnt || fail "mount of $1"; }

say "refusals name what is possible"
H=localhost:/run/bricks
refused 'replica 2 thin-arbiter 1' cli volume create bad replica 3 thin-arbiter 1 $H/b1 $H/b2 $H/ta force
refused 'replica 2 thin-arbiter 1' cli volume create bad thin-arbiter 1 $H/b1 $H/b2 $H/ta force
refused 'cannot divide 1 brick (excluding the thin arbiter) into sets of 2; specify 2' cli volume create bad replica 2 thin-arbiter 1 $H/b1 $H/b2 force
refused 'overlap' cli volume create bad replica 2 thin-arbiter 1 $H/b1 $H/b2 $H/b1/ta force
refused 'on the same node' cli volume create bad replica 2 thin-arbiter 1 $H/b1 $H/b2 $H/ta

say "one that this node runs"
cli volume create gv0 replica 2 thin-arbiter 1 $H/b1 $H/b2 $H/ta force || fail create
cli volume set gv0 cluster.self-heal-daemon off >/dev/null || fail "healing off"
cli volume start gv0 || fail start
cli volume info gv0 | grep -q '^Thin-arbiter-path: .*:/run/bricks/ta$' || fail "not in volume info"
wait_for 40 online online gv0 || { cli volume status gv0; fail "not online"; }
mounted gv0
echo first >/run/mnt/f || fail write
node_hold gd2-brickd
kill -9 "$(pid_of gv0 /run/bricks/b1)"
# This is the client's first request to the thin arbiter, so it may not be connected yet.
written() { echo "$1" >"/run/mnt/$2"; }
wait_for 20 write written second f || fail "write with one copy away"
blamed() { compgen -G '/run/bricks/ta/trusted.afr.gv0-ta-2*' >/dev/null; }
wait_for 20 blame blamed || fail "the thin arbiter knows nothing: $(ls -a /run/bricks/ta)"
kill -9 "$(pid_of gv0 /run/bricks/b2)"
mv /run/bricks/b2 /run/bricks/away
umount /run/mnt
node_release gd2-brickd
only_b1() { cli volume status gv0 -o json | jq -e '[.[] | .online] == [true, false, true]'; }
wait_for 40 "b1 alone" only_b1 || { cli volume status gv0; fail "b1 is not back"; }
mounted gv0
[ "$(cat /run/mnt/f 2>/dev/null)" != first ] || fail "the copy that missed a write was served"
umount /run/mnt
mv /run/bricks/away /run/bricks/b2
# The thin arbiter is updated only by the next heal crawl, which finds nothing left to heal.
cli volume set gv0 cluster.self-heal-daemon on cluster.heal-timeout 5 >/dev/null || fail "healing on"
cli volume start gv0 force || fail "start force"
wait_for 40 online online gv0 || fail "not all online again"
healed() { [ "$(cat /run/bricks/b1/f)" = second ]; }
wait_for 60 heal healed || { tail -n 20 /var/log/glusterfs/glustershd-gv0.log; fail "not healed"; }
# The file heals before the thin arbiter is updated. A client that queries it in between caches the stale state for a long time.
forgiven() { ! getfattr -d -m trusted.afr -e hex /run/bricks/ta/trusted.afr.gv0-ta-2* 2>/dev/null | grep -q '=0x0*[1-9a-f]'; }
wait_for 60 "the thin arbiter" forgiven || fail "the thin arbiter still blames a healed copy"
mounted gv0
node_hold gd2-brickd
kill -9 "$(pid_of gv0 /run/bricks/b2)"
settled() { [ "$(cat /run/mnt/f)" = second ]; }
wait_for 30 "reading the healed copy" settled || fail "the healed copy is not served"
node_release gd2-brickd
wait_for 40 online online gv0 || fail "not all online at the end"

say "a new brick is blamed until it is filled, and the thin arbiter can be replaced too"
wait_for 60 "the thin arbiter" forgiven || fail "a copy is still blamed"
cli volume heal gv0 disable || fail "healing off"
cli volume replace-brick gv0 $H/b2 $H/b3 force --yes || fail replace-brick
getfattr -n trusted.afr.gv0-client-1 -e hex /run/bricks/ta/trusted.afr.gv0-ta-2* | grep '=0x0*[1-9a-f]' || fail "the empty brick is not blamed"
exits 6 "waiting to heal" cli volume replace-brick gv0 $H/ta $H/ta2 force --yes
cli volume heal gv0 enable || fail "healing on"
wait_for 60 "the new brick" grep second /run/bricks/b3/f && wait_for 60 "the thin arbiter" forgiven || fail "the new brick is not healed"
cli volume replace-brick gv0 $H/ta $H/ta2 force --yes || fail "replace-brick of the thin arbiter"
cli volume reset-brick gv0 $H/b1 start --yes || fail reset-brick
# A GlusterFS 10.3 client may crash if it writes before its background lookup of the thin arbiter's file completes
# (afr_discover_done, afr_ta_post_op_do). With one replica offline, a listing also needs that file, but it fails instead of
# crashing (afr_ta_read_txn).
listed() { find /run/mnt -maxdepth 1 -name f | grep .; }
wait_for 30 "a listing" listed || fail "no listing with the new thin arbiter"
wait_for 30 write written third f || {
    cli volume status gv0; getfattr -d -m trusted.afr -e hex /run/bricks/b3/{,f} /run/bricks/ta2/trusted.afr.*
    tail -n 40 /var/log/glusterfs/run-mnt.log
    fail "write with the new thin arbiter: $(written third f 2>&1; grep ' E ' /var/log/glusterfs/run-mnt.log | tail -n 1)"
}
compgen -G '/run/bricks/ta2/trusted.afr.gv0-ta-2*' || fail "the new thin arbiter is not used"
umount /run/mnt
cli volume stop gv0 --yes && cli volume delete gv0 --yes || fail delete
[ ! -e /run/bricks/ta/.glusterfs ] && [ ! -e /run/bricks/ta2/.glusterfs ] || fail "marks are left: $(ls -a /run/bricks/ta)"

end_if_short
say "one on a host of its own"
mkdir -p /run/ta-host/.glusterfs/indices
sed 's#/mnt/thin-arbiter#/run/ta-host#g' /etc/glusterfs/thin-arbiter.vol >/run/ta.vol
unshare -n bash -c 'until ip addr add 198.51.100.2/24 dev ta1 2>/dev/null; do sleep 0.1; done
    ip link set lo up; ip link set ta1 up
    exec glusterfsd -N -f /run/ta.vol --volfile-id ta -l /var/log/glusterfs/ta.log --brick-port 24007 \
        --brick-name /run/ta-host -S /run/ta-host.socket -p /run/ta-host.pid \
        --xlator-option ta-server.transport.socket.listen-port=24007' & host=$!
apart() { [ "$(readlink /proc/$host/ns/net)" != "$(readlink /proc/$$/ns/net)" ]; }
wait_for 20 "its namespace" apart || fail "the other host has no namespace of its own"
ip link add ta0 type veth peer name ta1 && ip link set ta1 netns $host || fail "no network to the other host"
ip addr add 198.51.100.1/24 dev ta0 && ip link set ta0 up || fail "no network to the other host"
listens() { (exec 3<>/dev/tcp/198.51.100.2/24007) 2>/dev/null; }
wait_for 30 "its port" listens || { tail -n 5 /var/log/glusterfs/ta.log; fail "the stock thin arbiter does not listen"; }
cli volume create gv1 replica 2 thin-arbiter 1 $H/c1 $H/c2 $H/c3 $H/c4 198.51.100.2:/run/ta-host force || fail "create gv1"
cli volume info gv1 | grep -q 'Thin-arbiter-path: 198.51.100.2:/run/ta-host (outside' || fail "not in volume info"
cli volume start gv1 || fail "start gv1"
wait_for 40 online online gv1 || fail "gv1 is not online"
mounted gv1
for i in $(seq 20); do echo "$i" >/run/mnt/f$i || fail "write f$i"; done
node_hold gd2-brickd
kill -9 "$(pid_of gv1 /run/bricks/c1)" "$(pid_of gv1 /run/bricks/c4)"
for i in $(seq 20); do wait_for 20 write written "new $i" f$i || fail "write f$i with a copy of each set away"; done
holds() { [ "$(compgen -G '/run/ta-host/trusted.afr.gv1-ta-*' | wc -l)" = 2 ]; }
wait_for 20 marks holds || fail "it holds: $(ls /run/ta-host)"
node_release gd2-brickd
wait_for 40 online online gv1 || fail "gv1 is not online again"
umount /run/mnt
cli volume stop gv1 --yes && cli volume delete gv1 --yes || fail "delete gv1"
kill "$host"
node_stop
say "done"
