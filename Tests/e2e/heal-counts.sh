# Heal info counts every file whose replicas may differ, and never shows 0 for a brick that is offline.
. Tests/e2e/node.sh
. Tests/e2e/cases
export REST_FLAGS="--set convergence-seconds=40"
node_start

unhealed() { create "$@"; must volume heal "$V" disable; start; }
stop_brick() { must volume reset-brick "$V" "$H/$1" start force; }
# Keeps gd2-brickd from restarting the brick until `revive`.
kill_brick() {
    local pid; pid=$(pgrep -f -- "--brick-name $B/$1 ") || fail "brick $1 is not running"
    kill -STOP "$pid" && mv "$B/$1" "$B/$1.away" && kill -9 "$pid"
}
revive() { mv -T "$B/$1.away" "$B/$1"; must volume start "$V" force; }
summary() { gluster volume heal "$V" info summary; }
degraded_write() {
    unhealed disperse 3 redundancy 1 "$H"/{a,b,c}
    touch "$M/file"; stop_brick c; echo new >"$M/file"
}
start_writer() { # FILE...
    while [ ! -e "$B/enough" ]; do echo more; sleep "$WRITE_PAUSE"; done | tee -a "${@/#/$M/}" >/dev/null &
    WRITER=$!
}
stop_writer() { touch "$B/enough"; wait "$WRITER" || fail "a write has failed"; }

test_recent_write_is_counted() {
    degraded_write
    eventually 3 prints "Total Number of entries: [1-9]" summary
}

test_recent_write_is_listed() {
    degraded_write
    eventually 3 prints ^/file gluster volume heal "$V" info
}

# Only the self-heal daemon, which is off, may heal the file.
missed_write() { degraded_write; must volume set "$V" disperse.background-heals 0; remount; }
is_counted_after_return() {
    must volume reset-brick "$V" "$H/c" commit
    is_online() { equal "connected bricks" 3 "$(cli volume heal "$V" info summary -o json | jq '[.[] | select(.status == "Connected")] | length')"; }
    eventually 30 is_online
    exits 7 "" cli wait volume "$V" --for healed --timeout $((2 * PATIENCE))
    prints /file cli volume heal "$V" info
}
test_recent_write_after_return() { missed_write; is_counted_after_return; }
test_running_write_after_return() { missed_write; start_writer file; is_counted_after_return; stop_writer; }

# glfsheal reads each brick's index at least twice, which here takes longer than one request may.
slow_check() { # BRICK...
    create disperse 3 redundancy 1 "$@"
    must volume set "$V" debug.delay-gen index delay-gen.enable readdir delay-gen.delay-percentage 100 delay-gen.delay-duration 2000000
    start; start_writer file{1..12}
    eventually 10 prints "$GFID" ls "$B/a/.glusterfs/indices/xattrop"
}
test_slow_check_of_a_healthy_volume() {
    slow_check "$H"/{a,b,c}
    must wait volume "$V" --for healed --timeout $((30 * PATIENCE))
    prints "may be healthy" cli volume heal "$V" info summary
    stop_writer
}

test_timeout_during_a_slow_check() {
    slow_check "$H"/{a,b,c,d,e,f}
    exits 7 "after 20 s: .* to check" cli wait volume "$V" --for healed --timeout 20
    stop_writer
}

# glfsheal has finished the first set when one of its bricks crashes and returns.
test_outage_during_a_slow_check() {
    slow_check "$H"/{a,b,c,d,e,f}
    cli volume heal "$V" info summary &
    eventually 30 prints "$B/c" sh -c 'cat /run/gluster/gd2-client-*.out'
    kill -9 "$(pgrep -f -- "--brick-name $B/a ")"
    eventually 10 prints "$V-client-0 has disconnected" sh -c 'cat /run/gluster/gd2-client-*.err'
    stop_writer
}

# The first set has a pending heal, and the second set only a write in progress.
test_healthy_write_is_not_listed() {
    unhealed disperse 3 redundancy 1 "$H"/{a,b,c,d,e,f}
    must volume set "$V" disperse.background-heals 0
    touch "$M"/file{1..30}
    has_no_entries() { equal "index entries" "" "$(find "$B"/?/.glusterfs/indices/xattrop -printf '%f\n' | grep "$GFID")"; }
    eventually 30 has_no_entries; stop_brick c
    local missed healthy
    missed=$(find "$B/a" -maxdepth 1 -name 'file*' -printf %f -quit) healthy=$(find "$B/d" -maxdepth 1 -name 'file*' -printf %f -quit)
    echo new >"$M/$missed"; remount
    must volume reset-brick "$V" "$H/c" commit
    start_writer "$missed" "$healthy"
    eventually 10 prints "$GFID" ls "$B/d/.glusterfs/indices/xattrop"
    listed() { equal entries "/$missed" "$(cli volume heal "$V" info | grep -o '/file[0-9]\+' | sort -u | xargs)"; }
    eventually 10 listed
    stop_writer
}

