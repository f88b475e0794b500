# Helpers for additional networks and their clients. Each network is 10.NUMBER.0.0/24, with node I at .I.
# `plug` adds an interface in that network to node I.
plug() { # NUMBER I
    ip link add "c$1x$2" type veth peer name "f$1x$2" && ip link set "c$1x$2" master "br$1" up && ip link set "f$1x$2" netns "${NODES[$2]}" &&
        on "$2" ip addr add "10.$1.0.$2/24" dev "f$1x$2" && on "$2" ip link set "f$1x$2" up || fail "h$2 has no card in 10.$1.0.0"
}

networks() { # NUMBER...
    local n i
    for n; do
        ip link add "br$n" type bridge && ip link set "br$n" up || fail "no bridge"
        for i in "${!NODES[@]}"; do plug "$n" "$i"; done
    done
}

# Starts a client host that is in only one network. Its files are under /run/client-NUMBER.
client_start() { # NUMBER
    mkdir -p "/run/client-$1"
    unshare -n -m --propagation private bash -c 'tail -f /dev/null & echo $! >"$0/pid"; wait' "/run/client-$1" &
    wait_for 10 "client" test -s "/run/client-$1/pid" || fail "client $1 does not start"
    ip link add "k$1" type veth peer name eth0 netns "$(cat "/run/client-$1/pid")" && ip link set "k$1" master "br$1" up || fail "no cable for the client"
    client "$1" ip link set lo up
    client "$1" ip addr add "10.$1.0.100/24" dev eth0 && client "$1" ip link set eth0 up || fail "no address for the client"
}
client() { # NUMBER COMMAND...
    local pid; pid=$(cat "/run/client-$1/pid"); shift
    nsenter -t "$pid" -n -m --wd="$PWD" "$@"
}

connected() { # NUMBER: true if the client in that network is connected to all bricks
    local i
    for i in 0 1 2; do client "$1" grep -q "connected = 1" "/run/mnt-$1/.meta/graphs/active/gv0-client-$i/private" || return 1; done
}
