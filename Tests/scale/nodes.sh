# A cluster of PEERS (1000) nodes handles RATE (20) changes per second through restarts, voter loss, a partition and an upgrade.
# VOTERS (3) voters and one node without an etcd member are real, and the rest are simulated. After each event, every node must
# be online and have the newest change. Steady state is measured for STEADY (30) seconds.
# CASES selects some of the cases below, and the recoveries are repeated RUNS (5) times. READS (0) adds that many reads to each
# reconnection of a simulated node. The overload lasts FLOOD (60) seconds.
. Tests/e2e/nodes.sh
all_cases="steady restart leader partition power overload frozen doctor upgrade"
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
for v in v{0..3} f{0..19}; do prints "" cli_on 1 volume create $v h$own:/run/bricks/$v force >/dev/null; done
on 1 bash -c 'cat /var/lib/gd2/store/pki/$(jq -r .cluster /var/lib/gd2/store/identity.json)/node-ca.pem' >"$folder/ca.pem"
alive=/gluster/$(on 1 jq -r .cluster /var/lib/gd2/store/identity.json)/alive/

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
    # In this script's session, all simulated nodes together would get a ninth of one voter's CPU share (see `keep`).
    setsid sh -c '[ ! -e /proc/self/autogroup ] || echo -5 >/proc/self/autogroup; exec "$@"' - \
        ip netns exec "g$1" "$BIN/gd2-scale-nodes" --directory "$folder/$1" --network "10.10$1" --count "$(size "$1")" --peers "$total" \
        --authority "$folder/ca.pem" --reads "${READS:-0}" ${2:+--build "$2"} $(seq -f '--voter 10.9.0.%g' "$voters") >>"$folder/$1.out" 2>&1 &
    pids[$1]=$!
}
group_kill() { kill -9 "${pids[$1]}"; wait "${pids[$1]}" 2>/dev/null; }

peers_online() { [ "$(on $own curl -sf --unix-socket /run/gd2/rest.sock http://x/v1/peers | jq 'map(select(.online)) | length')" = "$1" ]; }
slowly() { "$@" || { sleep 2; return 1; }; }
has_change() { # GROUP MS: true if the group has received a change made after that time
    tail -n 50 "$folder/$1.out" | awk -v since="$2" '$1 == "arrived" && $2 >= since { found = 1 } END { exit !found }'
}
follows() { wait_for 60 "a change" has_change "$@" || fail "group $1 gets no changes: $(tail -n 5 "$folder/$1.out" "$folder/changes.out")"; }
all_follow() { # GROUP...
    local since g; since=$(milliseconds)
    for g; do follows "$g" "$since"; done
}
report() { # TITLE PROCESSES
    echo "$1: $(python3 -B Tests/scale/nodes.py report "$folder" "$began" "$(milliseconds)" "$2")"
}
recovered() { # TITLE: measures from $since, with the nodes' own timestamps
    local g seconds
    for g in "${groups[@]}"; do follows "$g" "$since"; done
    seconds=$(python3 -B Tests/scale/nodes.py recovered "$since" "$folder"/[1-6].out) || fail "$1: a group has no later change"
    echo "$1; all nodes get changes again after $seconds s"
    echo "$1:$seconds" >>"$folder/recoveries"
    counters | python3 -B Tests/scale/nodes.py work "$folder/counters" "$total"
}
counters() {
    local i
    for i in $(seq "$voters"); do on "$i" python3 -B Tests/scale/nodes.py counters; done
    python3 -B Tests/scale/nodes.py simulated "${pids[@]}"
}
start_clock() { counters >"$folder/counters"; since=$(milliseconds); }
# A node that was marked as dead, even briefly, has a key with a new create revision.
check_ins() {
    on $own etcdctl --endpoints unix:///run/gd2/store.sock --command-timeout 30s get --prefix "$alive" -w json |
        jq -r '.kvs[] | "\(.key | @base64d) \(.create_revision)"'
}
note_check_ins() {
    check_ins >"$folder/check-ins"
    equal "live nodes" "$total" "$(wc -l <"$folder/check-ins")"
}
stayed_online() { # COUNT
    local kept; kept=$(check_ins | grep -cxFf "$folder/check-ins")
    [ "$kept" -ge "$1" ] || fail "$(($1 - kept)) healthy nodes were marked as dead"
}
settled() { # TITLE
    local from; from=$(milliseconds)
    all_follow "${groups[@]}"
    wait_for 60 "all nodes" slowly peers_online "$total" || fail "$1: not all nodes are online"
    wait_for 90 voters slowly voting || fail "$(cli_on 1 cluster members)"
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

. Tests/scale/node-cases
began=$(milliseconds)
! runs restart || case_restart
for _ in $(seq "${RUNS:-5}"); do
    for name in leader partition power overload; do ! runs $name || "case_$name"; done
done
for name in frozen doctor upgrade; do ! runs $name || "case_$name"; done
[ ! -e "$folder/recoveries" ] || python3 -B Tests/scale/nodes.py worst "$folder/recoveries"
