# Kills the four daemons and etcd in random order (ROUNDS, SEED) while a stock client writes and verifies files on a
# replica 3 volume and options change. There must be no I/O errors, brick restarts or lost acknowledged changes, and
# the node must recover soon after the last restart.
. Tests/e2e/node.sh
MNTLOG=1 # Print the client and brick logs on failure.
ROUNDS=${ROUNDS:-10}
SEED=${SEED:-$RANDOM}
RANDOM=$SEED
say "seed $SEED, $ROUNDS rounds"
node_start
mkdir -p /run/bricks/b1 /run/bricks/b2 /run/bricks/b3 /run/mnt
cli volume create gv0 replica 3 localhost:/run/bricks/b{1,2,3} force || fail create
cli volume start gv0 || fail start
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt || fail mount
before=$(brick_pids | sort)

writer() { # Writes files and reads them back; stops at the first error.
    local n=0 text
    while [ ! -e /run/writer.stop ]; do
        n=$((n + 1)); text="$n $RANDOM"
        echo "$text" >"/run/mnt/w$((n % 50))" || { echo "write $n" >/run/writer.error; return; }
        [ "$(cat "/run/mnt/w$((n % 50))")" = "$text" ] || { echo "read $n" >/run/writer.error; return; }
        echo $n >/run/writer.count
    done
}
writer & writer=$!
changer() {
    local n=0
    while [ ! -e /run/writer.stop ]; do
        n=$((n + 1))
        cli volume set gv0 user.n $n --timeout 5 >/dev/null 2>&1 && echo $n >/run/acknowledged
        sleep 0.1
    done
}
echo 0 >/run/acknowledged
changer & changer=$!

names=(gd2-store gd2-etcd gd2-pmap gd2-brickd gd2-rest)
for round in $(seq "$ROUNDS"); do
    name=${names[$((RANDOM % 5))]}
    node_kill "$name"
    sleep "0.$((RANDOM % 9 + 1))"
    [ ! -e /run/writer.error ] || fail "round $round, after $name: I/O error at $(cat /run/writer.error)"
done
converged() {
    cli volume status gv0 -o json --timeout 2 | jq -e 'length == 3 and all(.[]; .online)' &&
        cli volume set gv0 user.round "$1" --timeout 2 && python3 Tests/e2e/getspec.py gv0 | grep -q remote-host
}
began=$(milliseconds)
wait_for 15 convergence converged "$RANDOM" || { tail -n 5 "$RUN"/*.log; fail "not as before within $(($(milliseconds) - began)) ms"; }
say "as before after $(($(milliseconds) - began)) ms"
touch /run/writer.stop; wait $writer $changer
acknowledged=$(cat /run/acknowledged) kept=$(cli volume get gv0 user.n -o json | jq -r '.[0].value')
[ "$acknowledged" -gt 0 ] && [ "${kept:-0}" -ge "$acknowledged" ] || fail "change $acknowledged was acknowledged, and the store has ${kept:-nothing}"
[ ! -e /run/writer.error ] || fail "I/O error at $(cat /run/writer.error)"
[ "$(brick_pids | sort)" = "$before" ] || {
    grep -h "process" "$RUN/gd2-brickd.log"; tail -n 20 /var/log/glusterfs/glustershd-gv0.log
    fail "bricks were restarted: $before / $(brick_pids | sort)"
}
say "$(cat /run/writer.count) files written and verified, $acknowledged changes, no error, bricks untouched"
mkdir -p /run/mnt2
mount -t glusterfs 127.0.0.1:/gv0 /run/mnt2 || fail "a new mount"
umount /run/mnt2; umount /run/mnt
node_stop
