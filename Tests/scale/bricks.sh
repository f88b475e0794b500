# All BRICKS (1200) bricks of one node start after a reboot, with and without multiplexing. Bricks that a client is waiting for
# start early.
. Tests/e2e/node.sh
count=$((${BRICKS:-1200} / 4))
ulimit -n 100000 2>/dev/null
# Each brick creates 256 directories, and removing them one by one would take minutes.
truncate -s 20G "$E2E_DISK/disk" && mkfs.xfs -q "$E2E_DISK/disk" && mount -o loop "$E2E_DISK/disk" /run/bricks || fail "no disk"
node_start
post() { local out; out=$(curl -s --fail-with-body --unix-socket /run/gd2/rest.sock "http://x/v1/volumes$1" -d "$2") || fail "$*: $out"; }
multiplex() { post /../cluster/options '{"options": {"cluster.brick-multiplex": "'"$1"'"}}'; }
multiplex on
for i in $(seq "$count"); do
    post "" "$(jq -n --arg v "v$i" '{name: $v, force: true, subvols: [range(4) | {type: "distribute", bricks: [{peerid: "localhost", path: "/run/bricks/\($v)-\(.)"}]}]}')"
    post "/v$i/start" {}
done
all_online() { [ "$(cli volume status all -o json | grep -c '"online" *: *true')" = $((count * 4)) ] || { sleep 3; return 1; }; }
running() { pgrep -x -r D,R,S glusterfsd; } # Zombies are not reaped in this namespace.
none_runs() { ! running; }
reboot() { # TITLE
    node_hold gd2-brickd
    kill -9 $(running)
    wait_for 60 "the bricks' end" none_runs || fail "bricks do not end"
    node_hold gd2-pmap
    rm /run/glusterd.socket # gd2-pmap detects a boot from this socket's age, and then makes clients wait.
    node_release gd2-pmap
    wait_for 60 pmap listens /run/glusterd.socket || fail "gd2-pmap does not start"
    local began; began=$(milliseconds)
    node_release gd2-brickd
    mkdir -p /run/mnt
    mount -t glusterfs "localhost:/v$((count / 2))" /run/mnt && touch /run/mnt/f && umount /run/mnt || fail "no mount while bricks start"
    local mounted=$(($(milliseconds) - began))
    wait_for 300 "the bricks" all_online || fail "not all bricks are back"
    local back=$(($(milliseconds) - began)); began=$(milliseconds)
    cli volume status all >/dev/null
    echo "$1: a client writes after $mounted ms, all $((count * 4)) are online after $back ms in $(running | wc -l) processes; volume status takes $(($(milliseconds) - began)) ms"
}
reboot "multiplexed"
node_hold gd2-brickd
multiplex off
reboot "alone"
