# A cluster of PEERS (1000) nodes handles RATE (20) changes per second through restarts, voter loss, a partition and an upgrade.
# VOTERS (3) voters and one node without an etcd member are real, and the rest are simulated. After each event, every node must
# be online and have the newest change. Steady state is measured for STEADY (30) seconds.
# CASES selects some of: steady restart leader partition upgrade.
. Tests/e2e/nodes.sh
all_cases="steady restart leader partition upgrade"
for name in ${CASES:=$all_cases}; do [[ " $all_cases " = *" $name "* ]] || fail "unknown case $name: expected some of $all_cases"; done
runs() { [[ " $CASES " = *" $1 "* ]]; }
voters=${VOTERS:-3} total=${PEERS:-1000} steady=${STEADY:-30} groups=(1 2 3 4 5 6)
own=$((voters + 1)) folder=$E2E_DISK/scale
mkdir -p "$folder"
ulimit -n 20000
for i in $(seq $own); do mkdir -p "$E2E_DISK/h$i"; printf 'open-join = true\nvoters-max = %s\n' "$voters" >"$E2E_DISK/h$i/settings"; done
nodes_start $own
joins() { local line; line=$(cli_on "$1" peer pair) && must ${line#glustercli } >/dev/null; }
voting() { [ "$(cli_on 1 cluster status -o json | jq '.writable and .quorum."voters-up" == '"$voters")" = true ]; }
for i in $(seq 2 "$voters"); do joins "$i"; done
wait_for 90 voters voting || fail "$(cli_on 1 cluster members)"
joins $own
for v in 0 1 2 3; do must volume create v$v h$own:/run/bricks/v$v force >/dev/null; done
on 1 bash -c 'cat /var/lib/gd2/store/pki/$(jq -r .cluster /var/lib/gd2/store/identity.json)/node-ca.pem' >"$folder/ca.pem"

# Each group is a process in its own network namespace, with the addresses 10.(100 + GROUP).0.0/16.
for g in "${groups[@]}"; do
    mkdir "$folder/$g"
    ip netns add g$g && ip link add s$g type veth peer name eth0 netns g$g && ip link set s$g master br0 up || fail "no network for group $g"
    ip -n g$g -b - <<<"link set lo up
        link set eth0 up
        addr add 10.9.0.10$g/24 dev eth0
        route add local 10.10$g.0.0/16 dev lo" || fail "no addresses for group $g"
    for i in $(seq $own); do on "$i" ip route add "10.10$g.0.0/16" via "10.9.0.10$g"; done
done
size() { echo $(((total - own + 6 - $1) / 6)); }
group_start() { # GROUP [VERSION]
    ip netns exec "g$1" "$BIN/gd2-scale-nodes" --directory "$folder/$1" --network "10.10$1" --count "$(size "$1")" --peers "$total" \
        --authority "$folder/ca.pem" --build "${2:-0.2.0}" $(seq -f '--voter 10.9.0.%g' "$voters") >>"$folder/$1.out" 2>&1 &
    pids[$1]=$!
}
group_kill() { kill -9 "${pids[$1]}"; wait "${pids[$1]}" 2>/dev/null; }

peers_online() { [ "$(on $own curl -sf --unix-socket /run/gd2/rest.sock http://x/v1/peers | jq 'map(select(.online)) | length')" = "$1" ]; }
slowly() { "$@" || { sleep 2; return 1; }; }
has_change() { # GROUP MS: true if the group has received a change made after that time
    tail -n 50 "$folder/$1.out" | awk -v since="$2" '$1 == "arrived" && $2 >= since { found = 1 } END { exit !found }'
}
all_follow() { # GROUP...
    local since g; since=$(milliseconds)
    for g; do wait_for 60 "a change" slowly has_change "$g" "$since" || fail "group $g gets no changes: $(tail -n 5 "$folder/$g.out" "$folder/changes.out")"; done
}
report() { # TITLE PROCESSES
    echo "$1: $(python3 -B Tests/scale/nodes.py report "$folder" "$began" "$(milliseconds)" "$2")"
}
recovered() { # TITLE MS: uses the nodes' own timestamps, because this script polls only every 2 s
    local seconds
    seconds=$(python3 -B Tests/scale/nodes.py recovered "$2" "$folder"/[1-6].out) || fail "$1: a group has no later change"
    echo "$1; all nodes get changes again after $seconds s"
}
settled() { # TITLE
    local from; from=$(milliseconds)
    all_follow "${groups[@]}"
    wait_for 60 "all nodes" slowly peers_online "$total" || fail "$1: not all nodes are online"
    report "$1; all are back after $((($(milliseconds) - from) / 1000)) s" 6
    began=$(milliseconds)
}
used() { local i; for i in $(seq $own); do echo "h$i $(on "$i" python3 -B Tests/scale/nodes.py used)"; done; }
measure() { # TITLE
    began=$(milliseconds)
    used >"$folder/before"; sleep "$steady"; used >"$folder/after"
    [ -z "${changes:-}" ] && echo "$1:" || report "$1" 6
    paste "$folder/before" "$folder/after" | awk -v s="$steady" '{
        printf "  %s gd2-store %4.1f %% of a core, %d MB; etcd %4.1f %%, %d MB\n", $1, ($7 - $2) * 100 / s, $8, ($9 - $4) * 100 / s, $10 }'
}

began=$(milliseconds)
joined() { [ "$(grep -c ^joined "$folder/$1.out")" = "$(size "$1")" ]; }
joined_or_exited() { joined "$1" || ! kill -0 "${pids[$1]}"; }
for g in "${groups[@]}"; do
    group_start "$g"
    wait_for 120 "joins" slowly joined_or_exited "$g" && joined "$g" || fail "group $g does not join: $(tail -n 5 "$folder/$g.out")"
done
wait_for 60 "all nodes" slowly peers_online "$total" || fail "not all nodes are online"
echo "$total nodes have joined after $((($(milliseconds) - began) / 1000)) s"
! runs steady || measure "idle"

for rate in 0.5 "${RATE:-20}"; do
    echo "$rate" >"$folder/rate"
    [ -n "${changes:-}" ] || { on $own python3 -B Tests/scale/nodes.py change "$folder/rate" >"$folder/changes.out" & changes=$!; }
    all_follow "${groups[@]}"
    ! runs steady || measure "steady"
done

began=$(milliseconds)
if runs restart; then
    group_kill 1; group_kill 2
    wait_for 30 "the loss" slowly peers_online $((total - $(size 1) - $(size 2))) || fail "nodes that are gone are online, or others offline"
    group_start 1; group_start 2
    settled "a third restarts"
fi

if runs leader; then
    leader=$(cli_on 1 cluster members -o json | jq -r '.members[] | select(.role == "leader").name[1:]')
    cut "$leader"
    since=$(milliseconds)
    off "$leader"
    all_follow "${groups[@]}"
    recovered "the leader is lost" "$since"
    boots "$leader"
    settled "the leader returns"
fi

if runs partition; then
    mapfile -t minority < <(printf "%s\n" s4 s5 s6; seq -f n%g $((voters / 2 + 2)) "$voters")
    ip link add br1 type bridge && ip link set br1 up
    for port in "${minority[@]}"; do ip link set "$port" master br1; done
    all_follow 1 2 3
    wait_for 30 "the cut" slowly peers_online $((total - $(size 4) - $(size 5) - $(size 6) - voters / 2)) || fail "the other half is online, or this one is not"
    for port in "${minority[@]}"; do ip link set "$port" master br0; done
    since=$(milliseconds)
    settled "the network is cut in half and mended"
    recovered "the partition ends" "$since"
fi

if runs upgrade; then
    for i in $(seq "$voters"); do
        on "$i" bash -c 'kill $(cat /run/gd2-node/gd2-{store,etcd}.pid)'
        all_follow "${groups[@]}"
        wait_for 90 voters slowly voting || fail "$(cli_on 1 cluster members)"
    done
    for g in "${groups[@]}"; do group_kill "$g"; group_start "$g" 0.2.1; all_follow "$g"; done
    settled "a rolling upgrade"
fi
