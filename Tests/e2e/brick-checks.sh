# Bricks that are unreadable, corrupted, reused or created by gd2 lose no files when a volume changes.
. Tests/e2e/node.sh
. Tests/e2e/cases
export REST_FLAGS="--set convergence-seconds=40"
node_start

test_shut_down_disk() {
    device ext4 pool; create_sized; start; write old
    local first; first=$(bricks)
    must volume add-brick "$V" replica 2 "$H/b" force --create-brick-dir --yes
    must wait volume "$V" --for healed --timeout $((90 * PATIENCE))
    must volume heal "$V" disable
    must volume reset-brick "$V" "$H/b" start
    write d; umount "$M"
    must volume reset-brick "$V" "$H/b" commit --allow-root-dir
    xfs_io -x -c 'shutdown -f' "${first#*:}" || fail "cannot shut down the file system"
    refused "cannot be examined" cli volume remove-brick "$V" replica 1 "$first" commit --yes
    prints "Number of entries: -" gluster volume heal "$V" info
}

test_corrupted_copy() {
    create replica 3 arbiter 1 "$H"/{a,b,c}; start
    must volume bitrot "$V" enable
    must volume bitrot "$V" signing-time 2
    must volume bitrot "$V" scrub-throttle aggressive
    eventually 60 cli volume bitrot "$V" scrub ondemand
    echo precious >"$M/file"
    eventually 200 getfattr -n trusted.bit-rot.signature "$B/b/file"
    # A restarted signer signs the damaged file again, so each attempt writes new damage.
    is_detected() {
        echo $RANDOM | dd of="$B/b/file" conv=notrunc status=none
        eventually 60 cli volume bitrot "$V" scrub ondemand
        eventually 3 prints "$B/b/file" cli volume bitrot "$V" scrub status -o name
    }
    eventually 150 is_detected
    refused "1 corrupted file" cli volume remove-brick "$V" replica 1 "$H"/{a,c} commit --yes
    refused "1 corrupted file" cli volume replace-brick "$V" "$H/a" "$H/d" force --yes
    refused "1 corrupted file" cli volume reset-brick "$V" "$H/a" start
}

test_fragments_of_deleted_volume() {
    create disperse 3 redundancy 1 "$H"/{a,b,c}; start; write d; umount "$M"
    must volume stop "$V" --yes
    must volume delete "$V" --yes
    refused "earlier volume" cli volume create "$V" "$H"/{c,a,b} --allow-root-dir
}

test_more_copies_before_start() {
    create "$H/a"
    must volume add-brick "$V" replica 2 "$H/b" force --create-brick-dir --yes
    start; write d
    eventually 10 intact "$B/b/d"
}

test_fewer_copies_before_start() {
    create replica 3 "$H"/{a,b,c}
    must volume remove-brick "$V" replica 2 "$H/c" force --yes
    equal bricks 2 "$(bricks | wc -l)"
}

test_question_without_rest() {
    device btrfs pool; create_sized
    node_hold gd2-rest
    answer_no "$BIN/glustercli" volume delete "$V" >"$B/output"
    node_release gd2-rest; settle
    omits "will be kept" cat "$B/output"
    exits 2 trash answer_no "$BIN/glustercli" volume delete "$V"
}

test_help_of_removal() {
    help() { cli volume remove-brick --help | tr -s '\n ' ' '; }
    omits "directories of removed bricks are kept" help
    prints trash help
}

test_deleted_clone() {
    device btrfs pool; create_sized; start; write d
    must snapshot create "$V" "$V"
    V=clone
    must snapshot clone clone deleted_clone
    local brick; brick=$(bricks)
    must volume delete clone --yes
    intact "${brick#*:}/d"
    must trash restore clone
    start; intact "$M/d"
}

keeps_root() { # COMMAND...: a command that adds a second set to the volume
    mkdir "$M"/{1..10} && touch "$M"/{1..10}/file && chown 0:1234 "$M" && chmod 2775 "$M" || fail "cannot write"
    must "$@"
    remount
    equal "files and root" "10 0:1234 2775" "$(find "$M" -type f | wc -l) $(stat -c '%u:%g %a' "$M")"
}

