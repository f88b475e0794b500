# Rebalance and remove-brick report what happened to which bricks, and a removal leaves no file behind.
. Tests/e2e/node.sh
. Tests/e2e/cases
export REST_FLAGS="--set convergence-seconds=40"
node_start

two_bricks() { create "$H"/{a,b}; start; write d; }
rebalanced() {
    must volume rebalance "$V" start
    eventually 60 has_state rebalance completed
}

test_force_asks() {
    two_bricks
    answer_no /run/cases/gluster volume remove-brick "$V" "$H/b" force | tee "$B/output"
    equal bricks 2 "$(bricks | wc -l)"
    prints y/n cat "$B/output"
}

test_name_like_glusterfs() {
    create "$H/a"; start
    mkdir "$M/.glusterfs-backup" && head -c 50M /dev/urandom >"$M/.glusterfs-backup/large" || fail "cannot write"
    disk ext4 40M "$B/small"
    must volume add-brick "$V" "$H/small/b" force --create-brick-dir
    drain "$H/a"
    refused .glusterfs-backup/large cli volume remove-brick "$V" "$H/a" commit --yes
}

test_link_left_by_a_heal() {
    local file gfid brick
    create replica 2 "$H"/{a,b,c,d}; start; write d
    eventually 30 must volume heal "$V"
    has_crawled() { ls -d "$B"/{c,d}/.glusterfs-anonymous-inode-*; }
    eventually 30 has_crawled
    file=$(ls "$B/c/d" | head -n 1)
    gfid=$(getfattr --only-values -n glusterfs.gfid.string "$M/d/$file")
    for brick in c d; do ln "$B/$brick/d/$file" "$(echo "$B/$brick"/.glusterfs-anonymous-inode-*)/$gfid" || fail "cannot link $file"; done
    drain "$H"/{c,d}
    must volume remove-brick "$V" "$H"/{c,d} commit --yes
    remount; intact "$M/d"
}

test_failing_removal() {
    create replica 2 "$H"/{a,b,c,d}
    must volume heal "$V" disable
    start; write d
    umount "$M"
    must volume stop "$V" --yes
    setfattr -n trusted.gfid -v 0x0123456789ab4def8123456789abcdef "$B"/{b,d}/d || fail "cannot change the GFID"
    must volume start "$V"
    must volume remove-brick "$V" "$H"/{c,d} start
    eventually 45 has_state remove-brick failed
    prints "rebalance-$V.log" cli volume remove-brick "$V" status
}

