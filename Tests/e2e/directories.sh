# Volumes grow, rebalance and shrink while a client walks the tree and creates directories. No owner, mode, ACL, attribute
# or name differs afterwards, on a new mount or on any brick. DIRECTORIES sets the size of the tree.
. Tests/e2e/node.sh
. Tests/e2e/cases
node_start
! short || : "${CASES:=^(replica|dispersed|two_clients|saved_mode|hidden|restored)$}"

tree() { python3 Tests/e2e/tree.py "$@"; }
# The damage needs two lookups of a directory, so by default a client caches none.
mount_at() { # DIRECTORY [CACHE-SECONDS]
    mkdir -p "$1" && glusterfs -s 127.0.0.1 --volfile-id "$V" --acl --entry-timeout="${2:-0}" \
        --xlator-option="*-md-cache.md-cache-timeout=${2:-0}" "$1" || fail "cannot mount $V"
}
populate() {
    must volume start "$V"
    mount_at "$M" 60; eventually 30 connected_to_all "$M"
    mkdir "$B/model" && tree create "$B/model" "${DIRECTORIES:-40}" && tree create "$M" "${DIRECTORIES:-40}" || fail "cannot create the tree"
    umount "$M"; mount_at "$M"; eventually 30 connected_to_all "$M"
}
begin_use() { rm -f "$B/model.stop"; tree use "$M" "$B/model" & user=$!; }
end_use() { touch "$B/model.stop"; wait "$user" || fail "the client had an error"; }
has_clients() { equal "bricks of the client" "$1" "$(ls -d "$M"/.meta/graphs/active/*-client-* | wc -l)"; connected_to_all "$M"; }
add() { # BRICK...
    touch "$B/model.growing"
    must volume add-brick "$V" "$@" force
    eventually 30 has_clients "$(bricks | wc -l)"
    rm "$B/model.growing"
}
rebalance() { must volume rebalance "$V" start force; eventually 200 has_state rebalance completed; }
remove() { # BRICK...
    must volume remove-brick "$V" "$@" start
    eventually 200 has_state remove-brick completed
    touch "$B/model.shrinking"
    must volume remove-brick "$V" "$@" commit
}
matches() { # ROOT [d]
    tree show "$B/model" "${@:2}" >"$B/expected" && tree show "$@" >"$B/actual" && diff "$B/expected" "$B/actual" >"$B/differences" ||
        fail "$1 differs in $(grep -c '^<' "$B/differences") entries: $(head -n 12 "$B/differences")"
}
unchanged() {
    local brick
    for brick in $(bricks); do matches "${brick#*:}" d; done
    mount_at "$M.new" 60; matches "$M.new"; umount "$M.new"
}
# Every directory has a hash range on the brick.
visited() {
    omits '=0x.\{16\}0\{16\}$' find "$1" -name '.glusterfs*' -prune -o -type d -exec getfattr -n trusted.glusterfs.dht -e hex {} +
}
# Removing the old set makes the copies on the new set the only ones.
grow_and_shrink() { # LAYOUT...
    create "$@" "$H"/a{1,2,3}
    populate
    begin_use; add "$H"/b{1,2,3}; rebalance; end_use
    unchanged; visited "$B/b1"
    begin_use; remove "$H"/a{1,2,3}; end_use
    unchanged
}

test_replica() { grow_and_shrink replica 3; }
test_dispersed() { grow_and_shrink disperse 3 redundancy 1; }

test_without_rebalance() {
    create "$H/a"; populate
    begin_use; add "$H/b"; end_use
    ls -lR "$M" "$M" >/dev/null || fail "cannot read the tree"
    eventually 30 matches "$B/b" d
    unchanged
}

