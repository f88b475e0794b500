# Bricks and block images that are newer than a restored store keep their files.
. Tests/e2e/node.sh
. Tests/e2e/cases
export REST_FLAGS="--set convergence-seconds=40"
node_start

save() { snapshot=$(cli cluster snapshot save -o json | jq -er .name) || fail "cannot save the store"; }
restore() {
    umount "$M"
    # Exit status 7 means that the outcome is unknown.
    cli cluster snapshot restore "$snapshot" --yes || [ $? = 7 ] || fail "cannot restore the store"
    eventually 60 takes_changes; settle
    must volume set all cluster.daemon-log-level INFO
}
attach() {
    eventually 20 exits 1 "STORE_BEHIND volume $V" cli doctor
    must volume attach "$V"
    must volume start "$V" force
    remount
}

test_saved_during_creation() {
    device ext4 pool
    # Holds the job in its mkfs step. The mount is private to this script.
    cp /sbin/mkfs.xfs "$B/mkfs.xfs"
    printf '#!/bin/sh\ntouch %s/reached; read -r _ <%s/resume; exec %s/mkfs.xfs "$@"\n' "$B" "$B" "$B" >"$B/held"
    mkfifo "$B/resume" && chmod +x "$B/held" && mount --bind "$B/held" /sbin/mkfs.xfs || fail "cannot wrap mkfs.xfs"
    create_sized & local creation=$!
    eventually 20 test -e "$B/reached"
    umount -l /sbin/mkfs.xfs
    save
    echo >"$B/resume"
    wait $creation || exit 1
    start; write d; restore
    is_undone() { cli job list -o json | jq -e "any(.[]; .object == \"volume/$V\" and .state == \"failed\")"; }
    eventually 60 is_undone
    equal "brick images" 1 "$(find "$B/pool" -maxdepth 1 -name '*.img' | wc -l)"
    eventually 20 exits 1 "STORE_BEHIND volume $V" cli doctor
    exits 6 "volume attach $V" cli apply -f - --yes <<<"volumes: {$V: {size: 300M}}"
    attach; intact "$M/d"
}

test_closed_later() {
    create "$H/brick"; start; write d; save
    must volume set "$V" auth.allow none; settle
    exits 3 "access to it was restricted" cli cluster snapshot restore "$snapshot" --dry-run
    restore; attach; intact "$M/d"
    prints none cli volume get "$V" auth.allow
}

test_reused_name() {
    delete() { must volume stop "$V" --yes; must volume delete "$V" --yes; }
    create "$H/old"; start; save
    umount "$M"; delete
    create "$H/new"; start; write d; restore
    eventually 20 prints "a newer volume has the same name" cli volume status "$V"
    delete
    attach; intact "$M/d"
}

# Follows docs/operators/recovery.md.
test_own_brick_of_deleted_volume() {
    device ext4 pool; create_sized; start
    must volume add-brick "$V" "$H/own" force; remount; write d; umount "$M"
    [ -n "$(ls "$B/own/d")" ] || fail "the added brick has no files"
    must volume stop "$V" --yes; must volume delete "$V" --yes
    exits 2 "trash restore $V" cli apply -f - <<<"volumes: {$V: {size: 300M}}"
    must trash restore "$V"
    refused recovery.md cli volume start "$V"
    setfattr -n trusted.glusterfs.volume-id -v "0x$(cli volume info "$V" | sed -n 's/^Volume ID: //p' | tr -d -)" "$B/own"
    must volume start "$V" force; remount; intact "$M/d"
}

# Leaves $V-1 in the store, and $V-2 only on the hosting volume, which is mounted.
unlisted_image() {
    must block create "$V-1" --size 10M --type raw "$@"
    save
    must block create "$V-2" --size 10M --type raw "$@"
    hosting=$(cli volume list -o name | grep -m 1 "^block_hosting\|^$V")
    V=$hosting remount
    printf precious | dd of="$M/$V-2" conv=notrunc,nocreat,fsync status=none || fail "cannot write"
    restore
}
image_is_intact() { V=$hosting remount; equal image precious "$(head -c 8 "$M/$V-2" | tr '\0' 0)"; }

test_image_created_again() {
    create "$H/a"; start
    unlisted_image --hosting-volume "$V"
    cli doctor >"$B/findings"
    must block create "$V-2" --size 10M --type raw --hosting-volume "$V"
    image_is_intact
    prints IMAGE_UNLISTED cat "$B/findings"
}

test_image_from_volume_snapshot() {
    disk btrfs 1G "$B"; create "$H/a"; start
    hosting=$V
    must block create "$V-2" --size 10M --type raw --hosting-volume "$V"
    printf precious | dd of="$M/$V-2" conv=notrunc,nocreat,fsync status=none && umount "$M" || fail "cannot write"
    must snapshot create "$V" "$V"
    must block delete "$V-2" --yes
    must volume stop "$V" --yes
    must snapshot restore "$V" --yes
    start
    must block create "$V-2" --size 10M --type raw --hosting-volume "$V"
    image_is_intact
}

test_last_listed_image_deleted() {
    disk btrfs 8G "$B/pool"
    must device add "$(cli peer list -o name)" "$B/pool"
    unlisted_image --replica 1
    must block delete "$V-1" --yes
    prints "$hosting" cli volume list
    image_is_intact
}

# The volume may be stopped, but it must not serve only some of its files.
hides_nothing() {
    is_stopped_or_intact() { ! pgrep -f -- "--brick-name $B/a " || { remount; intact "$M/d"; }; }
    eventually 10 is_stopped_or_intact
    attach; intact "$M/d"
}

test_added_brick() {
    create "$H/a"; start; save
    must volume add-brick "$V" "$H/b" force --create-brick-dir
    remount; write d; restore
    hides_nothing
}

test_moved_brick() {
    create "$H/a"; start; save; umount "$M"
    must volume stop "$V" --yes
    cp -a "$B/a" "$B/b"
    must volume move-brick "$V" "$H/a" "$H/b" --allow-root-dir --yes
    start; write d; restore
    hides_nothing
}

test_evacuated_device() {
    local node; node=$(cli peer list -o name)
    device btrfs old; create_sized; start; write d; device btrfs new; save
    must device evacuate "$node" "$B/old" --yes
    restore
    refused "volume attach $V" cli device remove "$node" "$B/new" --yes
    attach; intact "$M/d"
}

# The later rebalance replaces the node's result of the removal, and puts files on the brick again.
test_cancelled_removal() {
    create "$H/a" "$H/b"; start; write d
    must volume remove-brick "$V" "$H/b" start; save
    eventually 60 has_state remove-brick completed
    must volume remove-brick "$V" "$H/b" stop
    must volume rebalance "$V" start force
    eventually 60 has_state rebalance completed
    local files; files=$(ls "$B/b/d")
    [ -n "$files" ] || fail "the rebalance moved no files"
    exits 3 "would not resume" cli cluster snapshot restore "$snapshot" --dry-run
    restore
    eventually 20 has_state remove-brick stopped
    refused "migration was stopped" cli volume remove-brick "$V" "$H/b" commit --yes
    equal "files on the leaving brick" "$files" "$(ls "$B/b/d")"
    drain "$H/b"
    must volume remove-brick "$V" "$H/b" commit --yes
    remount; intact "$M/d"
}

run_cases
