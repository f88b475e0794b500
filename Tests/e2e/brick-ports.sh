# Every brick gets its own port from port-range, even when the range has no spare ports. After a restart, gd2-brickd
# identifies its bricks by querying them. If the range is too small, the status reports it.
. Tests/e2e/node.sh
BRICKD_FLAGS="--set port-range=49152-49154"
node_start
bricks=()
for i in 1 2 3; do mkdir -p "/run/bricks/gv0-$i"; bricks+=("localhost:/run/bricks/gv0-$i"); done
cli volume create gv0 "${bricks[@]}" force >/dev/null || fail "create"
cli volume start gv0 >/dev/null || fail "start"
ports() { cli volume status gv0 -o json | jq -c '[.[] | select(.online) | .port] | sort'; }
all_online() { [ "$(ports)" = "[49152,49153,49154]" ]; }
wait_for 20 "three ports" all_online || fail "ports $(ports)"

# Without gd2-pmap, gd2-brickd is not notified of sign-ins, and new processes may still be starting.
node_hold gd2-pmap
node_kill gd2-brickd
wait_for 20 "recognised bricks" all_online || fail "after a restart of gd2-brickd alone: ports $(ports)"
node_release gd2-pmap

for round in 1 2 3; do
    node_kill gd2-brickd
    for pid in $(brick_pids); do kill -9 "$pid" 2>/dev/null; done
    wait_for 30 "three ports" all_online || fail "round $round: ports $(ports)"
    three_run() { [ "$(brick_pids | wc -l)" = 3 ]; }
    wait_for 10 "three processes" three_run || fail "round $round: $(brick_pids | wc -l) processes"
done

mkdir -p /run/bricks/gv1
cli volume create gv1 localhost:/run/bricks/gv1 force >/dev/null || fail "create gv1"
refused port-range cli volume start gv1
names_range() { cli volume status gv1 -o json | jq -e '.[0].message | contains("port-range \"49152-49154\"")'; }
wait_for 20 "the reason" names_range || fail "$(cli volume status gv1 2>&1)"
node_stop
say "no port is given twice"
