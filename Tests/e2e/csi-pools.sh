# While a set of a pool has no quorum or is offline, gd2-csi reports its claims as unavailable and deletes nothing.
# A deleted claim can be restored from the pool's trash.
. Tests/e2e/node.sh
. Tests/e2e/csi-calls
node_start
cli volume create k8s-pool replica 3 localhost:/run/bricks/b{1..6} --create-brick-dir force && cli volume start k8s-pool || fail "no pool"
csi_start --set servers=localhost 2>/dev/null
POOL='"pool": "k8s-pool"'
trash() { "$BIN/gd2-csi" trash "$@" --set state-directory=/run/csi --set servers=localhost; }
volume() { echo "{\"volume_id\": \"$1\"}"; }
is_unavailable() { [[ $(csi ControllerGetVolume "$(volume "$handle")" 2>&1) = UNAVAILABLE:* ]]; }
kill_brick() {
    local pid
    for pid in $(brick_pids); do ! grep -qzx "/run/bricks/$1" "/proc/$pid/cmdline" || { kill -9 "$pid"; return; }; done
    fail "brick $1 is not running"
}
handle=$(create a 10 "$POOL") || fail create
publish "$handle" a; touch /run/pods/a/{1..8}; unpublish "$handle" a

say "the specification's error codes"
csi_fails ALREADY_EXISTS CreateVolume "$(claim a 300 '')"
csi_fails INVALID_ARGUMENT CreateVolume "$(claim b 10 "$POOL" "\"volume\": $(volume k8s-pool)")"
csi_fails NOT_FOUND ControllerExpandVolume '{"volume_id": "none", "capacity_range": {"required_bytes": 1}}'

say "a set loses its quorum, and then its last brick"
node_hold gd2-brickd
kill_brick b1
csi ControllerGetVolume "$(volume "$handle")" >/dev/null || fail "one brick makes the pool unavailable"
for brick in b2 b3; do
    kill_brick $brick
    wait_for 20 unavailable is_unavailable || fail "the claim is not unavailable"
    csi_fails UNAVAILABLE CreateVolume "$(claim a 10 "$POOL")"
    csi_fails UNAVAILABLE CreateVolume "$(claim a 300 '')"
    csi_fails UNAVAILABLE DeleteVolume "$(volume "$handle")"
done
node_release gd2-brickd
wait_for 60 bricks connected_to_all /run/csi/controller/k8s-pool-*/ && wait_for 30 pool csi ListVolumes || fail "the pool does not return"

say "the trash"
delete "$handle"
csi_fails NOT_FOUND ControllerGetVolume "$(volume "$handle")"
trash list | grep -F "$handle" && output=$(trash restore "$handle") || fail "cannot restore"
handle=${output##* }
publish "$handle" a
[ "$(cd /run/pods/a && echo *)" = "1 2 3 4 5 6 7 8" ] || fail "restored: $(ls /run/pods/a)"
unpublish "$handle" a; delete "$handle"
trash empty k8s-pool || fail "cannot empty the trash"
left=$(find /run/bricks/b?/{claims,trash} -mindepth 1; grep /run/csi/trash /proc/mounts)
[ -z "$left" ] || fail "left: $left"

say "a pool is created again while a pod still mounts the old one"
old=$(create old 10 "$POOL") || fail create
publish "$old" old
cli volume stop k8s-pool --yes && cli volume delete k8s-pool --yes || fail "cannot delete the pool"
cli volume create k8s-pool replica 2 localhost:/run/bricks/n{1,2} --create-brick-dir force --yes && cli volume start k8s-pool || fail "no pool"
wait_for 30 pool create full 10 "$POOL" && full=$(create full 10 "$POOL") && empty=$(create empty 10 "$POOL") || fail create
publish "$full" full; touch /run/pods/full/file
unpublish "$old" old; unpublish "$full" full

say "one of two replicas serves only a claim with files"
node_hold gd2-brickd
kill_brick n2
publish "$full" full
csi_fails UNAVAILABLE NodePublishVolume "$(publication "$empty" empty)"
unpublish "$full" full
node_release gd2-brickd
