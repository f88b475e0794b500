# Measures how long clients stall when a server or client fails, and whether a pause or a bad network disconnects them.
# Runs alone. CASES selects among maintenance, pause, network, cable, load and power. See also Tests/bench/failover/library.
# Each row has the longest operation, the failed operations, and the brick connections that the client lost.
. Tests/bench/failover/library
LAYOUTS=${LAYOUTS:-replica disperse}

each() { # FUNCTION CASE [LAYOUTS]: calls the function with each volume name
    local layout profile
    for layout in ${3:-$LAYOUTS}; do for profile in $PROFILES; do "$1" "$2-$layout-$profile"; done; done
}
rows() { local layout; for layout in $LAYOUTS; do row "$1" "$2-$layout" "$3" "$4"; done; } # TITLE CASE PLACE FILE

# h3 and a client lose power together. The client's volumes have no brick on h3, so each row shows one failure.
# h3 stays off, so this case is the last.
case_power() {
    place doomed 101
    server() { volume "$1"; attach "$1" here; attach "$1" h3; load "$1.h3" hold-busy busy; }
    client() {
        volume "$1" 1 2 2; attach "$1" here; attach "$1" doomed
        load "$1.doomed" hold-busy busy; load "$1.doomed" hold-idle idle
    }
    each server server; each client client
    loads_ready
    # The lock holders run until the script ends.
    LOADS=()
    servers() { load "$1.here" commit own; load "$1.here" take busy; }
    clients() { load "$1.here" take busy; load "$1.here" take idle; }
    each servers server; each clients client
    loads_ready
    ip link set doomed down; cut 3
    local entry
    for entry in "${LOADS[@]}"; do : >"$W/${entry#* }.go"; done
    off 3
    loads_finish
    rows "server loses power" server here own
    rows "server loses power with locks" server here busy
    rows "writing client loses power with locks" client here busy
    rows "idle client loses power with locks" client here idle
}

case_maintenance() {
    prepare() { volume "$1"; attach "$1" here; }
    writer() { load "$1.here" commit own; }
    each prepare maintenance; each writer maintenance
    loads_ready
    # The check for pending heals can count a write that is in progress.
    must peer maintenance enter h3 --force >/dev/null
    sleep 1
    must peer maintenance exit h3 >/dev/null
    reconnected() { wait_for 30 "the brick" connected_to_all "$W/$1.here" || fail "$1 did not reconnect"; }
    each reconnected maintenance
    loads_finish
    rows "node enters and leaves maintenance" maintenance here own
}

# TCP_USER_TIMEOUT also expires while the peer's receive window stays closed (tcp(7)), so the loads fill the sockets.
case_pause() {
    local pids=() full
    prepare() { volume "$1"; attach "$1" here; }
    each prepare one; each prepare all replica; each prepare reader replica
    one() { load "$1.here" stream own; pids+=("$(brick_pid "$1.2")"); }
    all() { load "$1.here" stream own; mapfile -t -O ${#pids[@]} pids < <(brick_pid "$1.[012]"); }
    reader() { load "$1.here" read own; }
    each one one; each all all replica; each reader reader replica
    loads_ready
    sleep 1
    kill -STOP "${pids[@]}" || fail "cannot stop the bricks"
    # A client's socket fills only if it stops with reads in progress, so the bricks hold their responses until then.
    hold() { kill -STOP $(brick_pid "$1.[012]"); }
    swap() { pids+=("$(<"$W/$1.here.pid")"); kill -STOP "${pids[-1]}"; kill -CONT $(brick_pid "$1.[012]"); }
    sleep 20 & local timer=$!
    each hold reader replica; sleep 1; each swap reader replica
    sleep 3
    full="$(ss -Htno | grep -c persist) to bricks, $(for i in 1 2 3; do on $i ss -Htno; done | grep -c persist) to clients"
    wait $timer
    kill -CONT "${pids[@]}"
    sleep 1
    loads_finish
    rows "one brick stopped for 20 s" one here own
    row "all bricks stopped for 20 s" all-replica here own
    row "reading client stopped for 19 s" reader-replica here own
    echo "connections with a closed window: $full"
}

case_network() {
    place lossy 102 2 0; place slow 103 0 50; place both 104 2 50; place quiet 105 2 50
    local name
    prepare() { volume "$1"; for name in lossy slow both quiet; do attach "$1" $name; done; }
    writers() { for name in lossy slow both; do load "$1.$name" trickle $name; done; load "$1.quiet" hold-idle quiet; }
    each prepare network replica; each writers network replica
    loads_ready
    sleep "${NETWORK_SECONDS:-30}"
    loads_finish
    row "2% loss each way" network-replica lossy lossy
    row "100 ms round trip" network-replica slow slow
    row "loss and delay" network-replica both both
    row "loss and delay, idle client" network-replica quiet quiet
}

case_cable() {
    place unplugged 106
    prepare() { volume "$1"; attach "$1" unplugged; load "$1.unplugged" hold-busy own; }
    each prepare cable
    loads_ready
    ip link set unplugged down; sleep 15; ip link set unplugged up
    loads_finish
    rows "client with locks unplugged for 15 s" cable unplugged own
}

case_load() {
    prepare() { volume "$1"; attach "$1" here; }
    writer() { load "$1.here" stream-nonstop own; }
    each prepare load; each writer load
    loads_ready
    sleep "${LOAD_SECONDS:-25}"
    loads_finish
    rows "16 writers on each volume at full speed" load here own
}

run_cases maintenance pause network cable load power
