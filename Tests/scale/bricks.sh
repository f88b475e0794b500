# BRICKS (1200) bricks of one node start after a reboot, alone and multiplexed: none is lost, and the one that a client waits for is early.
. Tests/e2e/node.sh
count=$((${BRICKS:-1200} / 4))
ulimit -n 100000 2>/dev/null
node_start
post() { curl -sSf -o /dev/null --unix-socket /run/gd2/rest.sock "http://x/v1/volumes$1" -d "$2" || fail "$*"; }
for i in $(seq "$count"); do
    post "" "$(jq -n --arg v "v$i" '{name: $v, force: true, subvols: [range(4) | {type: "distribute", bricks: [{peerid: "localhost", path: "/run/bricks/\($v)-\(.)"}]}]}')"
    post "/v$i/start" {}
done
online() { [ "$(cli volume status all -o json | grep -c '"online" *: *true')" = $((count * 4)) ] || { sleep 1; return 1; }; }
reboot() { # TITLE
    node_hold gd2-brickd
    kill -9 $(pgrep -x glusterfsd)
    wait_for 60 "the bricks' end" bash -c '! pgrep -x glusterfsd' || fail "bricks do not end"
    node_kill gd2-pmap
    wait_for 60 pmap listens /run/glusterd.socket
    local began; began=$(milliseconds)
    node_release gd2-brickd
    mkdir -p /run/mnt
    mount -t glusterfs "localhost:/v$((count / 2))" /run/mnt && touch /run/mnt/f && umount /run/mnt || fail "no mount while bricks start"
    local mounted=$(($(milliseconds) - began))
    wait_for 300 "the bricks" online || fail "not all bricks are back"
    local back=$(($(milliseconds) - began)); began=$(milliseconds)
    cli volume status all >/dev/null
    echo "$1: a client writes after $mounted ms, all $((count * 4)) are online after $back ms in $(pgrep -cx glusterfsd) processes; volume status takes $(($(milliseconds) - began)) ms"
}
reboot "alone"
node_hold gd2-brickd
cli volume set all cluster.brick-multiplex on >/dev/null || fail multiplex
reboot "multiplexed"
