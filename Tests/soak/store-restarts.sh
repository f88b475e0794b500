# gd2-store gets SIGTERM ROUNDS (1,000) times under load, and shuts down cleanly each time.
. Tests/e2e/node.sh
node_start
cli volume create gv0 127.0.0.1:/run/bricks/b1 force --create-brick-dir || fail create
load() { # opens new streams continuously: changes, lists, and calls that start during the shutdown
    while [ ! -e "$RUN/load-ends" ]; do
        "$BIN/glustercli" volume set gv0 user.n $RANDOM --timeout 2
        "$BIN/glustercli" cluster status
        curl -s --max-time 2 --http2-prior-knowledge --unix-socket /run/gd2/store.sock http://x/
    done >/dev/null 2>&1
}
for _ in 1 2 3; do load & done
began=$(wc -l <"$RUN/gd2-store.log")
runs() { tail -n +$((began + 1)) "$RUN/gd2-store.log" | grep -c "ended with"; }
for round in $(seq "${ROUNDS:-1000}"); do
    wait_for 30 "gd2-store" listens /run/gd2/store.sock || fail "no gd2-store in round $round"
    kill "$(cat "$RUN/gd2-store.pid")" 2>/dev/null
    ended() { [ "$(runs)" -ge "$round" ]; }
    wait_for 30 "its end" ended || fail "gd2-store does not end in round $round"
    [ $((round % 100)) != 0 ] || say "$round restarts"
done
touch "$RUN/load-ends"
tail -n +$((began + 1)) "$RUN/gd2-store.log" | grep "ended with" | sort | uniq -c
tail -n +$((began + 1)) "$RUN/gd2-store.log" | grep "ended with" | grep -v "ended with 0$" && fail "gd2-store did not end in order"
node_ready || fail "the node does not come back"
settle
cli volume set gv0 user.n last || fail "set after the restarts"
node_stop
say "done"