test_offline_brick() {
    unhealed replica 3 "$H"/{a,b,c}; kill_brick c
    eventually 5 prints "Number of entries: -" gluster volume heal "$V" info
    prints "Status: Transport endpoint is not connected" gluster volume heal "$V" info
}

test_stopped_brick() {
    unhealed replica 3 "$H"/{a,b,c}; stop_brick c
    prints "Number of entries: -" gluster volume heal "$V" info
    prints "Total Number of entries: -" summary
}

test_count_of_one_set() {
    create replica 2 "$H"/{a,b,c,d}; start
    prints "$B/b" gluster volume heal "$V" statistics heal-count replica "$H/a"
    omits "$B/c" gluster volume heal "$V" statistics heal-count replica "$H/a"
}

test_volume_without_copies() {
    create "$H/a"; start
    refused "is not of type replicate/disperse" gluster volume heal "$V" info
}

# The client dies before it has cleared the file's dirty flag. For a minute, that looks like a write in progress.
test_interrupted_write() {
    create replica 2 "$H"/{a,b}
    must volume heal "$V" disable
    must volume set "$V" cluster.post-op-delay-secs 600 performance.write-behind off
    start
    python3 -c 'import os, sys; os.write(os.open(sys.argv[1], os.O_CREAT | os.O_WRONLY), b"x"); os.kill(int(sys.argv[2]), 9)' \
        "$M/file" "$(pgrep -f "glusterfs .* $M\$")"
    prints "$GFID" ls "$B/a/.glusterfs/indices/dirty"
    eventually 70 prints "Total Number of entries: 1" summary
}

test_future_time_and_dangling_link() {
    unhealed disperse 3 redundancy 1 "$H"/{a,b,c}
    touch "$M/future"; ln -s missing "$M/link"
    stop_brick c
    echo new >"$M/future" && touch -d '+10 years' "$M/future" && chown -h 7 "$M/link" || fail "cannot write"
    umount "$M"
    must volume reset-brick "$V" "$H/c" commit
    listed() { equal entries "/future /link" "$(gluster volume heal "$V" info | grep -o '^/\w\+' | sort -u | xargs)"; }
    eventually 70 listed
}

test_changes_to_metadata_are_not_pending() {
    create disperse 3 redundancy 1 "$H"/{a,b,c}; start
    touch -d 2020-01-01 "$M/old" && ln -s missing "$M/link" || fail "cannot write"
    while [ ! -e "$B/enough" ]; do chmod g+w "$M/old" && chmod g-w "$M/old" && chown -h 7 "$M/link" || exit; done &
    local changer=$!
    is_listed() { [ "$(find "$B/a/.glusterfs/indices/xattrop" -printf '%f\n' | grep -c "$GFID")" -ge 2 ]; }
    eventually 10 is_listed
    must wait volume "$V" --for healed --timeout $((10 * PATIENCE))
    exits 3 "would" cli volume reset-brick "$V" "$H/c" start --dry-run
    touch "$B/enough"; wait $changer || fail "a change has failed"
}

# Each brick has the latest replica of one file.
test_split_brain_by_time() {
    unhealed replica 2 "$H"/{a,b}
    must volume set "$V" cluster.quorum-type none
    echo old | tee "$M"/{file,dated}
    kill_brick a; echo earlier | tee -a "$M"/{file,dated}; umount "$M"
    setfattr -n trusted.glusterfs.mdata -v "0x01$(printf '%016x' 0 1 0 $((EPOCHSECONDS + 86400)) 0 1 0)" "$B/b/dated" || fail setfattr
    kill_brick b
    mv -T "$B/a.away" "$B/a"
    eventually 60 pgrep -f -- "--brick-name $B/a "
    eventually 30 remount
    echo later | tee -a "$M"/{file,dated}; umount "$M"
    revive b
    eventually 30 prints ^/file cli volume heal "$V" info split-brain
    must volume heal "$V" split-brain latest-mtime /file
    prints later cat "$B/b/file"
    must volume heal "$V" split-brain latest-mtime "gfid:$(find "$B/a/.glusterfs" -samefile "$B/a/dated" -printf %f)"
    prints earlier cat "$B/a/dated"
}

