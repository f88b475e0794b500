# Runs several nodes on one machine, connected by a bridge. Each has its own mount, network, PID and UTS
# namespaces. Source it in a script that runs under Tests/e2e/run.
#
#   nodes_start N         start the nodes h1 to hN (10.9.0.1 to 10.9.0.N), each with a full set of daemons
#                         $E2E_DISK/hI/settings, if it exists, is that node's gd2-store configuration;
#                         a witness runs only gd2-store and its etcd
#   on I COMMAND...       run a command on node I; the functions of node.sh are available
#   cli_on I ARGS...      cli on node I
#   must ARGS...          cli on node 1, which must succeed; must_not PATTERN ARGS... must fail with matching output
#   nodes_join I...       add these nodes to the cluster of h1, and settle
#   cluster_start N       start N nodes and join them, or use the cluster of Tests/e2e/shared
#   settle [I...]         wait until these nodes have applied the store's current revision and accept changes;
#                         without a node, until all have, every peer is up and the voters are complete
#   glusterds_start OP    start a real glusterd on each node, alongside gd2; g runs gluster on h1
#   cut I, mend I         disconnect and reconnect the node's network
#   off I, boots I        power the node off and on
. Tests/e2e/node.sh

[ -n "${SHARED:-}" ] || NODES=()

# Prints the daemon logs if the script fails.
nodes_logs() {
    local status=$? i
    [ $status = 0 ] || [ $status = $SKIPPED ] || for i in "${!NODES[@]}"; do on "$i" bash -c 'tail -n 6 /run/gd2-node/*.log'; done
}
[ -n "${SHARED:-}" ] || at_exit nodes_logs

nodes_start() {
    local i
    ip link show br0 >/dev/null 2>&1 || { ip link add br0 type bridge && ip link set br0 up; } || fail "no bridge"
    for i in $(seq "$1"); do node_boot "$i"; done
    for i in $(seq "$1"); do wait_for 60 "h$i" test -e "$E2E_DISK/h$i/ready" || { cat "$E2E_DISK/h$i/log"; fail "h$i does not start"; }; done
}

node_boot() {
    local i=$1 outer
    mkdir -p "$E2E_DISK/h$i/bricks"
    ip link add "n$i" type veth peer name "e$i" && ip link set "n$i" master br0 up || fail "no cable for h$i"
    E2E_DISK=$E2E_DISK/h$i unshare -m -n -u -p -f --mount-proc --kill-child --propagation private \
        bash Tests/e2e/nodes-boot "$i" >"$E2E_DISK/h$i/log" 2>&1 &
    outer=$!
    wait_for 30 "h$i" pgrep -P "$outer" || { cat "$E2E_DISK/h$i/log"; fail "h$i has no process"; }
    NODES[i]=$(pgrep -P "$outer")
    ip link set "e$i" netns "${NODES[$i]}" || fail "h$i has no network"
    touch "$E2E_DISK/h$i/cabled"
}

on() { # NODE COMMAND...
    local i=$1; shift
    nsenter -t "${NODES[$i]}" -m -n -u -p bash -c 'cd "$0" && . Tests/e2e/node.sh && "$@"' "$PWD" "$@"
}
cli_on() { local i=$1; shift; on "$i" cli "$@"; }
must() { cli_on 1 "$@" || fail "$*"; }
cluster_cli() { cli_on 1 "$@"; }
after_task() { cli_on 1 task run "$1"; "${@:2}"; }
cut() { ip link set "n$1" down; }
mend() { ip link set "n$1" up; }
off() { # NODE: simulates a power loss; data on disk is kept
    cut "$1"
    on "$1" bash -c '. Tests/e2e/node.sh; for name in gd2-rest gd2-pmap gd2-brickd gd2-store gd2-etcd; do touch "$RUN/$name.hold"; done
        for name in gd2-rest gd2-pmap gd2-brickd gd2-store gd2-etcd; do node_hold $name; done
        for pid in $(brick_pids); do kill -9 $pid; done'
}
boots() { # NODE
    mend "$1"
    on "$1" bash -c '. Tests/e2e/node.sh; for name in gd2-etcd gd2-store gd2-pmap gd2-brickd gd2-rest; do node_release $name; done
        wait_for 60 pmap listens /run/glusterd.socket' || fail "h$1 does not start"
}

settle() {
    local i
    if [ $# = 0 ]; then
        for i in "${!NODES[@]}"; do on "$i" settle whole || exit 1; done
    else
        for i in "$@"; do on "$i" settle || exit 1; done
    fi
}

nodes_join() {
    local i line
    for i in "$@"; do
        line=$(cli_on 1 peer token create 2>/dev/null) || fail "peer token create: $(cli_on 1 peer token create 2>&1)"
        cli_on "$i" ${line#glustercli } || fail "h$i does not join"
        on "$i" settle whole && on 1 settle whole || exit 1
    done
    settle 1 "$@"
}

cluster_start() {
    if [ -n "${SHARED:-}" ]; then
        [ "$1" = ${#NODES[@]} ] || fail "the script needs $1 nodes, but the shared cluster has ${#NODES[@]}"
    else
        nodes_start "$1"
        nodes_join $(seq 2 "$1")
    fi
}

# Starts real glusterds alongside gd2 on three nodes, as one pool. gd2-pmap is stopped on these nodes.
glusterds_start() { # OP-VERSION
    local i
    for i in 1 2 3; do
        on $i bash -c '. Tests/e2e/node.sh; touch "$RUN/gd2-pmap.hold"; node_hold gd2-pmap; rm -f /run/glusterd.socket; mkdir -p /var/lib/glusterd
            find /var/lib/glusterd -maxdepth 2 -lname "*gd2/.node/*" -delete
            printf "UUID=%s\noperating-version=%s\n" "$(cat /proc/sys/kernel/random/uuid)" "$0" >/var/lib/glusterd/glusterd.info
            glusterd -p /run/glusterd.pid' "$1" || fail "no glusterd on h$i"
    done
    answers() { on "$1" gluster pool list >/dev/null 2>&1; }
    for i in 1 2 3; do wait_for 60 "glusterd of h$i" answers $i || fail "the glusterd of h$i does not answer"; done
    g peer probe h2 && g peer probe h3 || fail "peer probe"
    for i in 1 2 3; do wait_for 60 friends friends $i || fail "$(on $i gluster pool list)"; done
}
g() { on 1 gluster --mode=script "$@"; }
friends() { [ "$(on "${1:-1}" gluster pool list | grep -cw Connected)" = 3 ]; }
