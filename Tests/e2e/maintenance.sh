# One of three nodes enters and exits maintenance while a client writes to a replicated volume. A second node cannot
# enter maintenance until the first is back and has healed.
. Tests/e2e/nodes.sh
export REST_FLAGS="--set convergence-seconds=40"
cluster_start 3

B=/run/bricks
runs() { on "$1" bash -c "pgrep -f -- '[-]-brick-name $B/a '"; }
cli_on 1 volume create gv0 replica 3 h1:$B/a h2:$B/a h3:$B/a force --create-brick-dir || fail create
cli_on 1 volume start gv0 || fail start
# `volume start` does not wait for a slow node.
all_run() { cli_on 1 volume status gv0 -o json | jq -e 'map(.online) == [true, true, true]'; }
wait_for 60 bricks all_run || fail "$(cli_on 1 volume status gv0)"
say "bricks are shown as they were typed"
for command in "info gv0" "status gv0" "status gv0 mem" "heal gv0 info" "top gv0 open"; do
    cli_on 2 volume $command | grep -F "h3:$B/a" || fail "volume $command: $(cli_on 2 volume $command)"
done
address=$(cli_on 2 volume info gv0 -o json | jq -r '.[0].subvols[0].bricks[2].host')
[[ $address =~ ^[0-9.]+$ ]] || fail "the host in JSON is $address, not an address"
cli_on 1 volume create typed "$address:$B/typed" force --create-brick-dir || fail "create by address"
cli_on 1 volume info typed | grep -F "$address:$B/typed" || fail "$(cli_on 1 volume info typed)"
cli_on 1 volume delete typed --yes || fail delete
on 1 bash -c 'mkdir -p /run/mnt; mount -t glusterfs h1:/gv0 /run/mnt && echo one >/run/mnt/f' || fail mount

say "maintenance"
cli_on 1 node maintenance enter h3 --check-only | grep -qx "h3 can be stopped; 1 brick would go offline" || fail "check"
cli_on 1 node maintenance enter h3 --dry-run | grep -q "brick h3:$B/a of volume gv0 would be stopped" || fail "dry run"
runs 3 >/dev/null || fail "the check stopped it"
cli_on 1 node maintenance enter h3 || fail enter
runs 3 && fail "the brick runs on"
exits 6 "already in maintenance" cli_on 1 node maintenance enter H3
exits 6 "would have 1 brick online, but writes require 2" cli_on 1 node maintenance enter h2
on 1 bash -c 'echo two >>/run/mnt/f' || fail "clients cannot write"
cli_on 1 volume status gv0 | grep -q "h3 is in maintenance" || { cli_on 1 volume status gv0; fail "status does not tell"; }
off 3
boots 3
settle
cli_on 3 volume start gv0 force || fail "start force"
runs 3 && fail "a reboot and start force started it"
cli_on 1 node maintenance exit h3 || fail exit
runs 3 >/dev/null || fail "the brick does not run"
same() { [ "$(on 3 cat $B/a/f)" = "one
two" ] && cli_on 1 node maintenance enter h2 --check-only; }
wait_for 60 heal same || { cli_on 1 volume heal gv0 info summary; same; fail "nothing is healed"; }
