# If the helper that announces a new brick hangs and is killed, the announcement is retried and the brick heals.
# The helper's client exits with it, and the brick does not start until it has been announced.
. Tests/e2e/node.sh
node_start
B=/run/bricks
mkdir -p $B/b1 $B/b2 $B/n /run/mnt
cli volume create gv0 replica 2 localhost:$B/b1 localhost:$B/b2 force --mode=script || fail create
# Two self-heal daemons that race on a directory may both leave it unhealed. Retry soon, not after 600 s.
cli volume set gv0 cluster.heal-timeout 5 || fail "heal-timeout"
cli volume start gv0 || fail start
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt || fail mount
for i in 1 2 3 4 5; do echo "file $i" >"/run/mnt/f$i" || fail write; done

# Suspend the brick that has the data.
source=$(pgrep -f -- "[-]-brick-name $B/b1 ")
kill -STOP "$source"
cli volume replace-brick gv0 localhost:$B/b2 localhost:$B/n force --yes --timeout 100 >/run/out 2>&1 &
helper() { pgrep -f -- "gd2-brickd announce-bric[k]"; }
client() { pgrep -f -- "--client-pid=-1[2]"; }
new_brick() { pgrep -f -- "[-]-brick-name $B/n "; }
wait_for 20 helper helper || { cat /run/out; fail "nothing announces the brick"; }
wait_for 20 client client || fail "it mounts nothing"
first=$(client)
kill -9 $(helper)
# From here on, the retry may have its own client and mount.
gone() { ! client | grep -qxF "$first"; }
wait_for 20 "the client's end" gone || fail "the client outlives the announcement"
none_left() {
    local mounts
    for mounts in $(grep -ls socket.mount /proc/[0-9]*/mounts); do
        grep -qsE "announce-brick|client-pid=-12" "${mounts%/*}/cmdline" || return 1
    done
}
wait_for 10 "the mount's end" none_left || { grep -s socket.mount /proc/[0-9]*/mounts; fail "a mount is left"; }
new_brick && fail "the new brick runs though it was not announced"
wait_for 30 helper helper || fail "it is not tried again"
new_brick && fail "the new brick runs though it was not announced"
kill -CONT "$source"
healed() { [ "$(cat $B/n/f5)" = "file 5" ]; }
wait_for 60 heal healed || { cat /run/out; cli volume status gv0; tail -n 20 "$RUN/gd2-brickd.log"; fail "not healed"; }
wait_for 20 answer grep -q "replaced brick localhost:$B/b2 with" /run/out || { cat /run/out; fail "the command did not end well"; }
[ "$(ls /run/mnt)" = "$(printf 'f%s\n' 1 2 3 4 5)" ] || fail "the mount shows $(ls /run/mnt)"
grep -q "cannot mark the new brick for healing yet: the helper process was killed" "$RUN/gd2-brickd.log" || fail "the log does not say why"

end_if_short
say "soon after a boot clients wait for bricks, but the announcement does not wait for its own"
old=$B/n
replace() { cli volume replace-brick gv0 localhost:$old localhost:${old}n force --yes && old=${old}n; }
timed 9000 replace
[ $status = 0 ] || fail "replace-brick"
umount /run/mnt
node_stop
say "done"