# With a slow setattr, the second client finds the first client's unfinished copy.
test_two_clients() {
    create "$H/a"; DIRECTORIES=12 populate; mount_at "$M.second"
    local root name
    for root in "$M" "$B/model"; do
        mkdir -p "$root"/new/shared/{0..9} && chgrp 9 "$root/new/shared" && chmod 2777 "$root"/new/shared{,/[0-4]} || fail "cannot create directories"
    done
    must volume stop "$V" --yes
    must volume set "$V" debug.delay-gen posix delay-gen.delay-percentage 100 delay-gen.enable setattr
    must volume start "$V"
    eventually 30 connected_to_all "$M"; eventually 30 connected_to_all "$M.second"
    must volume add-brick "$V" "$H/b" force & user=$!
    eventually 30 has_clients 2; M=$M.second eventually 30 has_clients 2
    for name in . {0..9}; do
        ls -d "$M/new/shared/$name" & ls -d "$M.second/new/shared/$name" && wait $! || fail "cannot look up $name"
    done
    wait "$user" && umount "$M.second" || fail "add-brick"
    eventually 60 omits acls ls /var/lib/gd2/brickd/migrations
    chmod g-s {"$M","$B/model"}/new/shared/0 || fail chmod
    rebalance; unchanged
}

# A chmod on the brick imitates that race, and the start searches the directories again before the walk.
test_saved_mode() {
    create "$H/a"; start
    mkdir "$M"/{lost,changed} && chmod 2775 "$M"/{lost,changed} && umount "$M" || fail "cannot create directories"
    must volume stop "$V" --yes; must volume add-brick "$V" "$H/b" force
    chmod g-s "$B/a/lost" && chmod 2700 "$B/a/changed" || fail chmod
    must volume start "$V"; rebalance
    equal modes "2775 2700 2775 2700" "$(stat -c %a "$B"/{a,b}/{lost,changed} | xargs)"
}

# The old set fails when a rebalance has fixed the layout of a directory, but not yet those of its children.
outage() { # FORCED-MODE
    create "$H/a"; must volume set "$V" storage.force-directory-mode "0$1"; must volume start "$V"; mount_at "$M"
    mkdir -p "$M"/top/{1..8} && chown 5:6 "$M"/top/* || fail "cannot create directories"
    add "$H/b"
    ls -d "$M"/top/{1..8} && setfattr -n distribute.fix.layout -v 1 "$M/top" || fail "cannot fix the layout"
    node_hold gd2-brickd; kill -9 "$(pgrep -f -- "[-]-brick-name $B/a ")"
    is_reset() { ls -d "$M"/top/{1..8}; prints "^$1$" stat -c %a "$B"/b/top/*; }
    at_exit 'node_release gd2-brickd'; eventually 10 is_reset "$1"; node_release gd2-brickd
    eventually 30 connected_to_all "$M"
    is_restored() { ls -d "$M"/top/{1..8}; equal "owners and modes" "5:6 755" "$(stat -c '%u:%g %a' "$B"/{a,b}/top/* | sort -u)"; }
    eventually 20 after_task directory-scan is_restored
}
test_outage() { outage 0; }
test_outage_forced() { outage 700; }

# The chown and chmod on the bricks imitate DHT's reset, which keeps the ctime that clients see.
test_changed_after_growth() {
    create "$H/a"; start
    mkdir "$M"/{locked,given} && chown 5:6 "$M"/{locked,given} || fail "cannot create directories"
    add "$H/b"
    chown 0:0 "$M/locked" && chmod 0 "$M/locked" && touch "$M/locked" && chown 7:8 "$M/given" || fail "cannot change the owners"
    eventually 30 after_task directory-scan prints ' 7 0"$' find "$B/a/.glusterfs" -lname '*/given' -exec getfattr -h -n trusted.gd2.mode {} +
    chmod 0 "$B"/{a,b}/given && chown 0:0 "$B"/{a,b}/given || fail "cannot reset the directory"
    eventually 30 after_task directory-scan prints '^7:8 755$' stat -c '%u:%g %a' "$B/a/given"
    eventually 60 omits acls ls /var/lib/gd2/brickd/migrations
    equal "the locked directory" "0:0 0" "$(stat -c '%u:%g %a' "$B/a/locked")"
}

# The marks of some directories leave with a brick, and no client is mounted to set them again.
test_after_shrinking() {
    create "$H"/{a,b,c}; populate; umount "$M"
    remove "$H/a"
    must volume add-brick "$V" "$H/d" force
    mount_at "$M"; ls -lR "$M" "$M" >/dev/null || fail "cannot read the tree"
    rebalance; unchanged
}