# The root keeps version 0 if its client exits early, and then looks the same as the root of an empty brick.
test_new_brick_with_equal_version() {
    unhealed disperse 3 redundancy 1 "$H"/{a,b,c}; write d
    is_settled() { equal "index entries" "" "$(find "$B"/?/.glusterfs/indices/xattrop -printf '%f\n' | grep "$GFID")"; }
    eventually 30 is_settled; umount "$M"
    setfattr -n trusted.ec.version -v "0x$(printf '%032x' 0)" "$B"/{a,b,c} || fail setfattr
    must volume replace-brick "$V" "$H/c" "$H/n" commit force --yes
    setfattr -n trusted.glusterfs.mdata -v "0x01$(printf '%016x' 0 1 0 1 0 1 0)" "$B"/{a,b,n} || fail setfattr
    must volume heal "$V" enable
    has_fragments() { equal fragments $FILES "$(find "$B/n/d" -type f -size +0 | wc -l)"; }
    eventually 40 after_task new-bricks has_fragments
}

root_version() { getfattr --absolute-names --only-values -n trusted.ec.version "$B/$1" | od -An -tx1 | tr -d ' '; }
replace_with_many_names() {
    unhealed disperse 3 redundancy 1 "$H"/{a,b,c}
    (cd "$M" && chmod 777 . && touch name{1..300} $'\xff') || fail "cannot write"
    is_settled() { [[ $(root_version c) = *012d* ]]; } # 301 changes to the entries
    eventually 30 is_settled
    must volume replace-brick "$V" "$H/a" "$H/n" commit force --yes
}
is_filled() { [ ! -e "$B/n/.glusterfs/gd2-unfilled" ]; }
count_names() { find "$B/n" -maxdepth 1 -type f -printf . | wc -c; }
has_all_names() { equal "names on the new brick" 301 "$(count_names)"; }

# GlusterFS records a directory as healed if the brick that it is reading the names from fails.
test_source_dies_while_a_directory_heals() {
    replace_with_many_names
    # Opening the root heals its metadata, which leaves no other difference.
    has_metadata() { : <"$M"; prints 777 stat -c %a "$B/n"; }
    eventually 30 has_metadata; umount "$M"
    timeout $((60 * PATIENCE)) python3 -c 'import os, signal, sys
while not any(name.startswith("name") for name in os.listdir(sys.argv[1])): pass
os.kill(int(sys.argv[2]), signal.SIGSTOP)' "$B/n" "$(pgrep -f -- "--brick-name $B/b ")" &
    must volume heal "$V" enable
    wait $! || fail "the heal does not start"
    kill_brick b
    has_version() { equal "version of the root" "$(root_version c)" "$(root_version n)"; }
    eventually 30 has_version
    [ "$(count_names)" = 301 ] || refused "has not finished healing" cli volume replace-brick "$V" "$H/b" "$H/m" commit force --yes
    revive b
    eventually 60 after_task new-bricks is_filled; has_all_names
}

# This is what remains if the process that heals a directory is shut down.
test_missing_names_without_pending_heal() {
    replace_with_many_names; umount "$M"
    chmod 777 "$B/n"
    getfattr --absolute-names -d -e hex -m 'ec.version|mdata' "$B/c" | sed "1s|/c$|/n|" | setfattr --restore - || fail setfattr
    must volume heal "$V" enable
    eventually 60 after_task new-bricks is_filled; has_all_names
}

test_after_removal_of_first_set() {
    unhealed replica 2 "$H"/{a,b,c,d}
    must volume remove-brick "$V" "$H"/{a,b} force --yes
    remount; stop_brick d; echo new >"$M/file"
    entries() { gluster volume heal "$V" info | sed -n "\\|^Brick .*$B/c|,/^Status/p"; }
    eventually 10 prints ^/file entries
}

# Simulates overlapping outages, after which each brick has a different version and different timestamps.
test_directory_with_three_versions() {
    local brick number=0
    create disperse 3 redundancy 1 "$H"/{a,b,c}; start; write d
    must wait volume "$V" --for healed; umount "$M"; must volume heal "$V" disable
    for brick in a b c; do
        number=$((number + 1))
        setfattr -n trusted.ec.version -v "0x000000000000006$(printf '4%015x' 6)$number" "$B/$brick/d" || fail setfattr
        setfattr -n trusted.glusterfs.mdata -v "0x01$(printf '%016x' 0 "$number" 0 "$number" 0 "$number" 0)" "$B/$brick/d" || fail setfattr
        touch "$B/$brick/.glusterfs/indices/xattrop/$(basename "$(find "$B/$brick/.glusterfs" -lname '*/d')")"
    done
    remount
    refused "Input/output error" ls "$M/d"
    must volume heal "$V" enable
    is_listed() { cli volume heal "$V"; remount; intact "$M/d"; }
    eventually 30 is_listed
    must wait volume "$V" --for healed --timeout $((30 * PATIENCE))
}

test_heal_with_stopped_brick() {
    create replica 2 "$H"/{a,b}; start; stop_brick b
    has_reason() { cli volume heal "$V" 2>&1 | grep "not connected to every brick"; }
    eventually 30 has_reason
}

run_cases
