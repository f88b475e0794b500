# Measures how quickly roles are reassigned when a node loses power. Seven real nodes, three of them voters, fail in a random
# order (SEED), ROUNDS (2) times each. After each failure, the remaining nodes must agree on the owner of every role, and no
# node may have more than its share plus one.
. Tests/e2e/nodes.sh
count=7 seed=${SEED:-$RANDOM}
for i in $(seq $count); do mkdir -p "$E2E_DISK/h$i"; echo 'voters-max = 3' >"$E2E_DISK/h$i/settings"; done
nodes_start $count
nodes_join 2 3
for i in $(seq 4 $count); do line=$(cli_on "$i" peer pair) && must ${line#glustercli } >/dev/null || fail "h$i does not join"; done

# Each volume has seven sets, and each node is in three of them.
for volume in gv0 gv1; do
    bricks=$(for n in $(seq 0 $((3 * count - 1))); do echo "h$((n % count + 1)):/run/bricks/$volume-$n"; done)
    must volume create $volume replica 3 $bricks force >/dev/null
    must volume start $volume >/dev/null
done

roles() { on "$1" curl -sf -m 2 --unix-socket /run/gd2/rest.sock http://x/v1/cluster/roles | jq -c '[.roles[].node]'; }
# Prints the role owners that NODE reports, if they are balanced over all nodes except LOST.
spread() { # NODE LOST
    roles "$1" | jq -ce --arg lost "h$2" --argjson up $((count - ($2 > 0))) 'select(length == 14 and all(. != null and . != $lost)
        and (group_by(.) | length == $up and all(length <= (14 / $up | floor) + 1)))'
}
agree() { # LOST, or 0
    local i first='' owners
    for i in $(seq $count); do
        [ "$i" != "$1" ] || continue
        owners=$(spread "$i" "$1") && [ "$owners" = "${first:=$owners}" ] || return 1
    done
}

echo "SEED=$seed"
RANDOM=$seed
order=$(for _ in $(seq "${ROUNDS:-2}"); do seq $count; done)
for lost in $(awk -v seed="$seed" 'BEGIN { srand(seed) } { print rand(), $1 }' <<<"$order" | sort -n | awk '{ print $2 }'); do
    wait_for 60 "all nodes" agree 0 || fail "$(cli_on 1 cluster roles)"
    settle 1 2 3
    kind=$(cli_on 1 cluster members -o json | jq -r --arg name "h$lost" '[.members[] | select(.name == $name).role][0] // "no voter"')
    # Fail at a random point between two check-ins.
    sleep "$((RANDOM % 4)).$((RANDOM % 10))"
    began=$(milliseconds)
    off "$lost"
    wait_for 40 "new owners" agree "$lost" || fail "without h$lost: $(cli_on $((lost % count + 1)) cluster roles)"
    echo "h$lost ($kind) is lost; all name the new owners after $(($(milliseconds) - began)) ms"
    boots "$lost"
done
