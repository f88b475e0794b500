# Evacuations, fences, maintenance and node replacement keep the last good copy. Self-heal is off, so bricks stay outdated.
. Tests/e2e/nodes.sh
. Tests/e2e/pools
. Tests/e2e/cases
export REST_FLAGS="--set convergence-seconds=40"
cluster_start 3

cli() { cli_on 1 "$@"; }
device() { btrfs_pool "$1" "/run/$V-$2"; must device add "h$1" "/run/$V-$2" --tags "${V//_/-}"; } # NODE NAME
start() { must volume heal "$V" disable; must volume start "$V"; }
write() { # [NODE...]: stays mounted until the heal indices on these nodes are empty
    local i
    on 1 mount -t glusterfs "h1:/$V" /run/mnt || fail "cannot mount $V"
    [ $# = 0 ] || eventually 30 on 1 connected_to_all /run/mnt
    on 1 bash -c 'for i in {1..20}; do echo $i >/run/mnt/$i || exit; done' || fail "cannot write"
    for i in "$@"; do
        eventually 30 omits "$GFID" on "$i" ls "$(bricks | sed -n "s/.*$i://p")"/.glusterfs/indices/xattrop
    done
    on 1 umount /run/mnt
}
write_without() { # NODE
    local brick; brick=$(bricks | grep "$1:")
    must volume set "$V" cluster.quorum-type none
    write 2 3
    must volume reset-brick "$V" "$brick" start
    write
    must volume reset-brick "$V" "$brick" commit
}
# Returns once the evacuation has finished, or is waiting for the given reason.
evacuate() { # REASON ARGUMENT...
    cli device evacuate "${@:2}" --yes >"$B/output" 2>&1 & local pid=$!
    is_held_or_over() { ! kill -0 $pid || prints "$1" cat "$B/output"; }
    eventually 90 is_held_or_over "$1"
}
clean_up() { cli device moves --stop --yes; cli volume stop "$V" --yes; cli volume delete "$V" --yes; }

test_maintenance_beside_empty_brick() {
    create disperse 3 redundancy 1 h{1,2,3}:"$B-a"; start; write 1 2 3
    must volume replace-brick "$V" "h1:$B-a" "h1:$B-b" force --yes
    refused "is new and has not finished healing" cli node maintenance enter h2 --check-only
}

test_evacuations_in_a_row() {
    for i in 1 2 3; do device $i old; done
    must volume create "$V" --size 600M disperse 3 --tags "${V//_/-}"
    start; write 1 2 3
    for i in 1 2; do device $i new; evacuate "is new and has not finished healing" h$i "/run/$V-old"; done
    equal "bricks with fragments" 2 "$(bricks | grep -c -- -old/)"
    prints "is new and has not finished healing" cat "$B/output"
}

test_failure_during_device_move() {
    local pid
    for i in 2 3; do device $i old; done
    create_sized replica 2 --yes; start; write 2 3
    before=$(bricks)
    btrfs_pool 1 /run/loop; must device add h1 /run/loop --provisioner loop --tags "${V//_/-}"
    # Holds the move in its mkfs step. The mount is private to h1.
    printf '#!/bin/sh\ntouch /run/reached; read -r _ </run/resume; exec /sbin/mkfs.xfs "$@"\n' | on 1 tee /run/held
    on 1 bash -c 'mkfifo /run/resume && chmod +x /run/held && mount --bind /run/held /sbin/mkfs.xfs' || fail "cannot wrap mkfs.xfs"
    cli device evacuate h2 "/run/$V-old" --yes >"$B/output" 2>&1 & pid=$!
    eventually 40 on 1 test -e /run/reached
    on 1 umount -l /sbin/mkfs.xfs
    on 3 mount -t tmpfs -o ro none "$(sed -n 's/.*3://p' <<<"$before")" || fail "cannot hide the other brick"
    at_exit 'on 3 umount "$(sed -n "s/.*3://p" <<<"$before")"'
    on 1 tee /run/resume <<<''
    is_held_or_over() { ! kill -0 $pid || prints "cannot be examined" cat "$B/output"; }
    eventually 60 is_held_or_over
    cli device moves --stop --yes
    equal bricks "$before" "$(bricks)"
}

test_fenced_only_copy() {
    for i in 2 3; do device $i old; done
    create_sized replica 2 --yes
    start; write_without 2; device 1 new
    off 3; settle 1 2
    at_exit 'boots 3; settle'
    evacuate "cannot be examined" h3 "/run/$V-old" --fence h3
    prints 3: bricks
    prints "cannot be examined" cat "$B/output"
}

# h3 stays off, so this case is the last.
test_replaced_only_copy() {
    create replica 2 h{2,3}:"$B-a"
    start; write_without 2
    off 3; settle 1 2
    is_offline() { cli peer list -o json | jq -e 'any(.[]; .name == "h3" and .online == false)'; }
    eventually 60 is_offline
    refused "cannot be examined" cli peer replace h3 h1 --yes --create-brick-dir --allow-root-dir
}

run_cases