test_root_after_grow() {
    device btrfs pool; create_sized; start
    keeps_root volume grow "$V" 300M --distribute 2
}

test_root_after_evacuation() {
    device btrfs old; create_sized; start; device btrfs new
    keeps_root device evacuate "$(cli peer list -o name)" "$B/old" --yes
}

test_evacuation_of_shards() {
    device btrfs old; create_sized; must volume set "$V" features.shard on; start; device btrfs new
    local evacuate=(device evacuate "$(cli peer list -o name)" "$B/old")
    exits 3 "$V is sharded" cli "${evacuate[@]}" --dry-run
    answer_no "$BIN/glustercli" "${evacuate[@]}" >"$B/prompt"
    prints "$V is sharded" cat "$B/prompt"
}

test_root_of_offline_brick() {
    create replica 3 "$H"/{a,b,c}; start
    chmod 777 "$M"
    mount -t tmpfs -o ro none "$B/a" && kill -9 "$(pgrep -f -- "--brick-name $B/a ")" || fail "cannot hide the brick"
    cli volume add-brick "$V" "$H"/{d,e,f} force --create-brick-dir
    equal bricks 6 "$(bricks | wc -l)"
    umount "$B/a"
    must volume start "$V" force
    eventually 40 getfattr -n trusted.glusterfs.dht "$B/a"
    remount
    equal "mode of the root" 777 "$(stat -c %a "$M")"
}

# No heal index has an entry, before or after the first brick is wiped.
test_second_reset_of_healed_set() {
    create disperse 3 redundancy 1 "$H"/{a,b,c}
    must volume heal "$V" disable
    start; write d
    eventually 30 omits "$GFID" ls "$B"/{a,b,c}/.glusterfs/indices/xattrop
    umount "$M"
    must volume reset-brick "$V" "$H/a" start
    rm -r "$B/a"
    must volume reset-brick "$V" "$H/a" commit --create-brick-dir --allow-root-dir
    refused "is new and has not finished healing" cli volume reset-brick "$V" "$H/b" start
}

# Simulates a client that created .shard on the new brick before the heal did.
test_shards_without_index_entry() {
    create replica 2 "$H"/{a,b}; must volume set "$V" features.shard on features.shard-block-size 4MB; start
    head -c 5M /dev/urandom >"$B/file" && cp "$B/file" "$M" && umount "$M" || fail "cannot write"
    must wait volume "$V" --for healed
    must volume heal "$V" disable
    find "$B/b" -samefile "$(echo "$B"/b/.shard/*.1)" -delete
    setfattr -n "trusted.afr.$V-client-1" -v 0x000000010000000000000001 "$B/a/.shard" || fail setfattr
    refused "has missed changes" cli volume replace-brick "$V" "$H/a" "$H/new" force --yes
    must volume heal "$V" enable
    eventually 60 after_task heal cli volume replace-brick "$V" "$H/a" "$H/new" force --yes
    remount; cmp "$B/file" "$M/file" || fail "the file has lost a shard"
}

test_sharding_off() {
    create "$H/a"
    must volume set "$V" features.shard on features.shard-block-size 4MB
    start
    head -c 10M /dev/zero >"$M/file"
    gluster volume set "$V" features.shard off
    gluster volume reset "$V"
    settle; remount
    equal "file size" $((10 << 20)) "$(wc -c <"$M/file")"
}

test_advice_after_disk_change() {
    disk ext4 100M "$B/disk"
    create replica 3 "$H"/{a,b,disk/c}; start; write d
    local pid advice; pid=$(pgrep -f -- "--brick-name $B/disk/c ")
    kill -STOP "$pid"
    disk ext4 100M "$B/new"; mount --bind "$B/new" "$B/disk"
    kill -9 "$pid"
    eventually 30 exits 1 "reset-brick $V" cli doctor
    advice=$(cli doctor -o json | grep -om 1 "volume reset-brick $V [^ ]* commit\( --[a-z-]*\)*") || fail "$(cli doctor)"
    must $advice
    eventually 30 no_finding "BRICK_OFFLINE $V"
    eventually 60 intact "$B/disk/c/d"
}

run_cases