test_stopped() {
    create disperse 3 redundancy 1 "$H"/a{1,2,3}; populate; umount "$M"
    must volume stop "$V" --yes; must volume add-brick "$V" "$H"/b{1,2,3} force; must volume start "$V"
    mount_at "$M"; ls -lR "$M" "$M" >/dev/null || fail "cannot read the tree"
    rebalance; unchanged
}

test_restored() {
    disk btrfs 1G "$B/disk"
    create "$H/disk/a"; populate; umount "$M"
    must snapshot create before "$V"
    must volume add-brick "$V" "$H/disk/b" force
    must volume stop "$V" --yes; must snapshot restore before --yes; must volume start "$V"
    mount_at "$M"; ls -lR "$M" "$M" >/dev/null || fail "cannot read the tree"
    rebalance; unchanged
}

# A rebalance by glusterd can leave directories on one set only, where listings omit them.
test_hidden() {
    create "$H"/{a,b}; populate
    mkdir -p {"$M","$B/model"}/new/{a,b}/{1..12} && umount "$M" || fail "cannot create directories"
    must volume stop "$V" --yes
    local brick
    for brick in a b; do
        rmdir "$B/$brick/new/$brick"/* && find "$B/$brick/.glusterfs" -xtype l -delete || fail "cannot hide directories"
    done
    must volume start "$V"
    rebalance; unchanged; visited "$B/a"; visited "$B/b"
}

test_doctor() {
    create "$H/a"; start
    mkdir -p "$M/top/closed" && chmod 0 "$M/top/closed" || fail "cannot create a directory"
    must volume add-brick "$V" "$H/b" force
    is_reported() { cli doctor -o json | jq -e '.findings[] | select(.code == "DIRECTORIES_INACCESSIBLE").why | contains("/top/closed")'; }
    eventually 30 after_task directory-scan is_reported
    eventually 30 has_clients 2
    chmod 755 "$M/top/closed" || fail chmod
    eventually 10 no_finding DIRECTORIES_INACCESSIBLE
}

# An imported volume may have grown without marks.
test_grown_earlier() {
    create "$H/a"; start
    mkdir -p "$M/top/below" && umount "$M" || fail "cannot create a directory"
    must volume add-brick "$V" "$H/b" force
    setfattr -x trusted.glusterfs.dht.mds "$B/a/top/below" || fail "add-brick has set no mark"
    node_kill gd2-brickd; settle
    eventually 30 after_task directory-scan after_task directory-marks getfattr -n trusted.glusterfs.dht.mds "$B/a/top/below"
}

test_sharded() {
    create disperse 3 redundancy 1 "$H"/a{1,2,3}; must volume set "$V" features.shard on features.shard-block-size 4MB; start
    head -c 9M /dev/urandom >"$B/file" && dd if="$B/file" of="$M/file" bs=1M conv=fsync && umount "$M" || fail "cannot write"
    must volume add-brick "$V" "$H"/b{1,2,3} force
    exits 3 "is sharded" cli volume remove-brick "$V" "$H"/a{1,2,3} start --dry-run
    prints "warning: .* is sharded" cli volume rebalance "$V" start
    eventually 60 has_state rebalance completed; visited "$B/b1/.shard"
    remove "$H"/a{1,2,3}; remount
    cmp "$B/file" "$M/file" || fail "the file differs"
}

test_split_brain() {
    create replica 2 "$H"/{a,b}{1,2}; must volume set "$V" cluster.self-heal-daemon off; start
    write good; mkdir "$M/split" && umount "$M" || fail "cannot create a directory"
    # The walk reads a directory's ACLs only if its parent has a default ACL.
    setfacl -m d:u:5:r "$B"/{a,b}{1,2} || fail setfacl
    local pair
    for pair in a1:1 a2:0 b1:3 b2:2; do
        setfattr -n "trusted.afr.$V-client-${pair#*:}" -v 0x000000000000000100000000 "$B/${pair%:*}/split" || fail setfattr
    done
    must volume rebalance "$V" start
    eventually 60 has_state rebalance failed
    prints '"/split"' cli volume rebalance "$V" status
}

run_cases
