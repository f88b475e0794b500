# Runs a complete node without systemd, for tests and the demo. It uses the standard paths and ports, so source it
# in private mount, network and PID namespaces, which Tests/e2e/run creates.
#
#   node_start            start the five programs, restart each when it exits, and wait until ready
#   WITH_SENDER=1         set before node_start, also starts gd2-sender for webhooks and traces
#   node_stop             stop them and every brick
#   node_kill NAME        kill -9 the program: gd2-store, gd2-etcd, gd2-pmap, gd2-brickd or gd2-rest
#   node_hold NAME        kill the program and keep it from restarting until node_release NAME
#   cli ARGS...           glustercli, one attempt; see Tests/harness/retry for more
#   settle                wait until the running programs have applied the store's current revision
#   wait_for SECONDS WHAT COMMAND...    retry until the command succeeds
#   after_task TASK COMMAND...          run a background task on all nodes, then the command; avoids waiting for its timer
#   connected_to_all MOUNT    true if that client is connected to every brick of its volume
#   timed MS COMMAND...   run the command, with its status in $status; only `make bench` checks that it took under MS
#   short                 true in the short form that CI runs (SHORT=1); end_if_short ends the script there
#
# Tests/harness/checks has `fail` and the assertions.
# Timeouts assume an idle machine. They are multiplied by PATIENCE, so that a busy machine does not fail a test.
set -u
PATIENCE=${PATIENCE:-4}
export BIN=${BIN:-$PWD/.build/debug}
RUN=${RUN:-/run/gd2-node}
export SWIFT_BACKTRACE=enable=no
. Tests/harness/checks
. Tests/harness/retry

# Seconds between the writes of a client that works in the background.
export WRITE_PAUSE=0.05
! short || WRITE_PAUSE=0.3
end_if_short() { ! short || { say "end of the short form"; exit 0; }; }
diagnose() {
    [ -z "${MNTLOG:-}" ] || grep -hE " [EW] |ended" /var/log/glusterfs/*.log /var/log/glusterfs/bricks/*.log | tail -n 40
}

# Runs a program and restarts it whenever it exits. Its PID is in $RUN/NAME.pid.
keep() {
    local name=$1; shift
    # A kernel without autogroups (see below) divides CPU time between threads. Children would inherit gd2-brickd's priority.
    [ -e /proc/self/autogroup ] || [ "$name" = gd2-brickd ] || set -- nice -n -15 "$@"
    # The store's probes time out after 1 s. Here it competes with the bricks and clients of all nodes, not only its own.
    if [ -e /proc/self/autogroup ] && [[ $name =~ ^gd2-(store|etcd)$ ]]; then
        set -- sh -c 'echo -10 >/proc/self/autogroup; exec "$@"' - "$@"
    fi
    [ -p "$RUN/$name.timer" ] || mkfifo "$RUN/$name.timer"
    while [ ! -e "$RUN/stop" ]; do
        # The read times out, which pauses without starting a process. With sleep, a node that is off takes half a core.
        if [ -e "$RUN/$name.hold" ]; then read -rt 0.05 <>"$RUN/$name.timer"; continue; fi
        # If NAME.point names a fail point, the next run of a debug build exits there, as if by kill -9.
        local point=
        [ ! -e "$RUN/$name.point" ] || { point=$(cat "$RUN/$name.point"); rm "$RUN/$name.point"; }
        # Each daemon gets its own session, as under systemd. Linux divides CPU time evenly between sessions (sched(7),
        # "The autogroup feature"), so in a single session all daemons together would get the share of one brick.
        GD2_FAIL_POINT=$point setsid "$@" >>"$RUN/$name.log" 2>&1 &
        echo $! >"$RUN/$name.pid"
        wait $! 2>/dev/null
        echo "-- $point ended with $?" >>"$RUN/$name.log"
        sleep 0.1
    done
}

milliseconds() { echo $(($(date +%s%N) / 1000000)); }

wait_for() { # SECONDS WHAT COMMAND...
    local end=$((SECONDS + $1 * PATIENCE)) polls=0; shift 2
    type "$1" >/dev/null || fail "wait_for cannot run $1"
    until poll_once "$@"; do
        [ $SECONDS -le $end ] || return 1
        # Fast polling would take CPU time from the programs under test.
        if [ $((polls += 1)) -lt 4 ]; then sleep 0.1; else sleep 0.4; fi
    done
}

after_task() { cli task run "$1"; "${@:2}"; }

connected_to_all() { # MOUNT
    local client
    for client in "$1"/.meta/graphs/active/*-client-*; do grep -q "connected = 1" "$client/private" || return 1; done
}

timed() { # MS COMMAND...
    local ms=$1 began; shift
    began=$(milliseconds)
    "$@"
    # shellcheck disable=SC2034 # The caller reads it.
    status=$?
    [ -z "${TIMINGS:-}" ] || echo "$(($(milliseconds) - began)) $ms ${0##*/}: $*" >>"$TIMINGS"
}

