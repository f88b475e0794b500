# While gd2-store and etcd cannot start, bricks restart and a new mount succeeds from each daemon's cached state.
# The test simulates a reboot by restarting gd2-pmap and gd2-brickd and killing the bricks.
. Tests/e2e/node.sh
node_start
mkdir -p /run/bricks/b1 /run/bricks/b2 /run/bricks/b3 /run/mnt
cli volume create gv0 replica 3 localhost:/run/bricks/b{1,2,3} force || fail create
cli volume start gv0 || fail start
kept() { # true once gd2-pmap and gd2-brickd have saved the volume's started state to disk
    local name
    for name in pmap brickd; do
        tail -n +2 /var/lib/gd2/$name/view | jq -e '.values[] | select(.key | endswith("/head")).value | @base64d | fromjson | .state == "started"' || return 1
    done
}
wait_for 20 views kept || fail "the views are not on disk"
node_hold gd2-store; node_hold gd2-etcd
say "store and etcd are held"
node_hold gd2-brickd; node_hold gd2-pmap; node_hold gd2-rest
for pid in $(brick_pids); do kill -9 "$pid"; done
none() { [ -z "$(brick_pids)" ]; }
wait_for 10 "no bricks" none || fail "bricks are still there"
node_release gd2-pmap; node_release gd2-brickd; node_release gd2-rest
three() { [ "$(brick_pids | wc -l)" = 4 ]; }
wait_for 40 "bricks" three || { tail -n 20 "$RUN"/*.log; fail "the bricks did not come back: $(brick_pids)"; }
mounted() { mount -t glusterfs 127.0.0.1:/gv0 /run/mnt && mountpoint -q /run/mnt; }
wait_for 40 "mount" mounted || { tail -n 20 "$RUN"/gd2-pmap.log "$RUN"/gd2-brickd.log; fail "no mount without the store"; }
# The mount returns as soon as one of the three bricks is connected.
written() { echo works >/run/mnt/f && [ "$(cat /run/mnt/f)" = works ]; }
wait_for 20 I/O written || fail "no I/O without the store"
say "bricks and mount work without the store"
# A change fails immediately. A read succeeds and reports the age of its data.
timed 3000 cli volume stop gv0 --yes 2>/run/error
[ $status = 7 ] || fail "a change without the store ended with $status: $(cat /run/error)"
curl -s -i --unix-socket /run/gd2/rest.sock http://x/v1/volumes/gv0 | grep -qi '^gd2-age-seconds' ||
    fail "a read says nothing of its age"
node_release gd2-etcd; node_release gd2-store
settle
cli volume set gv0 user.x 1 || fail "no change possible after the store came back"
umount /run/mnt
node_stop
say "done"
