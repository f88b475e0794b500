# Quota limits match the bricks after a reset, a restore, a deleted directory and a stopped brick.
. Tests/e2e/node.sh
. Tests/e2e/cases
export REST_FLAGS="--set convergence-seconds=40"
node_start

quota() { must volume quota "$V" "$@"; }
with_quota() {
    create "$@"; start; quota enable
    is_counted() { quota status -o json | jq -e .complete; }
    eventually 60 is_counted
}
limit() { mkdir "$M/$1"; quota limit-usage "/$1" 2MB; }
size() { df --output=size -BM "$M/$1" | tail -n 1 | xargs; }
is_limited() { equal "size of $1" 2M "$(size "$1")"; }

test_reset_keeps_df() {
    with_quota "$H/a"; limit d
    eventually 20 is_limited d
    for option in "" force features.quota-deem-statfs; do
        gluster volume reset "$V" $option
        settle; remount; is_limited d
    done
}

# One quotad serves both. On GlusterFS 11, it would overrun its inodes for any volume but the first.
# The other volume also has the name of quotad's own xlator.
test_two_volumes() {
    local quotad
    (V=quotad M=$M/../another; mkdir "$M"; with_quota "$H/other"; umount "$M") || fail "no first volume"
    with_quota replica 3 "$H"/{a,b,c}
    quota soft-timeout 0; quota hard-timeout 0
    limit d
    eventually 20 is_limited d
    quotad=$(pgrep -f 'volfile-id quotad/') || fail "no quotad"
    mkdir "$M"/d/{1..20} || fail "cannot write below the limit"
    eventually 30 refused 'quota exceeded' dd if=/dev/zero of="$M/d/file" bs=128K count=40 oflag=sync
    equal "quotad's pid" "$quotad" "$(pgrep -f 'volfile-id quotad/')"
    must volume stop quotad --yes
}

test_deleted_directory() {
    with_quota "$H/a"; limit keep; limit gone
    eventually 20 prints /gone quota list
    rmdir "$M/gone"
    prints /keep gluster volume quota "$V" list
    quota remove /gone
}

test_recreated_directory() {
    paths() { equal "paths with a limit" "$1" "$(quota list -o json | jq -r '.[].path' | xargs)"; }
    with_quota "$H/a"; limit d; limit e
    eventually 20 is_limited d
    rmdir "$M/d" && mv "$M/e" "$M/moved" && mkdir "$M"/{d,e} || fail "cannot replace the directories"
    paths /moved
    quota limit-usage /d 2MB
    paths "/d /moved"
}

test_first_brick_is_behind() {
    with_quota replica 3 "$H"/{a,b,c}
    must volume reset-brick "$V" "$H/a" start
    limit d
    eventually 20 is_limited d
    # A directory counts as deleted only if every brick confirms that.
    rmdir "$M/d" || fail "cannot delete the directory"
    prints '^/d ' quota list
}

test_removed_limit_after_restore() {
    disk btrfs 1G "$B"
    with_quota "$H/a"; limit freed
    eventually 20 is_limited freed
    must snapshot create "$V" "$V"
    quota remove /freed
    umount "$M"
    must volume stop "$V" --yes
    must snapshot restore "$V" --yes
    start
    eventually 70 omits '^2M$' size freed
    dd if=/dev/zero of="$M/freed/file" bs=1M count=6 conv=fsync || fail "the removed limit still applies"
}

run_cases