settle() { # [whole]: also until every peer is up and the voters are complete
    local name revision programs=()
    for name in gd2-store gd2-pmap gd2-brickd gd2-rest; do
        [ ! -e "$RUN/$name.pid" ] || [ -e "$RUN/$name.hold" ] || programs+=("$name")
    done
    # A witness has no gd2-rest that could report on the cluster.
    [ -e "$RUN/gd2-rest.pid" ] || set --
    is_applied() {
        { [ $# = 0 ] || Tests/harness/applied whole; } &&
            { [ -n "${revision:-}" ] || revision=$(Tests/harness/applied revision); } &&
            Tests/harness/applied "$revision" "${programs[@]}"
    }
    wait_for 60 settle is_applied "$@" || is_applied "$@" || fail "$(hostname) has not settled"
}

node_start() {
    mkdir -p "$RUN" /run/gd2 /run/gluster /var/lib/gd2
    rm -f "$RUN/stop"
    keep gd2-store "$BIN/gd2-store" --set metrics-socket=/run/gd2/store-metrics.sock ${STORE_FLAGS:-} &
    keep gd2-etcd "$BIN/gd2-store" run-etcd &
    keep gd2-pmap "$BIN/gd2-pmap" --set metrics-socket=/run/gd2/pmap-metrics.sock ${PMAP_FLAGS:-} &
    keep gd2-brickd "$BIN/gd2-brickd" --set metrics-socket=/run/gd2/brickd-metrics.sock --set process-manager=detached ${BRICKD_FLAGS:-} &
    keep gd2-rest "$BIN/gd2-rest" --set metrics-socket=/run/gd2/rest-metrics.sock ${REST_FLAGS:-} &
    if [ -n "${WITH_SENDER:-}" ]; then
        keep gd2-sender "$BIN/gd2-rest" run-sender &
        wait_for 60 sender listens /run/gd2/sender.sock || fail "gd2-sender does not start: $(tail "$RUN/gd2-sender.log")"
    fi
    node_ready && wait_for 60 "changes" takes_changes ||
        { tail -n 20 "$RUN"/*.log; fail "the node did not get ready"; }
}

# Starts only the programs that run on a witness.
node_witness() {
    mkdir -p "$RUN" /run/gd2 /var/lib/gd2
    keep gd2-store "$BIN/gd2-store" --set metrics-socket=/run/gd2/store-metrics.sock ${STORE_FLAGS:-} &
    keep gd2-etcd "$BIN/gd2-store" run-etcd &
    wait_for 60 "gd2-store" test -S /run/gd2/store.sock || { tail -n 20 "$RUN"/*.log; fail "the witness did not get ready"; }
}

has_peers() { curl -sf --max-time 2 --unix-socket /run/gd2/rest.sock http://x/v1/peers | jq -e 'length > 0'; }

takes_changes() { curl -sf --max-time 5 --unix-socket /run/gd2/rest.sock http://x/v1/cluster | jq -e .writable; }

# The socket file may be left over from the previous run, so try to connect.
listens() { curl -s -o /dev/null --max-time 2 --unix-socket "$1" http://x/; [ $? != 7 ]; }
node_ready() {
    wait_for 60 "REST" has_peers &&
        wait_for 30 "pmap" listens /run/glusterd.socket &&
        wait_for 30 "brickd" listens /run/gd2/brickd.sock
}

node_kill() { kill -9 "$(cat "$RUN/$1.pid")" 2>/dev/null; }
# Waits for the program to exit, so its ports and files are released on return.
node_hold() {
    touch "$RUN/$1.hold"; node_kill "$1"
    local pid; pid=$(cat "$RUN/$1.pid" 2>/dev/null)
    [ -z "$pid" ] || wait_for 10 "$1's end" test ! -e "/proc/$pid" || fail "$1 does not end"
}
node_release() { rm -f "$RUN/$1.hold"; }

node_stop() {
    touch "$RUN/stop"
    local name
    for name in gd2-sender gd2-rest gd2-brickd gd2-pmap gd2-store gd2-etcd; do
        kill "$(cat "$RUN/$name.pid" 2>/dev/null)" 2>/dev/null
    done
    local pid
    for pid in $(brick_pids); do kill "$pid" 2>/dev/null; done
    wait
}

# Prints the PIDs of the bricks and self-heal daemons that use this node's run directory.
brick_pids() { pgrep -f -- '-S /run/gluster/gd2-'; }

cli() { "$BIN/glustercli" "$@"; }
cluster_cli() { cli "$@"; }
must_not() { refused "$1" cluster_cli "${@:2}"; }

# The highest op-version of the installed GlusterFS.
op_version() { glusterfsd --version | awk 'NR == 1 { print int($2) * 10000 }'; }
