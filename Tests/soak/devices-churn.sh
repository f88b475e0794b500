# Ten clients create and delete VOLUMES (500) volumes by size, while gd2-rest and gd2-brickd are killed at random.
# Afterwards no brick, mount or limit is left.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
RANDOM=${SEED:=$RANDOM}
say "seed $SEED"
cluster_start 3
for i in 1 2 3; do
    btrfs_pool $i /run/a
    must device add h$i /run/a
    must device add h$i /run/bricks
done
client() { # NUMBER
    local n kinds=(btrfs loop) layouts=("replica 3" "disperse 3" "")
    RANDOM=$((SEED + $1))
    for n in $(seq $((${VOLUMES:-500} / 10))); do
        cli_on $((RANDOM % 3 + 1)) volume create "v$1-$n" --size 600M ${layouts[RANDOM % 3]} --provisioner ${kinds[RANDOM % 2]}
        cli_on $((RANDOM % 3 + 1)) volume delete "v$1-$n" --yes
    done >>"$E2E_DISK/said" 2>&1
}
clients=()
for c in $(seq 10); do client $c & clients+=($!); done
programs=(gd2-rest gd2-brickd) kills=0
while kill -0 "${clients[@]}" 2>/dev/null; do
    sleep $((RANDOM % 8 + 3))
    on $((RANDOM % 3 + 1)) node_kill ${programs[RANDOM % 2]}
    kills=$((kills + 1))
done
wait "${clients[@]}"
made=$(grep -c "created; start" "$E2E_DISK/said")
say "$made volumes were created, with $kills kills"
sed -E 's/v[0-9]+-[0-9]+|[0-9a-f-]{36}/X/g' "$E2E_DISK/said" | awk '{ print substr($0, 1, 120) }' | sort | uniq -c | sort -rn | head
[ "$made" -ge $((${VOLUMES:-500} / 4)) ] || fail "too few were created"
clean() {
    for volume in $(cli_on 1 volume list -o name); do cli_on 1 volume delete "$volume" --yes; done
    cli_on 1 trash empty --yes
    no_output cli_on 1 volume list -o name && [ -z "$(for i in 1 2 3; do leftovers $i; done)" ]
}
wait_for 120 "nothing left" clean || fail "left: $(cli_on 1 volume list; for i in 1 2 3; do leftovers $i; done)"