# The locked file stays, so the node runs a second pass, which moves nothing.
test_counts_of_all_runs() {
    two_bricks
    local files=("$B"/b/d/*)
    exec 9>>"$M/d/${files[0]##*/}" && flock 9 || fail "cannot lock a file"
    drain "$H/b"
    equal "moved files" $((${#files[@]} - 1)) \
        "$(cli volume remove-brick "$V" status -o json | jq -r '."nodes-status"[0]."rebalanced-files"')"
}

test_status_of_other_brick() {
    two_bricks; drain "$H/a"
    for name in b missing; do refused "$B/" gluster volume remove-brick "$V" "$H/$name" status; done
    prints completed gluster volume remove-brick "$V" "$H/a" status
}

test_stop_of_other_brick() {
    two_bricks; drain "$H/a"
    refused "$B/" gluster volume remove-brick "$V" "$H/b" stop
    must volume remove-brick "$V" "$H/a" commit
}

test_stopped_removal() {
    two_bricks; drain "$H/a"
    must volume remove-brick "$V" "$H/a" stop
    prints "no active volume tasks" gluster volume status "$V" tasks
}

test_removal_is_no_rebalance() {
    two_bricks; drain "$H/a"
    refused "Rebalance not started" gluster volume rebalance "$V" status
}

test_never_rebalanced() {
    two_bricks
    refused "Rebalance not started for volume $V" gluster volume rebalance "$V" status
}

test_stop_after_the_end() {
    two_bricks; rebalanced
    gluster volume rebalance "$V" stop || fail "cannot stop a completed rebalance"
}

test_replacement_resets_task() {
    create replica 2 "$H"/{a,b,c,d}; start; rebalanced
    # The job ends shortly after the status is "completed". A replacement before then does not reset the task.
    for job in $(cli job list -o json | jq -r ".[] | select(.object == \"volume/$V\").id"); do must job wait "$job"; done
    must volume replace-brick "$V" "$H/a" "$H/e" force --yes
    omits completed gluster volume status "$V" tasks
}

test_snapshot_during_rebalance() {
    disk btrfs 1G "$B"
    two_bricks
    mkdir "$M"/{1..100} || fail "cannot write"
    must volume rebalance "$V" start
    eventually 20 pgrep -f "rebalance-$V.log"
    pid=$(pgrep -f "rebalance-$V.log")
    kill -STOP $pid
    at_exit 'kill -CONT $pid'
    refused rebalance cli snapshot create "$V" "$V"
}

test_set_with_new_and_missing_brick() {
    create disperse 3 redundancy 1 "$H"/{a,b,c}; start; write d; chmod 777 "$M"
    must volume add-brick "$V" "$H"/{e,f,g} force --create-brick-dir
    must volume heal "$V" disable
    wait_for 30 replacement cli volume replace-brick "$V" "$H/a" "$H/new" force --yes || fail "cannot replace a brick"
    mount -t tmpfs -o ro none "$B/b" && kill -9 "$(pgrep -f -- "[-]-brick-name $B/b ")" || fail "cannot hide a brick"
    eventually 30 prints "Number of entries: -" gluster volume heal "$V" info
    refused "part of the volume is unavailable" cli volume rebalance "$V" start
    refused "part of the volume is unavailable" cli volume remove-brick "$V" "$H"/{new,b,c} start
    umount "$B/b"; must volume start "$V" force; must volume heal "$V" enable
    remount; intact "$M/d"; equal mode 777 "$(stat -c %a "$M")"
    eventually 60 cli volume rebalance "$V" start
}

test_set_with_new_brick() {
    create replica 2 "$H"/{a,b,c,d}; must volume heal "$V" disable; start; write d
    must volume replace-brick "$V" "$H/a" "$H/new" force --yes
    refused "new brick .* is still healing" cli volume rebalance "$V" start
    refused "new brick .* is still healing" cli volume remove-brick "$V" "$H"/{c,d} start
    must volume heal "$V" enable
    must wait volume "$V" --for healed --timeout $((60 * PATIENCE))
    rebalanced; remount; intact "$M/d"
}

test_new_brick_during_rebalance() {
    create replica 2 "$H"/{a,b,c,d}; start; write d
    # The process exits at once if it cannot open its log, so the rebalance never completes.
    mkdir "/var/log/glusterfs/rebalance-$V.log"
    must wait volume "$V" --for healed
    cli volume rebalance "$V" start
    refused "files are being migrated" cli volume replace-brick "$V" "$H/a" "$H/new" force --yes
    refused "files are being migrated" cli volume reset-brick "$V" "$H/a" start force
    refused "files are being migrated" cli volume add-brick "$V" replica 3 "$H"/{e,f} force
    must volume rebalance "$V" stop
    must volume replace-brick "$V" "$H/a" "$H/new" force --yes
}

test_second_set_with_missing_brick() {
    create disperse 3 redundancy 1 "$H"/{a,b,c}; start; write d
    mount -t tmpfs -o ro none "$B/b" && kill -9 "$(pgrep -f -- "[-]-brick-name $B/b ")" || fail "cannot hide a brick"
    for flag in --dry-run --yes; do refused "cannot add a second disperse set" cli volume add-brick "$V" "$H"/{e,f,g} force --create-brick-dir $flag; done
    umount "$B/b"; must volume start "$V" force
    must volume add-brick "$V" "$H"/{e,f,g} force --create-brick-dir
    remount; intact "$M/d"
}

test_commit_without_disk() {
    two_bricks
    local files=("$B"/b/d/*)
    exec 9>>"$M/d/${files[0]##*/}" && flock 9 || fail "cannot lock a file"
    drain "$H/b"
    mount -t tmpfs none "$B/b" || fail "cannot hide the brick"
    refused "$B/b" cli volume remove-brick "$V" "$H/b" commit
}

run_cases
