# While any daemon is paused or down, reads return the last known state with its age. Without the store,
# changes are rejected with the reason.
. Tests/e2e/node.sh
node_start
mkdir -p /run/bricks/b1
cli volume create gv0 localhost:/run/bricks/b1 force || fail create
cli volume start gv0 || fail start
READS="peers peers/localhost cluster volumes volumes/gv0 volumes/gv0/bricks volumes/gv0/status
    volumes/gv0/options volumes/gv0/options/performance.cache-size volumes/options-group cluster/options"
# These endpoints have no data without the daemon that they query, but must fail just as quickly.
ASKING="volumes/gv0/clients cluster/members cluster/snapshots peers/tokens"

get() { # PATH: HTTP status in $code, headers in $RUN/headers
    code=$(curl -s -o "$RUN/body" -D "$RUN/headers" -w '%{http_code}' --max-time 20 --unix-socket /run/gd2/rest.sock "http://x/v1/$1")
}
reads() { # WHAT: all reads succeed
    local path
    for path in $READS $ASKING; do
        timed 1000 get "$path"
        say "$1: $path $code"
        [[ " $ASKING " != *" $path "* ]] || continue
        [ "$code" = 200 ] || fail "$1: $path answered $code: $(cat "$RUN/body")"
        grep -qi '^gd2-revision: [0-9]' "$RUN/headers" || fail "$1: $path says no revision"
    done
}
change() { # WHAT: a change is refused
    timed 3000 cli volume set gv0 user.x 1 2>"$RUN/refusal"
    say "$1: $(tail -n 1 "$RUN/refusal") ($status)"
    [ $status = 7 ] && grep -q "the store is read-only: ." "$RUN/refusal" || fail "$1: a change ended with $status: $(cat "$RUN/refusal")"
}
aged() { get volumes; grep -qi '^gd2-age-seconds: [0-9]' "$RUN/headers"; }
fresh() { get volumes; ! grep -qi '^gd2-age-seconds' "$RUN/headers"; }
pause() { kill -STOP "$(cat "$RUN/$1.pid")"; }
resume() { kill -CONT "$(cat "$RUN/$1.pid")"; }

reads "all is well"
for name in gd2-brickd gd2-pmap; do
    pause $name
    reads "$name is paused"
    resume $name
done
pause gd2-store
reads "gd2-store is paused"
change "gd2-store is paused"
resume gd2-store
wait_for 30 fresh fresh || fail "the view stays old"
node_hold gd2-store
wait_for 20 aged aged || fail "a read says nothing of its age"
reads "gd2-store is gone"
change "gd2-store is gone"
cli volume list 2>&1 >/dev/null | grep -qx "warning: the store (etcd) has been unreachable for [0-9]* s; showing its last known state" ||
    fail "glustercli does not say that its answer is old"
node_release gd2-store
wait_for 30 fresh fresh || fail "the view stays old"
node_hold gd2-etcd
wait_for 20 aged aged || fail "a read says nothing of its age"
reads "etcd is gone"
change "etcd is gone"
node_release gd2-etcd
wait_for 30 fresh fresh || fail "the view stays old"
working() { cli volume set gv0 user.x 1; }
wait_for 30 working working || fail "no change after all came back"
node_stop
say "done"
